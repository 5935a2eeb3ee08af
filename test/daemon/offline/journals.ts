// Journals for tests: on a real directory, with facts that are numbers.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { Journal } from "../../../daemon/offline/journal.ts";
import { journalDirectory, type JournalFiles } from "../../../daemon/offline/journal-files.ts";
import type { Log } from "../../../daemon/runtime/log.ts";

export const silent: Log = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: () => {},
  child: () => silent,
};

export const newDirectory = (t: TestContext): string => {
  const directory = mkdtempSync(join(tmpdir(), "quoin-journal-"));
  t.after(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
};

/** Adds up what it is told. */
export class Total {
  total: number;
  constructor(saved: unknown = 0) {
    this.total = saved as number;
  }
  add({ fact }: { readonly fact: number }): void {
    this.total += fact;
  }
  save(): number {
    return this.total;
  }
}

export type Numbers = Journal<number, Total>;

export const openNumbers = async (
  directory: string,
  files: (real: JournalFiles) => JournalFiles = (real) => real,
): Promise<Numbers> =>
  Journal.open({
    files: files(await journalDirectory(directory)),
    sum: (saved) => new Total(saved),
    log: silent,
  });

export const told = (...facts: readonly number[]) => facts.map((fact) => ({ epoch: 1, at: 1_000, fact }));

export async function factsOf(journal: Numbers, after = 0): Promise<number[]> {
  const facts: number[] = [];
  for await (const entries of journal.entries(after)) facts.push(...entries.map(({ fact }) => fact));
  return facts;
}
