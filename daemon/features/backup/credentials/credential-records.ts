// Says which records are credentials or can be spent, and what the credential log keeps of each. PURE.
import type { VoucherBatch } from "#domain/money/voucher.ts";
import { isAdministrator, type User } from "#domain/people/user.ts";
import type { Source } from "#domain/people/user-source.ts";
import { keys } from "#state/storage/keys.ts";

/** What a person is recognised by. `email` is among them because a link for a new password goes there. */
export const credentialFields = [
  "cards",
  "code",
  "revoked",
  "pin",
  "password",
  "slip",
  "resetLink",
  "email",
  "enteredEmail",
  "subjects",
  "setBy",
  "setWith",
] as const satisfies readonly (keyof User)[];
const accessFields = [
  "id",
  "roles",
  "scope",
  "endsAt",
  "suspension",
  "leavingSince",
  "closed",
  "wasUndone",
  "joinedTo",
] as const;

/** Only an administrator has a login and a name here, so that a restored site can be given one. */
export type LoggedUser = Pick<User, (typeof credentialFields)[number] | (typeof accessFields)[number]> &
  Partial<Pick<User, "login" | "name">>;

const pick = <T extends object>(record: T, fields: readonly (keyof T)[]): object =>
  Object.fromEntries(fields.map((field) => [field, record[field]]));
const whole = (record: object): object => record;

/** A method, so that each reducer may name the type of its own records. */
interface Reducing {
  reduce(record: unknown): object | undefined;
}

/** For each key or prefix, reduces a record to what the log keeps. Undefined keeps nothing. */
const reducers: Readonly<Record<string, Reducing["reduce"]>> = {
  "/q/user/": (user: User) =>
    pick(user, [
      ...credentialFields,
      ...accessFields,
      ...(isAdministrator(user) ? (["login", "name"] as const) : []),
    ]),
  "/q/card/": whole,
  "/q/code/": whole,
  "/q/factor/": whole,
  "/q/token/": whole,
  "/q/screen/": whole,
  "/q/delegation/": whole,
  "/q/cloud/": whole,
  "/q/push/": whole,
  [keys.apiKeys]: whole,
  [keys.recovery]: whole,
  "/q/source/": ({ token }: Source) => token && { token },
  "/q/voucher-batch/": ({ ended }: VoucherBatch) => ended && { ended },
};

export const loggedPrefixes: readonly string[] = Object.keys(reducers);

const findPrefix = (key: string): string | undefined =>
  loggedPrefixes.find((prefix) => (prefix.endsWith("/") ? key.startsWith(prefix) : key === prefix));

export const isLogged = (key: string): boolean => findPrefix(key) !== undefined;

export const reduceRecord = (key: string, record: unknown): object | undefined =>
  record === undefined ? undefined : reducers[findPrefix(key) ?? ""]?.(record);
