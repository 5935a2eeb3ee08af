// Tells an operator why a job awaits review and, for copies that are nobody's, in whose session they came out.
import { reviewSentence } from "../reasons.ts";
import { fill, isKey, type Language } from "../say.ts";

interface ReviewedJob {
  readonly review?: string;
  readonly signedIn?: { readonly name: string };
}

/** An unknown reason is shown as it is. */
export function explainReview(language: Language, { review, signedIn }: ReviewedJob): string | undefined {
  if (review === undefined) return undefined;
  const own = `staff.review.${review}`;
  const reason = isKey(own) ? fill(language, own, {}) : (reviewSentence(language, review) ?? review);
  if (!signedIn) return reason;
  const { name } = signedIn;
  return review === "copied-unconfirmed" || review === "copied-after-session" || review === "copied-denied"
    ? fill(language, `unpaid-copies.${review}`, { name })
    : `${fill(language, "unpaid-copies.session", { name })} ${reason}`;
}
