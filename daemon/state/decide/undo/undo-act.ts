// Undoes an operator's act: restores all the records that it changed, or says what has happened since.
import { isSameActor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import { isTooOldToUndo, type KeptRecord, type KeptStep } from "#domain/undo.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import { isTableHead, type TableHead } from "#state/storage/table-records.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandHeader, type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendUndoneRow } from "../reports/audit.ts";
import { isCount, listHistoryFields, listUncomparedFields } from "./restorable-records.ts";
import { countStepsLeft, listPortion, listRestoredKeys } from "./undo-portions.ts";

interface Progress {
  readonly stepsLeft: number;
}

export interface UndoCommands {
  /**
   * Only the act's author may undo it, and only if they could still do it (`undo-rights.ts`). For a large act it is
   * sent again until no step is left (`undo-portions.ts`).
   */
  "undo-act": { input: { act: string }; answer: Progress };
}

export const undoCommands: CommandTable<UndoCommands> = {
  "undo-act": { decide: undoAct, ...usualRules.operator("none"), repeat: "idempotent" },
};

function undoAct(command: CommandOf<UndoCommands>, view: View): Progress | Refusal {
  const act = view.get(keys.keptAct(command.act));
  if (!act || isTooOldToUndo(act, view.at)) return refuse("cannot-undo", { old: 1 });
  if (act.state === "undone") return { stepsLeft: 0 };
  if (act.state === "partial") return refuse("cannot-undo");
  const portion = listPortion(view, command.act, act);
  const restored = new Set(listRestoredKeys(view, command.act, act));
  for (const step of portion) {
    if (!step) return refuse("cannot-undo", { erased: 1 });
    if (!isSameActor((step.command as CommandHeader).by, command.by))
      return refuse("account-authorization-failed");
    const changed = step.records.find((record) => hasChangedSince(view, record, restored));
    if (changed) return explainChange(view, changed, step);
    // Each step has a view of its own, so that its audit rows show only its own values.
    view.part({ at: view.at }, (part) => restoreStep(part, command, step));
    for (const { key } of step.records) restored.add(key);
  }
  view.addToCount(keys.config, 1);
  const stepsLeft = countStepsLeft(act) - portion.length;
  const { undoneSteps: _earlier, ...kept } = act;
  view.put(
    keys.keptAct(command.act),
    stepsLeft > 0 ? { ...kept, undoneSteps: act.steps - stepsLeft } : { ...kept, state: "undone" },
  );
  return { stepsLeft };
}

function restoreStep(view: View, command: CommandHeader, { records, audited }: KeptStep): void {
  for (const record of records) view.writes.set(record.key, toRestored(view.get(record.key as Key), record));
  for (const { act, ...row } of audited) appendUndoneRow(view, command, { ...row, act: act as AuditAct });
}

type Fields = Readonly<Record<string, unknown>>;

const hasFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The version of the rules names their keys. Any other only counts changes, so an undo raises it. */
const countsVersions = (key: string, record: Fields): boolean =>
  typeof record["version"] === "number" && !key.startsWith("/q/rule");

function toRestored(present: unknown, { key, before, after }: KeptRecord): unknown {
  if (isCount(key)) return Math.max(0, Number(present ?? 0) - Number(after ?? 0) + Number(before ?? 0));
  // Caches know a table by its number of changes, which therefore never goes back.
  if (isTableHead(key)) {
    const changes = ((present as TableHead | undefined)?.changes ?? 0) + 1;
    return { pages: 0, entries: 0, ...(before as TableHead | undefined), changes };
  }
  if (!hasFields(before) || !hasFields(present)) return before;
  const history = Object.fromEntries(listHistoryFields(key).map((field) => [field, present[field]]));
  const version = countsVersions(key, present) ? { version: Number(present["version"]) + 1 } : {};
  return { ...before, ...defined(history), ...version };
}

/** Whether a record is no longer as the act left it. */
function hasChangedSince(view: View, { key, after }: KeptRecord, restored: ReadonlySet<string>): boolean {
  if (isCount(key)) return false;
  // If this undo has written a table's head, the count of changes is its own.
  const ignored = [
    ...listUncomparedFields(key),
    ...(isTableHead(key) && restored.has(key) ? ["changes"] : []),
  ];
  const describe = (record: unknown): string | undefined => {
    if (!hasFields(record)) return JSON.stringify(record);
    const isCompared = ([field, value]: [string, unknown]): boolean =>
      value !== undefined &&
      !ignored.includes(field) &&
      !(field === "version" && countsVersions(key, record));
    return JSON.stringify(Object.entries(record).filter(isCompared).sort());
  };
  return describe(view.get(key as Key)) !== describe(after);
}

function explainChange(view: View, { key, after }: KeptRecord, { audited }: KeptStep): Refusal {
  const present = view.get(key as Key);
  if (key.startsWith("/q/user/") && (!present || (present as User).erasedAt !== undefined))
    return refuse("cannot-undo", { erased: 1 });
  const { title, name } = [present, after].find(hasFields) ?? {};
  const named = [title, name, audited[0]?.subject].find((each) => typeof each === "string" && each !== "");
  if (typeof named !== "string") return refuse("cannot-undo");
  return refuse("cannot-undo", key.startsWith("/q/account/") ? { moved: named } : { changed: named });
}
