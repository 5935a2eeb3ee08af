// Adapts `decide` to a store that holds its values as JSON text.
import { Bug } from "#domain/bug.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, Outcome } from "../commands.ts";
import { type Key, keys } from "../storage/keys.ts";
import { listTextWrites, mayBeLong, parseStored } from "../storage/long-records.ts";
import { isTableHead } from "../storage/table-records.ts";
import { type EarlierRows, type ReadRecord, type Stamp, View } from "../storage/transaction-view.ts";
import { decide } from "./index.ts";
import { checkStoreLimits, transactionLimits } from "./store-limits.ts";

export interface DecisionOnKeys {
  readonly outcome: Outcome;
  /** Every key that the decision read, with its revision (0 if it did not exist). */
  readonly reads: ReadonlyMap<string, number>;
  /** The keys in `reads` that guard other keys, as the head of a table guards its pages. */
  readonly guards?: readonly string[];
  /** The writes; undefined deletes a key. A refusal writes at most its idempotency record. */
  readonly writes: ReadonlyMap<string, string | undefined>;
}

type ReadText = (key: string) => { readonly value: string; readonly revision: number } | undefined;

const absent = { value: undefined, revision: 0 };

const isGuard = (key: string): boolean => key === keys.config || isTableHead(key) || mayBeLong(key);

/**
 * Replaces the conditions on printers, prices, queues and terminals by one on `/q/config`, which changes with
 * each of them. A queue can have more printers than a transaction can have conditions.
 */
function dropSetupConditions(view: View): void {
  view.getStored(keys.config);
  for (const key of view.reads.keys())
    if (/^\/q\/(?:printer|price|queue|terminal)\//.test(key) && !view.writes.has(key)) view.reads.delete(key);
}

function decideOrReport(command: Command, view: View): Outcome {
  try {
    return decide(command, view);
  } catch (error) {
    if (error instanceof Bug) view.stamp.onBug?.(error);
    throw error;
  }
}

export function decideOnKeys(
  command: Command,
  read: ReadText,
  stamp: Stamp,
  past?: EarlierRows,
): DecisionOnKeys {
  const readRecord: ReadRecord = (key) => {
    const found = read(key);
    return found ? { value: parseStored(key, found.value, read), revision: found.revision } : absent;
  };
  const view = new View(readRecord, stamp, past);
  const outcome = decideOrReport(command, view);
  const writes = new Map<string, string | undefined>();
  const idempotencyKey = command.id && keys.receipt(command.id);
  for (const [key, value] of view.writes) {
    if (isRefusal(outcome) && key !== idempotencyKey) continue;
    const text = value === undefined ? undefined : JSON.stringify(value);
    if (!mayBeLong(key)) writes.set(key, text);
    else {
      // Which parts are deleted depends on the stored record, so that has to be a condition.
      view.getStored(key as Key);
      for (const write of listTextWrites(key, text, read(key)?.value)) writes.set(...write);
    }
  }
  if (view.reads.size > transactionLimits.operations) dropSetupConditions(view);
  const tooLarge = stamp.preview ? undefined : checkStoreLimits(view, writes);
  // This refusal has no conditions, because they might not fit either.
  if (tooLarge)
    return { outcome: isRefusal(outcome) ? outcome : tooLarge, reads: new Map(), writes: new Map() };
  return { outcome, reads: view.reads, guards: [...view.reads.keys()].filter(isGuard), writes };
}
