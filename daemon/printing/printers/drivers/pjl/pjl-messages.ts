// Splits a printer's PJL output into messages and parses them. Pure. The input is untrusted, so everything is
// size-limited and unknown messages are skipped.
import { defined } from "#domain/defined.ts";
import { toPrintableLine } from "../printer-text.ts";

export type PjlMessage =
  | { readonly kind: "echo"; readonly words: string }
  | { readonly kind: "id"; readonly model: string }
  | { readonly kind: "config" | "variables"; readonly entries: PjlEntries }
  /** A device status, whether requested, periodic or sent on a change. */
  | { readonly kind: "status"; readonly code: number; readonly online?: boolean }
  | { readonly kind: "pagecount"; readonly pages: number }
  | { readonly kind: "page"; readonly page: number }
  | {
      readonly kind: "job";
      readonly event: "start" | "end" | "canceled";
      readonly name?: string;
      readonly pages?: number;
      readonly result?: string;
    };

/** Entries by upper-case name. */
export type PjlEntries = ReadonlyMap<string, PjlEntry>;
export interface PjlEntry {
  readonly value?: string;
  /** The allowed values, or the minimum and maximum of a range. */
  readonly options: readonly string[];
}

/** Size limit of one message. A large printer with eighty character sets lists its variables in 15 kB. */
const maxMessageLength = 128 * 1024;
const maxEntries = 1_000;
const maxOptions = 500;
const maxLineBytes = 200;

/**
 * Parses PJL messages from a byte stream. Each ends with a form feed (PJL manual, "Status Readback
 * Commands").
 */
export class PjlReader {
  #parts: string[] = [];
  #length = 0;

  read(bytes: Uint8Array): PjlMessage[] {
    const messages: PjlMessage[] = [];
    const [first = "", ...others] = Buffer.from(bytes).toString("latin1").split("\f");
    this.#add(first);
    for (const next of others) {
      if (this.#length > 0) {
        const message = this.#length <= maxMessageLength ? parsePjlMessage(this.#parts.join("")) : undefined;
        if (message) messages.push(message);
        this.#parts = [];
        this.#length = 0;
      }
      this.#add(next);
    }
    return messages;
  }

  /** Appends text to the current message. Once it is too long to be valid, only its length is tracked. */
  #add(text: string): void {
    if (text === "") return;
    this.#length += text.length;
    if (this.#length > maxMessageLength) this.#parts = [];
    else this.#parts.push(text);
  }
}

/** Parses the last message that starts in this text, because a truncated one may precede it. */
export function parsePjlMessage(text: string): PjlMessage | undefined {
  const start = text.toUpperCase().lastIndexOf("@PJL ");
  if (start < 0) return undefined;
  const [head = "", ...lines] = text.slice(start + 5).split(/\r?\n/, maxEntries * 4);
  const [command = "", category = ""] = head.trim().toUpperCase().split(/\s+/);
  if (command === "ECHO") return { kind: "echo", words: clean(head.trim().slice(5)) };
  const bodyLines = lines.map((line) => line.slice(0, maxLineBytes)).filter((line) => line.trim() !== "");
  if (command === "INFO") return readInfo(category, bodyLines);
  return command === "USTATUS" ? readUnsolicited(category, bodyLines) : undefined;
}

const clean = (text: string): string => toPrintableLine(text.slice(0, maxLineBytes));
const unquote = (text: string): string => clean(text.trim().replace(/^"|"$/g, ""));

function readInfo(category: string, lines: readonly string[]): PjlMessage | undefined {
  const [first = ""] = lines;
  if (category === "ID") return { kind: "id", model: unquote(first) };
  if (category === "CONFIG") return { kind: "config", entries: readEntries(lines) };
  if (category === "VARIABLES") return { kind: "variables", entries: readEntries(lines) };
  if (category === "STATUS") return readStatus(lines);
  if (category !== "PAGECOUNT") return undefined;
  // The manual specifies `PAGECOUNT=183933`, but many printers send only the number.
  const pages = parseCounter(first.replace(/^\s*PAGECOUNT\s*=/i, ""));
  return pages === undefined ? undefined : { kind: "pagecount", pages };
}

function readUnsolicited(category: string, lines: readonly string[]): PjlMessage | undefined {
  if (category === "DEVICE" || category === "TIMED") return readStatus(lines);
  const [first = ""] = lines;
  if (category === "PAGE") {
    const page = parseCounter(first);
    return page === undefined ? undefined : { kind: "page", page };
  }
  const event = first.trim().toLowerCase();
  if (category !== "JOB" || (event !== "start" && event !== "end" && event !== "canceled")) return undefined;
  const entries = readEntries(lines.slice(1));
  const name = entries.get("NAME")?.value;
  const result = entries.get("RESULT")?.value;
  const pages = parseCounter(entries.get("PAGES")?.value);
  return {
    kind: "job",
    event,
    ...(name === undefined ? {} : { name: unquote(name) }),
    ...defined({ pages, result }),
  };
}

function readStatus(lines: readonly string[]): PjlMessage | undefined {
  const entries = readEntries(lines);
  const code = parseCounter(entries.get("CODE")?.value);
  const online = entries.get("ONLINE")?.value?.toUpperCase();
  return code === undefined
    ? undefined
    : {
        kind: "status",
        code,
        ...(online === "TRUE" || online === "FALSE" ? { online: online === "TRUE" } : {}),
      };
}

/** Parses a counter. Ten or more digits cannot be a real one. */
const parseCounter = (text: string | undefined): number | undefined =>
  /^\s*\d{1,9}\s*$/.test(text ?? "") ? Number(text) : undefined;

/**
 * Parses entries such as `NAME=value [2 ENUMERATED]`, each followed by one line per option, which most
 * printers indent.
 */
function readEntries(lines: readonly string[]): PjlEntries {
  const entries = new Map<string, { value?: string; options: string[] }>();
  let last: { options: string[] } | undefined;
  let optionsLeft: number = 0;
  for (const line of lines) {
    if (last && (/^\s/.test(line) || (optionsLeft > 0 && !/[=[]/.test(line)))) {
      if (last.options.length < maxOptions) last.options.push(clean(line));
      optionsLeft -= 1;
      continue;
    }
    const bracket = line.lastIndexOf("[");
    const count = bracket < 0 ? undefined : /^\[ *(\d{1,4}) /.exec(line.slice(bracket))?.[1];
    const [name, value] = splitAssignment(count === undefined ? line : line.slice(0, bracket));
    if (name === "" || entries.size >= maxEntries) continue;
    last = { options: [], ...(value === undefined ? {} : { value: clean(value) }) };
    optionsLeft = Number(count ?? 0);
    entries.set(name.toUpperCase(), last);
  }
  return entries;
}

function splitAssignment(text: string): readonly [name: string, value?: string] {
  const at = text.indexOf("=");
  return at < 0 ? [text.trim()] : [text.slice(0, at).trim(), text.slice(at + 1)];
}
