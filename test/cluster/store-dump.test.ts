// Tests exporting the key-value store as lines of text and importing it again. The import must refuse lines
// that were truncated, altered or duplicated, or that do not belong to the export.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { dumpStore, type EmbeddedStore, loadDump, openEmbeddedStore, StoreDamaged } from "#cluster/index.ts";

async function collect(lines: AsyncIterable<string>): Promise<string[]> {
  const all: string[] = [];
  for await (const line of lines) all.push(line);
  return all;
}

describe("a dump of the store", () => {
  const root = mkdtempSync(join(tmpdir(), "quoin-backup-"));
  let source: EmbeddedStore;
  let lines: string[];
  let opened = 0;
  const fresh = () => openEmbeddedStore({ directory: join(root, `fresh-${opened++}`) });
  before(async () => {
    source = await fresh();
    for (let i = 0; i < 3; i++)
      await source.commit({
        compares: [],
        writes: Array.from({ length: 500 }, (_, j) => ({ key: `/q/user/${i}-${j}`, value: `é\n"${j}"` })),
      });
    lines = await collect(dumpStore(source));
  });
  after(async () => {
    await source.close();
    rmSync(root, { recursive: true });
  });

  test("a database dump restores every key into an empty store", async () => {
    assert.equal(lines.length, 1502);
    const store = await fresh();
    assert.deepEqual(await loadDump(store, lines), { keys: 1500, revision: 3 });
    const contents = async (of: EmbeddedStore) =>
      (await of.range("")).items.map(({ key, value }) => `${key}=${value}`);
    assert.deepEqual(await contents(store), await contents(source));
    assert.deepEqual((await collect(dumpStore(store))).slice(1, -1), lines.slice(1, -1));
    await store.close();
  });

  test("a dump is a consistent snapshot despite concurrent writes", async () => {
    const store = await fresh();
    await loadDump(store, lines);
    const making = dumpStore(store);
    const made = [(await making.next()).value as string, (await making.next()).value as string];
    await store.commit({
      compares: [],
      writes: [
        { key: "/q/user/9-9", value: "new" },
        { key: "/q/user/2-499", value: undefined },
        { key: "/q/user/1-1", value: "changed" },
      ],
    });
    for await (const line of making) made.push(line);
    assert.deepEqual(made.slice(1), lines.slice(1));
    await store.close();
  });

  test("a dump cannot be restored into a store that is not empty", async () => {
    await assert.rejects(loadDump(source, lines), TypeError);
  });

  const broken: [string, (lines: readonly string[]) => string[]][] = [
    ["cut off", (all) => all.slice(0, 700)],
    ["one line missing", (all) => all.toSpliced(5, 1)],
    ["one character changed", (all) => all.with(9, all[9]?.replace("user", "User") ?? "")],
    ["data after its end", (all) => [...all, all[1] ?? ""]],
    ["not a backup", () => ["hello"]],
    ["empty", () => []],
    ["no header", (all) => all.slice(1)],
  ];
  for (const [what, change] of broken) {
    test(`a damaged dump is refused: ${what}`, async () => {
      const store = await fresh();
      await assert.rejects(loadDump(store, change(lines)), StoreDamaged);
      await store.close();
    });
  }
});
