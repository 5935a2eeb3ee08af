// Interprets a column header in a copier's counter export by its words, in any order, since manufacturers put
// the function first or last. Pure.
import { foldForSearch } from "#domain/search-text.ts";

/** "color" means any non-black page; "full", "single" and "two" are its subtypes. */
export type HeaderColor = "black" | "full" | "single" | "two" | "color";

export interface CounterHeader {
  /** "fax-sent" counts only sent faxes; "fax" is used when the header gives no direction. */
  readonly function: "copy" | "scan" | "fax" | "fax-sent";
  /** The colour mode that the column counts, or undefined for all. */
  readonly color: HeaderColor | undefined;
  /** The paper size that the column counts, or undefined for all. */
  readonly size: "large" | "small" | undefined;
}

const functionWords: Readonly<Record<"copy" | "scan" | "fax", RegExp>> = {
  copy: /\b(copier|copieur|copy|copies?)\b/g,
  scan: /\b(scanner|scans?|numerisations?)\b/g,
  fax: /\b(fax|facsimile)\b/g,
};
const colorWords: Readonly<Record<HeaderColor, RegExp>> = {
  black:
    /\b(black (& |and )?white|noir (& |et )blanc|[bn] (& )?[wb]|bw|black|noir|monochrome|mono(?! colou?r))\b/g,
  full: /\b(full colou?r|quadrichromie)\b/g,
  single: /\b(single|mono) colou?r\b/g,
  two: /\b(two|2) ?colou?rs?\b/g,
  color: /\b(colou?r|couleurs?)\b/g,
};
const sizeWords: Readonly<Record<"large" | "small", RegExp>> = {
  large: /\b(large|grand|a3)\b/g,
  small: /\b(small|petit|a4)\b/g,
};
const sentWords: Readonly<Record<"sent", RegExp>> = { sent: /\b(transmissions?|tx|send|sent)\b/g };
const fillers =
  /\b(totals?|pages?|prints|impressions|count|counter|size|format|paper|document server|serveur de documents)\b/g;

/** Matches columns that only describe pages counted elsewhere, or that count no pages. */
const notCharged =
  /\b(2 sided|duplex|combined|charge|limit|limitation|development|rx|received?|originals?)\b/;
/**
 * Matches the headers of columns that are not about copying, scanning or faxing. That includes print
 * counters, because prints are already charged as print jobs. It also includes totals, because they contain
 * prints.
 */
const otherColumn =
  /\b(prints?|printer|imprimante|impressions?|total|name|nom|no|number|index|password|pin|date)\b/;

/**
 * Parses a column header. Returns "other" for a known column that is not charged, and undefined for an
 * unknown one.
 */
export function parseCounterHeader(head: string): CounterHeader | "other" | undefined {
  // Ricoh joins words: "Black & WhiteTotal", "ScannerTotal".
  let rest = foldForSearch(head.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " "))
    .replaceAll("&", " & ")
    .replaceAll(/[^\p{L}\p{N}&]+/gu, " ")
    .trim();
  if (rest === "" || notCharged.test(rest)) return "other";
  const isOther = otherColumn.test(rest);
  /**
   * Finds the first alternative in `words` (such as one colour mode) that the column header mentions, removes
   * its words from the header, and returns it. If the header also mentions a second alternative, those words
   * stay, so an ambiguous header ends up unrecognised.
   */
  const take = <Kind extends string>(words: Readonly<Record<Kind, RegExp>>): Kind | undefined => {
    const kind = (Object.keys(words) as Kind[]).find((each) => rest.search(words[each]) >= 0);
    if (kind !== undefined) rest = rest.replaceAll(words[kind], "");
    return kind;
  };
  const kind = take(functionWords);
  if (kind === undefined) return isOther ? "other" : undefined;
  const isSent = kind !== "copy" && take(sentWords) !== undefined;
  const color = take(colorWords);
  const size = take(sizeWords);
  if (rest.replaceAll(fillers, "").trim() !== "") return undefined;
  return { function: kind === "fax" && isSent ? "fax-sent" : kind, color, size };
}
