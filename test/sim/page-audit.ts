// The auditor's rule for a job that prints in several parts: laid end to end, the sheets that came out whole are
// the document that was asked for, and each part pays for its own sheets only.
import type { Sheet } from "./printer.ts";

/** Checks that no sheet is repeated or skipped and, once the job is `finished`, that none is missing. */
export function* checkSheets(
  title: string,
  wanted: readonly Sheet[],
  paper: readonly Sheet[],
  state: "under way" | "finished",
): Generator<string> {
  const due = state === "finished" ? wanted : wanted.slice(0, paper.length);
  if (paper.join(" ") !== due.join(" "))
    yield `job ${title}: the sheets ${paper.join(" ")} came out instead of ${due.join(" ")}`;
}

/** Says for each side of these sheets whether it has colour. */
export const colorsOf = (paper: readonly Sheet[], pages: readonly boolean[]): boolean[] =>
  paper.flat().map((page) => pages[page - 1] === true);
