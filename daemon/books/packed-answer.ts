// Passes the long lists of an answer from the reading thread in parts. Receiving 50,000 lines as one message
// would hold up the main thread.
import { deserialize, serialize } from "node:v8";
import type { LongWork } from "../domain/long-work.ts";

const rowsPerPart = 1_000;

export interface PackedAnswer {
  /** The answer, with its long lists emptied. */
  readonly answer: unknown;
  readonly parts: readonly { readonly field: string; readonly rows: Uint8Array }[];
}

export function packAnswer(answer: unknown): PackedAnswer {
  const isRecord = typeof answer === "object" && answer !== null && !Array.isArray(answer);
  const parts: PackedAnswer["parts"][number][] = [];
  for (const [field, rows] of isRecord ? Object.entries(answer) : [])
    if (Array.isArray(rows) && rows.length > rowsPerPart)
      for (let at = 0; at < rows.length; at += rowsPerPart)
        parts.push({ field, rows: serialize(rows.slice(at, at + rowsPerPart)) });
  if (parts.length === 0) return { answer, parts };
  return {
    answer: { ...(answer as object), ...Object.fromEntries(parts.map(({ field }) => [field, []])) },
    parts,
  };
}

export function* unpackAnswer({ answer, parts }: PackedAnswer): LongWork<unknown> {
  for (const { field, rows } of parts) {
    (answer as Record<string, unknown[]>)[field]?.push(...deserialize(rows));
    yield;
  }
  return answer;
}
