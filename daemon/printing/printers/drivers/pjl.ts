// Writes commands in the Printer Job Language (HP, "Printer Job Language Technical Reference Manual"). Pure.
// Names given by users are put between quotes, so a quote or a line end in one would start a command.
import type { AccountingCode } from "../../../domain/accounting-code.ts";
import type { Ticket } from "../../../domain/document.ts";
import { pjlCodeCommands } from "./accounting-code.ts";
import type { PjlAbilities } from "./pjl-abilities.ts";
import { optionCommands } from "./pjl-options.ts";
import { paperOf } from "./pjl-paper.ts";

/** Universal Exit Language: whatever the printer was doing, commands follow. */
export const uel = "\x1b%-12345X";

/** The manual: a job's name has at most 80 characters that count. */
const longestText = 80;

/** Text that every printer shows: accents are dropped, other scripts become spaces. */
export const quoted = (text: string): string => {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").replace(/["`]/g, "'");
  return `"${plain
    .replace(/[^\x20-\x7e]+/g, " ")
    .trim()
    .slice(0, longestText)}"`;
};

const commands = (...lines: readonly string[]): string =>
  `${uel}@PJL\r\n${lines.map((line) => `@PJL ${line}\r\n`).join("")}`;

export type Category = "ID" | "CONFIG" | "VARIABLES" | "STATUS" | "PAGECOUNT";

/**
 * Builds INFO questions, which are answered in order, and an echo.
 * Text before the echo may be left over from others (the manual, "ECHO").
 */
export const question = (echo: string, ...about: readonly Category[]): string =>
  `${commands(...about.map((category) => `INFO ${category}`), `ECHO ${echo}`)}${uel}`;

/** Seconds between two words of a printer with nothing new to say; 5 is the least it takes. */
const timedSeconds = 10;

/** Every change of the device, of jobs and of pages is told unasked. */
const listening = [
  "USTATUSOFF",
  "USTATUS DEVICE=ON",
  "USTATUS JOB=ON",
  "USTATUS PAGE=ON",
  `USTATUS TIMED=${timedSeconds}`,
] as const;
/** The commands that make a printer report its status, jobs and pages unasked. */
export const listen = (): string => `${commands(...listening)}${uel}`;

export interface PjlJob {
  /** Token that begins the job's name, and tells its messages from others'. */
  readonly token: string;
  readonly title: string;
  readonly user: string;
  readonly ticket: Ticket;
  readonly format: string;
  readonly accountingCode?: AccountingCode;
}

/** Commands before the document. They set everything that was priced, which would otherwise come from the printer's own defaults. */
export function openJob(
  { token, title, user, ticket, format, accountingCode }: PjlJob,
  able: PjlAbilities,
): string {
  const { capabilities, languages, binding, options } = able;
  const language = languages.get(format);
  const paper = ticket.media === undefined ? undefined : paperOf(ticket.media);
  const twoSided = ticket.sides !== "one-sided";
  const told: readonly (string | false | undefined)[] = [
    ...listening,
    `JOB NAME=${quoted(`${token} ${title}`)}`,
    `SET USERNAME=${quoted(user)}`,
    ...pjlCodeCommands(accountingCode),
    ...copyCommands(ticket, able),
    capabilities.duplex && `SET DUPLEX=${twoSided ? "ON" : "OFF"}`,
    capabilities.duplex &&
      twoSided &&
      binding &&
      `SET BINDING=${ticket.sides === "two-sided-short-edge" ? "SHORTEDGE" : "LONGEDGE"}`,
    capabilities.colorModes?.includes("monochrome") &&
      `SET RENDERMODE=${ticket.color === "monochrome" ? "GRAYSCALE" : "COLOR"}`,
    paper && `SET PAPER=${paper}`,
    ...(options ? optionCommands(ticket, options) : []),
    // Without it the printer finds out by itself, which those that name no languages must.
    language && `ENTER LANGUAGE=${language}`,
  ];
  return commands(...(told.filter((line) => typeof line === "string" && line !== "") as string[]));
}

/** QTY repeats the whole document and COPIES each page. A printer with both multiplies them. */
function copyCommands(
  { copies, uncollated }: Ticket,
  { quantity, capabilities }: PjlAbilities,
): readonly string[] {
  if (quantity === "QTY" && uncollated && capabilities.collations?.includes("uncollated"))
    return ["SET QTY=1", `SET COPIES=${copies}`];
  return quantity ? [`SET ${quantity}=${copies}`] : [];
}

/** Commands before an original, which sets everything itself. Its own JOB and EOJ lie within these: printers count nested jobs. */
export const openOuterJob = ({
  token,
  title,
  accountingCode,
}: Pick<PjlJob, "token" | "title" | "accountingCode">): string =>
  commands(...listening, `JOB NAME=${quoted(`${token} ${title}`)}`, ...pjlCodeCommands(accountingCode));

/**
 * The commands that end a job, after its document or in place of the rest of one that is given up. `longer` pads them by so many spaces.
 */
export const closeJob = (token: string, longer = 0): string =>
  `${commands(`EOJ ${" ".repeat(longer)}NAME=${quoted(token)}`)}${uel}`;

/** Commands before a document for a printer that answers no PJL, and still needs its accounting code. undefined: it needs none. */
export function openCodedJob(token: string, accountingCode: AccountingCode | undefined): string | undefined {
  const code = pjlCodeCommands(accountingCode);
  return code.length === 0 ? undefined : commands(`JOB NAME=${quoted(token)}`, ...code);
}
