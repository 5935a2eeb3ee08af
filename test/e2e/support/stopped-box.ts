// Checks the data directory of a stopped box for contradictions.
import { join } from "node:path";
import { openEmbeddedStore } from "#cluster/index.ts";
import { findViolations } from "#state/invariants.ts";
import type { Records } from "#state/storage/keys.ts";

/** Returns one sentence per inconsistency found. Throws if the store is damaged or in use. */
export async function findContradictions(data: string): Promise<string[]> {
  const store = await openEmbeddedStore({ directory: join(data, "store") });
  try {
    const { projection } = store;
    return [
      ...findViolations({
        get: (key) => {
          const found = projection.get(key);
          return found && JSON.parse(found.value);
        },
        *scan<P extends keyof Records>(prefix: P): Iterable<Records[P]> {
          for (const { value } of projection.scan(prefix)) yield JSON.parse(value);
        },
      }),
    ];
  } finally {
    await store.close();
  }
}
