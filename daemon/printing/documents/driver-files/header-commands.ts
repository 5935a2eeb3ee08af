// Parses the commands in a driver's header, and tells which of them must not reach a printer. Names and values are those of HP's PJL
// Technical Reference Manual, Kyocera's PRESCRIBE manuals and the makers' PPD files in Debian's openprinting-ppds. Pure.
import type { RemovedCommand } from "../../../domain/driver-file.ts";
import type { CommandPiece } from "./splitter.ts";

/** One command in capitals: `@PJL SET TRAY=TRAY2` is the verb `SET`, the name `TRAY` and the value `TRAY2`. */
export interface HeaderCommand {
  readonly verb: string;
  readonly name: string;
  readonly value: string;
  /** The command as it stands in the file. */
  readonly text: string;
}

/** The verb of Kyocera's commands, whose name is the command itself. */
export const prescribe = "!R!";

const unquoted = (value: string): string => value.trim().replace(/^["']|["']$/g, "");

function parsePjl(text: string): HeaderCommand {
  const line = text.toUpperCase().replace(/^@[PE]JL\s*/, "");
  const [, verb = "", rest = ""] = /^(\w*)\s*(.*)$/s.exec(line) ?? [];
  // Brother writes `@PJL COPIES=2`, without SET.
  if (rest.startsWith("=")) return { verb: "SET", name: verb, value: unquoted(rest.slice(1)), text };
  const [, name = "", value = ""] = /^(?:[LI]PARM\s*:\s*\w+\s+)?([\w-]*)\s*=?(.*)$/s.exec(rest) ?? [];
  return { verb, name, value: unquoted(value), text };
}

function parsePrescribe(text: string): readonly HeaderCommand[] {
  const commands = text.match(/!R!|(?:"[^"]*"|'[^']*'|[^;])+;?|;/g) ?? [];
  return commands.map((command) => {
    const [, name = "", value = ""] =
      /^([A-Z]{3,4})?(.*?);?$/s.exec(command.toUpperCase().replaceAll(/\s+|!R!/g, "")) ?? [];
    return { verb: prescribe, name, value, text: command };
  });
}

/** Lists the commands in a piece of a header. Their texts add up to the piece. */
export function commandsOf({ kind, text }: CommandPiece): readonly HeaderCommand[] {
  if (kind === "prescribe") return parsePrescribe(text);
  if (kind === "pjl" || text.startsWith("@EJL")) return [parsePjl(text)];
  return [{ verb: "", name: "", value: "", text }];
}

/** Number of copies that a command asks for; undefined for other commands, and for a placeholder that a driver left unfilled. */
export function copiesIn({ verb, name, value }: HeaderCommand): number | undefined {
  const isCopies =
    verb === "SET"
      ? /^(?:QTY|COPIES|NUMCOPIES|JOBCOPIES)$/.test(name)
      : verb === prescribe && name === "COPY";
  const number = Number.parseInt(value, 10);
  return isCopies && number >= 0 ? number : undefined;
}

const isOn = (value: string): boolean => !/^(?:OFF|NONE|NO|FALSE|0)?$/.test(value);

const permanentVerbs =
  /^(?:DEFAULT|INITIALIZE|FS\w+|(?:RDY|OP|ST)MSG|DM(?:CMD|INFO)|UPGRADE|LPROGRAM\w*|L(?:DELETE|FORMAT|RESET)\w*)$/;
const permanentNames =
  /^(?:SERVICEMODE|PAGES|PAGECOUNT|PASSWORD|CPLOCK|DISKLOCK|DIAGNOSTICS|SERIALNUMBER|COLDRESET\w*)$/;
/** `USTATUS` would silence the reports by which the box counts the pages. */
const pageVerbs = /^(?:EXECUTE|USTATUS(?:OFF)?|LPRINT\w+)$/;
const pageNames = /^(?:TESTPAGE|BANNERPAGE(?:PRINT)?|MINSERTCOPY)$/;
const storingNames = /^(?:DISKIMAGE|SAVEMODE|FILING|JOBRETENTION|BOXHOLD)$/;

const permanentPrescribe = /^(?:FRPO|RWER|RWRF|KCFG|MCRO|DELM|DELF|DAF|DAM|VMPW)$/;
const pagePrescribe = /^(?:PAGE|STAT|FLST|FDIR|CCPY|CALL|AMCR|[CR]?TEXT|[CR]TXT|BOX|BLK|CIR|BARC|RVCD|RVRD)$/;

/** Tells why a command is taken out; undefined: it stays. Copies and `HOLD` depend on the whole header (`original.ts`). */
export function removalOf({ verb, name, value }: HeaderCommand): RemovedCommand | undefined {
  if (verb === prescribe) {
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

/** Says whether a command makes the printer keep the job: for a PIN where the header has one, else for reprints. */
export const isHold = ({ verb, name, value }: HeaderCommand): boolean =>
  verb === "SET" && name === "HOLD" && isOn(value);
