// The paper log stands in for paper at a printer that prints to a folder. It gets one durably written line
// per page side, so that a crash does not lose what was "printed".
import { type FileHandle, open } from "node:fs/promises";
import path from "node:path";
import type { ReservationId } from "#domain/ids.ts";
import { Fault, printerFault } from "#runtime/faults.ts";
import { isMissing } from "#runtime/files.ts";
import { parseAppendedLine } from "#runtime/formats/appended-line.ts";

/** One log line: either a printed side or, with `final`, the end of a job. */
export type PaperLine =
  | {
      readonly reference: ReservationId;
      readonly impression: number;
      readonly copy: number;
      readonly side: "front" | "back";
      readonly sheet: number;
      readonly at: number;
    }
  | {
      readonly reference: ReservationId;
      readonly final: "completed" | "canceled" | "aborted";
      readonly impressions: number;
      readonly at: number;
    };

export interface PaperCount {
  readonly impressions: number;
  readonly sheets: number;
  readonly final?: "completed" | "canceled" | "aborted";
}

/**
 * Size limit, because the log is read in full for every job. It holds 10 years of 200 pages a day at 150
 * bytes each.
 */
const maxLogBytes = 128 * 1024 * 1024;

const fileOf = (directory: string): string => path.join(directory, "paper.jsonl");

/**
 * Counts one job's impressions in the log. A line cut short by a crash is ignored, because its page had not
 * been printed yet.
 */
export async function readPaperCount(
  directory: string,
  reference: ReservationId,
): Promise<PaperCount | undefined> {
  const file = await openToRead(directory);
  if (file === undefined) return undefined;
  let count: PaperCount | undefined;
  try {
    for await (const line of file.readLines()) {
      const entry = line.includes(reference) ? parseAppendedLine<PaperLine>(line) : undefined;
      if (entry?.reference !== reference) continue;
      const before = count ?? { impressions: 0, sheets: 0 };
      count =
        "final" in entry
          ? { ...before, final: entry.final }
          : { ...before, impressions: before.impressions + 1, sheets: Math.max(before.sheets, entry.sheet) };
    }
    return count;
  } finally {
    await file.close();
  }
}

async function openToRead(directory: string): Promise<FileHandle | undefined> {
  let file: FileHandle;
  try {
    file = await open(fileOf(directory));
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw new Fault("printer-failed", `the paper log in ${directory} cannot be read`, {
      retry: "later",
      cause: error,
    });
  }
  if ((await file.stat()).size <= maxLogBytes) return file;
  await file.close();
  throw printerFault(`the paper log in ${directory} is over ${maxLogBytes} bytes; move it away`, "never");
}

export interface PaperLog {
  /** Durable when it resolves. */
  append(line: PaperLine): Promise<void>;
  close(): Promise<void>;
}

/** Opens the paper log for appending; each line is synced. */
export async function openPaperLog(directory: string): Promise<PaperLog> {
  const file = await open(fileOf(directory), "a+");
  try {
    // End any line that a crash cut short, so that it does not merge with the next.
    const { size } = await file.stat();
    if (size > 0) {
      const { buffer } = await file.read(Buffer.alloc(1), 0, 1, size - 1);
      if (buffer[0] !== 0x0a) await file.appendFile("\n");
    }
  } catch (error) {
    await file.close();
    throw error;
  }
  return {
    async append(line) {
      await file.appendFile(`${JSON.stringify(line)}\n`);
      await file.datasync();
    },
    close: () => file.close(),
  };
}
