// The words of a language, as pages hand them to the functions that build sentences.
import { money } from "../../../daemon/domain/money/money.ts";
import { formatMoney } from "../../../daemon/words/format.ts";
import { type Language, say } from "../../../daemon/words/index.ts";
import type { Wording } from "../../../daemon/words/print-terms.ts";

export const createWording = (language: Language): Wording => ({
  language,
  say: (key, ...values) => say(language, key, ...values),
  money: (amount) => formatMoney(language, money(amount), "EUR"),
});
