// The pages of a display of two lines: for a sentence, and for an amount.
import type { Money } from "#domain/money/money.ts";
import { say } from "#words/index.ts";
import type { Header } from "../screen.ts";
import { moneyText, priceText, usableText, type Viewer } from "../viewer.ts";
import { padColumns, sanitizeText, wrapToCells } from "./cell-text.ts";

export type TwoLines = readonly [string, string];

/** Wraps a sentence into pages of two lines. */
export function sentencePages(sentence: string): TwoLines[] {
  const lines = wrapToCells(sentence, padColumns);
  return lines.flatMap((line, index): TwoLines[] =>
    index % 2 === 0 ? [[line, lines[index + 1] ?? ""]] : [],
  );
}

/** A page with an amount on its own line, so that it is never truncated. */
export const amountPage = (label: string, sum: Money, viewer: Viewer): TwoLines => [
  label,
  priceText(viewer, sum),
];

/** The page that names the key for the copier, if there is one. */
export const copierKeyPages = (key: string | undefined, { language }: Viewer): TwoLines[] =>
  key ? [[`${key} ${say(language, "keys.copier")}`, say(language, "pad.leave")]] : [];

/** The page for somebody whose card or code was turned away. */
export const inUsePage = ({ language }: Viewer): TwoLines => [
  say(language, "pad.in-use"),
  say(language, "pad.leave"),
];

/** The page that says whose session is about to end, and when. */
export const countdownPage = (person: string, seconds: number, { language }: Viewer): TwoLines => [
  sanitizeText(person),
  say(language, "pad.countdown.1", { n: seconds }),
];

/** The pages that say what the user owes and can spend. */
export const creditPages = ({ credit, usable, debt }: Header, viewer: Viewer): TwoLines[] => [
  ...(debt === undefined ? [] : [[say(viewer.language, "pad.debt"), moneyText(viewer, debt)] as const]),
  ...(credit === undefined ? [] : [amountPage(say(viewer.language, "pad.credit"), credit, viewer)]),
  ...(usable ? sentencePages(usableText(viewer, usable)) : []),
];
