// What previews share. A preview carries out the act itself, as a rehearsal.
import type { Core } from "#core.ts";
import { isOverLimit } from "#domain/access/approval.ts";
import { isRefusal } from "#domain/refusal.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { ActSize } from "./approvals/request-size.ts";
import { toConsequencesView, type Wording } from "./consequences-view.ts";
import type { ConsequencesView } from "./schemas/consequences.ts";

/** Who carries out an import, and whether it is only rehearsed. */
export type Importing = Pick<Core, "accounting" | "scope"> & { readonly isRehearsal?: true };

/** Returns a context whose commands change nothing. */
export const rehearse = <C extends Core>(core: C): C & Importing => ({
  ...core,
  accounting: core.accounting.rehearse(),
  isRehearsal: true,
});

/** Says what all the commands that were rehearsed on `tried` would do. */
export async function describeConsequences(
  tried: Pick<Core, "accounting" | "currency" | "zone">,
  language: Language,
  wording: Wording = {},
): Promise<ConsequencesView> {
  const found = await finishInTurns(tried.accounting.query({ name: "consequences" }));
  return toConsequencesView(tried, found, language, wording);
}

/** Says why a rehearsed act was refused, if it was. */
export const toRefusalField = (
  { currency, zone }: Core,
  outcome: unknown,
  language: Language,
): { refusal?: string } =>
  isRefusal(outcome) ? { refusal: refusalSentence(language, outcome, currency, zone) } : {};

export const markIfHeld = ({ accounting }: Core, size: ActSize): { needsApproval?: true } =>
  isOverLimit(accounting.query({ name: "approval-rule" }), size) ? { needsApproval: true } : {};
