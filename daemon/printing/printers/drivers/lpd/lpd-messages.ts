// Builds the messages sent to an LPD print server (RFC 1179). Pure.
import { boxUserName } from "../printer-text.ts";

export interface LpdJob {
  /** The job number, as three digits (RFC 1179 §6). */
  readonly number: string;
  /** The job's name. */
  readonly token: string;
  readonly copies: number;
}

const host = "quoin";

/**
 * Builds a job's control file, within the limits of RFC 1179 §7. Copies are requested by listing the data
 * file once per copy, as every spooler since BSD expects.
 */
export function buildControlFile({ number, token, copies }: LpdJob): string {
  const file = dataFileName(number);
  const print = `l${file}\n`.repeat(copies);
  return `H${host}\nP${boxUserName}\nJ${token}\n${print}U${file}\nN${token}\n`;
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
