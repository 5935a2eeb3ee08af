// Marks the commands of an operator's request as one act, which can then be undone. Like the safeguards, the mark
// is tied to the request's actor.
import type { Actor } from "#domain/access/actor.ts";
import type { ActMark } from "#domain/undo.ts";
import { type Command, mayBeUndone } from "../commands.ts";

export interface RequestAct {
  mark: ActMark;
  /** Whether the request has sent a command that is never undone, such as a payment. */
  isPartial: boolean;
}

const acts = new WeakMap<Actor, RequestAct>();

/** Marks all commands that carry this very object as their `by`, until `endAct`. */
export function beginAct(by: Actor, mark: ActMark): Readonly<RequestAct> {
  const act = { mark, isPartial: false };
  acts.set(by, act);
  return act;
}

/** Lets the request's act be one of thousands of commands. With `id`, it goes on with the act of an earlier attempt. */
export function allowLargeAct(
  state: { query(query: { readonly name: "every-box-updated" }): boolean },
  by: Actor,
  id?: string,
): void {
  const act = acts.get(by);
  if (!act) return;
  // A voter of the previous release would try the whole undo in one decision.
  const isUpdated = state.query({ name: "every-box-updated" });
  act.mark = { ...act.mark, id: id ?? act.mark.id, ...(isUpdated && { mayBeLarge: true }) };
}

export const endAct = (by: Actor): void => void acts.delete(by);

export function withActMark(command: Command): Command {
  const act = acts.get(command.by);
  if (!act) return command;
  act.isPartial ||= !mayBeUndone(command);
  return act.isPartial ? command : { ...command, partOf: act.mark };
}
