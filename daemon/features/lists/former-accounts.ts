// Finds the people whom a list would add although they had an account that is closed. An old list of cards would
// otherwise let a leaver in again unnoticed.
import type { Accounting } from "#accounting.ts";
import { normalizeEmail } from "#domain/people/login.ts";
import { toComparableName } from "#domain/people/person-names.ts";
import type { User } from "#domain/people/user.ts";
import { flatMapInTurns } from "#runtime/event-loop.ts";
import { addTo, maxCandidates, sharesWord } from "./person-matching.ts";
import { listUsersInScope } from "./row-identities.ts";
import type { PersonRow } from "./user-import-plan.ts";

export interface FormerAccount {
  readonly row: number;
  /** The name on the closed account. */
  readonly name: string;
}

type Person = Pick<PersonRow, "login" | "name" | "email">;

const listSigns = ({ login, name, email }: Person): readonly string[] => [
  ...(email ? [`address ${normalizeEmail(email)}`] : []),
  `login ${login}`,
  ...(name ? [`name ${toComparableName(name)}`] : []),
];

/** Under a quite different name or another address, a leaver's login or name is a newcomer's. */
const mayBeSame = ({ name, email }: Person, user: User): boolean =>
  (!email || !user.email || normalizeEmail(email) === normalizeEmail(user.email)) &&
  (!name || user.name === user.login || sharesWord(name, user.name));

export async function listFormerAccounts(
  accounting: Pick<Accounting, "query">,
  added: readonly PersonRow[],
): Promise<readonly FormerAccount[]> {
  if (added.length === 0) return [];
  const closed = new Map<string, User[]>();
  for await (const user of listUsersInScope(accounting))
    if (user.closed && user.joinedTo === undefined && user.visit === undefined)
      for (const sign of listSigns(user)) addTo(closed, sign, user);
  return flatMapInTurns(added, (person) => {
    const former = listSigns(person)
      .flatMap((sign) => closed.get(sign)?.slice(0, maxCandidates) ?? [])
      .find((user) => mayBeSame(person, user));
    return former ? [{ row: person.row, name: former.name }] : [];
  });
}
