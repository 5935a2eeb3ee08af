// Parses the Line Printer Daemon protocol (RFC 1179) as real clients use it: one line per command, and a
// control file that describes the documents. Pure.
import { decodeClientText } from "#domain/jobs/client-text.ts";

export const lpdAck = "\0";
export const lpdNack = "\x01";

interface LpdCommand {
  readonly wants: "wake" | "receive" | "state" | "remove";
  readonly queue: string;
}

/** Parses a daemon command (RFC 1179 §5); undefined if the line is not one. */
export function parseLpdCommand(line: string): LpdCommand | undefined {
  const [queue = ""] = line.slice(1).trim().split(/\s+/);
  if (queue === "") return undefined;
  switch (line.charCodeAt(0)) {
    case 1:
      return { wants: "wake", queue };
    case 2:
      return { wants: "receive", queue };
    case 3:
    case 4:
      return { wants: "state", queue };
    case 5:
      return { wants: "remove", queue };
    default:
      return undefined;
  }
}

/**
 * A subcommand of LPD's "receive job". If `bytes` is undefined, the file continues until the client closes
 * its end of the connection.
 */
export type LpdSubcommand =
  | { readonly part: "abort" }
  | { readonly part: "control" | "document"; readonly name: string; readonly bytes: number | undefined };

/**
 * An announced file size of this many bytes or more means that the size is unknown. Windows announces 125 899
 * 906 843 000 bytes when its option "LPR byte counting" is off. Other clients announce 0 for an unknown size.
 */
const unknownSizeThreshold = 2 ** 40;

/**
 * Parses a subcommand of "receive job" (RFC 1179 §6): abort, or the name and size of a control file or a
 * document.
 */
export function parseLpdSubcommand(line: string): LpdSubcommand | undefined {
  if (line.trim() === "\x01") return { part: "abort" };
  const [, kind, digits, name] = /^([\x02\x03])(\d{1,20})\s+(\S.*?)\s*$/.exec(line) ?? [];
  if (name === undefined) return undefined;
  const bytes = Number(digits);
  return {
    part: kind === "\x02" ? "control" : "document",
    name,
    bytes: bytes === 0 || bytes >= unknownSizeThreshold ? undefined : bytes,
  };
}

/** Description of one document in a control file. */
export interface ControlFile {
  /** User name as the client gives it; it proves nothing. */
  readonly user: string;
  /** The document's title; "" if it has none. */
  readonly title: string;
  readonly copies: number;
}

/**
 * Parses a control file (RFC 1179 §7) into a map by document file name. A file that is listed several times
 * is printed that many times.
 */
export function parseControlFile(bytes: Uint8Array): Map<string, ControlFile> {
  const files = new Map<string, { title: string; copies: number }>();
  let user = "";
  let job = "";
  let last = "";
  for (const line of decodeLines(bytes)) {
    const kind = line.charAt(0);
    const value = line.slice(1).trim();
    if (kind === "P") user = value;
    else if (kind === "J") job = value;
    else if (kind === "N") files.set(last, { copies: 0, ...files.get(last), title: value });
    else if (/[a-z]/.test(kind) && value !== "") {
      const before = files.get(value) ?? { title: "", copies: 0 };
      files.set(value, { ...before, copies: before.copies + 1 });
      last = value;
    }
  }
  files.delete(""); // drop a title that came before any document
  // With several documents, prefer each one's own title, because the job title is only that of the first.
  const chooseTitle = (title: string): string => (files.size > 1 ? title || job : job || title);
  return new Map(
    [...files].map(([name, { title, copies }]) => [name, { user, title: chooseTitle(title), copies }]),
  );
}

/** Decodes each line by itself: a title in Latin-1 must not spoil a user name in UTF-8. */
function decodeLines(bytes: Uint8Array): string[] {
  const lines: string[] = [];
  for (let start = 0; start < bytes.length;) {
    const found = bytes.indexOf(0x0a, start);
    const end = found < 0 ? bytes.length : found;
    lines.push(decodeClientText(bytes.subarray(start, end)));
    start = end + 1;
  }
  return lines;
}

interface QueueState {
  readonly queue: string;
  readonly open: boolean;
  readonly waiting: number;
}

/**
 * Formats a queue's state for `lpq`. RFC 1179 leaves the wording to the server. The request does not say who asks,
 * so no job is listed.
 */
export function formatQueueState({ queue, open, waiting }: QueueState): string {
  const entries = waiting === 0 ? "no entries" : `${waiting} waiting`;
  return `${queue} is ${open ? "ready" : "not ready: it takes no documents now"}\n${entries}\n`;
}
