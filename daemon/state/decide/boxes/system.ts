// Decides the commands that write the first records of a new box's state, decline a first step, and record a
// restore from a backup.
import { type DeclinableStep, declinableSteps } from "#domain/boxes/first-steps.ts";
import type { BoxId } from "#domain/ids.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated, ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { takePost } from "./cluster.ts";
import { putBox } from "./upgrades.ts";

export interface SystemCommands {
  "init-box": {
    input: { box: BoxId; boxName: string; incarnation: string; currency: string };
    answer: Done;
  };
  /**
   * Records a restore: the backup's date as display text, and how many rows of the replaced ledger it lacks.
   * With `isTakeover`, an observer has restored its own copy.
   */
  "record-restore": { input: { made: string; rowsLost: number; isTakeover?: true }; answer: Done };
  /** Takes a step off the checklist of the home page, or puts it back. */
  "decline-first-step": { input: { step: DeclinableStep; declined: boolean }; answer: Done };
}

export const systemCommands: CommandTable<SystemCommands> = {
  "init-box": { decide: initBox, ...usualRules.voter("administrator"), repeat: "idempotent" },
  "record-restore": {
    decide: recordRestore,
    observer: "voter",
    // Whoever asked for the restore may have no account in the restored state.
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "decline-first-step": { decide: declineFirstStep, ...usualRules.operator("administrator") },
};

type Command<N extends keyof SystemCommands> = CommandOf<SystemCommands, N>;

function initBox(command: Command<"init-box">, view: View): Done {
  const meta = view.get(keys.meta);
  if (!meta) {
    view.put(keys.meta, {
      level: ownFeatureLevel,
      incarnation: command.incarnation,
      currency: command.currency,
      sharedUuids: { box: command.box },
    });
    view.put(keys.userCount, 0);
  } else if (meta.currency !== command.currency) {
    // Before sending this command, the box checked that no money has been booked yet.
    view.put(keys.meta, { ...meta, currency: command.currency });
  }
  const before = view.get(keys.box(command.box));
  const own = { ...before, id: command.box, name: command.boxName, level: ownFeatureLevel };
  if (before?.level !== ownFeatureLevel || before.name !== command.boxName) putBox(view, own);
  const former = own.replaces && view.get(keys.box(own.replaces));
  // This box has restored the backup that `former` made.
  if (former?.awaited) putBox(view, { ...own, ...takePost(command, view, former) });
  if (!before) view.put(keys.epoch(command.box), { epoch: 1 });
  return done;
}

function recordRestore(command: Command<"record-restore">, view: View): Done {
  if (command.isTakeover)
    appendAuditRow(view, command, "box goes on alone", view.get(keys.box(view.box))?.name ?? "");
  else appendAuditRow(view, command, "backup restored", command.made, `rows not in it: ${command.rowsLost}`);
  return done;
}

function declineFirstStep(command: Command<"decline-first-step">, view: View): Done | Refusal {
  const { step, declined } = command;
  if (step === "backup" && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  const before = view.get(keys.declinedSteps) ?? [];
  if (before.includes(step) === declined) return done;
  view.put(
    keys.declinedSteps,
    declinableSteps.filter((each) => (each === step ? declined : before.includes(each))),
  );
  appendAuditRow(view, command, "checklist changed", step);
  return done;
}
