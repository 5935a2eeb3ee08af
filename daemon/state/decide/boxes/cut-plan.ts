// Decides the command that sets the plan for a cut.
import { type CutPlan, maxPlannedAmount } from "#domain/boxes/cut-plan.ts";
import type { Money } from "#domain/money/money.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { auditChange } from "../printers/setup-changes.ts";

export interface CutPlanCommands {
  /** An amount of 0 ends the plan. */
  "set-cut-plan": { input: { each: Money } & SeenVersion; answer: CutPlan };
}

export const cutPlanCommands: CommandTable<CutPlanCommands> = {
  "set-cut-plan": { decide: setCutPlan, ...usualRules.operator("administrator") },
};

function setCutPlan(command: CommandOf<CutPlanCommands>, view: View): CutPlan | Refusal {
  const { each } = command;
  if (!Number.isSafeInteger(each) || each < 0) return badInput("each", "too-small", { n: 0 });
  if (each > maxPlannedAmount) return badInput("each", "too-big", { n: maxPlannedAmount });
  const before = view.get(keys.cutPlan);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const plan = { ...before, each, version: nextVersion(before) };
  view.put(keys.cutPlan, plan);
  auditChange(view, command, "cut plan set", "");
  return plan;
}
