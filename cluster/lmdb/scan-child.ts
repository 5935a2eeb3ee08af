// A child process that checks the store's data file before the store opens it. Its arguments are the data
// file and the witness file, which records the newest committed revision. It sends its result as one message.
// A separate process frees its memory when it exits, and a file that crashes the reader does not crash the
// box.

import { readWitness } from "../members/witness.ts";
import { isIntact, storedChecksumOf } from "../record-checksum.ts";
import {
  decodeEntry,
  decodeSummary,
  emptySummary,
  entryName,
  type Summary,
  summaryName,
} from "../records.ts";
import { metaKey } from "../store.ts";
import { BadPage, walkPages } from "./lmdb-pages.ts";

/** Summary of a data file that passed the check. */
export interface StoreContents {
  readonly revision: number;
  /** The store's id, which changes with a restore. */
  readonly incarnation: string;
  /** Equal for two files that hold the same records. */
  readonly fingerprint: string;
}

/**
 * `damaged` says what is wrong with the file. `unread` says why it could not be checked, such as lack of
 * memory.
 */
export type ScanProblem = { readonly damaged: string } | { readonly unread: string };

/** After this many records, check that the parent process is still alive. */
const parentCheckInterval = 1_000;
const parentPid = process.ppid;

/** Visits every record in order, after verifying its checksum. */
function forEachRecord(file: string, visit: (name: string, record: Buffer) => void): void {
  let records = 0;
  walkPages(file, (nameBytes, record) => {
    // Exit if the parent has died: this process is in its own process group, so nothing else would stop it.
    if (++records % parentCheckInterval === 0 && process.ppid !== parentPid) process.exit(1);
    const name = nameBytes.toString("utf8");
    if (!isIntact(name, record, record.length))
      throw new BadPage(`the record ${quoteName(name)} does not match its checksum`);
    visit(name, record);
  });
}

const quoteName = (name: string): string => JSON.stringify(name.slice(0, 80));
const unknownRecordError = (name: string): BadPage =>
  new BadPage(`there is a record of an unknown kind, ${quoteName(name)}`);

const metaName = entryName(metaKey);
const versionNamePattern = /^h\d{16}$/;

function scanStore(file: string, witness: string): StoreContents {
  const found = { keys: 0, keysDigest: 0, versions: 0, versionsBytes: 0, versionsDigest: 0 };
  let summary: Summary | undefined;
  let oldest: number | undefined;
  let newest = 0;
  let meta: { incarnation?: string } = {};
  forEachRecord(file, (name, record) => {
    if (name === summaryName) summary = decodeSummary(record, record.length);
    else if (name.startsWith("k")) {
      if (name === metaName) meta = JSON.parse(decodeEntry(record, record.length).value);
      found.keys++;
      found.keysDigest = (found.keysDigest ^ storedChecksumOf(record)) >>> 0;
    } else if (versionNamePattern.test(name)) {
      oldest ??= Number(name.slice(1));
      newest = Number(name.slice(1));
      found.versions++;
      found.versionsBytes += record.length;
      found.versionsDigest = (found.versionsDigest ^ storedChecksumOf(record)) >>> 0;
    } else throw unknownRecordError(name);
  });
  const expected = summary ?? emptySummary;
  checkCounts(found, expected);
  if (found.versions > 0 && (newest !== expected.revision || newest - (oldest ?? 0) + 1 !== found.versions))
    throw new BadPage("the history has holes");
  const acknowledged = readWitness(witness);
  if (acknowledged !== undefined && acknowledged > expected.revision)
    throw new BadPage(
      `it stands at revision ${expected.revision}, but revision ${acknowledged} had been acknowledged`,
    );
  const { revision } = expected;
  return { revision, incarnation: meta.incarnation ?? "", fingerprint: JSON.stringify(expected) };
}

function checkCounts<Found extends Readonly<Record<string, number>>>(
  found: Found,
  expected: { readonly [K in keyof Found]: number },
): void {
  for (const field of Object.keys(found))
    if (expected[field] !== found[field])
      throw new BadPage(
        `records are missing or too many (${field} ${found[field]}, expected ${expected[field]})`,
      );
}

function scanFile(): StoreContents | ScanProblem {
  const [file = "", witness = ""] = process.argv.slice(2);
  try {
    return scanStore(file, witness);
  } catch (error) {
    if (error instanceof BadPage) return { damaged: error.message };
    if (isDecodingError(error)) return { damaged: `a record points outside itself (${String(error)})` };
    if ((error as NodeJS.ErrnoException).code === "EIO") return { damaged: "the disk cannot read it" };
    return { unread: String(error) };
  }
}

/** Says whether an error came from damaged data, such as a length that points past the end of a page. */
const isDecodingError = (error: unknown): boolean =>
  ["ERR_OUT_OF_RANGE", "ERR_BUFFER_OUT_OF_BOUNDS"].includes((error as NodeJS.ErrnoException).code ?? "") ||
  error instanceof SyntaxError;

process.send?.(scanFile());
