// Describes in words how a card reader formats card numbers.
import type { CardForm } from "#domain/printers/reader-profile.ts";
import { fill, type Language, say } from "./say.ts";

/** Describes a card format, as in "Hexadecimal, bytes reversed, turned into decimal, 10 digits". */
export function cardFormText(language: Language, form: CardForm): string {
  const { written = "hex", cutStart = 0, cutEnd = 0, reverse, dropParity, keepBits, write, digits } = form;
  return [
    say(language, `card-form.${written}`),
    ...(cutStart > 0 ? [fill(language, "card-form.cut-start", { n: cutStart })] : []),
    ...(cutEnd > 0 ? [fill(language, "card-form.cut-end", { n: cutEnd })] : []),
    ...(reverse ? [say(language, "card-form.reverse")] : []),
    ...(dropParity ? [say(language, "card-form.parity")] : []),
    ...(keepBits === undefined ? [] : [fill(language, "card-form.keep", { n: keepBits })]),
    ...(write === undefined || write === written ? [] : [say(language, `card-form.write.${write}`)]),
    ...(digits === undefined ? [] : [fill(language, "card-form.digits", { n: digits })]),
  ].join(", ");
}
