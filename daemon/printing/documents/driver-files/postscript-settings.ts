// Finds out which settings a PostScript file requests from its printer. PostScript is a program, so it must
// be run (Adobe, PostScript Language Reference, 6.2.2): Ghostscript runs it between the procedures in this
// file, which report the requests on stderr.
import { defined } from "#domain/defined.ts";
import { type DocumentCommands, maxTicketCopies, type Sides } from "#domain/jobs/document.ts";
import type { FileSettings } from "./header-settings.ts";

const toSides = (isDuplex: boolean, isShortEdge: boolean): Sides =>
  isDuplex ? (isShortEdge ? "two-sided-short-edge" : "two-sided-long-edge") : "one-sided";

const clampCopies = (copies: number): number =>
  Math.min(maxTicketCopies, Math.max(1, Math.trunc(copies) || 1));

/**
 * Reads copies and sides from the `%%Requirements:` header comment (Adobe, Document Structuring Conventions
 * 3.0). Printers ignore this comment, but print servers honour it. Its values apply when neither PJL nor the
 * PostScript program sets copies or sides.
 */
export function readCommentSettings(text: string): DocumentCommands {
  const begin = text.search(/^%!PS-Adobe-/m);
  if (begin < 0) return {};
  const [, ...lines] = text.slice(begin).split(/\r\n?|\n/);
  const end = lines.findIndex((line) => !/^%\S/.test(line) || line.startsWith("%%EndComments"));
  const header = (end < 0 ? lines : lines.slice(0, end)).join("\n").replaceAll("\n%%+", " ");
  const [, requirements = ""] = /^%%Requirements:(.*)$/m.exec(header) ?? [];
  const [, copies] = /\bnumcopies\s*\(\s*(\d{1,9})\s*\)/i.exec(requirements) ?? [];
  const [isDuplex, style = ""] = /\bduplex\b(?:\s*\(\s*(\w+)\s*\))?/i.exec(requirements) ?? [];
  return {
    ...(copies === undefined ? {} : { copies: clampCopies(Number(copies)) }),
    ...(isDuplex === undefined ? {} : { sides: toSides(true, /^tumble$/i.test(style)) }),
  };
}

/**
 * Records the requests for grey and colour. A printer obeys only some kinds of command, so each kind keeps its
 * own last value, and a page is grey only if none of them says colour. `OwnNoteGray` takes a kind and whether
 * it asks for grey. `OwnRunGray` runs a PPD's code for grey, in which every command counts as grey.
 */
const recordGray = `
/OwnModes 8 dict def
/OwnNotePage {
  OwnWishes /Gray 2 copy known { get not } { pop pop true } ifelse { OwnWishes /PageNotGray true put } if
} bind def
/OwnNoteGray {
  currentpagedevice /PageCount get 0 gt { OwnNotePage } if
  OwnWishes /InGrayCode known or OwnModes 3 1 roll put
  OwnWishes /Gray true OwnModes { exch pop and } forall put
} bind def
/OwnRunGray {
  /Learned true OwnNoteGray
  OwnWishes /InGrayCode true put stopped OwnWishes /InGrayCode undef { stop } if
} bind def`;

/**
 * Stands in for the colour commands of all makers in Debian's openprinting-ppds. The keys of the page device
 * are Adobe's, Brother's, those of small Ricoh printers, and Toshiba's. The procedures are Ricoh's, Sharp's
 * and OKI's. Older Sharp printers read a value in `statusdict`.
 */
const makersColorCommands = `
/OwnColorKeys <<
  /ProcessColorModel { /DeviceGray eq OwnNoteGray }
  /BRProcessColor { 1 eq OwnNoteGray }
  /HQColorMode { 2 eq OwnNoteGray }
  /TSBPrivate {
    (DSSC PRINT RENDERMODE=) anchorsearch { pop dup (GRAYSCALE) eq exch (2KW) eq or OwnNoteGray } { pop pop } ifelse
  }
>> def
/RCsetdevicecolor { (gray) eq /Ricoh exch OwnNoteGray } bind def
/setcolormode { 2 eq /Sharp exch OwnNoteGray } bind def
/OwnPrinterSet <<
  /setcolmode { dup type /booleantype eq { pop pop pop pop } if 5 eq /Oki exch OwnNoteGray } bind
  [ /setdri_cm /setdri_bk /setcrd /setdrinfo ] { { pop } } forall
>> def
/DriverOps OwnPrinterSet /ProcSet defineresource pop
/OwnNoteStatus {
  statusdict /HQColorMode known OwnModes /Learned known not and
  { /Status statusdict /HQColorMode get 1 eq OwnNoteGray } if
} bind def`;

