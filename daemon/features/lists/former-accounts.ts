// Skips the rows of a list that would give a new account to somebody whose account is closed. An old list would
// otherwise let a leaver in again.
import type { Accounting } from "#accounting.ts";
import { normalizeEmail } from "#domain/people/login.ts";
import { toComparableName } from "#domain/people/person-names.ts";
import type { User } from "#domain/people/user.ts";
import { flatMapInTurns } from "#runtime/event-loop.ts";
import { askBeforeAdding, type CheckedPlan } from "./doubted-additions.ts";
import { sharesWord } from "./lookalikes.ts";
import { addTo, maxCandidates } from "./person-matching.ts";
import { type IdentityChoices, listUsersInScope, type RowToCheck } from "./row-identities.ts";
import type { ImportPlan, PersonRow } from "./user-import-plan.ts";

export interface FormerAccount {
  readonly row: number;
  /** The name on the closed account. */
  readonly name: string;
}

type Person = Pick<PersonRow, "login" | "name" | "email" | "listKeys">;

const findKey = ({ listKeys = [] }: Person, kind: "national" | "birth"): string | undefined =>
  listKeys.find((key) => key.startsWith(`${kind}.`));

const listSigns = ({ login, name, email, listKeys = [] }: Person): readonly string[] => [
  ...listKeys.filter((key) => key.startsWith("national.")),
  ...(email ? [`address ${normalizeEmail(email)}`] : []),
  `login ${login}`,
  ...(name ? [`name ${toComparableName(name)}`] : []),
];

/**
 * A row with a leaver's login or name is a newcomer if its name, address or birth date clearly differs. If both have a
 * national number, that alone decides.
 */
function mayBeSame(person: Person, user: User): boolean {
  const { name, email } = person;
  const [national, formerNational] = [findKey(person, "national"), findKey(user, "national")];
  if (national && formerNational) return national === formerNational;
  const [birth, formerBirth] = [findKey(person, "birth"), findKey(user, "birth")];
  if (birth && birth === formerBirth) return true;
  // The key of a birth date includes the name, so it differs for a person whose name has changed.
  if (birth && formerBirth && toComparableName(name ?? "") === toComparableName(user.name)) return false;
  return (
    (!email || !user.email || normalizeEmail(email) === normalizeEmail(user.email)) &&
    (!name || user.name === user.login || sharesWord(name, user.name))
  );
}

/** Refuses those rows, and asks about each. The answer "a new person" lets a row through. */
export async function skipLeavers(
  accounting: Pick<Accounting, "query">,
  plan: ImportPlan,
  toCheck: readonly RowToCheck[],
  choices: IdentityChoices,
): Promise<CheckedPlan & { readonly formerlyClosed: readonly FormerAccount[] }> {
  const found = await listFormerAccounts(accounting, plan.added);
  const doubts = found.map(({ row, name }) => ({ row, why: "formerly-closed" as const, what: name }));
  return {
    ...askBeforeAdding({ plan, toCheck }, doubts, choices),
    formerlyClosed: found.filter(({ row }) => choices.same?.get(row) !== ""),
  };
}

async function listFormerAccounts(
  accounting: Pick<Accounting, "query">,
  added: readonly PersonRow[],
): Promise<readonly FormerAccount[]> {
  if (added.length === 0) return [];
  const closed = new Map<string, User[]>();
  for await (const user of listUsersInScope(accounting))
    if (user.closed && !user.wasUndone && user.joinedTo === undefined && user.visit === undefined)
      for (const sign of listSigns(user)) addTo(closed, sign, user);
  return flatMapInTurns(added, (person) => {
    const former = listSigns(person)
      .flatMap((sign) => closed.get(sign)?.slice(0, maxCandidates) ?? [])
      .find((user) => mayBeSame(person, user));
    return former ? [{ row: person.row, name: former.name }] : [];
  });
}
