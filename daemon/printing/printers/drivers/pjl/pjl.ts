// Builds commands in the Printer Job Language (HP, "Printer Job Language Technical Reference Manual"). Pure.

import type { Ticket } from "#domain/jobs/document.ts";
import type { AccountingCode } from "#domain/printers/accounting-code.ts";
import { pjlCodeCommands } from "../accounting-code.ts";
import type { PrintOrder } from "../driver-interface.ts";
import { boxUserName } from "../printer-text.ts";
import type { PjlAbilities } from "./pjl-capabilities.ts";
import { usualGrayCommand } from "./pjl-color.ts";
import { buildOptionCommands } from "./pjl-options.ts";
import { toPjlPaper } from "./pjl-paper.ts";

/** Universal Exit Language: ends whatever the printer was interpreting and returns it to PJL. */
export const uel = "\x1b%-12345X";

const wrapCommands = (...lines: readonly string[]): string =>
  `${uel}@PJL\r\n${lines.map((line) => `@PJL ${line}\r\n`).join("")}`;

export type PjlInfoCategory = "ID" | "CONFIG" | "VARIABLES" | "STATUS" | "PAGECOUNT";

/**
 * Builds INFO queries followed by an ECHO command, whose reply marks the end of the responses. The marker is
 * needed because the printer may first send output left over from other clients (PJL manual, "ECHO").
 */
export const buildInfoQuery = (echo: string, ...categories: readonly PjlInfoCategory[]): string =>
  `${wrapCommands(...categories.map((category) => `INFO ${category}`), `ECHO ${echo}`)}${uel}`;

/** Interval of the printer's periodic status messages. The minimum it accepts is 5. */
const timedSeconds = 10;

/** Commands that make the printer report every device, job and page change unsolicited. */
const statusCommands = [
  "USTATUSOFF",
  "USTATUS DEVICE=ON",
  "USTATUS JOB=ON",
  "USTATUS PAGE=ON",
  `USTATUS TIMED=${timedSeconds}`,
] as const;
/** Builds the commands that turn on unsolicited status, job and page messages. */
export const buildStatusSubscription = (): string => `${wrapCommands(...statusCommands)}${uel}`;

export interface PjlJob extends Pick<PrintOrder, "ticket" | "format" | "accountingCode"> {
  /** The job's name, which identifies the messages about this job. */
  readonly token: string;
}

/**
 * Builds the commands that precede a document. They set every priced option, which would otherwise come from
 * the printer's defaults.
 */
export function buildJobHeader(
  { token, ticket, format, accountingCode }: PjlJob,
  abilities: PjlAbilities,
): string {
  const { capabilities, languages, binding, options } = abilities;
  const language = languages.get(format);
  const paper = ticket.media === undefined ? undefined : toPjlPaper(ticket.media);
  const twoSided = ticket.sides !== "one-sided";
  const lines: readonly (string | false | undefined)[] = [
    ...statusCommands,
    `JOB NAME="${token}"`,
    `SET USERNAME="${boxUserName}"`,
    ...pjlCodeCommands(accountingCode),
    ...copyCommands(ticket, abilities),
    capabilities.duplex && `SET DUPLEX=${twoSided ? "ON" : "OFF"}`,
    capabilities.duplex &&
      twoSided &&
      binding &&
      `SET BINDING=${ticket.sides === "two-sided-short-edge" ? "SHORTEDGE" : "LONGEDGE"}`,
    ...colorCommands(ticket.color === "monochrome", abilities),
    paper && `SET PAPER=${paper}`,
    ...(options ? buildOptionCommands(ticket, options) : []),
    // Without ENTER LANGUAGE the printer auto-detects, which is the only option if it listed no languages.
    language && `ENTER LANGUAGE=${language}`,
  ];
  return wrapCommands(...(lines.filter((line) => typeof line === "string" && line !== "") as string[]));
}

function colorCommands(isBlack: boolean, { capabilities, color }: PjlAbilities): readonly string[] {
  if (!isBlack) return color?.colorCommands ?? [];
  return capabilities.colorUnknown ? [usualGrayCommand] : (color?.grayCommands ?? []);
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

/**
 * Builds the PJL commands that precede a printer driver's file that is passed on as it is. Such a file sets
 * its own print options. The file's own JOB and EOJ commands end up nested inside ours, and printers support
 * that nesting.
 */
export const buildOuterJobHeader = ({
  token,
  accountingCode,
}: Pick<PjlJob, "token" | "accountingCode">): string =>
  wrapCommands(...statusCommands, `JOB NAME="${token}"`, ...pjlCodeCommands(accountingCode));

/**
 * Builds the commands that end a job. They follow the document, or replace the unsent part of a canceled
 * document. `padding` adds that many spaces.
 */
export const buildJobTrailer = (token: string, padding = 0): string =>
  `${wrapCommands(`EOJ ${" ".repeat(padding)}NAME="${token}"`)}${uel}`;

/**
 * Builds the commands for a printer that does not answer PJL but still needs its accounting code; undefined
 * if it needs none.
 */
export function buildAccountingHeader(
  token: string,
  accountingCode: AccountingCode | undefined,
): string | undefined {
  const code = pjlCodeCommands(accountingCode);
  return code.length === 0 ? undefined : wrapCommands(`JOB NAME="${token}"`, ...code);
}
