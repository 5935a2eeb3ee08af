// Remembers who left work for later, so that a new key or user with the same name does not inherit it.
import type { Accounting } from "#accounting.ts";
import { type Actor, keyNameOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";

type Queries = Pick<Accounting, "query">;

export interface WaitingSender extends Pick<Actor, "kind" | "name"> {
  /** The person's id or the key's hash. Absent for a program and for the box. */
  readonly identity?: string;
}

const findKeyHash = (accounting: Queries, by: Actor): string | undefined =>
  accounting.query({ name: "api-keys" }).find(({ name }) => name === keyNameOf(by))?.hash;

export const rememberSender = (accounting: Queries, { user, ...by }: Actor): WaitingSender => ({
  ...by,
  ...defined({ identity: user ?? findKeyHash(accounting, by) }),
});

/** Returns in whose name the work is done now: nobody's, with no rights, if the key was replaced. */
export function recallSender(accounting: Queries, { identity, ...by }: WaitingSender): Actor {
  if (keyNameOf(by) !== undefined) return findKeyHash(accounting, by) === identity ? by : { ...by, name: "" };
  const user = identity as UserId | undefined;
  return accounting.query({ name: "present-actor", by: { ...by, ...defined({ user }) } });
}
