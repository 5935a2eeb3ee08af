// Ties the logins in the print rules to people's ids, so that a rule follows a renamed person and passes to no
// newcomer.
import { nobody } from "#domain/ids.ts";
import {
  approverOf,
  listConditionPeople,
  mapPeople,
  type NamedPerson,
} from "#domain/limits/people-in-rules.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { findApprover, findNamingTime } from "#state/limits/print-approvers.ts";
import { readRuleBook, rewriteRules } from "#state/limits/rule-books.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";

/** Names a person by their id and their main login. A spelling of that login stays as it was typed. */
const nameUser = (typed: string, { id, login }: User): NamedPerson => ({
  login: foldForSearch(typed) === foldForSearch(login) ? typed : login,
  user: id,
});

/** Rules can name more people than a transaction can have as conditions, so these are only peeked at. */
function nameHolder(view: View, login: string): NamedPerson {
  const id = view.peek(keys.login("local", login)) ?? view.peek(keys.login("local", normalizeLogin(login)));
  const holder = id && view.peek(keys.user(id));
  return holder ? nameUser(login, holder) : { login };
}

const toLookup = (people: readonly NamedPerson[]): ReadonlyMap<string, NamedPerson> =>
  new Map(people.flatMap((person) => (person.user === undefined ? [] : [[person.login, person]])));

/**
 * Gives the logins of rules that are being saved their ids. A login goes on meaning the same person in the rule
 * that had it, and an approver's in all rules, so saving names no newcomer in a leaver's place.
 */
export function identifyPeople(view: View, rules: readonly Rule[], earlier: readonly Rule[]): Rule[] {
  const approvers = toLookup(earlier.flatMap((rule) => approverOf(rule) ?? []));
  const named = new Map(earlier.map((rule) => [rule.id, toLookup(listConditionPeople(rule))]));
  return rules.map((rule) =>
    mapPeople(
      rule,
      ({ login }) => named.get(rule.id)?.get(login) ?? nameHolder(view, login),
      ({ login }) => approvers.get(login) ?? nameHolder(view, login),
    ),
  );
}

/** Gives the rules of an earlier release the ids of those who had their logins when they were saved. */
export function raiseRulesToIds(view: View): void {
  const book = readRuleBook(view);
  const findFormer = (login: string): User | undefined =>
    view.stamp.loginHolder?.(normalizeLogin(login), findNamingTime(book, login));
  changeRules(view, (rule) =>
    mapPeople(
      rule,
      ({ login }) => {
        const former = findFormer(login);
        return former ? nameUser(login, former) : nameHolder(view, login);
      },
      ({ login }) => {
        const meant = findApprover(view, { login }) ?? findFormer(login);
        return meant ? nameUser(login, meant) : { login, user: nobody };
      },
    ),
  );
}

/**
 * Runs after every decision, and carries the rules along when somebody is renamed or leaves. A login that was
 * named before anybody had it gets its holder's id now.
 */
export function followPeopleInRules(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!before || !after?.login || before.visit !== undefined) continue;
    if (before.login === after.login && (before.closed || !after.closed)) continue;
    const hadLogin = (login: string): boolean =>
      !before.closed && foldForSearch(login) === foldForSearch(before.login);
    const follow = (person: NamedPerson): NamedPerson =>
      person.user === after.id ? nameUser(person.login, after) : person;
    const followHolder = (person: NamedPerson): NamedPerson =>
      follow(person.user === undefined && hadLogin(person.login) ? { ...person, user: after.id } : person);
    changeRules(view, (rule) => mapPeople(rule, followHolder, follow));
  }
}

function changeRules(view: View, change: (rule: Rule) => Rule): void {
  const rules = readRuleBook(view)?.rules ?? [];
  const changed = rules.map(change);
  if (JSON.stringify(changed) !== JSON.stringify(rules)) rewriteRules(view, changed);
}
