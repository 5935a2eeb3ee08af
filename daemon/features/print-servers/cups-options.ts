// Reads the options that CUPS hands a backend as a ticket: by the names of IPP, and by those that drivers commonly have. Pure.
import { defined } from "../../domain/defined.ts";
import type { Sides, Ticket } from "../../domain/document.ts";
import { chosenPapers, sizeOfMedia } from "../../domain/paper.ts";
import { parseRanges } from "../../domain/ranges.ts";

/** Values by name, both in small letters. The desk script adds the defaults of the driver as its PPD names them: `DefaultDuplex`. */
type CupsOptions = ReadonlyMap<string, string>;

/** `ticket` with these options; undefined where they ask for paper, pages or sides that a ticket cannot name. */
export function withCupsOptions(ticket: Ticket, text: string): Ticket | undefined {
  const options = optionsIn(text);
  if (
    Object.entries(harmless).some(
      ([name, value]) => options.has(name) && !value.test(options.get(name) ?? ""),
    )
  )
    return undefined;
  const numberUp = Number(options.get("number-up") ?? ticket.numberUp);
  // CUPS writes "from page 5 on" as 5-2147483647.
  const ranges = parseRanges((options.get("page-ranges") ?? "").replaceAll(/-\d{7,}/g, "-"));
  const paper = options.get("pagesize") ?? options.get("media");
  const media = paper === undefined ? undefined : mediaOf(paper);
  const sides = sidesIn(options, ticket.sides);
  if (!ranges || !sides || (paper !== undefined && media === undefined)) return undefined;
  // The ranges of CUPS count printed sides, those of a ticket the document's pages.
  const pages = ranges.map(([from, to]) => [(from - 1) * numberUp + 1, to * numberUp] as const);
  return {
    ...ticket,
    numberUp,
    color: isGray(options) ? "monochrome" : ticket.color,
    sides,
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

/** Names that drivers give their option for sides: the five that CUPS knows, and those of Sharp, Konica Minolta, Canon, Xerox and Brother. */
export const duplexOptions = [
  "duplex",
  "efduplexing",
  ...["jcl", "ef", "kd03", "ar", "km", "cn", "xrx", "br"].map((maker) => `${maker}duplex`),
];

/** Values of these options and of `sides`. */
export const sidesValues: Readonly<Record<Sides, readonly string[]>> = {
  "one-sided": ["one-sided", "none", "false", "off", "simplex", "single", "1sided"],
  "two-sided-long-edge": [
    "two-sided-long-edge",
    "duplexnotumble",
    "longedge",
    "top",
    "toptop",
    "true",
    "on",
    "double",
    "2sided",
  ],
  "two-sided-short-edge": ["two-sided-short-edge", "duplextumble", "shortedge", "bottom", "topbottom"],
};

/** Values that leave the choice to the printer's panel. */
const printersChoice = /^(?:default|printerdefault|printers|unknown)?$/;

/** Reads the driver's option, else `sides`, else the driver's default, as CUPS does. undefined: another value, such as a booklet. */
function sidesIn(options: CupsOptions, otherwise: Sides): Sides | undefined {
  const names = [...duplexOptions, "sides", ...duplexOptions.map((name) => `default${name}`)];
  const value = names.map((name) => options.get(name) ?? "").find((each) => !printersChoice.test(each));
  return value === undefined
    ? otherwise
    : (Object.keys(sidesValues) as Sides[]).find((sides) => sidesValues[sides].includes(value));
}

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

/**
 * Names of options that choose between colour and grey, as a pattern for `grep -E` too: ColorModel=KGray, BRMonoColor=Mono, ARCMode=CMBW,
 * HPColorAsGray=True. Many others have "gray" or "color" in their names and only tune a colour print, or colour a watermark.
 */
export const colorOptions = [
  "[a-z]*colou?r(model?|type|restype|correction|choice|asgray)",
  "[a-z]*(select|mono|output|print)colou?r",
  "[a-z]*gr[ae]yscale",
  "(xrx|xr|cn)?color|arcmode|okcontrol|brprintquality|eprendering|blw|ink|output-?mode",
].join("|");

const colorOption = new RegExp(`^(?:${colorOptions})$`);
const grayValue = /gr[ae]y|mono|^(?:cm)?bw$|^black(?:(?:and|&)?white)?$|bi-level$/;
const colorValue = /rgb|cmy|^(?:cm|full)?colou?r$/;
const switchedOn = /^(?:truem?|on|yes|1)$/;
const switchedOff = /^(?:falsem?|off|no|0)$/;

function choosesGray([name, value]: readonly [string, string]): boolean {
  if (/(?:asgray|gr[ae]yscale|^blw)$/.test(name)) return switchedOn.test(value);
  if (name === "eprendering") return value === "none";
  // Lexmark's ColorMode and Konica Minolta's KMSelectColor are switches for colour; Brother's BRColorMode is one for colour matching.
  return grayValue.test(value) || (/^(?:colormode|kmselectcolor)$/.test(name) && switchedOff.test(value));
}

/** The driver's options win over `print-color-mode`, which CUPS adds to every job from the queue's default. */
function isGray(options: CupsOptions): boolean {
  const chosen = [...options].filter(([name]) => !name.startsWith("default") && colorOption.test(name));
  const defaults = [...options]
    .map(([name, value]) => [name.replace(/^default/, ""), value] as const)
    .filter(([name]) => colorOption.test(name) && !options.has(name));
  if ([...chosen, ...defaults].some(choosesGray)) return true;
  return (
    grayValue.test(options.get("print-color-mode") ?? "") &&
    !chosen.some(([, value]) => colorValue.test(value))
  );
}

const papers: ReadonlyMap<string, string> = new Map([
  ...Object.entries(chosenPapers),
  ["tabloid", chosenPapers.ledger],
]);

/** `a4`, `a4.fullbleed` or `iso_a4_210x297mm`, perhaps in a list with its tray. */
const mediaOf = (paper: string): string | undefined =>
  paper
    .split(",")
    .map((name) => (sizeOfMedia(name) ? name : papers.get(name.replace(/\..*/, ""))))
    .find((name) => name !== undefined);
