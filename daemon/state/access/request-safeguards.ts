// Attaches the safeguards of a request to every command that it causes. They are tied to the request's actor,
// which every service passes on, so they also reach the commands of services that were built at the start.
import type { Actor } from "#domain/access/actor.ts";
import type { Safeguards } from "#domain/access/safeguards.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "../commands.ts";
import { withActMark } from "./request-acts.ts";

export interface GuardedRequest {
  readonly safeguards: Safeguards;
  /** Whether one of the request's commands has been carried out. */
  hasChanged: boolean;
}

const requests = new WeakMap<Actor, GuardedRequest>();

/** Puts all commands that carry this very object as their `by` under the safeguards. */
export function guardRequest(by: Actor, safeguards: Safeguards): Readonly<GuardedRequest> {
  const request = { safeguards, hasChanged: false };
  if (Object.keys(safeguards).length > 0) requests.set(by, request);
  return request;
}

export const safeguardsOf = (by: Actor): Safeguards | undefined => requests.get(by)?.safeguards;

/** Sends a command with its request's safeguards and the mark of its act, if it has any. */
export async function sendGuarded<Sent extends { readonly outcome: unknown }>(
  command: Command,
  send: (command: Command) => Promise<Sent>,
): Promise<Sent> {
  const request = requests.get(command.by);
  const marked = withActMark(command);
  const sent = await send(request ? { ...marked, safeguards: request.safeguards } : marked);
  if (request && !isRefusal(sent.outcome)) request.hasChanged = true;
  return sent;
}
