// Builds the messages sent to an LPD print server (RFC 1179). Pure. A line break ends a field, so line breaks
// are removed from names.
import { truncateToBytes } from "../printer-text.ts";

const toAsciiField = (text: string, maxBytes: number): string =>
  truncateToBytes(
    text
      .normalize("NFKD")
      .replace(/[^\x20-\x7e]+/g, " ")
      .trim(),
    maxBytes,
  );

export interface LpdJob {
  /** The job number, as three digits (RFC 1179 §6). */
  readonly number: string;
  readonly title: string;
  readonly user: string;
  readonly copies: number;
}

const host = "quoin";

/**
 * Builds a job's control file, within the limits of RFC 1179 §7. Copies are requested by listing the data
 * file once per copy, as every spooler since BSD expects.
 */
export function buildControlFile({ number, title, user, copies }: LpdJob): string {
  const file = dataFileName(number);
  const name = toAsciiField(title, 99) || "document";
  const print = `l${file}\n`.repeat(copies);
  return `H${host}\nP${toAsciiField(user, 31).replace(/ /g, "_") || host}\nJ${name}\n${print}U${file}\nN${name}\n`;
}

/** Name of a job's data file. */
export const dataFileName = (number: string): string => `dfA${number}${host}`;
/** Name of a job's control file. */
export const controlFileName = (number: string): string => `cfA${number}${host}`;

/** The line that opens a job at a queue (RFC 1179 §5.2). */
export const receiveJobCommand = (queue: string): string => `\x02${queue}\n`;
/** The line that announces a control file (RFC 1179 §6.2). */
export const receiveControlCommand = (bytes: number, name: string): string => `\x02${bytes} ${name}\n`;
/** The line that announces a data file (RFC 1179 §6.3). */
export const receiveDataCommand = (bytes: number, name: string): string => `\x03${bytes} ${name}\n`;
/** The line that asks for the short state of a queue (RFC 1179 §5.3). */
export const queueStateCommand = (queue: string): string => `\x03${queue} \n`;

/**
 * Reads a queue's state from a server's status text. The wording varies between servers, so this looks for
 * the most common phrases.
 */
export function parseQueueState(text: string): "idle" | "processing" | "stopped" {
  if (/\bnot ready\b|\b(?:disabled|stopped|stalled|down)\b/i.test(text)) return "stopped";
  return text.trim() === "" || /\bno entries\b|\bqueue is empty\b/i.test(text) ? "idle" : "processing";
}
