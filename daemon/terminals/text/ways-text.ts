// Puts a job's ways out into words, for text screens and two-line displays. Pure.
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { wayLabel, whereToPaySentence } from "#words/printing/release-steps.ts";
import type { ScreenOf } from "../screen.ts";
import type { Viewer } from "../viewer.ts";
import { sanitizeText } from "./cell-text.ts";

/** Where the terminal takes coins or a bank card, it says how to pay, and no other place is named. */
export const wayTexts = ({ ways = [], cards, slot }: ScreenOf<"job">, viewer: Viewer): string[] =>
  ways.flatMap(({ change, key, ...priced }) => {
    if (change.way === "add-credit")
      return cards || slot ? [] : sanitizeText(whereToPaySentence(viewer.language, change));
    return withPrice(
      `${key} ${sanitizeText(wayLabel(viewer.language, change, viewer.currency))}`,
      priceOrOfferedText(viewer, priced),
    );
  });
