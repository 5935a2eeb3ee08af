// Splits a printer's PJL output into answers and reads them. Pure. Any bytes may come: everything has a limit, and unknown answers are
// skipped.
import { defined } from "../../../domain/defined.ts";
import { printable } from "./printer-text.ts";

export type PjlAnswer =
  | { readonly kind: "echo"; readonly words: string }
  | { readonly kind: "id"; readonly model: string }
  | { readonly kind: "config" | "variables"; readonly entries: PjlEntries }
  /** A status that was asked for, timed, or sent because it changed. */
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

/** Entries by name, in capitals. */
export type PjlEntries = ReadonlyMap<string, PjlEntry>;
export interface PjlEntry {
  readonly value?: string;
  /** Allowed values; least and most of a range. */
  readonly options: readonly string[];
}

/** All variables of a large printer with eighty character sets are 15 kB. */
const longestAnswer = 128 * 1024;
const mostEntries = 1_000;
const mostOptions = 500;
const longestLine = 200;

/** Takes the bytes as they come. Each answer ends with a form feed (the manual, "Status Readback Commands"). */
export class PjlReader {
  #parts: string[] = [];
  #length = 0;

  read(bytes: Uint8Array): PjlAnswer[] {
    const answers: PjlAnswer[] = [];
    const [first = "", ...others] = Buffer.from(bytes).toString("latin1").split("\f");
    this.#add(first);
    for (const next of others) {
      if (this.#length > 0) {
        const whole = this.#length <= longestAnswer ? readAnswer(this.#parts.join("")) : undefined;
        if (whole) answers.push(whole);
        this.#parts = [];
        this.#length = 0;
      }
      this.#add(next);
    }
    return answers;
  }

  /** Adds text to an answer. Of one that is too long to be valid only the length is kept, until it ends. */
  #add(text: string): void {
    if (text === "") return;
    this.#length += text.length;
    if (this.#length > longestAnswer) this.#parts = [];
    else this.#parts.push(text);
  }
}

/** Reads the last answer that begins in this text: one cut off by the printer may come before it. */
export function readAnswer(text: string): PjlAnswer | undefined {
  const start = text.toUpperCase().lastIndexOf("@PJL ");
  if (start < 0) return undefined;
  const [head = "", ...lines] = text.slice(start + 5).split(/\r?\n/, mostEntries * 4);
  const [command = "", about = ""] = head.trim().toUpperCase().split(/\s+/);
  if (command === "ECHO") return { kind: "echo", words: clean(head.trim().slice(5)) };
  const told = lines.map((line) => line.slice(0, longestLine)).filter((line) => line.trim() !== "");
  if (command === "INFO") return readInfo(about, told);
  return command === "USTATUS" ? readUnasked(about, told) : undefined;
}

const clean = (text: string): string => printable(text.slice(0, longestLine));
const unquoted = (text: string): string => clean(text.trim().replace(/^"|"$/g, ""));

function readInfo(about: string, lines: readonly string[]): PjlAnswer | undefined {
  const [first = ""] = lines;
  if (about === "ID") return { kind: "id", model: unquoted(first) };
  if (about === "CONFIG") return { kind: "config", entries: readEntries(lines) };
  if (about === "VARIABLES") return { kind: "variables", entries: readEntries(lines) };
  if (about === "STATUS") return readStatus(lines);
  if (about !== "PAGECOUNT") return undefined;
  // `PAGECOUNT=183933` by the manual, the bare number in many printers.
  const pages = numberIn(first.replace(/^\s*PAGECOUNT\s*=/i, ""));
  return pages === undefined ? undefined : { kind: "pagecount", pages };
}

function readUnasked(about: string, lines: readonly string[]): PjlAnswer | undefined {
  if (about === "DEVICE" || about === "TIMED") return readStatus(lines);
  const [first = ""] = lines;
  if (about === "PAGE") {
    const page = numberIn(first);
    return page === undefined ? undefined : { kind: "page", page };
  }
  const event = first.trim().toLowerCase();
  if (about !== "JOB" || (event !== "start" && event !== "end" && event !== "canceled")) return undefined;
  const told = readEntries(lines.slice(1));
  const name = told.get("NAME")?.value;
  const result = told.get("RESULT")?.value;
  const pages = numberIn(told.get("PAGES")?.value);
  return {
    kind: "job",
    event,
    ...(name === undefined ? {} : { name: unquoted(name) }),
    ...defined({ pages, result }),
  };
}

function readStatus(lines: readonly string[]): PjlAnswer | undefined {
  const told = readEntries(lines);
  const code = numberIn(told.get("CODE")?.value);
  const online = told.get("ONLINE")?.value?.toUpperCase();
  return code === undefined
    ? undefined
    : {
        kind: "status",
        code,
        ...(online === "TRUE" || online === "FALSE" ? { online: online === "TRUE" } : {}),
      };
}

/** A counter of ten digits is none. */
const numberIn = (text: string | undefined): number | undefined =>
  /^\s*\d{1,9}\s*$/.test(text ?? "") ? Number(text) : undefined;

/** `NAME=value [2 ENUMERATED]`, then a line for each of the two, which most printers indent. */
function readEntries(lines: readonly string[]): PjlEntries {
  const entries = new Map<string, { value?: string; options: string[] }>();
  let last: { options: string[] } | undefined;
  let more: number = 0;
  for (const line of lines) {
    if (last && (/^\s/.test(line) || (more > 0 && !/[=[]/.test(line)))) {
      if (last.options.length < mostOptions) last.options.push(clean(line));
      more -= 1;
      continue;
    }
    const bracket = line.lastIndexOf("[");
    const count = bracket < 0 ? undefined : /^\[ *(\d{1,4}) /.exec(line.slice(bracket))?.[1];
    const [name, value] = halves(count === undefined ? line : line.slice(0, bracket));
    if (name === "" || entries.size >= mostEntries) continue;
    last = { options: [], ...(value === undefined ? {} : { value: clean(value) }) };
    more = Number(count ?? 0);
    entries.set(name.toUpperCase(), last);
  }
  return entries;
}

function halves(text: string): readonly [name: string, value?: string] {
  const at = text.indexOf("=");
  return at < 0 ? [text.trim()] : [text.slice(0, at).trim(), text.slice(at + 1)];
}
