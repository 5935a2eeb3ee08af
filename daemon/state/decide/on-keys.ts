// Adapts `decide` to a store that holds plain strings: values that are read are parsed as JSON, and values
// that are written are serialised as JSON.
import { isRefusal } from "../../domain/refusal.ts";
import type { Command, Outcome } from "../commands.ts";
import { keys } from "../keys.ts";
import { isTableHead } from "../table-records.ts";
import { type Stamp, View } from "../transaction-view.ts";
import { decide } from "./index.ts";
import type { EarlierRows } from "./repeated-commands.ts";
import { checkStoreLimits } from "./store-limits.ts";

export interface DecisionOnKeys {
  readonly outcome: Outcome;
  /** Every key that the decision read, with its revision (0 if it did not exist). */
  readonly reads: ReadonlyMap<string, number>;
  /** The heads of the tables that the decision read. Each stands for pages that are not among `reads`. */
  readonly guards?: readonly string[];
  /** The writes; undefined deletes a key. A refusal writes at most its idempotency record. */
  readonly writes: ReadonlyMap<string, string | undefined>;
}

type ReadText = (key: string) => { readonly value: string; readonly revision: number } | undefined;

const absent = { value: undefined, revision: 0 };

export function decideOnKeys(
  command: Command,
  read: ReadText,
  stamp: Stamp,
  past?: EarlierRows,
): DecisionOnKeys {
  const view = new View((key) => {
    const found = read(key);
    return found ? { value: JSON.parse(found.value), revision: found.revision } : absent;
  }, stamp);
  const outcome = decide(command, view, stamp, past);
  const writes = new Map<string, string | undefined>();
  const idempotencyKey = command.id && keys.receipt(command.id);
  for (const [key, value] of view.writes)
    if (!isRefusal(outcome) || key === idempotencyKey)
      writes.set(key, value === undefined ? undefined : JSON.stringify(value));
  const tooLarge = checkStoreLimits(view, writes);
  // This refusal has no conditions, because they might not fit either.
  if (tooLarge) return { outcome: tooLarge, reads: new Map(), writes: new Map() };
  return { outcome, reads: view.reads, guards: [...view.reads.keys()].filter(isTableHead), writes };
}
