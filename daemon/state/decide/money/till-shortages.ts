// Records why money was missing from a till. An explanation moves no money and changes no till line.
import type { TillName } from "#domain/ids.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface TillShortageCommands {
  /** `line` is the number of the till's line in which the shortage was booked. */
  "explain-till-shortage": {
    input: { till: TillName; line: number; reason: string };
    answer: Done;
  };
}

export const tillShortageCommands: CommandTable<TillShortageCommands> = {
  "explain-till-shortage": {
    decide: explainShortage,
    ...usualRules.operator("money.correct"),
    repeat: "idempotent",
  },
};

/**
 * This must be at least the number of shortages that the box reads from the ledger. Otherwise an explained
 * shortage could reappear as a task.
 */
const maxExplainedLines = 500;

function explainShortage(command: CommandOf<TillShortageCommands>, view: View): Done | Refusal {
  const { till, line, reason } = command;
  if (!view.get(keys.till(till))) return notFound("till", till);
  const explained = view.get(keys.explainedTillLines(till)) ?? [];
  if (explained.includes(line)) return done;
  const lines = [...explained, line].sort((a, b) => a - b).slice(-maxExplainedLines);
  view.put(keys.explainedTillLines(till), lines);
  appendAuditRow(view, command, "till shortage explained", till, `#${line}`, reason);
  return done;
}
