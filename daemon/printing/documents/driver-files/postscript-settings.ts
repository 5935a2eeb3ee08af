// Finds out which settings a PostScript file requests from its printer. PostScript is a program, so it must
// be run (Adobe, PostScript Language Reference, 6.2.2): Ghostscript runs it between the procedures in this
// file, which report the requests on stderr.
import { defined } from "../../../domain/defined.ts";
import { type DocumentCommands, maxTicketCopies, type Sides } from "../../../domain/jobs/document.ts";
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
 * PostScript that Ghostscript runs before a user's file, to record the print settings that the file requests.
 * The settings are kept in global memory, which `restore` does not reset. Commands that would change a
 * printer permanently are made to do nothing, just as when the box prints the file. A requested colour model
 * is not passed to Ghostscript, because changing it can cause a later failure. This code also pretends that a
 * paper tray exists, because OKI's drivers request duplex only if they find one.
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
