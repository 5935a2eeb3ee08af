// Reads the options that CUPS hands a backend as a ticket: by the names of IPP, and by those that drivers commonly have. Pure.
import { defined } from "../domain/defined.ts";
import type { Sides, Ticket } from "../domain/document.ts";
import { chosenPapers, sizeOfMedia } from "../domain/paper.ts";
import { parseRanges } from "../domain/ranges.ts";

/** Values by name, both in small letters. */
type CupsOptions = ReadonlyMap<string, string>;

/** `ticket` with these options; undefined where they ask for paper or pages that a ticket cannot name. */
export function withCupsOptions(ticket: Ticket, text: string): Ticket | undefined {
  const options = optionsIn(text);
  if (Object.entries(harmless).some(([name, value]) => options.has(name) && !value.test(options.get(name) ?? ""))) return undefined;
  const numberUp = Number(options.get("number-up") ?? ticket.numberUp);
  // CUPS writes "from page 5 on" as 5-2147483647.
  const ranges = parseRanges((options.get("page-ranges") ?? "").replaceAll(/-\d{7,}/g, "-"));
  const paper = options.get("pagesize") ?? options.get("media");
  const media = paper === undefined ? undefined : mediaOf(paper);
  if (!ranges || (paper !== undefined && media === undefined)) return undefined;
  // The ranges of CUPS count printed sides, those of a ticket the document's pages.
  const pages = ranges.map(([from, to]) => [(from - 1) * numberUp + 1, to * numberUp] as const);
  return {
    ...ticket,
    numberUp,
    color: isGray(options) ? "monochrome" : ticket.color,
    sides: sidesByValue.get(options.get("sides") ?? options.get("duplex") ?? "") ?? ticket.sides,
    ...defined({ media, pageRanges: pages.length > 0 ? pages : undefined }),
  };
}

/** Options that a ticket lacks, with the values at which they change nothing. */
const harmless: Readonly<Record<string, RegExp>> = {
  "page-set": /^all$/,
  "number-up-layout": /^lrtb$/,
  booklet: /^(?:false|off)$/,
  mirror: /^false$/,
  finishings: /^(?:3|none)$/,
  "natural-scaling": /^100$/,
};

const sidesByValue: ReadonlyMap<string, Sides> = new Map([
  ["one-sided", "one-sided"],
  ["two-sided-long-edge", "two-sided-long-edge"],
  ["two-sided-short-edge", "two-sided-short-edge"],
  ["duplexnotumble", "two-sided-long-edge"],
  ["duplextumble", "two-sided-short-edge"],
]);

/** Spaces in a value have a backslash before them. A name alone is true, and false after "no". */
function optionsIn(text: string): CupsOptions {
  const words = text.toLowerCase().match(/(?:\\.|[^\s\\])+/g) ?? [];
  return new Map(
    words.map((word): [string, string] => {
      const at = word.indexOf("=");
      if (at >= 0) return [word.slice(0, at), word.slice(at + 1)];
      return word.startsWith("no") ? [word.slice(2), "false"] : [word, "true"];
    }),
  );
}

/** Each maker has a name of its own: ColorModel=KGray, BRMonoColor=Mono, HPColorAsGray=True. */
const isGray = (options: CupsOptions): boolean =>
  [...options].some(
    ([name, value]) =>
      (/color|^ink$/.test(name) && /gr[ae]y|mono|^black$|^bi-level$/.test(value)) ||
      (/gr[ae]y/.test(name) && /^(?:true|on|1)$/.test(value)),
  );

const papers: ReadonlyMap<string, string> = new Map([...Object.entries(chosenPapers), ["tabloid", chosenPapers.ledger]]);

/** `a4`, `a4.fullbleed` or `iso_a4_210x297mm`, perhaps in a list with its tray. */
const mediaOf = (paper: string): string | undefined =>
  paper
    .split(",")
    .map((name) => (sizeOfMedia(name) ? name : papers.get(name.replace(/\..*/, ""))))
    .find((name) => name !== undefined);
