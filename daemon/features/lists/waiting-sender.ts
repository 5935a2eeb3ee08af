// Remembers who left work for later, so that a new key or user with the same name does not inherit it.
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";

type Queries = Pick<Accounting, "query">;

export interface WaitingSender extends Actor {
  /** Which key or user had the name. Absent for a program and for the box. */
  readonly identity?: string;
}

export const rememberSender = (accounting: Queries, by: Actor): WaitingSender =>
  by.kind === "operator"
    ? { ...by, ...defined({ identity: accounting.query({ name: "actor-identity", actor: by.name }) }) }
    : by;

/** Returns in whose name the work is done now: nobody's, with no rights, if the name has changed hands. */
export function recallSender(accounting: Queries, { kind, name, identity }: WaitingSender): Actor {
  const current = kind === "operator" ? accounting.query({ name: "actor-identity", actor: name }) : undefined;
  return { kind, name: current === undefined || current === identity ? name : "" };
}
