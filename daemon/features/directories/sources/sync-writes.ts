// Writes what a synchronisation has read: users with their cards, codes and opening balances, and the titles
// of departments and groups.

import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, SourceName, UserId } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { namesAnotherPerson, splitName } from "#domain/people/person-names.ts";
import { isRevoked } from "#domain/people/revoked-credentials.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { bookCredit, type CreditTerms } from "#features/credit/index.ts";
import {
  type BookedCredit,
  canBook,
  type ImportedPins,
  isRunningTotal,
  lacksRight,
  type RowProblem,
  rowProblemOf,
} from "#features/lists/index.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Command } from "#state/commands.ts";
import { type Language, say } from "#words/index.ts";
import { affiliationTitle } from "./affiliations.ts";
import { deriveUserId } from "./person-id.ts";
import type { FoundPerson, PersonProblem } from "./source-person.ts";
import type { ChangedPerson } from "./sync-plan.ts";
import { listWithheld } from "./withheld-values.ts";

export interface SyncWriteDeps extends Pick<BookedCredit, "findBooking"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "cardIndex" | "codeIndex" | "encrypt" | "decrypt" | "mac">;
  readonly pins: Pick<ImportedPins, "add">;
  /**
   * The site's language. It is used for texts on account statements, and for the titles of groups that a
   * directory identifies by codes.
   */
  readonly language: () => Language;
  readonly clock: Clock;
}

export interface RunContext {
  /** How the credit in a list is booked. */
  readonly terms: CreditTerms;
  /** Whose rights the run's changes need. */
  readonly by: Actor;
  readonly source: SourceName;
  readonly run: number;
  /** Names something that was refused in the run's result. */
  readonly report: (problem: PersonProblem) => void;
}

export const creditId = (source: SourceName, user: UserId): CommandId =>
  `opening.source.${source}.${user}` as CommandId;

/** Names a row whose amount differs from the one that the source has given this user. It is never booked. */
export function listUnbookedCredit(
  { findBooking }: SyncWriteDeps,
  source: SourceName,
  { row, login, credit }: FoundPerson,
  user: UserId,
): readonly PersonProblem[] {
  const given = credit ? findBooking(creditId(source, user)) : undefined;
  return given && given.amount !== credit ? [{ row, why: "source-credit-once", what: login }] : [];
}

/** Adds or updates one user. Returns undefined if refused. Each refusal is reported. */
export async function syncPerson(
  deps: SyncWriteDeps,
  { report, terms, ...context }: RunContext,
  { person, digest }: ChangedPerson,
): Promise<"added" | "changed" | undefined> {
  const { accounting, clock, secrets } = deps;
  const { id: personId, row, login, fields, cards, aliases } = person;
  const command: Command<"sync-person"> = {
    name: "sync-person",
    ...context,
    user: deriveUserId(context.source, personId),
    personId,
    digest,
    login,
    fields:
      person.unreadEnd === undefined
        ? fields
        : { ...fields, ...findGivenEnd(deps, context.source, personId) },
    ...defined({ aliases }),
    adopts: mayAdopt(deps, context.source, person),
    returning: deriveUserId(context.source, personId, clock.now()),
    ...(cards
      ? {
          cards: cards.map((card) => ({
            index: secrets.cardIndex(card),
            ends: card.slice(-2).toUpperCase(),
          })),
        }
      : {}),
  };
  const synced = await accounting.execute(command);
  if (isRefusal(synced)) {
    const why = rowProblemOf(synced, synced.refused === "account-closed" ? "closed" : "not-now");
    return void report({ row, why, what: login });
  }
  for (const problem of listWithheld(deps, context.source, person, synced.user)) report(problem);
  const refused = await giveSecretsAndCredit(deps, { ...context, report, terms }, synced.user, person);
  // Without the digest, a later run tries again what this one had no right to do.
  if (refused.some(lacksRight)) await accounting.execute({ ...command, digest: "" });
  return synced.change;
}

