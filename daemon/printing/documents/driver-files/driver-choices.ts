// Interprets the names that printer makers give to options and their choices, in PJL and in PostScript
// feature comments. The names come from the PPD files in Debian's openprinting-ppds. Pure.
import type { Finish } from "#domain/jobs/options/finishings.ts";
import { toTrayKeyword } from "#printing/printers/drivers/pjl/pjl-options.ts";

const switchedOff = /^(?:|0|FALSE|NO|OFF|NOTINSTALLED|[A-Z]+(?:OFF|NO|0)|[A-Z]*NONE)$/;
const leftToPrinter =
  /^(?:ALL|AUTO\w*|NORMAL|PLAIN\w*|STANDARD\w*|ONLYONE|UN(?:KNOWN|SPECIFIED)|PRINTERS?|[A-Z]*(?:DEF|DEFAULT|SETTING))$/;

/**
 * Says whether the value of a printer driver's option, given in upper case, switches the option off or leaves
 * it to the printer.
 */
export function isDefaultChoice(choice: string): boolean {
  const word = choice.replaceAll(/[\s_.-]/g, "");
  return switchedOff.test(word) || leftToPrinter.test(word);
}

const staplePositions: readonly (readonly [choice: RegExp, finish: Finish])[] = [
  [/BOOKLET|SADDLE|^CENTERW$/, "saddle-stitch"],
  [/^(?:LEFTTOP|UPPERLEFT|TOPLEFT|STAPLELEFT)/, "staple-top-left"],
  [/^(?:RIGHTTOP|UPPERRIGHT|TOPRIGHT)/, "staple-top-right"],
  [/^(?:LEFT2|LEFTW)/, "staple-dual-left"],
  [/^(?:RIGHT2|RIGHTW)/, "staple-dual-right"],
  [/^(?:TOP2|UPPERW)/, "staple-dual-top"],
];

/**
 * Returns the finish (staple, punch or fold) that a printer driver's option requests. The caller must pass
 * both arguments in upper case, and `choice` must not be the option's default.
 */
export function finishOfOption(name: string, choice: string): Finish | undefined {
  // Driver options whose names start with OPT or KO describe installed hardware; they do not request any
  // finishing.
  if (/^(?:OPT|KO)/.test(name)) return undefined;
  if (
    /^(?:[A-Z]{0,3}STAPLER?|STAPLELOCATION|STAPLEOPTION|STAPLEJOB|STPL)$/.test(name) ||
    (name === "FINISH" && choice === "STAPLE")
  )
    return staplePositions.find(([place]) => place.test(choice))?.[1] ?? "staple";
  if (/^(?:[A-Z]{0,3}(?:HOLE)?PUNCH|PUNC)$/.test(name)) return "punch";
  return /^(?:[A-Z]{0,2}FOLD(?:ING)?|RIFOLDTYPE)$/.test(name) ? "fold" : undefined;
}

const paperTypes: readonly (readonly [choice: RegExp, paperType: string])[] = [
  [/LETTERHEAD/, "stationery-letterhead"],
  [/PREPRINTED/, "stationery-preprinted"],
  [/PREPUNCHED/, "stationery-prepunched"],
  [/CARD/, "cardstock"],
  [/LABEL/, "labels"],
  [/^ENV/, "envelope"],
  [/TRANSPAREN|^OHP/, "transparency"],
  [/GLOSS|PHOTO/, "photographic-glossy"],
  [/THICK|HEAVY/, "stationery-heavyweight"],
  [/^COLOU?R/, "stationery-colored"],
  [/COATED/, "stationery-coated"],
];

/** Maps a maker's upper-case name of a paper type to IPP's keyword; undefined if there is none. */
export const paperTypeOf = (choice: string): string | undefined =>
  paperTypes.find(([name]) => name.test(choice))?.[1];

/** Maps a maker's upper-case name of a tray to IPP's keyword; undefined if it leaves the tray to the printer. */
export const trayOf = (choice: string): string | undefined =>
  isDefaultChoice(choice) ? undefined : toTrayKeyword(choice.replace(/^(\d+)TRAY$/, "TRAY$1"));
