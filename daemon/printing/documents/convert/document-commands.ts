// Reads the copies and sides that a document asks for in its own language, and removes them on the way to the printer.
import { defined } from "../../../domain/defined.ts";
import { mostCopies, type DocumentCommands, type Sides } from "../../../domain/document.ts";
import { mediaOf } from "../../printers/drivers/pjl-paper.ts";

/** Universal exit: PJL follows (HP, PJL Technical Reference Manual). */
const exit = "\x1b%-12345X";
/** A driver's commands before a document are some hundred bytes. */
export const longestPrologue = 64 * 1024;

const sidesOf = (isDuplex: boolean, isShort: boolean): Sides =>
  isDuplex ? (isShort ? "two-sided-short-edge" : "two-sided-long-edge") : "one-sided";

const possibleCopies = (copies: number): number => Math.min(mostCopies, Math.max(1, Math.trunc(copies) || 1));

/** Settings in the PJL before a document of any language; empty where there is none. */
export function wishesInPjl(start: Uint8Array): DocumentCommands {
  const text = Buffer.from(start.buffer, start.byteOffset, Math.min(start.byteLength, longestPrologue)).toString("latin1");
  if (!text.startsWith(exit)) return {};
  const said = new Map<string, string>();
  for (const line of text.split(/\r?\n/)) {
    const command = line.replaceAll(exit, "").trim().toUpperCase();
    if (command !== "" && !command.startsWith("@PJL")) break;
    const [, name = "", value = ""] = /^@PJL\s+SET\s+(\w+)\s*=\s*"?(\w+)/.exec(command) ?? [];
    said.set(name, value);
    if (/^@PJL\s+ENTER\b/.test(command)) break;
  }
  const media = mediaOf(said.get("PAPER") ?? "");
  const copies = Number(said.get("QTY") ?? 1) > 1 ? said.get("QTY") : (said.get("COPIES") ?? said.get("QTY"));
  return {
    ...(copies === undefined ? {} : { copies: possibleCopies(Number(copies)) }),
    ...(said.has("DUPLEX") ? { sides: sidesOf(said.get("DUPLEX") === "ON", said.get("BINDING") === "SHORTEDGE") } : {}),
    ...defined({ media }),
  };
}

/**
 * Copies and sides that the first comments of PostScript name (Adobe, Document Structuring Conventions 3.0, "%%Requirements:"). Printers pass over them and print servers
 * fulfil them, so they count where neither PJL nor the program says anything.
 */
export function wishesInComments(start: Uint8Array): DocumentCommands {
  const text = Buffer.from(start.buffer, start.byteOffset, Math.min(start.byteLength, longestPrologue)).toString("latin1");
  const begin = text.search(/^%!PS-Adobe-/m);
  if (begin < 0) return {};
  const [, ...lines] = text.slice(begin).split(/\r\n?|\n/);
  const end = lines.findIndex((line) => !/^%\S/.test(line) || line.startsWith("%%EndComments"));
  const header = (end < 0 ? lines : lines.slice(0, end)).join("\n").replaceAll("\n%%+", " ");
  const [, wanted = ""] = /^%%Requirements:(.*)$/m.exec(header) ?? [];
  const [, copies] = /\bnumcopies\s*\(\s*(\d{1,9})\s*\)/i.exec(wanted) ?? [];
  const [isDuplex, style = ""] = /\bduplex\b(?:\s*\(\s*(\w+)\s*\))?/i.exec(wanted) ?? [];
  return {
    ...(copies === undefined ? {} : { copies: possibleCopies(Number(copies)) }),
    ...(isDuplex === undefined ? {} : { sides: sidesOf(true, /^tumble$/i.test(style)) }),
  };
}

/**
 * PostScript is a program: what it asks its printer for is known when it has run (Adobe, PostScript Language Reference, 6.2.2). Kept in global memory, which no
 * restore brings back.
 */
export const listening = [
  "currentglobal true setglobal globaldict /OwnWishes 8 dict put setglobal",
  "/setpagedevice { dup type /dicttype eq { dup { 1 index dup /Duplex eq exch dup /Tumble eq exch /NumCopies eq or or",
  "{ dup type dup /integertype eq exch /booleantype eq or { OwnWishes 3 1 roll put } { pop pop } ifelse } { pop pop } ifelse } forall } if",
  "systemdict /setpagedevice get exec } bind def",
  "/showpage { /#copies where { /#copies get dup type /integertype eq { OwnWishes exch /Copies exch put } { pop } ifelse } if",
  "systemdict /showpage get exec } bind def",
].join(" ");

/** Says it all on the error output. */
export const telling = "OwnWishes { exch (own wish: ) print =only ( ) print == } forall flush";

/** Reads the copies and sides that a document asked for from Ghostscript's error output, as {@link telling} prints them. */
export function wishesInWords(words: string): DocumentCommands {
  const said = new Map([...words.matchAll(/^own wish: (\w+) (\w+)$/gm)].map(([, name = "", value = ""]) => [name, value]));
  const copies = possibleCopies(Number(said.get("NumCopies") ?? said.get("Copies")));
  return {
    ...(copies === 1 ? {} : { copies }), // one is what it has where it says nothing
    ...(said.has("Duplex") ? { sides: sidesOf(said.get("Duplex") === "true", said.get("Tumble") === "true") } : {}),
  };
}
