// Reads records from the state and caches the parsed value until the record changes.
import type { Prefix, Records } from "./keys.ts";
import { parseEarlier, parseStored } from "./long-records.ts";
import type { StateReader } from "./reader.ts";

/**
 * Number of records in each of the cache's two generations. A record that is read again moves to the new one,
 * so a walk through many accounts does not push out the large records that every decision reads.
 */
const maxCachedRecords = 1_000;

export interface ReadableKeys {
  get(key: string): { readonly value: string; readonly revision: number } | undefined;
  scan(
    prefix: string,
    options?: { after?: string; limit?: number },
  ): Iterable<{ readonly key: string; readonly value: string }>;
  readonly revision: number;
}

/** Creates a reader that parses records from this box's copy of the state (the projection). */
export function createRecordReader(projection: ReadableKeys): Pick<StateReader, "get" | "scan"> {
  let cache = new Map<string, { asOf: number; readonly revision: number; readonly record: unknown }>();
  let older: typeof cache = new Map();
  const readText = (key: string) => projection.get(key);
  const read = (key: string): unknown => {
    const asOf = projection.revision;
    const recent = cache.get(key);
    let entry = recent ?? older.get(key);
    if (entry?.asOf !== asOf) {
      const found = projection.get(key);
      const revision = found?.revision ?? 0;
      if (entry?.revision === revision) entry.asOf = asOf;
      else entry = { asOf, revision, record: found && parseStored(key, found.value, readText) };
    }
    if (entry !== recent) {
      if (cache.size >= maxCachedRecords) [older, cache] = [cache, new Map()];
      cache.set(key, entry);
    }
    return entry.record;
  };
  return {
    get: <T>(key: string): T | undefined => read(key) as T | undefined,
    *scan<P extends Prefix>(prefix: P, options?: { after?: string; limit?: number }): Iterable<Records[P]> {
      for (const { key, value } of projection.scan(prefix, options)) {
        const record = parseEarlier(key, value, readText);
        if (record !== undefined) yield record as Records[P];
      }
    },
  };
}
