// Ties the logins in the print rules to people's ids. A rule thus follows a renamed person, and does not apply to
// somebody who later gets the same login.
import {
  approverOf,
  listConditionPeople,
  mapPeople,
  type NamedPerson,
} from "#domain/limits/people-in-rules.ts";
import type { Rule, RuleBook } from "#domain/limits/print-rule.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { findNamingTime } from "#state/limits/print-approvers.ts";
import { readFormerRuleBook, readRuleBook, rewriteRules } from "#state/limits/rule-books.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";

/** Names a person by their id and their main login. A spelling of that login stays as it was typed. */
export const nameUser = (typed: string, { id, login }: User): NamedPerson => ({
  login: foldForSearch(typed) === foldForSearch(login) ? typed : login,
  user: id,
});

/** Rules can name more people than a transaction can have as conditions, so these are only peeked at. */
export function nameHolder(view: View, login: string): NamedPerson {
  const id = view.peek(keys.login("local", login)) ?? view.peek(keys.login("local", normalizeLogin(login)));
  const holder = id && view.peek(keys.user(id));
  return holder ? nameUser(login, holder) : { login };
}

export interface SentRules {
  readonly rules: readonly Rule[];
  /** The earlier version that these rules are taken from. Their logins mean whom they meant there. */
  readonly restores?: number;
}

/**
 * Gives the logins of rules that are being saved their ids. A login goes on meaning the same person in the rule
 * that had it, so saving names no newcomer in a leaver's place. Anywhere else it means its present holder.
 */
export function identifyPeople(view: View, { rules, restores }: SentRules): readonly Rule[] | Refusal {
  const book = restores === undefined ? readRuleBook(view) : readFormerRuleBook(view, restores);
  if (restores !== undefined && !book) return notFound("rule", String(restores));
  const earlier = new Map(book?.rules.map((rule) => [rule.id, rule]));
  const approvers = book?.rules.flatMap((rule) => approverOf(rule) ?? []) ?? [];
  /** Each of the people who were named in this place is taken once, so a repeated login keeps its order. */
  const identifyAmong = (named: readonly NamedPerson[]) => {
    const byLogin = Map.groupBy(named, ({ login }) => login);
    return (sent: NamedPerson): NamedPerson => {
      const kept = byLogin.get(sent.login)?.shift();
      const meant = kept && restores !== undefined ? nameAsToday(view, kept, book) : kept;
      return [sent, meant].find((person) => person?.user) ?? nameHolder(view, sent.login);
    };
  };
  // An approver whose login nobody has is a leaver whom another rule names, and must not pass to a newcomer.
  const orLeaver = (person: NamedPerson): NamedPerson =>
    person.user ? person : (approvers.find(({ login }) => login === person.login) ?? person);
  return rules.map((rule) => {
    const before = earlier.get(rule.id);
    const approver = before && approverOf(before);
    return mapPeople(rule, identifyAmong(before ? listConditionPeople(before) : []), (sent) =>
      orLeaver(identifyAmong(approver ? [approver] : [])(sent)),
    );
  });
}

/** Earlier versions follow no rename, and those of an earlier release have no ids. */
function nameAsToday(view: View, person: NamedPerson, book: RuleBook | undefined): NamedPerson {
  const user = person.user ? view.peek(keys.user(person.user)) : findFormerHolder(view, book, person.login);
  return user?.login ? nameUser(person.login, user) : person;
}

export const findFormerHolder = (view: View, book: RuleBook | undefined, login: string): User | undefined =>
  view.stamp.loginHolder?.(normalizeLogin(login), findNamingTime(book, login));

/**
 * Runs after every decision, and carries the rules along when somebody is renamed, joined or leaves. A login that was
 * named before anybody had it gets its holder's id now.
 */
export function followPeopleInRules(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!before || !after?.login || before.visit !== undefined) continue;
    const heir = after.joinedTo !== before.joinedTo && after.joinedTo && view.get(keys.user(after.joinedTo));
    if (!heir && before.login === after.login && (before.closed || !after.closed)) continue;
    const hadLogin = (login: string): boolean =>
      !before.closed && foldForSearch(login) === foldForSearch(before.login);
    const follow = (person: NamedPerson): NamedPerson =>
      person.user === after.id ? nameUser(person.login, heir || after) : person;
    const followHolder = (person: NamedPerson): NamedPerson =>
      follow(person.user === undefined && hadLogin(person.login) ? { ...person, user: after.id } : person);
    changeRules(view, (rule) => mapPeople(rule, followHolder, follow));
  }
}

export function changeRules(view: View, change: (rule: Rule) => Rule): void {
  const rules = readRuleBook(view)?.rules ?? [];
  const changed = rules.map(change);
  if (JSON.stringify(changed) !== JSON.stringify(rules)) rewriteRules(view, changed);
}
