// Puts the reason of a ledger row or a record into the reader's language.
import { isOwnReason } from "#domain/reports/own-reasons.ts";
import { type Language, say } from "./say.ts";

/** Translates a reason that a box wrote. What somebody typed stays as it is. */
export function describeStoredReason(language: Language, reason: string): string {
  const [, name] = /^replaced by (\S+)$/.exec(reason) ?? [];
  if (name !== undefined) return say(language, "because.replaced", { name });
  return isOwnReason(reason) ? say(language, `because.${reason}`) : reason;
}
