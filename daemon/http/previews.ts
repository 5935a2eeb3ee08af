// What previews share. A preview carries out the act itself, as a rehearsal.
import type { Core } from "#core.ts";
import { isOverLimit } from "#domain/access/approval.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { ActSize } from "./approvals/request-size.ts";

/** Who carries out an import, and whether it is only rehearsed. */
export type Importing = Pick<Core, "accounting" | "scope"> & { readonly isRehearsal?: true };

/** Returns a context whose commands change nothing. */
export const rehearse = <C extends Core>(core: C): C & Importing => ({
  ...core,
  accounting: core.accounting.rehearse(),
  isRehearsal: true,
});

/** Says why a rehearsed act was refused, if it was. */
export const toRefusalField = (
  { currency, zone }: Core,
  outcome: unknown,
  language: Language,
): { refusal?: string } =>
  isRefusal(outcome) ? { refusal: refusalSentence(language, outcome, currency, zone) } : {};

export const markIfHeld = ({ accounting }: Core, size: ActSize): { needsApproval?: true } =>
  isOverLimit(accounting.query({ name: "approval-rule" }), size) ? { needsApproval: true } : {};
