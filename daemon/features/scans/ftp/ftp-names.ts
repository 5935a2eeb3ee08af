// Handles paths in a scanner's FTP folder, and tells scans from the test and lock files that copiers write.
// Paths are kept byte for byte (as Latin-1), so listings use the client's own charset.
import { posix } from "node:path";
import { decodeClientText } from "#domain/jobs/client-text.ts";

/** Copiers' test and lock files are a few lines of text. Any larger file is kept as a scan. */
export const maxServiceFileBytes = 16 * 1024;
/** A text file of at least this size may be a page's OCR output. */
const minTextScanBytes = 200;

/** The magic numbers of PDF, JPEG, PNG, TIFF (both byte orders) and ZIP (XPS and office documents). */
const scanMagicNumbers = ["%PDF", "\xff\xd8\xff", "\x89PNG", "II*\0", "MM\0*", "PK\x03\x04"];
const temporaryEnding = /(\.(te?mp|part|partial|filepart|upload)|~)$/i;

/** Decodes the argument of an FTP command from the client's character set. */
export const decodeArgument = (argument: string): string => decodeClientText(Buffer.from(argument, "latin1"));

/** Resolves `argument` against `folder`. Backslashes, which some copiers send, count as slashes. */
export const resolveFtpPath = (folder: string, argument: string): string =>
  posix.resolve("/", folder, argument.replaceAll("\\", "/"));

/** Says whether a path looks like a temporary name that the scanner will rename. */
export const isTemporaryName = (path: string): boolean =>
  temporaryEnding.test(path) || /^[.~]/.test(posix.basename(path));

/** A folder that is named like a mail address names the scan's recipient. The innermost comes first. */
export const addressesInPath = (path: string): readonly string[] =>
  decodeArgument(posix.dirname(path))
    .toLowerCase()
    .split("/")
    .filter((folder) => folder.includes("@"))
    .toReversed();

/** Derives a scan's name from its upload path. */
export const scanNameOf = (path: string): string =>
  decodeArgument(posix.basename(path)).replace(temporaryEnding, "");

/**
 * Says whether an FTP folder must be reported as missing until the copier creates it. This applies to names
 * that look like a lock or a document, such as `a.lck` or `a.pdf`. If such a folder seemed to exist, the
 * copier would mistake it for another machine's lock or for an existing document.
 */
export const mustBeCreated = (path: string): boolean =>
  /(^|\.)(lck|lock)$|\.(pdf|tiff?|jpe?g|xps|xsm)$/i.test(posix.basename(path));

/** Says whether a file starts with the magic number of a scan format. */
export function startsLikeScan(start: Buffer): boolean {
  const head = start.toString("latin1", 0, 4);
  return scanMagicNumbers.some((magic) => head.startsWith(magic));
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
