// Names the papers on which pages came out, such as "A1 black".
import { isSameSize, largeSheets, type SizeClass, toPoints } from "#domain/jobs/paper/paper-size.ts";
import { formatCount } from "../format.ts";
import { type Language, say } from "../index.ts";
import { findPaperName } from "../money/size-prices.ts";
import { usualPaper } from "../place-usage.ts";

interface NamedPaper {
  readonly size: string;
  readonly millimetres?: readonly number[];
}

/** Copies are always stored as A4 or A3, even at a site that uses Letter. */
export function toShownSize(size: SizeClass, service = "print"): SizeClass {
  if (service === "print" || usualPaper() !== "letter") return size;
  return size === "a4" ? "letter" : size === "a3" ? "ledger" : size;
}

/** Returns the name of a standard size, such as "A1" or "Arch D". */
export function findSheetName({ size, millimetres }: NamedPaper): string | undefined {
  const [width, length] = millimetres ?? [];
  if (width === undefined || length === undefined) return findPaperName(size);
  const [sheet = ""] =
    Object.entries(largeSheets).find(([, each]) => isSameSize(toPoints([width, length]), each)) ?? [];
  return findPaperName(sheet);
}

/** A sheet that has no name, such as one cut from a roll, goes by its dimensions. */
export function nameSize(language: Language, paper: NamedPaper): string {
  const [width, length] = paper.millimetres ?? [];
  return (
    findSheetName(paper) ??
    (width === undefined || length === undefined
      ? say(language, paper.size === "large" ? "printed.large" : "printed.other")
      : `${formatCount(language, width / 10)} × ${formatCount(language, length / 10)} cm`)
  );
}

export const namePaper = (language: Language, paper: NamedPaper & { readonly color: boolean }): string =>
  say(language, paper.color ? "price.kind.color" : "price.kind.mono", { size: nameSize(language, paper) });

/** Lists papers as "90 × A4 black, 3 × A1 colour". */
export const formatPapers = (
  language: Language,
  papers: readonly (NamedPaper & { readonly color: boolean; readonly pages: number })[] = [],
): string =>
  papers.map((paper) => `${formatCount(language, paper.pages)} × ${namePaper(language, paper)}`).join(", ");
