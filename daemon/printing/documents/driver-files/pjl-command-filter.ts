// Parses the commands in a driver's header, and tells which of them must not reach a printer. Names and
// values are those of HP's PJL Technical Reference Manual, Kyocera's PRESCRIBE manuals and the makers' PPD
// files in Debian's openprinting-ppds. Pure.

import type { RemovedCommand } from "#domain/jobs/driver-file.ts";
import { type DriverCommand, isPjlCommand } from "#domain/printers/queue-driver.ts";
import type { CommandPiece } from "./splitter.ts";

/**
 * One parsed command, in upper case: `@PJL SET TRAY=TRAY2` has the verb `SET`, the name `TRAY` and the value
 * `TRAY2`.
 */
export interface HeaderCommand {
  readonly verb: string;
  readonly name: string;
  readonly value: string;
  /** The command exactly as written in the file. */
  readonly text: string;
}

/** The `verb` given to all of Kyocera's PRESCRIBE commands; their `name` is the command itself. */
export const prescribeVerb = "!R!";

const unquote = (value: string): string => value.trim().replace(/^["']|["']$/g, "");

function parsePjl(text: string): HeaderCommand {
  const line = text.toUpperCase().replace(/^@[PE]JL\s*/, "");
  const [, verb = "", rest = ""] = /^(\w*)\s*(.*)$/s.exec(line) ?? [];
  // Brother writes `@PJL COPIES=2`, without SET.
  if (rest.startsWith("=")) return { verb: "SET", name: verb, value: unquote(rest.slice(1)), text };
  const [, name = "", value = ""] = /^(?:[LI]PARM\s*:\s*\w+\s+)?([\w-]*)\s*=?(.*)$/s.exec(rest) ?? [];
  return { verb, name, value: unquote(value), text };
}

function parsePrescribe(text: string): readonly HeaderCommand[] {
  const commands = text.match(/!R!|(?:"[^"]*"|'[^']*'|[^;])+;?|;/g) ?? [];
  return commands.map((command) => {
    const [, name = "", value = ""] =
      /^([A-Z]{3,4})?(.*?);?$/s.exec(command.toUpperCase().replaceAll(/\s+|!R!/g, "")) ?? [];
    return { verb: prescribeVerb, name, value, text: command };
  });
}

/** Parses a piece of a header into commands. Concatenating their `text` gives the piece back. */
export function parseHeaderCommands({ kind, text }: CommandPiece): readonly HeaderCommand[] {
  if (kind === "prescribe") return parsePrescribe(text);
  if (kind === "pjl" || text.startsWith("@EJL")) return [parsePjl(text)];
  return [{ verb: "", name: "", value: "", text }];
}

/** A command that was learned from a driver's PPD, as the PJL variables that it sets. */
export interface LearnedPjl {
  readonly means: DriverCommand["means"];
  readonly settings: readonly HeaderCommand[];
}

export const parseLearnedPjl = (commands: readonly DriverCommand[]): readonly LearnedPjl[] =>
  commands.filter(isPjlCommand).flatMap(({ means, code }) => {
    const lines = code.match(/@PJL[\t -~]*/g) ?? [];
    const settings = lines.map(parsePjl).filter(({ verb }) => verb === "SET");
    return settings.length > 0 ? [{ means, settings }] : [];
  });

/** Says whether a learned command with this meaning sets the variable `name`. */
export const isLearnedName = (
  learned: readonly LearnedPjl[],
  means: LearnedPjl["means"],
  name: string,
): boolean =>
  learned.some((each) => each.means === means && each.settings.some((setting) => setting.name === name));

/**
 * Number of copies that a command asks for; undefined for other commands, and for a placeholder that a driver
 * left unfilled.
 */
export function copiesRequestedBy(
  { verb, name, value }: HeaderCommand,
  learned: readonly LearnedPjl[],
): number | undefined {
  const isCopies =
    verb === "SET"
      ? /^(?:QTY|COPIES|NUMCOPIES|JOBCOPIES)$/.test(name) || isLearnedName(learned, "copies", name)
      : verb === prescribeVerb && name === "COPY";
  const number = Number.parseInt(value, 10);
  return isCopies && number >= 0 ? number : undefined;
}

const isOn = (value: string): boolean => !/^(?:OFF|NONE|NO|FALSE|0)?$/.test(value);

const permanentVerbs =
  /^(?:DEFAULT|INITIALIZE|FS\w+|(?:RDY|OP|ST)MSG|DM(?:CMD|INFO)|UPGRADE|LPROGRAM\w*|L(?:DELETE|FORMAT|RESET)\w*)$/;
const permanentNames =
  /^(?:SERVICEMODE|PAGES|PAGECOUNT|PASSWORD|CPLOCK|DISKLOCK|DIAGNOSTICS|SERIALNUMBER|COLDRESET\w*)$/;
/**
 * PJL commands that print extra pages. `USTATUS` is included too, because it could turn off the printer's
 * status reports, which the box uses to count printed pages.
 */
const pageVerbs = /^(?:EXECUTE|USTATUS(?:OFF)?|LPRINT\w+)$/;
const pageNames = /^(?:TESTPAGE|BANNERPAGE(?:PRINT)?|MINSERTCOPY)$/;
const storingNames = /^(?:DISKIMAGE|SAVEMODE|FILING|JOBRETENTION|BOXHOLD)$/;

const permanentPrescribe = /^(?:FRPO|RWER|RWRF|KCFG|MCRO|DELM|DELF|DAF|DAM|VMPW)$/;
const pagePrescribe = /^(?:PAGE|STAT|FLST|FDIR|CCPY|CALL|AMCR|[CR]?TEXT|[CR]TXT|BOX|BLK|CIR|BARC|RVCD|RVRD)$/;

/**
 * Returns why a command in a driver's header must be removed, or undefined if it can stay. Commands for
 * copies and `HOLD` are not judged here but in `passthrough-stream.ts`, because they depend on the rest of
 * the header.
 */
export function removalReasonOf({ verb, name, value }: HeaderCommand): RemovedCommand | undefined {
  if (verb === prescribeVerb) {
    if (permanentPrescribe.test(name) || (name === "ACNT" && !/^["']CODE/.test(value))) return "permanent";
    if (name === "JOBO") return "storing";
    return pagePrescribe.test(name) ? "extra-pages" : undefined;
  }
  if (permanentVerbs.test(verb)) return "permanent";
  if (pageVerbs.test(verb)) return "extra-pages";
  if (verb === "PROOFJOB") return "storing";
  if (verb !== "SET") return undefined;
  if (permanentNames.test(name)) return "permanent";
  if ((pageNames.test(name) && isOn(value)) || (name === "OHP_SEPARATOR_OPTION" && value === "PRINTED"))
    return "extra-pages";
  return storingNames.test(name) && isOn(value) ? "storing" : undefined;
}

/**
 * Says whether a command makes the printer store the job: for PIN release if the header has a PIN, otherwise
 * for reprints.
 */
export const isHoldCommand = ({ verb, name, value }: HeaderCommand): boolean =>
  verb === "SET" && name === "HOLD" && isOn(value);
