// The words of a language, as pages hand them to the functions that build sentences.
import { money } from "#domain/money/money.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import type { Wording } from "#words/printing/print-terms.ts";

export const createWording = (language: Language): Wording => ({
  language,
  say: (key, ...values) => say(language, key, ...values),
  money: (amount) => formatMoney(language, money(amount), "EUR"),
});