/**
 * PostScript that Ghostscript runs before a user's file, to record the print settings that the file requests.
 * The settings are kept in global memory, which `restore` does not reset. Commands that would change a
 * printer permanently are made to do nothing, just as when the box prints the file. A requested colour model
 * is not passed to Ghostscript, because changing it can cause a later failure. This code also pretends that a
 * paper tray and a duplex unit exist, because OKI's and Lexmark's drivers request duplex only if they find one.
 * It comes in parts, because Ghostscript takes at most 2 048 characters in one argument.
 */
export const recordRequests: readonly string[] = [
  "currentglobal true setglobal globaldict begin",
  recordGray,
  makersColorCommands,
  `
/OwnWishes 16 dict def
/OwnNoteSides { OwnWishes exch /Tumble exch put OwnWishes exch /Duplex exch put } bind def
/OwnHooks 2 dict def
OwnHooks /setpagedevice {
  dup type /dicttype eq { dup {
    OwnColorKeys 2 index known {
      OwnColorKeys 2 index get exec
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
statusdict /duplexer true put
/serverdict << /exitserver { pop end } >> def
/startjob { pop pop false } def
/setsystemparams { pop } def
/setdevparams { pop pop } def
/showpage {
  /#copies where { /#copies get dup type /integertype eq { OwnWishes exch /Copies exch put } { pop } ifelse } if
  OwnNoteStatus OwnNotePage
  systemdict /showpage get exec
} bind def`,
];

/**
 * PostScript code that runs after the document and outputs the printer settings that the document requested.
 */
export const reportRequests = "OwnWishes { exch (own wish: ) print =only ( ) print == } forall flush";

/**
 * Canon's drivers call `setpagedevice` directly from `systemdict`, which would bypass the procedure that
 * records requested settings. This rewrites such calls to use that procedure. It is applied only to the copy
 * of the file whose pages are counted.
 */
export const withRecordedRequests = (lines: string): string =>
  lines.replaceAll(/systemdict(?= ?\/setpagedevice get exec\s*$)/gm, "OwnHooks  ");

/**
 * Builds the PostScript that runs a file again after it has failed. This time, calls to printer-specific
 * procedures (in `statusdict` or in a missing procedure set) are skipped. Any other error stops the file, as
 * it would on a printer.
 */
export const buildTolerantRun = (path: string): string => `
currentglobal true setglobal
globaldict /OwnFile (${path}) (r) file put
globaldict /OwnMissingSet 1 dict put
globaldict /OwnIsInPrinter { dup OwnMissingSet eq 1 index OwnPrinterSet eq or exch statusdict eq or } bind put
setglobal
{
  { OwnFile cvx exec } stopped not { exit } if
  $error /newerror get not { exit } if
  $error /newerror false put
  $error /errorname get /undefinedresource eq count 2 ge and { dup /ProcSet eq } { false } ifelse
  { pop pop OwnMissingSet } {
    $error /errorname get /undefined ne { null 1 .quit } if
    $error /command get /get load eq {
      1 index OwnIsInPrinter { pop pop {} } { null 1 .quit } ifelse
    } {
      currentdict OwnIsInPrinter not { null 1 .quit } if
    } ifelse
  } ifelse
} bind loop`;

/**
 * Parses Ghostscript's stderr to find the print settings that a PostScript file requested.
 * {@link reportRequests} prints them there.
 */
export function readReportedSettings(report: string): FileSettings {
  const values = new Map(
    [...report.matchAll(/^own wish: (\w+) (\w+)$/gm)].map(([, name = "", value = ""]) => [name, value]),
  );
  const copies = clampCopies(Number(values.get("NumCopies") ?? values.get("Copies")));
  return defined({
    // One copy is the default, so it cannot be told apart from no request.
    copies: copies === 1 ? undefined : copies,
    sides: values.has("Duplex")
      ? toSides(values.get("Duplex") === "true", values.get("Tumble") === "true")
      : undefined,
    gray: values.has("Gray") ? values.get("Gray") === "true" && !values.has("PageNotGray") : undefined,
  });
}
