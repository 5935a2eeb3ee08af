// Words the question whether copies are somebody's, for the touch screen and for text displays alike. Pure.
import { budgetOwnerOf, type Purse } from "#domain/limits/purse.ts";
import { payerLabel } from "../money/purses.ts";
import type { CopierWording } from "./photocopy-sentences.ts";

interface Payer {
  readonly purse: Purse;
  readonly title?: string;
}

/** Returns the key of the words that stand before the payer of copies. */
export function copyPayerLeadKey(copied: { readonly pages: number; readonly hasOffer?: true } | undefined) {
  if (copied?.hasOffer) return "kiosk.copier.payer.offer";
  return copied?.pages ? "kiosk.copier.payer.next" : "kiosk.copier.payer";
}

/** Names a payer as the end of "Your copies are paid by". */
export function copyPayerName({ say, language }: CopierWording, payer: Payer): string {
  if (budgetOwnerOf(payer.purse)) return say("copy-payer.budget", { name: payerLabel(language, payer) });
  return say(payer.purse === "credit" ? "copy-payer.credit" : "purse.establishment");
}

export const copyQuestionSentences = (
  { say }: CopierWording,
  { pages }: { readonly pages: number },
): string[] => [say("copy-question", { n: pages }), say("copy-question.silence")];

export const confirmationSentence = (
  words: CopierWording,
  {
    person,
    pages,
    payer,
  }: { readonly person: string; readonly pages: number; readonly payer: Payer & { readonly amount: number } },
): string =>
  words.say("copy-question.confirm", {
    person,
    n: pages,
    amount: words.money(payer.amount),
    payer: copyPayerName(words, payer),
  });
