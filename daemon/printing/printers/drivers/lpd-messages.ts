// Requests to a print server in the Line Printer Daemon protocol (RFC 1179). Pure. Fields end with their line, so a name must not contain a
// line end.
import { cut } from "./printer-text.ts";

const plain = (text: string, longest: number): string =>
  cut(
    text
      .normalize("NFKD")
      .replace(/[^\x20-\x7e]+/g, " ")
      .trim(),
    longest,
  );

export interface LpdJob {
  /** Three digits (RFC 1179 §6). */
  readonly number: string;
  readonly title: string;
  readonly user: string;
  readonly copies: number;
}

const host = "quoin";

/**
 * Writes a job's control file, within the limits of RFC 1179 §7.
 * A file is printed as often as it is named, as every spooler since BSD has it.
 */
export function controlFile({ number, title, user, copies }: LpdJob): string {
  const file = dataName(number);
  const name = plain(title, 99) || "document";
  const print = `l${file}\n`.repeat(copies);
  return `H${host}\nP${plain(user, 31).replace(/ /g, "_") || host}\nJ${name}\n${print}U${file}\nN${name}\n`;
}

/** Name of a job's data file. */
export const dataName = (number: string): string => `dfA${number}${host}`;
/** Name of a job's control file. */
export const controlName = (number: string): string => `cfA${number}${host}`;

/** The line that opens a job at a queue (RFC 1179 §5.2). */
export const receiveJob = (queue: string): string => `\x02${queue}\n`;
/** The line that announces a control file (RFC 1179 §6.2). */
export const receiveControl = (bytes: number, name: string): string => `\x02${bytes} ${name}\n`;
/** The line that announces a data file (RFC 1179 §6.3). */
export const receiveData = (bytes: number, name: string): string => `\x03${bytes} ${name}\n`;
/** The line that asks for the short state of a queue (RFC 1179 §5.3). */
export const askQueue = (queue: string): string => `\x03${queue} \n`;

/** Reads a queue's state from a server's text. Each server has its own words; these occur in most. */
export function readQueue(text: string): "idle" | "processing" | "stopped" {
  if (/\bnot ready\b|\b(?:disabled|stopped|stalled|down)\b/i.test(text)) return "stopped";
  return text.trim() === "" || /\bno entries\b|\bqueue is empty\b/i.test(text) ? "idle" : "processing";
}
