// Counts the keys and bytes of a store by kind. A kind is the start of a key, such as `/q/user`, so a new
// kind of record is counted without being named here.
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { openLmdb } from "#cluster/lmdb/lmdb-file.ts";
import { decodeEntry, entryName } from "#cluster/records.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { maxSerials } from "#state/decide/boxes/box-certificates.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";

export type Census = ReadonlyMap<string, { readonly keys: number; readonly bytes: number }>;

/** A box's list of certificates takes twenty years to reach its limit, so it counts as full from the start. */
function countRoomForSerials(key: string, text: string): number {
  const serials = key.startsWith("/q/box/") ? (JSON.parse(text) as BoxRecord).serials : undefined;
  return serials?.[0] ? Math.max(0, maxSerials - serials.length) * `"${serials[0]}",`.length : 0;
}

/** Reads a copy of a box's store or projection. The box must not write while the file is copied. */
export async function takeCensus(file: string): Promise<Census> {
  const directory = await newDirectory();
  const census = new Map<string, { keys: number; bytes: number }>();
  await copyFile(file, join(directory, "copy"));
  const database = openLmdb(join(directory, "copy"));
  for (const { key: name, value } of database.getRange({ start: entryName("/"), end: entryName("0") })) {
    const key = name.slice(entryName("").length);
    const kind = key.split("/").slice(0, 3).join("/");
    const { keys = 0, bytes = 0 } = census.get(kind) ?? {};
    const text = decodeEntry(value, value.length).value;
    const size = Buffer.byteLength(key + text) + countRoomForSerials(key, text);
    census.set(kind, { keys: keys + 1, bytes: bytes + size });
  }
  await database.close();
  await removeDirectory(directory);
  return census;
}

/** A record's counters gain digits over the years, and its random ids and times differ a little. */
const byteSlack = { share: 0.05, bytes: 32 };

const nothing = { keys: 0, bytes: 0 };

/** Returns the most keys and the most bytes that each kind has in any of the censuses. */
export function findHighest(censuses: readonly Census[]): Census {
  const highest = new Map<string, typeof nothing>();
  for (const [kind, { keys, bytes }] of censuses.flatMap((census) => [...census])) {
    const was = highest.get(kind) ?? nothing;
    highest.set(kind, { keys: Math.max(keys, was.keys), bytes: Math.max(bytes, was.bytes) });
  }
  return highest;
}

/** Names each kind that has more keys, or clearly more bytes, in each of the later censuses. */
export function* findGrownKinds(before: Census, ...later: readonly Census[]): Generator<string> {
  for (const [kind, last] of later.at(-1) ?? []) {
    const was = before.get(kind) ?? nothing;
    const hasGrown = later
      .map((census) => census.get(kind) ?? nothing)
      .every(
        ({ keys, bytes }) => keys > was.keys || bytes > was.bytes * (1 + byteSlack.share) + byteSlack.bytes,
      );
    if (hasGrown)
      yield `${kind} grew from ${was.keys} keys and ${was.bytes} bytes to ${last.keys} and ${last.bytes}`;
  }
}
