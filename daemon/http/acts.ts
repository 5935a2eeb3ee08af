// Applies one act to many things, and reports for which of them it was refused.
import type { Actor } from "../domain/ledger.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { Language } from "../words/index.ts";
import { sentence } from "../words/refusals.ts";
import type { DoneView } from "./schemas/acts.ts";
import type { Core } from "../core.ts";
import type { CommandId } from "../domain/ids.ts";

/** Who asks for a bulk act, and the idempotency key of the whole request. */
export interface ActRequest {
  readonly by: Actor;
  readonly id: CommandId;
  readonly language: Language;
}

/** Commits that are under way together share a batch; more would keep others waiting. */
const atOnce = 16;

/** Applies the act to each id, in order and some at once. A refusal of one stops none of the others. */
export async function applyToEach<Id extends string>(
  { currency }: Core,
  language: Language,
  ids: readonly Id[],
  act: (id: Id) => Promise<Refusal | undefined>,
  nameOf: (id: Id) => string,
): Promise<DoneView> {
  const done: Id[] = [];
  const failed: DoneView["failed"] = [];
  const unique = [...new Set(ids)];
  for (let first = 0; first < unique.length; first += atOnce) {
    const these = unique.slice(first, first + atOnce);
    const outcomes = await Promise.all(these.map(act));
    for (const [i, id] of these.entries()) {
      const refused = outcomes[i];
      if (refused) failed.push({ id, name: nameOf(id), sentence: sentence(language, refused, currency) });
      else done.push(id);
    }
  }
  return { done, failed };
}
