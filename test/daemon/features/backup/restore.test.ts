// Tests killing a restore at each rename and removal while it replaces the box's data. The next start must
// find either all the old data or all the new.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import {
  abortRestore,
  beginRestore,
  completeRestore,
  resumeRestore,
} from "#features/backup/restore/data-swap.ts";
import type { RestoreDecision } from "#start-up/restart-state.ts";
import { needs } from "#test/setup/tools.ts";

const run = promisify(execFile);
const exchangeModule = join(import.meta.dirname, "../../../../daemon/features/backup/restore/data-swap.ts");

const old: Readonly<Record<string, string>> = {
  "box.json": "old",
  "books.sqlite": "old",
  "books.sqlite-wal": "old",
  "first-run.json": "old",
  "settings.yaml": "old",
  "store/store.lmdb": "old",
  "store/store.witness": "old",
  "secrets/pepper.key": "old",
  "secrets/tls/authority.pem": "old",
  "secrets/api-token": "stays",
  "secrets/tls/uploaded.pem": "stays",
  "spool/one.job": "stays",
};
const fresh: Readonly<Record<string, string>> = {
  "box.json": "new",
  "books.sqlite": "new",
  "store/store.lmdb": "new",
  "secrets/pepper.key": "new",
  "secrets/card-index-1.key": "new",
  "secrets/tls/authority.pem": "new",
};
const request = { id: "r-1", by: { kind: "operator", name: "odile" }, rowsLost: 3 } as const;
const decision: RestoreDecision = {
  places: [
    "store",
    "books.sqlite",
    "box.json",
    "secrets/pepper.key",
    "secrets/card-index-1.key",
    "secrets/tls/authority.pem",
  ],
  ofAnother: false,
  asked: request,
};
const stays = Object.fromEntries(Object.entries(old).filter(([, text]) => text === "stays"));
/**
 * The files expected after the restore. A file that is not in the backup is kept, unless it belongs to a part
 * of the data that the restore replaces.
 */
const after = { ...stays, "settings.yaml": "old", ...fresh };

async function files(data: string): Promise<Record<string, string>> {
  const names = await readdir(data, { recursive: true, withFileTypes: true });
  const found = names
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(data.length + 1))
    // Ignore the replaced data and the half-written marker file, which has no effect.
    .filter((name) => !name.startsWith("replaced-") && name !== "restore.unfinished.new")
    .sort();
  return Object.fromEntries(
    await Promise.all(found.map(async (name) => [name, await readFile(join(data, name), "utf8")] as const)),
  );
}

async function put(directory: string, all: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(all)) {
    await mkdir(dirname(join(directory, name)), { recursive: true });
    await writeFile(join(directory, name), text);
  }
}

async function prepareRestore(t: TestContext): Promise<string> {
  const data = await mkdtemp(join(tmpdir(), "quoin-restore-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  await put(data, old);
  await put(join(data, "restoring", "new"), fresh);
  return data;
}

const sortByName = (all: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)));

test("restoring a backup moves the box's previous database and secrets into a folder instead of deleting them", async (t) => {
  const data = await prepareRestore(t);
  await beginRestore(data, decision);
  assert.deepEqual(await resumeRestore(data), { is: "proving", asked: request });
  await completeRestore(data);
  assert.deepEqual(sortByName(await files(data)), sortByName(after));
  const kept = await files(join(data, "replaced-1"));
  assert.deepEqual(
    [kept["store/store.lmdb"], kept["secrets/pepper.key"], kept["first-run.json"]],
    ["old", "old", "old"],
  );
  assert.deepEqual(await resumeRestore(data), { is: "none" });
});

test("restoring another box's backup removes the local documents, and a failed restore brings them back", async (t) => {
  const data = await prepareRestore(t);
  await beginRestore(data, { ...decision, ofAnother: true });
  await resumeRestore(data);
  assert.ok(!existsSync(join(data, "spool")));
  await put(data, { "spool/two.job": "new" });
  assert.deepEqual(await abortRestore(data, "why"), { is: "undone", why: "why" });
  assert.deepEqual(sortByName(await files(data)), sortByName(old));
  assert.ok(!existsSync(join(data, "replaced-1")));
});

test("a restore is abandoned after three start-ups that failed to complete it, or if its files were removed", async (t) => {
  const data = await prepareRestore(t);
  await beginRestore(data, decision);
  for (let start = 1; start <= 3; start++)
    assert.equal((await resumeRestore(data)).is, "proving", `start ${start}`);
  assert.equal((await resumeRestore(data)).is, "undone");
  assert.deepEqual(sortByName(await files(data)), sortByName(old));
  await put(join(data, "restoring", "new"), { ...fresh, "box.json": "new" });
  await rm(join(data, "restoring", "new", "books.sqlite"));
  await beginRestore(data, decision);
  assert.equal((await resumeRestore(data)).is, "undone");
  assert.deepEqual(sortByName(await files(data)), sortByName(old));
});

for (const { story, act, first } of [
  {
    story: "put in place",
    act: "await room.beginRestore(data, decision); await room.resumeRestore(data)",
    first: async () => undefined,
  },
  {
    story: "put back",
    act: "await room.abortRestore(data, 'why')",
    first: async (data: string) => {
      await beginRestore(data, decision);
      await resumeRestore(data);
      await put(data, { "books.sqlite-wal": "new", "store/store.witness": "new" });
    },
  },
]) {
  test(`a restore survives being killed at any rename or removal while it is ${story}`, {
    skip: needs("strace"),
  }, async (t) => {
    const start = await prepareRestore(t);
    await first(start);
    const calls = "rename,unlink,rmdir,unlinkat";
    const ends = { old: 0, new: 0 };
    for (let nth = 1, killed = true; killed; nth++) {
      assert.ok(nth < 80, "it never ends by itself");
      const data = await mkdtemp(join(tmpdir(), "quoin-restore-"));
      t.after(() => rm(data, { recursive: true, force: true }));
      await cp(start, data, { recursive: true });
      const script = `const room = await import(${JSON.stringify(exchangeModule)}); const data = ${JSON.stringify(data)}; const decision = ${JSON.stringify(decision)}; ${act}`;
      const kill = [
        "-f",
        "-qq",
        "-o",
        "/dev/null",
        "-e",
        `trace=${calls}`,
        "-e",
        `inject=${calls}:signal=KILL:when=${nth}`,
      ];
      killed = await run("strace", [...kill, process.execPath, "--input-type=module", "-e", script], {
        env: { ...process.env, UV_THREADPOOL_SIZE: "1" },
      }).then(
        () => false,
        () => true,
      );
      const { is } = await resumeRestore(data);
      if (is === "proving") await completeRestore(data);
      const found = sortByName(await files(data));
      const isNew = is === "proving" || found["box.json"] === "new";
      // Ignore the files that starting the box wrote next to the restored data.
      const { "books.sqlite-wal": _wal, "store/store.witness": _witness, ...rest } = found;
      assert.deepEqual(isNew ? rest : found, sortByName(isNew ? after : old), `${is} at call ${nth}`);
      ends[isNew ? "new" : "old"]++;
    }
    assert.ok(ends.old + ends.new > 10, JSON.stringify(ends));
    assert.ok(story === "put in place" ? ends.new > ends.old : ends.old > ends.new, JSON.stringify(ends));
  });
}
