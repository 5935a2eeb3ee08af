// decide: the one function that says what a command does. Pure; reads single keys through the view and writes through it.
import type { CommandId } from "../../domain/ids.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import { type Command, type CommandName, isSignInCommand, type Outcome } from "../commands.ts";
import { keys } from "../keys.ts";
import { levelOf, ownLevel } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { refusesBox } from "./authority.ts";
import { type AnyCommandEntry, findCommandEntry } from "./command-list.ts";
import { refusesOperator } from "./operators.ts";
import { answerOfPast, fingerprintOf, type EarlierRows } from "./repeat.ts";

/** Answers a command and leaves its writes in the view. The caller drops the writes of a refusal, but for its receipt. */
export function decide<N extends CommandName>(
  command: Command<N>,
  view: View,
  stamp: Stamp,
  past: EarlierRows = nothingTrimmed,
): Outcome<N> {
  const { id, name } = command;
  // The cluster never books the journal of a removed box, so that a session opened in it counts there alone.
  const staysThere = stamp.preview === true || (stamp.journal !== undefined && isSignInCommand(name));
  if (isRemoved(view, stamp) && !staysThere) return refuse("box-removed");
  // Every command reads the level, so older code cannot commit a decision after the level was raised.
  const level = levelOf(view.get(keys.meta));
  if (level > ownLevel) return refuse("box-outdated");
  const entry = findCommandEntry(name);
  if (!entry || entry.level > level) return refuse("upgrade-under-way");
  const context = { entry, view, stamp, past };
  return (id === undefined ? act(command, context) : once(command, id, context)) as Outcome<N>;
}

interface DecisionContext {
  readonly entry: AnyCommandEntry;
  readonly view: View;
  readonly stamp: Stamp;
  readonly past: EarlierRows;
}

/** Read by every command, and so compared: none of a box counts that commits after its removal, or after its epoch ended. */
function isRemoved(view: View, { box }: Stamp): boolean {
  view.get(keys.epoch(box));
  return view.get(keys.box(box))?.removed !== undefined;
}

/** Answers where receipts are never trimmed: they alone say what was done. */
const nothingTrimmed: EarlierRows = () => [];

/** Decides a command once for its id: the answer is given again, from its receipt or the ledger, and other content under it is refused. */
function once(command: Command, id: CommandId, context: DecisionContext): Outcome {
  const { entry, view, stamp, past } = context;
  const fingerprint = fingerprintOf(command);
  const before = view.get(keys.receipt(id));
  if (before)
    return before.fingerprint === fingerprint ? (before.outcome as Outcome) : refuse("command-conflict");
  const answered = answerOfPast(
    past(id),
    (row) => typeof entry.repeat === "function" && entry.repeat(command, row),
  );
  if (answered) return answered;
  const outcome = act(command, context);
  // A refusal must stay true while the same command may still be under way at another voter, so its answer is kept. A late release is
  // recognised by its number and may be repeated under the next; a refund has one id for ever, under which another amount may be requested.
  const isFinal =
    !isRefusal(outcome) || (stamp.again === true && command.name !== "reserve" && command.name !== "refund");
  if (isFinal) view.put(keys.receipt(id), { fingerprint, outcome, at: stamp.at });
  return outcome;
}

/** Checks that the sender may request the command, then decides it. */
function act(command: Command, { entry, view, stamp, past }: DecisionContext): Outcome {
  const observer = typeof entry.observer === "function" ? entry.observer(command) : entry.observer;
  const permission = typeof entry.permission === "function" ? entry.permission(command) : entry.permission;
  return (
    refusesBox(command, observer, view, stamp) ??
    refusesOperator(command, permission, view, stamp, past) ??
    entry.decide(command, view, stamp, past)
  );
}
