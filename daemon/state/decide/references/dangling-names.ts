// Decides the command that takes a name out of the records in which it dangles.
import type { Named } from "#domain/references.ts";
import { isMissing } from "#state/references/existence.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { followRemoval } from "./apply-references.ts";

export interface DanglingNameCommands {
  /**
   * Does what the removal of the named thing would do today, unless it exists. Where more records name it than one
   * transaction takes, `dropped` is above 0 until none is left.
   */
  "drop-dangling-name": { input: { named: Named }; answer: { dropped: number } };
}

export const danglingNameCommands: CommandTable<DanglingNameCommands> = {
  "drop-dangling-name": { decide: dropDanglingName, ...usualRules.operator("settings.change") },
};

function dropDanglingName(command: CommandOf<DanglingNameCommands>, view: View): { dropped: number } {
  const { named } = command;
  const dropped = isMissing(view, named) ? followRemoval(view, command, named) : 0;
  if (dropped > 0) {
    view.addToCount(keys.config, 1);
    appendAuditRow(view, command, "dangling name dropped", named.name, `${dropped}`);
  }
  return { dropped };
}
