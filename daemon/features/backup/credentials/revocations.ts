// Works out the writes that bring a restored state's credentials up to a later credential log. PURE.
//
// A person has the cards, secrets and second factor that they had last, so that nobody is left without one.
// Everything else is only taken away or replaced: a restore brings back no newer role, key or address.
import type { ApiKey } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { Source } from "#domain/people/user-source.ts";
import { keys } from "#state/storage/keys.ts";
import { parseStored } from "#state/storage/long-records.ts";
import type { ReadableKeys } from "#state/storage/records.ts";
import type { LoggedCredentials } from "./credential-file.ts";
import { credentialFields, type LoggedUser } from "./credential-records.ts";

/** A key with its new record, or with undefined if it is deleted. */
export type RecordWrite = readonly [key: string, record: object | undefined];

interface Sides {
  readonly state: ReadableKeys;
  readonly logged: LoggedCredentials;
}

function* scan<T extends object>(state: ReadableKeys, prefix: string): Generator<[string, T]> {
  for (const { key, value } of state.scan(prefix))
    yield [key, parseStored(key, value, (part) => state.get(part)) as T];
}

/** Lists the people of the restored state whom the log knows. Leavers are among them, since they may come back. */
export function* matchUsers({ state, logged }: Sides): Generator<[User, LoggedUser]> {
  for (const [key, user] of scan<User>(state, "/q/user/")) {
    const later = logged.records.get(key) as LoggedUser | undefined;
    if (later && !user.closed) yield [user, later];
  }
}

/** A later write of a key replaces an earlier one. Many of the writes change nothing. */
export function* listRevocations(sides: Sides): Generator<RecordWrite> {
  yield* listPeopleWrites(sides);
  const { state, logged } = sides;
  const { records, isWhole } = logged;
  const follow = <T>(key: string, before: T): T | undefined =>
    (records.get(key) as T | undefined) ?? (isWhole ? undefined : before);
  for (const prefix of ["/q/token/", "/q/screen/", "/q/delegation/", "/q/cloud/", "/q/push/", keys.recovery])
    for (const [key, record] of scan(state, prefix)) yield [key, follow(key, record)];
  for (const [key, before] of scan<Record<string, ApiKey>>(state, keys.apiKeys)) {
    const later = Object.entries(follow(key, before) ?? {});
    yield [key, Object.fromEntries(later.filter(([name]) => Object.hasOwn(before, name)))];
  }
  for (const [key, { token, ...source }] of scan<Source>(state, "/q/source/"))
    if (token) yield [key, { ...source, ...follow(key, { token }) }];
  // A voucher that was redeemed since is valid again, because the restored ledger lacks its credit.
  for (const [key, batch] of scan(state, "/q/voucher-batch/"))
    if (records.has(key)) yield [key, { ...batch, ...records.get(key) }];
}

/** The people come last, so that a repetition after a crash still finds their former cards. */
function* listPeopleWrites(sides: Sides): Generator<RecordWrite> {
  const { records, isWhole } = sides.logged;
  const people = [...matchUsers(sides)];
  for (const [user] of people) for (const key of listIndexKeys(user)) yield [key, undefined];
  for (const [{ id }, later] of people) {
    for (const key of listIndexKeys(later)) yield [key, records.get(key) ?? { user: id }];
    const factor = records.get(keys.secondFactor(id));
    if (factor || isWhole) yield [keys.secondFactor(id), factor];
  }
  for (const [user, later] of people) yield [keys.user(user.id), updateUser(user, later)];
}

const listIndexKeys = ({ cards, code }: Pick<User, "cards" | "code">): string[] => [
  ...cards.map(keys.card),
  ...(code === undefined ? [] : [keys.code(code)]),
];

function updateUser(user: User, later: LoggedUser): object {
  const ends = [user.endsAt, later.endsAt].filter((end) => end !== undefined);
  const roles = user.roles?.filter((role) => later.roles?.includes(role));
  return {
    ...user,
    ...Object.fromEntries(credentialFields.map((field) => [field, later[field]])),
    ...defined({
      roles,
      scope: roles && later.scope,
      suspension: later.suspension,
      leavingSince: later.leavingSince,
      wasUndone: later.wasUndone,
    }),
    ...(ends.length > 0 && { endsAt: Math.min(...ends) }),
  };
}

export const listLoggedAdministrators = ({ records }: LoggedCredentials): Map<UserId, LoggedUser> =>
  new Map(
    [...(records as ReadonlyMap<string, LoggedUser>)].flatMap(([key, user]) =>
      key.startsWith("/q/user/") && user.login !== undefined ? [[user.id, user] as const] : [],
    ),
  );
