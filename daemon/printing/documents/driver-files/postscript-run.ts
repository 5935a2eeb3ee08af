// Learns what a PostScript file asks of its printer. PostScript is a program, so that is known when it has run (Adobe, PostScript Language
// Reference, 6.2.2): Ghostscript runs it between the procedures here, and reports on its error output.
import { defined } from "../../../domain/defined.ts";
import { type DocumentCommands, mostCopies, type Sides } from "../../../domain/document.ts";
import type { FileSettings } from "./header-settings.ts";

const sidesOf = (isDuplex: boolean, isShort: boolean): Sides =>
  isDuplex ? (isShort ? "two-sided-short-edge" : "two-sided-long-edge") : "one-sided";

const possibleCopies = (copies: number): number => Math.min(mostCopies, Math.max(1, Math.trunc(copies) || 1));

/**
 * Copies and sides that the first comments of PostScript name (Adobe, Document Structuring Conventions 3.0, "%%Requirements:"). Printers pass over them and print servers
 * fulfil them, so they count where neither PJL nor the program says anything.
 */
export function settingsInComments(text: string): DocumentCommands {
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
 * Runs before the file, and notes its requests in global memory, which no `restore` takes back. Lasting changes do nothing, as in an original.
 * Ghostscript is not told the colour model, a change of which can make it fail later. OKI's drivers ask for both sides only if a tray is known.
 */
export const recordRequests = `
currentglobal true setglobal globaldict begin
/OwnWishes 16 dict def
/OwnHooks 2 dict def
OwnHooks /setpagedevice {
  dup type /dicttype eq { dup {
    1 index /ProcessColorModel eq {
      exch pop dup /DeviceGray eq OwnWishes exch /Gray exch put pop
    } {
      1 index dup /Duplex eq exch dup /Tumble eq exch /NumCopies eq or or
      1 index type dup /integertype eq exch /booleantype eq or and
      { OwnWishes 3 1 roll put } { pop pop } ifelse
    } ifelse
  } forall
    dup /ProcessColorModel known { dup length dict copy dup /ProcessColorModel undef } if
  } if
  systemdict /setpagedevice get exec
} bind put
end setglobal
/setpagedevice OwnHooks /setpagedevice get def
statusdict /setduplexmode { OwnWishes exch /Duplex exch put } bind put
statusdict /settumble { OwnWishes exch /Tumble exch put } bind put
statusdict /papertray 0 put
/serverdict << /exitserver { pop end } >> def
/startjob { pop pop false } def
/setsystemparams { pop } def
/setdevparams { pop pop } def
/showpage {
  /#copies where { /#copies get dup type /integertype eq { OwnWishes exch /Copies exch put } { pop } ifelse } if
  OwnWishes /Gray 2 copy known { get not } { pop pop true } ifelse { OwnWishes /PageNotGray true put } if
  systemdict /showpage get exec
} bind def`;

/** Runs after the file, and prints what was noted. */
export const reportRequests = "OwnWishes { exch (own wish: ) print =only ( ) print == } forall flush";

/** Canon's drivers take the operator straight from `systemdict`. The copy that is counted takes the one that records. */
export const withRecordedRequests = (lines: string): string =>
  lines.replaceAll(/systemdict(?= ?\/setpagedevice get exec\s*$)/gm, "OwnHooks  ");

/**
 * Runs a file that has failed once, and passes over calls of procedures that only its printer has: those of a procedure set that is missing
 * here, and of `statusdict`. Any other error ends the run, as it does at a printer.
 */
export const runWithoutPrinter = (path: string): string => `
currentglobal true setglobal
globaldict /OwnFile (${path}) (r) file put
globaldict /OwnMissingSet 1 dict put
setglobal
{
  { OwnFile cvx exec } stopped not { exit } if
  $error /newerror get not { exit } if
  $error /newerror false put
  $error /errorname get /undefinedresource eq count 2 ge and { dup /ProcSet eq } { false } ifelse
  { pop pop OwnMissingSet } {
    $error /errorname get /undefined ne { null 1 .quit } if
    $error /command get /get load eq {
      1 index dup OwnMissingSet eq exch statusdict eq or { pop pop {} } { null 1 .quit } ifelse
    } {
      currentdict dup OwnMissingSet eq exch statusdict eq or not { null 1 .quit } if
    } ifelse
  } ifelse
} bind loop`;

/** Reads a file's requests from Ghostscript's error output, as {@link reportRequests} prints them. */
export function settingsInReport(report: string): FileSettings {
  const values = new Map(
    [...report.matchAll(/^own wish: (\w+) (\w+)$/gm)].map(([, name = "", value = ""]) => [name, value]),
  );
  const copies = possibleCopies(Number(values.get("NumCopies") ?? values.get("Copies")));
  return defined({
    // One copy is also what a file has that asks for nothing.
    copies: copies === 1 ? undefined : copies,
    sides: values.has("Duplex")
      ? sidesOf(values.get("Duplex") === "true", values.get("Tumble") === "true")
      : undefined,
    gray: values.has("Gray") ? values.get("Gray") === "true" && !values.has("PageNotGray") : undefined,
  });
}
