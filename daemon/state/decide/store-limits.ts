// Refuses a command whose transaction the store would not take, so that its sender gets a sentence.
import { type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { View } from "../storage/transaction-view.ts";

/** The same figures as `storeLimits` in `cluster/store.ts`, which this folder may not import. */
export const transactionLimits = {
  keyBytes: 1024,
  valueLength: 65_536,
  operations: 512,
  valueBytes: 1_000_000,
} as const;

const encoder = new TextEncoder();

/** A UTF-16 unit takes three bytes at most, so short texts pass without being encoded. */
function exceedsBytes(texts: readonly string[], limit: number): boolean {
  const sum = (measure: (text: string) => number): number => sumBy(texts, measure);
  return sum((text) => 3 * text.length) > limit && sum((text) => encoder.encode(text).length) > limit;
}

/** `writes` are the view's writes as they would be stored. */
export function checkStoreLimits(
  view: View,
  writes: ReadonlyMap<string, string | undefined>,
): Refusal | undefined {
  const { keyBytes, valueLength, operations, valueBytes } = transactionLimits;
  const values: string[] = [];
  for (const [, value = ""] of writes) {
    if (value.length > valueLength) return refuse("too-large-to-store");
    values.push(value);
  }
  if (view.reads.size > operations || writes.size > operations || exceedsBytes(values, valueBytes))
    return refuse("too-large-to-store", { parts: "parts" });
  for (const used of [view.reads, writes])
    for (const key of used.keys())
      if (key.length * 3 > keyBytes && exceedsBytes([key], keyBytes))
        return refuse("too-large-to-store", { long: "long" });
  return undefined;
}