/** An entry does not take over an account that may be somebody else's. A list has asked about that by now. */
function mayAdopt(
  { accounting }: SyncWriteDeps,
  source: SourceName,
  { login, fields }: FoundPerson,
): boolean {
  const holder = accounting.query({ name: "user-by-login", login: normalizeLogin(login) });
  if (!holder || accounting.query({ name: "source", source })?.kind === "list") return true;
  return !namesAnotherPerson(holder, splitName(fields.name ?? "", false));
}

/** Returns the end that a source gave a user before, if it gave one. */
function findGivenEnd(
  { accounting }: SyncWriteDeps,
  source: SourceName,
  personId: string,
): Pick<User, "endsAt"> {
  const user = accounting.query({ name: "person-of-source", user: deriveUserId(source, personId) });
  const isGiven = user?.sources?.some(({ name, fields }) => name === source && fields.includes("endsAt"));
  return isGiven && user?.endsAt !== undefined ? { endsAt: user.endsAt } : {};
}

/** Sets a user's code, first PIN and opening balance. Reports what is refused, and returns those refusals. */
async function giveSecretsAndCredit(
  deps: SyncWriteDeps,
  { by, source, report, terms }: RunContext,
  before: User,
  { row, login, code = "", pin, credit }: FoundPerson,
): Promise<readonly Refusal[]> {
  const { accounting, secrets, pins, language } = deps;
  const { id: user, code: codeBefore, pin: pinBefore } = before;
  const refusals: Refusal[] = [];
  const note = (outcome: object | undefined, why: RowProblem, what = login): void => {
    if (!isRefusal(outcome)) return;
    refusals.push(outcome);
    report({ row, why, what });
  };
  const index = /^\d{4,16}$/.test(code) ? secrets.codeIndex(code) : undefined;
  if (index !== undefined && isRevoked(before, [index])) report({ row, why: "code-revoked", what: login });
  else if (index !== undefined && codeBefore !== index) {
    const listed = { user, index, digits: code.length };
    const set = await accounting.execute({ name: "set-code", by, ...listed, mayReturn: true });
    if (isRefusal(set)) note(set, rowProblemOf(set, "code-refused"), lacksRight(set) ? login : code);
  }
  const notePin = (refusal: Refusal | undefined): void =>
    refusal && note(refusal, rowProblemOf(refusal, "not-now"));
  if (pin !== undefined && pinBefore === undefined)
    notePin(await pins.add(user, pin, { by, onRefusal: notePin }));
  if (credit) {
    // The id is built from the source and the user, so the balance is booked once, whatever the list says later.
    const id = creditId(source, user);
    const reason = say(language(), "import.opening.list");
    const limited = accounting.query({ name: "user", id: user })?.limited ?? true;
    if (deps.findBooking(id) || isRunningTotal(credit, limited)) return refusals;
    if (!canBook(terms, credit)) {
      report({ row, why: "debt-not-carried", what: login });
      return refusals;
    }
    const given = await bookCredit(accounting, terms, { by, id, user, amount: credit, reason });
    if (isRefusal(given) && given.refused !== "command-conflict")
      note(given, lacksRight(given) ? "no-right-credit" : "credit-refused");
  }
  return refusals;
}

/**
 * Gives titles to departments and groups that the directory identifies by codes. A title set by an
 * administrator is kept.
 */
export async function setUnitTitles(
  { accounting, language }: SyncWriteDeps,
  by: Actor,
  source: SourceName,
  departments: ReadonlyMap<string, string>,
): Promise<void> {
  const titleOf = {
    department: (code: string) => departments.get(code),
    group: (code: string) => affiliationTitle(language(), code),
  };
  for (const kind of ["department", "group"] as const)
    for (const { unit } of accounting.query({ name: "units", kind })) {
      const title = titleOf[kind](unit.name);
      const isOurs = unit.title === undefined || unit.source === source;
      if (title === undefined || title === unit.title || !isOurs) continue;
      await accounting.execute({ name: "set-unit", by, unit: { kind, name: unit.name, title, source } });
    }
}
