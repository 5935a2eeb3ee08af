// Converts the options that CUPS passes to a backend into a job ticket, understanding both IPP names and
// common driver names. Pure.
import { defined } from "#domain/defined.ts";
import type { Sides, Ticket } from "#domain/jobs/document.ts";
import { parseRanges } from "#domain/jobs/options/page-ranges.ts";
import { selectablePapers, sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";

/**
 * Option values by name, both in lower case. The desktop backend script adds the driver's defaults under
 * their PPD names, such as `DefaultDuplex`.
 */
type CupsOptions = ReadonlyMap<string, string>;

/**
 * Applies CUPS options to `ticket`. Returns undefined if they ask for something that a ticket cannot express.
 */
export function withCupsOptions(ticket: Ticket, text: string): Ticket | undefined {
  const options = parseOptions(text);
  if (
    Object.entries(neutralValues).some(
      ([name, value]) => options.has(name) && !value.test(options.get(name) ?? ""),
    )
  )
    return undefined;
  const numberUp = Number(options.get("number-up") ?? ticket.numberUp);
  // CUPS writes "from page 5 on" as 5-2147483647.
  const ranges = parseRanges((options.get("page-ranges") ?? "").replaceAll(/-\d{7,}/g, "-"));
  const paper = options.get("pagesize") ?? options.get("media");
  const media = paper === undefined ? undefined : mediaOf(paper);
  const sides = parseSides(options, ticket.sides);
  if (!ranges || !sides || (paper !== undefined && media === undefined)) return undefined;
  // CUPS page ranges count printed sides, whereas Quoin's count document pages. The two differ when several
  // pages go on one side (n-up).
  const pages = ranges.map(([from, to]) => [(from - 1) * numberUp + 1, to * numberUp] as const);
  return {
    ...ticket,
    numberUp,
    color: isGray(options) ? "monochrome" : ticket.color,
    sides,
    ...defined({ media, pageRanges: pages.length > 0 ? pages : undefined }),
  };
}

/** CUPS options that Quoin's job settings cannot express, each with the values at which it has no effect. */
const neutralValues: Readonly<Record<string, RegExp>> = {
  "page-set": /^all$/,
  "number-up-layout": /^lrtb$/,
  booklet: /^(?:false|off)$/,
  mirror: /^false$/,
  finishings: /^(?:3|none)$/,
  "natural-scaling": /^100$/,
};

/**
 * The names that drivers use for their duplex option: the five that CUPS knows, and those of Sharp, Konica
 * Minolta, Canon, Xerox and Brother.
 */
export const duplexOptions = [
  "duplex",
  "efduplexing",
  ...["jcl", "ef", "kd03", "ar", "km", "cn", "xrx", "br"].map((maker) => `${maker}duplex`),
];

/** The values of the duplex options and of `sides`, grouped by meaning. */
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

/**
 * Determines whether a job is one- or two-sided, in the same order as CUPS: the driver's duplex option, then
 * the `sides` option, then the driver's default. Returns undefined for an unknown value, such as a booklet.
 */
function parseSides(options: CupsOptions, fallback: Sides): Sides | undefined {
  const names = [...duplexOptions, "sides", ...duplexOptions.map((name) => `default${name}`)];
  const value = names.map((name) => options.get(name) ?? "").find((each) => !printersChoice.test(each));
  return value === undefined ? fallback : sidesOfValue(value);
}

export const sidesOfValue = (value: string): Sides | undefined =>
  (Object.keys(sidesValues) as Sides[]).find((sides) => sidesValues[sides].includes(value));

/**
 * Parses a CUPS option string. Spaces in values are backslash-escaped; a bare name means true, and a "no"
 * prefix means false.
 */
function parseOptions(text: string): CupsOptions {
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
 * A pattern (also valid for `grep -E`) for the options that choose between colour and grey, such as
 * ColorModel=KGray, BRMonoColor=Mono, ARCMode=CMBW or HPColorAsGray=True. Many other options with "gray" or
 * "color" in their names only tune colours or watermarks.
 */
export const colorOptions = [
  "[a-z]*colou?r(model?|type|restype|correction|choice|asgray)",
  "[a-z]*(select|mono|output|print)colou?r",
  "[a-z]*gr[ae]yscale",
  "(xrx|xr|cn)?color|arcmode|okcontrol|brprintquality|eprendering|blw|ink|output-?mode",
].join("|");

export const colorOption = new RegExp(`^(?:${colorOptions})$`);
const grayValue = /gr[ae]y|mono|^(?:cm)?bw$|^black(?:(?:and|&)?white)?$|bi-level$/;
const colorValue = /rgb|cmy|^(?:cm|full)?colou?r$/;
export const switchedOn = /^(?:truem?|on|yes|1)$/;
const switchedOff = /^(?:falsem?|off|no|0)$/;

export function choosesGray([name, value]: readonly [string, string]): boolean {
  if (/(?:asgray|gr[ae]yscale|^blw)$/.test(name)) return switchedOn.test(value);
  if (name === "eprendering") return value === "none";
  // Lexmark's ColorMode and Konica Minolta's KMSelectColor turn colour on or off, whereas Brother's
  // BRColorMode only controls colour matching.
  return grayValue.test(value) || (/^(?:colormode|kmselectcolor)$/.test(name) && switchedOff.test(value));
}

/**
 * The driver's options win over `print-color-mode`, which CUPS adds to every job from the queue's default.
 */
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
  ...Object.entries(selectablePapers),
  ["tabloid", selectablePapers.ledger],
]);

/**
 * Parses a paper option such as `a4`, `a4.fullbleed` or `iso_a4_210x297mm`, which may be listed together with
 * a tray.
 */
const mediaOf = (paper: string): string | undefined =>
  paper
    .split(",")
    .map((name) => (sizeOfMedia(name) ? name : papers.get(name.replace(/\..*/, ""))))
    .find((name) => name !== undefined);
