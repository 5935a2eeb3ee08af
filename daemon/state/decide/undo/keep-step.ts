// Runs after every decision that is part of an operator's act, and keeps what the changed records held. It goes
// by the command's writes, so whatever went with a removal is kept too.
import { defined } from "#domain/defined.ts";
import type { Row } from "#domain/money/ledger.ts";
import { type ActMark, isLargeAct, type KeptAct, type KeptRecord, type KeptStep } from "#domain/undo.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { transactionLimits } from "../store-limits.ts";
import { isCredential, isRestorable, isTrace } from "./restorable-records.ts";
import { maxWrites } from "./undo-portions.ts";

/** What is kept of one large act at most. That is enough for 100,000 people. */
const maxLength = 150_000_000;

export function keepStep(view: View, command: object, mark: ActMark): void {
  if (view.writes.size === 0) return;
  const key = keys.keptAct(mark.id);
  const act: KeptAct = view.get(key) ?? { at: view.at, state: "kept", steps: 0, length: 0 };
  if (act.state !== "kept") return;
  const step = describeStep(view, command);
  const stepLength = step ? JSON.stringify(step).length : 0;
  const length = act.length + stepLength;
  const isTooLarge = mark.mayBeLarge ? length > maxLength : isLargeAct({ steps: act.steps + 1, length });
  if (!step || stepLength > transactionLimits.valueLength || isTooLarge) {
    view.put(key, { ...act, state: "partial" });
    return;
  }
  const needsProof = mark.needsProof ?? step.records.some((record) => isCredential(record.key));
  view.put(keys.keptStep(mark.id, act.steps), step);
  view.put(key, { ...act, steps: act.steps + 1, length, ...(needsProof && { needsProof }) });
}

/** Returns undefined if the command did something that no undo restores. */
function describeStep(view: View, command: object): KeptStep | undefined {
  // Keeping must never make a command too large.
  if (view.reads.size + view.writes.size > maxWrites) return undefined;
  const audited: KeptStep["audited"][number][] = [];
  const records: KeptRecord[] = [];
  for (const [key, after] of view.writes) {
    if (key.startsWith("/k/row/")) {
      const row = after as Row;
      if (row.kind !== "audit") return undefined;
      audited.push({ act: row.act, subject: row.subject, ...defined({ detail: row.detail }) });
    }
    if (isTrace(key)) continue;
    const before = view.getStored(key as Key);
    if (before !== undefined || after !== undefined) records.push({ key, ...defined({ before, after }) });
  }
  // Audit rows without a record tell of something that was done outside the state. Only a unit needs none.
  const isKept =
    (records.length > 0 || ("name" in command && command.name === "remove-unit")) &&
    records.every((each) => isRestorable(each) && !evadesApproval(view, each));
  return isKept ? { at: view.at, command, records, audited } : undefined;
}

/** What a group's grant or parent gives depends on its members, whom only the act's own route can count. */
const evadesApproval = (view: View, { key }: KeptRecord): boolean =>
  (["grant-plans", "group-parents", "department-groups"] as const).some((each) => key === keys.table(each)) &&
  view.get(keys.approvalRule)?.amount !== undefined;
