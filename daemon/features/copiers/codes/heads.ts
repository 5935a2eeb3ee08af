// Understands the head of a column in a file of counters by its words, in any order: makers put the function first or last. PURE.
import { plain } from "../../../domain/plain.ts";

/** `color`: all that is not black. The three before it are its parts. */
export type HeadColor = "black" | "full" | "single" | "two" | "color";

export interface CounterHead {
  /** `fax-sent` says so; `fax` does not say which way. */
  readonly function: "copy" | "scan" | "fax" | "fax-sent";
  /** Absent: of any colour. */
  readonly color: HeadColor | undefined;
  /** Absent: of any size. */
  readonly size: "large" | "small" | undefined;
}

const functionWords: Readonly<Record<"copy" | "scan" | "fax", RegExp>> = {
  copy: /\b(copier|copieur|copy|copies?)\b/g,
  scan: /\b(scanner|scans?|numerisations?)\b/g,
  fax: /\b(fax|facsimile)\b/g,
};
const colorWords: Readonly<Record<HeadColor, RegExp>> = {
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

/** Columns that say more about the same pages, or hold no pages. */
const notCharged =
  /\b(2 sided|duplex|combined|charge|limit|limitation|development|rx|received?|originals?)\b/;
/** Columns without a function of the copier: prints are charged as jobs, and totals include them. */
const otherColumn =
  /\b(prints?|printer|imprimante|impressions?|total|name|nom|no|number|index|password|pin|date)\b/;

/** `other`: understood, and nothing to charge. undefined: not understood. */
export function readHead(head: string): CounterHead | "other" | undefined {
  // Ricoh joins words: "Black & WhiteTotal", "ScannerTotal".
  let rest = plain(head.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " "))
    .replaceAll("&", " & ")
    .replaceAll(/[^\p{L}\p{N}&]+/gu, " ")
    .trim();
  if (rest === "" || notCharged.test(rest)) return "other";
  const isOther = otherColumn.test(rest);
  /** Removes the words of the first kind that has any. Words of a second kind stay, so that such a head is not understood. */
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
