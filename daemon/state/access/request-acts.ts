// Marks the commands of an operator's request as one act, which can then be undone. Like the safeguards, the mark
// is tied to the request's actor.
import type { Actor } from "#domain/access/actor.ts";
import type { ActMark } from "#domain/undo.ts";
import { type Command, mayBeUndone } from "../commands.ts";

export interface RequestAct {
  readonly mark: ActMark;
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

export const endAct = (by: Actor): void => void acts.delete(by);

export function withActMark(command: Command): Command {
  const act = acts.get(command.by);
  if (!act) return command;
  act.isPartial ||= !mayBeUndone(command);
  return act.isPartial ? command : { ...command, partOf: act.mark };
}
