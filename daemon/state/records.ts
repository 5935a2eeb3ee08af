// Reads records from the state and caches the parsed value until the record changes.
import type { Prefix, Records } from "./keys.ts";
import type { StateReader } from "./reader.ts";

/**
 * Maximum number of records in the cache. Caching pays off because one job reads its queue, printers and
 * prices about six times, while the state changes only a few times a second.
 */
const maxCachedRecords = 1_000;

interface ReadableKeys {
  get(key: string): { readonly value: string; readonly revision: number } | undefined;
  scan(prefix: string, options?: { after?: string; limit?: number }): Iterable<{ readonly value: string }>;
  readonly revision: number;
}

/** Creates a reader that parses records from this box's copy of the state (the projection). */
export function createRecordReader(projection: ReadableKeys): Pick<StateReader, "get" | "scan"> {
  const cache = new Map<string, { asOf: number; readonly revision: number; readonly record: unknown }>();
  const read = (key: string): unknown => {
    const asOf = projection.revision;
    const cached = cache.get(key);
    if (cached?.asOf === asOf) return cached.record;
    const found = projection.get(key);
    if (cached && cached.revision === (found?.revision ?? 0)) {
      cached.asOf = asOf;
      return cached.record;
    }
    if (cache.size >= maxCachedRecords) cache.clear();
    const record: unknown = found && JSON.parse(found.value);
    cache.set(key, { asOf, revision: found?.revision ?? 0, record });
    return record;
  };
  return {
    get: <T>(key: string): T | undefined => read(key) as T | undefined,
    *scan<P extends Prefix>(prefix: P, options?: { after?: string; limit?: number }): Iterable<Records[P]> {
      for (const item of projection.scan(prefix, options)) yield JSON.parse(item.value) as Records[P];
    },
  };
}
