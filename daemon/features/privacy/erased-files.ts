// Removes erased users from the import records, test results and settings in the box's data directory.

import { readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ErasedPeople } from "#books/index.ts";
import type { StartupCore } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { parseLongJson } from "#runtime/formats/long-json.ts";
import { replaceLongJsonFile } from "#runtime/formats/long-json-file.ts";
import { editRefusedSettings } from "#settings/settings-file.ts";
import type { RecordEraser } from "./erased-in-records.ts";
import { withoutErasedInSetting } from "./erased-in-state.ts";

/** Removes erased users' entries from the arrays of a JSON object, and their names from the others. Counts both. */
function* removeErased(
  record: object,
  isErased: (user: UserId) => boolean,
  erase: RecordEraser,
): LongWork<number> {
  const refersToErased = (entry: unknown): boolean => {
    const user = typeof entry === "object" && entry !== null && "user" in entry ? entry.user : entry;
    return typeof user === "string" && isErased(user as UserId);
  };
  let removed = 0;
  for (const [field, value] of Object.entries(record)) {
    if (Array.isArray(value)) {
      const areErased = yield* mapInSteps(value, refersToErased);
      const kept = value.filter((_, n) => !areErased[n]);
      removed += value.length - kept.length;
      const cleanEntry = (entry: unknown): unknown => {
        const cleaned = erase(entry);
        if (!isDeepStrictEqual(cleaned, entry)) removed += 1;
        return cleaned;
      };
      Reflect.set(record, field, yield* mapInSteps(kept, cleanEntry));
    } else if (typeof value === "object" && value !== null)
      removed += yield* removeErased(value, isErased, erase);
  }
  return removed;
}

export async function eraseFromImportRecords(
  data: string,
  isErased: (user: UserId) => boolean,
  erase: RecordEraser,
): Promise<void> {
  const directory = join(data, "imports");
  for (const name of await readdir(directory).catch(() => [])) {
    if (!name.endsWith(".json")) continue;
    const file = join(directory, name);
    // The record may have been deleted meanwhile.
    const bytes = await readFile(file).catch(() => Buffer.alloc(0));
    if (bytes.length === 0) continue;
    const record = await finishInTurns(parseLongJson(bytes));
    if ((await finishInTurns(removeErased(record, isErased, erase))) > 0)
      await replaceLongJsonFile(file, record);
  }
}

/**
 * Removes erased users from the values of settings, from the record of who changed each setting, and from the
 * copy of settings with which the box could not start.
 */
export async function eraseFromSettings(
  { settings, data, box, clock, log }: Pick<StartupCore, "settings" | "data" | "box" | "clock" | "log">,
  erased: ErasedPeople,
  undatedAt: number,
): Promise<void> {
  for (const { name } of settings.list()) {
    const before = settings.writtenValue(name);
    const after = withoutErasedInSetting(name, before, erased, undatedAt);
    if (isDeepStrictEqual(before, after)) continue;
    const text = typeof after === "string" ? after : JSON.stringify(after);
    if (
      await settings.changeOwn({
        values: { [name]: after === undefined ? null : text },
        by: box,
        at: clock.now(),
      })
    )
      log.warn("the settings file given with --config names an erased person", { setting: name });
  }
  await settings.forgetAuthors((by, at) => erased.isActor(by, at));
  await editRefusedSettings(data, (text) => erased.cutOutOf(text, undatedAt, "typed"));
}

/** Deletes the results of services' tests that name an erased user, such as a test mail's recipient. */
export async function eraseFromTestResults(
  data: string,
  erased: ErasedPeople,
  undatedAt: number,
): Promise<void> {
  for (const name of await readdir(data)) {
    if (!/^test-of-.*\.json$/.test(name)) continue;
    const file = join(data, name);
    if (erased.isMentionedIn(await readFile(file, "utf8"), undatedAt, "typed")) await rm(file);
  }
}
