// Applies one action to many items, and reports the items for which it was refused.

import type { Core } from "#core.ts";
import type { CommandId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Refusal } from "#domain/refusal.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { BulkResultView } from "./schemas/bulk-actions.ts";

/** The caller of a bulk action, and the idempotency key of the whole request. */
export interface ActRequest {
  readonly by: Actor;
  readonly id: CommandId;
  readonly language: Language;
}

/** The key of a request that is only rehearsed. */
export const previewId = "preview" as CommandId;

/**
 * How many commands of a bulk action run concurrently, so that they share one commit to the store. A larger
 * batch would keep other requests waiting.
 */
const batchSize = 16;

/** Applies `act` to each id in concurrent batches. One refusal does not stop the rest. */
export async function applyToEach<Id extends string>(
  { currency, onProgress }: Core,
  language: Language,
  ids: readonly Id[],
  act: (id: Id) => Promise<Refusal | undefined>,
  nameOf: (id: Id) => string,
): Promise<BulkResultView> {
  const done: Id[] = [];
  const failed: BulkResultView["failed"] = [];
  const unique = [...new Set(ids)];
  for (let first = 0; first < unique.length; first += batchSize) {
    onProgress?.(first, unique.length);
    // A batch that finds nothing to write never waits for the disk.
    if (first > 0) await yieldToEventLoop();
    const these = unique.slice(first, first + batchSize);
    const outcomes = await Promise.all(these.map(act));
    for (const [i, id] of these.entries()) {
      const refused = outcomes[i];
      if (refused)
        failed.push({ id, name: nameOf(id), sentence: refusalSentence(language, refused, currency) });
      else done.push(id);
    }
  }
  return { done, failed };
}
