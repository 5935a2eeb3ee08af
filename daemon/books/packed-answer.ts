// Passes the long lists of an answer from the reading thread in parts. Receiving 50,000 lines as one message
// would hold up the main thread.
import { deserialize, serialize } from "node:v8";
import type { LongWork } from "#domain/long-work.ts";

const rowsPerPart = 500;

export interface PackedAnswer {
  /** The answer, with its long lists emptied. */
  readonly answer: unknown;
  /** A part without a field belongs to an answer that is itself a list. */
  readonly parts: readonly { readonly field?: string; readonly rows: Uint8Array }[];
}

const isLongList = (value: unknown): value is unknown[] => Array.isArray(value) && value.length > rowsPerPart;

const packRows = (rows: readonly unknown[]): { rows: Uint8Array }[] =>
  Array.from({ length: Math.ceil(rows.length / rowsPerPart) }, (_, n) => ({
    rows: serialize(rows.slice(n * rowsPerPart, (n + 1) * rowsPerPart)),
  }));

export function packAnswer(answer: unknown): PackedAnswer {
  if (isLongList(answer)) return { answer: [], parts: packRows(answer) };
  const isRecord = typeof answer === "object" && answer !== null && !Array.isArray(answer);
  const parts = (isRecord ? Object.entries(answer) : []).flatMap(([field, rows]) =>
    isLongList(rows) ? packRows(rows).map((part) => ({ field, ...part })) : [],
  );
  if (parts.length === 0) return { answer, parts };
  return {
    answer: { ...(answer as object), ...Object.fromEntries(parts.map(({ field }) => [field, []])) },
    parts,
  };
}

export function* unpackAnswer({ answer, parts }: PackedAnswer): LongWork<unknown> {
  for (const { field, rows } of parts) {
    const list = field === undefined ? answer : (answer as Record<string, unknown>)[field];
    (list as unknown[]).push(...deserialize(rows));
    yield;
  }
  return answer;
}
