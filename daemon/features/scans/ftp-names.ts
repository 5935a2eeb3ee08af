// Paths and names in a scanner's FTP folder, and what tells a scan from the files with which copiers test and lock a folder.
// A path is kept as its client wrote it, one character for each byte, so that listings answer in the client's own charset.
import { posix } from "node:path";
import { decodeClientText } from "../../domain/client-text.ts";

/** Copiers' own files are some lines of text. A larger file is kept as a scan, whatever it holds. */
export const maxServiceFileBytes = 16 * 1024;
/** A text file of this size can be what a copier has recognised on a page. */
const minTextScanBytes = 200;

/** PDF, JPEG, PNG, TIFF in both byte orders, and the archives that XPS and office documents are. */
const scanStarts = ["%PDF", "\xff\xd8\xff", "\x89PNG", "II*\0", "MM\0*", "PK\x03\x04"];
const temporaryEnding = /(\.(te?mp|part|partial|filepart|upload)|~)$/i;

/** Decodes an argument of a command. */
export const decodeArgument = (argument: string): string => decodeClientText(Buffer.from(argument, "latin1"));

/** The absolute path that `argument` names in `folder`. Copiers write backslashes, too. */
export const resolvePath = (folder: string, argument: string): string =>
  posix.resolve("/", folder, argument.replaceAll("\\", "/"));

/** Says whether a file is still to be renamed, by its name. */
export const isTemporary = (path: string): boolean =>
  temporaryEnding.test(path) || /^[.~]/.test(posix.basename(path));

/** The name of the scan that was stored at a path. */
export const scanNameOf = (path: string): string =>
  decodeArgument(posix.basename(path)).replace(temporaryEnding, "");

/** Says whether a copier would take a folder of this name for another machine's lock, or for a document that is in its way. */
export const mustBeCreated = (path: string): boolean =>
  /(^|\.)(lck|lock)$|\.(pdf|tiff?|jpe?g|xps|xsm)$/i.test(posix.basename(path));

/** Says whether a file begins as a scan does. */
export function startsLikeScan(start: Buffer): boolean {
  const head = start.toString("latin1", 0, 4);
  return scanStarts.some((magic) => head.startsWith(magic));
}

/** Says whether a whole small file is a scan, and not a test file, a lock or a job log. */
export function isSmallScan(path: string, content: Buffer): boolean {
  if (startsLikeScan(content)) return true;
  const name = posix.basename(path);
  return (
    content.length >= minTextScanBytes &&
    /\.(txt|rtf|csv)$/i.test(name) &&
    !/(?<![a-z])(test|lock|check)/i.test(name)
  );
}

/** Says whether a name matches a pattern in which `*` stands for any characters. */
export function matchesPattern(name: string, pattern: string): boolean {
  const parts = pattern.split("*");
  return (
    name.startsWith(parts[0] ?? "") &&
    name.endsWith(parts.at(-1) ?? "") &&
    parts.every((part) => name.includes(part))
  );
}
