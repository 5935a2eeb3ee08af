// Makes an undo need what its act needed: the act's commands are decided once more on the restored records, with
// the rights that their author has now, and nothing of that is stored.
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOperator } from "../access/limited-operators.ts";
import { listPortion, openTrial } from "./undo-portions.ts";

/** Call it after the undo has written to `view`. `decide` must check the permission and reach of a command. */
export function checkMayStillAct(
  { act, by }: Command<"undo-act">,
  view: View,
  decide: (command: Command, view: View) => Outcome,
): Refusal | undefined {
  const earlier = { ...view.stamp, get: view.earlier.get };
  const kept = view.getStored(keys.keptAct(act));
  if (!kept || view.writes.size === 0 || findOperator(earlier, by) === "unlimited") return undefined;
  const written = new Map<string, unknown>();
  for (const step of listPortion(view, act, kept)
    .filter((each) => each !== undefined)
    .reverse()) {
    const { version: _seen, ...command } = step.command as Command & { readonly version?: number };
    const trial = openTrial(view, written);
    const outcome = decide({ ...command, by } as Command, trial);
    if (isRefusal(outcome)) return outcome;
    for (const [key, value] of trial.writes) written.set(key, value);
  }
  return undefined;
}
