// Records that are kept in memory are always those of the store, and a list is read from the store only once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deriveFrom, KeptRecords } from "#state/storage/kept-records.ts";
import { keys } from "#state/storage/keys.ts";
import { listTextWrites } from "#state/storage/long-records.ts";
import type { StateReader } from "#state/storage/reader.ts";

function createStore(activities: number) {
  const stored = new Map<string, { value: string; revision: number }>();
  const store = {
    revision: 1,
    reads: 0,
    get(key: string) {
      store.reads += 1;
      return stored.get(key);
    },
    scan(prefix: string, { after = "", limit = Number.POSITIVE_INFINITY } = {}) {
      const found = [...stored.keys()].filter((key) => key.startsWith(prefix) && key > after);
      const page = found.sort().slice(0, limit);
      store.reads += page.length;
      return page.map((key) => ({ key, value: stored.get(key)?.value ?? "" }));
    },
    /** Writes an activity, or removes it if it has no title. Returns the change. */
    write(name: string, title?: string) {
      const key = keys.unit("activity", name);
      const value = title && JSON.stringify({ kind: "activity", name, title });
      store.revision += 1;
      if (value) stored.set(key, { value, revision: store.revision });
      else stored.delete(key);
      return [{ key, value }];
    },
    /** Writes a long record. Returns only the keys whose values differ, as a copy that is read anew does. */
    writeLong(key: string, record: object) {
      const writes = listTextWrites(key, JSON.stringify(record), stored.get(key)?.value);
      const changed = writes.filter(([each, value]) => stored.get(each)?.value !== value);
      store.revision += 1;
      for (const [each, value = ""] of writes) stored.set(each, { value, revision: store.revision });
      return changed.map(([each, value]) => ({ key: each, value }));
    },
    list: () => store.scan("/q/unit/").map(({ value }) => JSON.parse(value)),
  };
  for (let n = 0; n < activities; n++) store.write(`P-${n}`, "first");
  return store;
}

test("records added, changed or removed while the cache is loading are listed by the cache exactly as in the database", () => {
  const store = createStore(900);
  const records = new KeptRecords(store);
  const change = (name: string, title?: string): void => {
    const changes = store.write(name, title);
    records.apply(store.revision, changes);
  };
  let step = 0;
  for (const _ of records.preload()) {
    step += 1;
    change(`P-${step}`);
    change(`P-${900 - step}`, "changed");
    change(`P-${800 - step}`);
    change(`A-${step}`, "new");
  }
  assert.ok(step >= 3, "it loads in steps");
  assert.deepEqual([...records.scan("/q/unit/")], store.list());
  change("P-500", "later");
  change("P-501");
  assert.deepEqual([...records.scan("/q/unit/")], store.list());
  assert.equal(records.get(keys.unit("activity", "P-501")), undefined);
});

test("the record cache shows a change even before its notification arrives", () => {
  const store = createStore(3);
  const records = new KeptRecords(store);
  Array.from(records.preload());
  store.write("P-1", "unreported");
  assert.equal(records.get(keys.unit("activity", "P-1"))?.title, "unreported");
  assert.deepEqual([...records.scan("/q/unit/")], store.list());
});

test("cached lists need no store reads, and an index is rebuilt only when its records change", () => {
  const store = createStore(900);
  const records = new KeptRecords(store);
  Array.from(records.preload());
  let derivations = 0;
  const countUnits = deriveFrom("/q/unit/", (units) => ({ units: units.length, derivation: ++derivations }));
  const state = records as unknown as StateReader;
  store.reads = 0;
  countUnits(state);
  records.apply(++store.revision, [{ key: keys.config, value: "1" }]);
  assert.deepEqual(countUnits(state), { units: 900, derivation: 1 });
  const changes = store.write("P-0");
  records.apply(store.revision, changes);
  assert.deepEqual(countUnits(state), { units: 899, derivation: 2 });
  assert.equal(store.reads, 0);
});

test("the cache returns the new value of a record split across several database keys when only one of those keys changes", () => {
  const store = createStore(0);
  const key = "/q/queue/all";
  const printers = Array.from({ length: 2_000 }, (_, n) => `printer-${n}`);
  store.writeLong(key, { name: "all", printers, leastStrength: "named" });
  const records = new KeptRecords(store);
  Array.from(records.preload());
  const changes = store.writeLong(key, { name: "all", printers, leastStrength: "proven" });
  assert.ok(changes.every((change) => change.key !== key));
  records.apply(store.revision, changes);
  assert.equal(records.get(key)?.leastStrength, "proven");
  assert.equal([...records.scan("/q/queue/")][0]?.leastStrength, "proven");
});
