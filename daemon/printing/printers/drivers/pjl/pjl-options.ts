// Maps trays, paper types, bins, finishes and orientation to PJL. A printer supports exactly what its INFO
// VARIABLES lists. Pure. The names come from HP's "Printer Job Language Technical Reference Manual" and the
// PPD files in Debian's openprinting-ppds.
import { type Finish, finishesOf, resolveFinish } from "#domain/jobs/options/finishings.ts";
import {
  isOptionName,
  type OptionCapabilities,
  type Orientation,
  type PrintOptions,
} from "#domain/jobs/options/print-options.ts";
import type { PjlEntries } from "./pjl-messages.ts";

/** Maps each IPP keyword of an option to the PJL `VARIABLE=VALUE` that selects it. */
type Assignments = ReadonlyMap<string, string>;

/** The assignments for all options of a printer. */
export interface PjlOptions {
  readonly trays: Assignments;
  readonly paperTypes: Assignments;
  readonly outputBins: Assignments;
  readonly orientations: Assignments;
  readonly finishes: Assignments;
  /** Assignments that switch each finisher off. */
  readonly finishersOff: readonly string[];
}

type Keywords = Readonly<Record<string, string>>;

const trayKeywords: Keywords = {
  BYPASS: "by-pass-tray",
  MPTRAY: "by-pass-tray",
  MANUALFEED: "manual",
  LCT: "large-capacity",
};
const binKeywords: Keywords = { UPPER: "top", LOWER: "bottom", STACKER: "stacker-1", STACKER2: "stacker-2" };
const paperKeywords: Keywords = {
  PLAIN: "stationery",
  PLAINORRECYCLED: "stationery",
  REGULAR: "stationery",
  LETTERHEAD: "stationery-letterhead",
  PREPRINTED: "stationery-preprinted",
  PREPUNCHED: "stationery-prepunched",
  BOND: "stationery-bond",
  COLOR: "stationery-colored",
  COATED: "stationery-coated",
  THICK: "stationery-heavyweight",
  THIN: "stationery-lightweight",
};
const orientationKeywords: Keywords = { PORTRAIT: "portrait", LANDSCAPE: "landscape" };

/** Finishes by PJL variable and value. Other values are not offered, because their position is unknown. */
const finishKeywords: Readonly<Record<string, Readonly<Record<string, Finish>>>> = {
  STAPLE: {
    ON: "staple",
    LEFTTOP: "staple-top-left",
    RIGHTTOP: "staple-top-right",
    LEFT2PORT: "staple-dual-left",
    RIGHT2PORT: "staple-dual-right",
    TOP2PORT: "staple-dual-top",
    BOOKLET: "saddle-stitch",
  },
  FINISH: { STAPLE: "staple" },
  PUNCH: {
    ON: "punch",
    LEFTPORT: "punch-dual-left",
    RIGHTPORT: "punch-dual-right",
    TOPPORT: "punch-dual-top",
  },
};

/** Values that leave the choice to the printer. */
const automatic = /^(?:AUTO|AUTOSELECT|ALL|DEFAULT|SYSDEFAULT|UNSPECIFIED|OFF|NONE)$/;

const lookUp = (keywords: Keywords, value: string): string | undefined =>
  Object.hasOwn(keywords, value) ? keywords[value] : undefined;

/**
 * Lists a variable's allowed values. Only single words are accepted, because they are sent back to the
 * printer in commands.
 */
const valuesOf = (variables: PjlEntries, name: string): readonly string[] =>
  (variables.get(name)?.options ?? [])
    .map((value) => value.trim().toUpperCase())
    .filter((value) => /^[A-Z0-9_]{1,40}$/.test(value));

function readAssignments(
  variables: PjlEntries,
  names: readonly string[],
  toKeyword: (value: string, name: string) => string | undefined,
) {
  const assignments = new Map<string, string>();
  for (const name of names)
    for (const value of valuesOf(variables, name)) {
      const keyword = automatic.test(value) ? undefined : toKeyword(value, name);
      if (keyword !== undefined && isOptionName(keyword) && !assignments.has(keyword))
        assignments.set(keyword, `${name}=${value}`);
    }
  return assignments;
}

/** Maps a PJL value to IPP's keyword, such as TRAY2 to `tray-2`, or else just lower-cases it. */
const createKeywordMapper =
  (keywords: Keywords) =>
  (value: string): string =>
    lookUp(keywords, value) ?? value.toLowerCase().replace(/^(?:in)?tray(\d+)$/, "tray-$1");

export const toTrayKeyword = createKeywordMapper(trayKeywords);

/** Reads a printer's options from its INFO VARIABLES. */
export function readPjlOptions(variables: PjlEntries): PjlOptions {
  const finishers = Object.keys(finishKeywords);
  return {
    trays: readAssignments(variables, ["MEDIASOURCE", "TRAY", "SOURCETRAY"], toTrayKeyword),
    paperTypes: readAssignments(variables, ["MEDIATYPE"], createKeywordMapper(paperKeywords)),
    outputBins: readAssignments(variables, ["OUTBIN"], createKeywordMapper(binKeywords)),
    orientations: readAssignments(variables, ["ORIENTATION"], (value) => lookUp(orientationKeywords, value)),
    finishes: readAssignments(variables, finishers, (value, name) =>
      lookUp(finishKeywords[name] ?? {}, value),
    ),
    finishersOff: finishers.flatMap((name) => {
      const off = valuesOf(variables, name).find((value) => value === "OFF" || value === "NONE");
      return off === undefined ? [] : [`${name}=${off}`];
    }),
  };
}

/** Converts PJL options to printer capabilities. */
export function toOptionCapabilities({
  trays,
  paperTypes,
  outputBins,
  orientations,
  finishes,
}: PjlOptions): OptionCapabilities {
  return {
    ...(trays.size === 0 ? {} : { trays: [...trays.keys()] }),
    ...(paperTypes.size === 0 ? {} : { paperTypes: [...paperTypes.keys()] }),
    ...(outputBins.size === 0 ? {} : { outputBins: [...outputBins.keys()] }),
    ...(orientations.size === 0 ? {} : { orientations: [...orientations.keys()] as Orientation[] }),
    ...(finishes.size === 0 ? {} : { finishes: [...finishes.keys()] as Finish[] }),
  };
}

/**
 * Builds the SET commands for a ticket's options. A finisher that was not ordered is switched off, whatever
 * the printer's own default is.
 */
export function buildOptionCommands(ticket: PrintOptions, options: PjlOptions): readonly string[] {
  const available = [...options.finishes.keys()] as Finish[];
  const chosen = [
    options.trays.get(ticket.tray ?? ""),
    options.paperTypes.get(ticket.paperType ?? ""),
    options.outputBins.get(ticket.outputBin ?? ""),
    options.orientations.get(ticket.orientation ?? ""),
    ...finishesOf(ticket).map((finish) => options.finishes.get(resolveFinish(finish, available) ?? "")),
  ].filter((assignment) => assignment !== undefined);
  const variableOf = (assignment: string): string => assignment.slice(0, assignment.indexOf("="));
  const off = options.finishersOff.filter(
    (each) => !chosen.some((assignment) => variableOf(assignment) === variableOf(each)),
  );
  return [...off, ...chosen].map((assignment) => `SET ${assignment}`);
}
