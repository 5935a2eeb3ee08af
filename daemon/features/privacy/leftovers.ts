// Deletes copies of personal data that a restore, a damaged store or an import left in the data directory.
import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";

/**
 * Matches the names of old copies of the box's data, which were set aside when a backup was restored or the
 * store was found damaged.
 */
const formerData = /^(replaced-\d+|quarantine-.+|books-before\.sqlite(-wal|-shm)?)$/;

export interface LeftoverDeadlines {
  /** Data set aside before this time (ms since 1970) is deleted. */
  readonly formerData: number;
  /** Import records written before this time are deleted. */
  readonly imports: number;
}

/**
 * Deletes the expired copies of old data and the expired import records from the data directory, and returns
 * their names. Nobody can be erased from a damaged file, so `isErasing` deletes those whatever their age.
 * The names in `spared` stay in any case.
 */
export async function deleteLeftovers(
  data: string,
  before: LeftoverDeadlines,
  isErasing: boolean,
  spared: readonly string[],
): Promise<readonly string[]> {
  const former = (await namesIn(data)).filter((name) => formerData.test(name) && !spared.includes(name));
  const journals = (await namesIn(join(data, "journal")))
    .filter((name) => name.startsWith("before-"))
    .map((name) => join("journal", name));
  const imports = (await namesIn(join(data, "imports"))).map((name) => join("imports", name));
  const deleted: string[] = [];
  for (const [names, until] of [
    [[...former, ...journals], before.formerData],
    [imports, before.imports],
  ] as const)
    for (const name of names) {
      const { ctimeMs } = await stat(join(data, name)).catch(() => ({ ctimeMs: Number.POSITIVE_INFINITY }));
      if (ctimeMs >= until && !(isErasing && name.startsWith("quarantine-"))) continue;
      await rm(join(data, name), { recursive: true, force: true });
      deleted.push(name);
    }
  return deleted;
}

const namesIn = (directory: string): Promise<string[]> => readdir(directory).catch(() => []);
