// Says how a print differs from its document: in size, in layout, and in the options that its printer leaves out.
import type { Reflow } from "#domain/jobs/document.ts";
import type { OmittedOption } from "#domain/jobs/options/ticket-adaptation.ts";
import { parseSizeChanges, type SizeChange } from "#domain/jobs/paper/size-change.ts";
import { fill, type Language } from "../say.ts";

const formatSize = (name: string): string => name.replace(/^(\d+)x(\d+)$/, "$1 × $2 mm");

export const sizeSentences = (language: Language, changes: readonly SizeChange[] = []): string[] =>
  changes.map(({ outcome, from, to, percent = 100 }) => {
    const pages =
      from === ""
        ? fill(language, "size.pages.mixed", {})
        : fill(language, "size.pages", { from: formatSize(from) });
    return fill(language, `size.${outcome}`, { pages, to: formatSize(to), percent: String(percent) });
  });

/** Says in sentences how pages are resized. `encoded` is the form that refusals and messages store. */
export const sizeText = (language: Language, encoded: string): string =>
  sizeSentences(language, parseSizeChanges(encoded)).join(" ");

/** Warns that a document does not print as its author saw it. For an office document, it advises a PDF. */
export function reflowSentences(
  language: Language,
  { pages, replacedFont, linkedPicture, unprintedMarkup }: Reflow = {},
): string[] {
  const signs = [
    ...(pages ? [fill(language, "job.reflow.pages", { n: pages.stated, counted: pages.counted })] : []),
    ...(replacedFont ? [fill(language, "job.reflow.font", {})] : []),
    ...(linkedPicture ? [fill(language, "job.reflow.picture", {})] : []),
  ];
  return [
    ...(signs.length === 0 ? [] : [[...signs, fill(language, "job.reflow.advice", {})].join(" ")]),
    ...(unprintedMarkup ? [fill(language, "job.reflow.markup", {})] : []),
  ];
}

interface Differences {
  readonly reflow?: Reflow | undefined;
  readonly leavesOut?: readonly OmittedOption[] | undefined;
  readonly resized?: readonly SizeChange[] | undefined;
}

const isAboutSize = (option: OmittedOption): boolean =>
  option === "a3" || option === "scaling" || option.startsWith("on-");

/** Lists the omitted options, less those that the changes of size describe more exactly. */
export const listOtherOmissions = ({ leavesOut = [], resized }: Differences): readonly OmittedOption[] =>
  resized ? leavesOut.filter((option) => !isAboutSize(option)) : leavesOut;

/** Returns the warnings to show beside the price at the printer with this title. */
export const differenceSentences = (
  language: Language,
  printer: string,
  differences: Differences,
): string[] => [
  ...sizeSentences(language, differences.resized),
  ...reflowSentences(language, differences.reflow),
  ...listOtherOmissions(differences).map((option) =>
    fill(language, `screen.leaves-out.${option}`, { printer }),
  ),
];
