// Turns what is wrong with a value into a sentence that says what to type instead. A form shows it under the field.
import type { Refusal } from "#domain/refusal.ts";
import type { Key } from "../en.ts";
import { formatMoney, toUpperStart } from "../format.ts";
import { fill, type Language } from "../say.ts";
import { describeInvalidValue } from "./refusal-sentence.ts";

/** The details that have a sentence of their own, because their text is written for programmers. */
const sentences: Readonly<Record<string, Key>> = {
  "": "mistake.other",
  "below-coin": "mistake.amount.least",
  characters: "mistake.characters",
  choice: "mistake.options",
  email: "mistake.email",
  login: "mistake.login",
  name: "mistake.name",
  missing: "mistake.missing",
  "most-money": "mistake.amount.most",
  options: "mistake.options",
  other: "mistake.other",
  past: "mistake.past",
  "past-day": "mistake.past-day",
  self: "mistake.self",
  "too-big": "mistake.too-big",
  "too-few": "mistake.too-few",
  "too-many": "mistake.too-many",
  "too-short": "mistake.too-short",
  "too-small": "mistake.too-small",
  unknown: "mistake.other",
};

/** The details whose text names what is wanted, such as "4 to 16 digits". All others are sentences already. */
const wantedValues =
  /^(accounting-code|acme-(directory|email|hmac|root)|backup-folder|ceiling|cloud-(path|servers)|delegation-end|digits|ipv4|job|keys?|multiple-money|network|not-zero|page-list|percent|positive|prefix|scan-recipients|share|times?|too-long|vlan|webdav-folder|whole-number)$/;

export function adviseOnInput(language: Language, refusal: Refusal<"bad-input">, currency: string): string {
  const { field, detail = "", n = 0, total } = refusal.with ?? {};
  if (detail === "too-short" && n === 1) return fill(language, "mistake.missing", {});
  const key = field === "pages" && detail === "too-big" ? "mistake.last-page" : sentences[detail];
  if (key) return fill(language, key, { n, amount: total ? formatMoney(language, total, currency) : "" });
  const text = describeInvalidValue(language, refusal, currency) ?? "";
  return wantedValues.test(detail)
    ? fill(language, "mistake.wanted", { wanted: text })
    : `${toUpperStart(text)}.`;
}
