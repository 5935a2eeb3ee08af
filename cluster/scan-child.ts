// Checks a data file as a process of its own before it is opened: argv = the file, the witness file. One message says what it
// found. Its memory is given back when it ends, and a file bad enough to crash a reader does not take the box with it.
import { isIntact, sumOf } from "./record-checksum.ts";
import { BadPage, walkPages } from "./lmdb-pages.ts";
import { decodeSummary, emptySummary, type Summary, summaryName } from "./records.ts";
import { readWitness } from "./witness.ts";

/** Contents of a sound store. */
export interface StoreContents {
  readonly revision: number;
  readonly keys: number;
}

/** `damaged` names what is wrong with the file; `unread` says why that is unknown: a disk that fails to read, no memory. */
export type ScanProblem = { readonly damaged: string } | { readonly unread: string };

/** Records between two looks at whether the box that asked still lives. */
const lookEvery = 1_000;
const parent = process.ppid;

/** Every record in order, its checksum compared. */
function eachRecord(file: string, visit: (name: string, record: Buffer) => void): void {
  let records = 0;
  walkPages(file, (nameBytes, record) => {
    // Ends with its parent: in a process group of its own, nothing else ends this process when the box is killed.
    if (++records % lookEvery === 0 && process.ppid !== parent) process.exit(1);
    const name = nameBytes.toString("utf8");
    if (!isIntact(name, record, record.length))
      throw new BadPage(`the record ${shown(name)} does not match its checksum`);
    visit(name, record);
  });
}

const shown = (name: string): string => JSON.stringify(name.slice(0, 80));
const unknown = (name: string): BadPage =>
  new BadPage(`there is a record of an unknown kind, ${shown(name)}`);

const digits = /^h\d{16}$/;

function scanStore(file: string, witness: string): StoreContents {
  const found = { keys: 0, keysDigest: 0, versions: 0, versionsBytes: 0, versionsDigest: 0 };
  let summary: Summary | undefined;
  let oldest: number | undefined;
  let newest = 0;
  eachRecord(file, (name, record) => {
    if (name === summaryName) summary = decodeSummary(record, record.length);
    else if (name.startsWith("k")) {
      found.keys++;
      found.keysDigest = (found.keysDigest ^ sumOf(record)) >>> 0;
    } else if (digits.test(name)) {
      oldest ??= Number(name.slice(1));
      newest = Number(name.slice(1));
      found.versions++;
      found.versionsBytes += record.length;
      found.versionsDigest = (found.versionsDigest ^ sumOf(record)) >>> 0;
    } else throw unknown(name);
  });
  const said = summary ?? emptySummary;
  checkCounts(found, said);
  if (found.versions > 0 && (newest !== said.revision || newest - (oldest ?? 0) + 1 !== found.versions))
    throw new BadPage("the history has holes");
  const known = readWitness(witness);
  if (known !== undefined && known > said.revision)
    throw new BadPage(`it stands at revision ${said.revision}, but revision ${known} had been acknowledged`);
  return { revision: said.revision, keys: found.keys };
}

function checkCounts<Found extends Readonly<Record<string, number>>>(
  found: Found,
  said: { readonly [K in keyof Found]: number },
): void {
  for (const what of Object.keys(found))
    if (said[what] !== found[what])
      throw new BadPage(`records are missing or too many (${what} ${found[what]}, expected ${said[what]})`);
}

function answer(): StoreContents | ScanProblem {
  const [file = "", witness = ""] = process.argv.slice(2);
  try {
    return scanStore(file, witness);
  } catch (error) {
    if (error instanceof BadPage) return { damaged: error.message };
    if (isBeyond(error)) return { damaged: `a record points outside itself (${String(error)})` };
    return { unread: String(error) };
  }
}

/** Damaged lengths lead the walk over the end of a page. */
const isBeyond = (error: unknown): boolean =>
  ["ERR_OUT_OF_RANGE", "ERR_BUFFER_OUT_OF_BOUNDS"].includes((error as NodeJS.ErrnoException).code ?? "") ||
  error instanceof SyntaxError;

process.send?.(answer());
