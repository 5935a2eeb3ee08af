// Where a lone box keeps the mirrors of its store and ledger, and the note of its last repair.
import { join } from "node:path";
import { z } from "zod";
import type { BoxBasics } from "#runtime/box-basics.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored } from "#runtime/formats/json-file.ts";

/** A restore sets aside whatever begins with "store", also in a release that has no mirrors. */
export const mirrorFolderOf = (data: string): string => join(data, "store-mirror");

export const ledgerMirrorOf = (data: string): string => join(mirrorFolderOf(data), "books.sqlite");

const repairNote = z.object({ at: z.number(), file: z.string() });
const noteFileOf = (data: string): string => join(data, "mended.json");

/** Keeps a repair for the diagnosis. A disk that cannot take the note does not stop the repair. */
export async function noteRepair(
  { data, clock, log }: Pick<BoxBasics, "data" | "clock" | "log">,
  file: string,
  damage: string,
): Promise<void> {
  log.warn("a damaged file is replaced from its copy", { file, damage });
  await replaceFile(noteFileOf(data), JSON.stringify({ at: clock.now(), file })).catch((error: unknown) =>
    log.warn("the repair could not be noted", { error }),
  );
}

export const readLastRepair = (data: string): Promise<Stored<typeof repairNote> | undefined> =>
  readDispensableFile(noteFileOf(data), repairNote);
