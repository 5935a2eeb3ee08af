// Tests uploading a backup in the console: one at a time, compared with the current data, and confirmed by
// typing the box's name.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { BoxId, JobId } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { type PreparedBackup, UnusableBackup } from "#features/backup/restore/restore.ts";
import { createRestores, type RestoreParts } from "#features/backup/uploaded-restore.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import type { RestoreDecision } from "#start-up/restart-state.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const box = "b-1" as BoxId;
const by = { kind: "operator", name: "odile" } as const;
const heldJob = (id: string) => ({ id, state: "pending-held", reasons: [], sender: {} });

const prepared: PreparedBackup = {
  places: ["store", "books.sqlite", "box.json"],
  about: { quoin: "backup", format: 1, madeAt: 5, box, name: "corridor", version: "0.1.0" },
  box,
  boxName: "corridor",
  awaited: [],
  currency: "EUR",
  keys: 9,
  rows: 2,
  last: { seq: 2, hash: "two" },
  outbox: new Set(["late"]),
  users: 3,
  hasAdministrator: true,
  held: new Set(["j-1", "j-gone"] as JobId[]),
  credit: 70_000,
};

/** Ledger rows that follow the ledger's second row. */
const laterRows = [
  { id: "late", at: 3, kind: "top-up", legs: [{ amount: 1 }] },
  { id: "paid", at: 4, kind: "top-up", legs: [{ amount: 50_000 }] },
  { id: "printed", at: 5, kind: "job", charged: 3_000 },
  { id: "charge", at: 5, kind: "charge", legs: [{ amount: -3_000 }] },
] as unknown as Row[];

async function setUp(t: TestContext, more: Partial<RestoreParts> = {}) {
  const data = await mkdtemp(join(tmpdir(), "quoin-restores-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const decisions: RestoreDecision[] = [];
  const { restores } = createRestores({
    data,
    box,
    config: { box: { name: "Corridor" } },
    accounting: {
      query: () => [
        heldJob("j-1"),
        heldJob("j-new"),
        { id: "j-out", state: "processing", reasons: [], reservation: "r" },
      ],
    },
    books: {
      rows: 6,
      hashOf: (seq) => (seq === 2 ? "two" : undefined),
      soundRows: (after) =>
        (after === 2 ? laterRows : [...laterRows, ...laterRows]).map((row, i) => ({
          seq: after + i + 1,
          row,
        })),
    },
    keeper: { settled: async () => undefined },
    clock: systemClock,
    random: systemRandom,
    log: { warn: (event) => assert.fail(event) },
    restored: { is: "none" },
    prepareRestore: async () => prepared,
    restore: (decision) => decisions.push(decision),
    ...more,
  });
  return { data, restores, decisions };
}

async function* bytes(text = "a backup") {
  yield Buffer.from(text);
}

test("before a restore, the preview counts the ledger rows, money and held documents that would be lost", async (t) => {
  const { restores } = await setUp(t);
  const view = await restores.upload(bytes());
  assert.ok(!isRefusal(view));
  assert.deepEqual(
    [view.box, view.rows, view.bytes, view.confirm, view.printing],
    [{ id: box, name: "corridor", same: true }, 3, 8, "Corridor", 1],
  );
  assert.deepEqual(view.lost, { rows: 3, jobs: 1, paidIn: 50_000, charged: 3_000, goesOn: true, since: 4 });
  assert.deepEqual(view.documents, { here: 2, kept: 2, missing: 1 });
  assert.deepEqual(await restores.findUploaded(), view, "a page that is loaded again sees the same");
});

test("an uploaded backup that is not restored is deleted after a day", async (t) => {
  const clock = new ManualClock();
  const { restores } = await setUp(t, { clock });
  await restores.upload(bytes());
  clock.advance(dayMs - 1);
  assert.ok(await restores.findUploaded());
  clock.advance(1);
  assert.equal(await restores.findUploaded(), undefined);
});

test("the preview of another box's backup warns that all local data and documents will go", async (t) => {
  const { restores, decisions } = await setUp(t, {
    prepareRestore: async () => ({
      ...prepared,
      box: "b-2" as BoxId,
      last: { seq: 2, hash: "of other books" },
    }),
  });
  const view = await restores.upload(bytes());
  assert.ok(!isRefusal(view));
  assert.deepEqual([view.box.same, view.lost.goesOn, view.lost.rows], [false, false, 6]);
  assert.deepEqual(view.documents, { here: 2, kept: 0, missing: 2 });
  assert.equal(await restores.begin({ id: view.id, name: "corridor", by }), undefined);
  assert.equal(decisions[0]?.ofAnother, true);
});

test("a restore starts once, and only after the box's name is typed to confirm it", async (t) => {
  const { restores, decisions } = await setUp(t);
  assert.deepEqual(
    await restores.begin({ id: "none", name: "corridor", by }),
    refuse("backup-unusable", { detail: "backup-gone" }),
  );
  const view = await restores.upload(bytes());
  assert.ok(!isRefusal(view));
  const wrong = await restores.begin({ id: view.id, name: "corridors", by });
  assert.deepEqual(wrong, refuse("bad-input", { field: "name", detail: "box-name", box: "Corridor" }));
  assert.deepEqual(decisions, []);
  assert.equal(await restores.begin({ id: view.id, name: " CORRIDOR ", by }), undefined);
  assert.deepEqual(decisions, [
    { places: prepared.places, ofAnother: false, asked: { id: view.id, by, madeAt: 5, rowsLost: 3 } },
  ]);
  assert.deepEqual(
    await restores.upload(bytes()),
    refuse("restore-under-way"),
    "nothing takes its place any more",
  );
  assert.deepEqual(await restores.discard(), refuse("restore-under-way"));
});

test("one backup is uploaded at a time, and an invalid or aborted upload leaves no file", async (t) => {
  const newer = (): never => {
    throw new UnusableBackup("backup-newer", "upload", "newer");
  };
  const checked = Promise.withResolvers<void>();
  const { data, restores } = await setUp(t, { prepareRestore: () => checked.promise.then(newer) });
  const first = restores.upload(bytes());
  assert.deepEqual(await restores.upload(bytes()), refuse("restore-under-way"));
  checked.resolve();
  assert.deepEqual(await first, refuse("backup-unusable", { detail: "backup-newer" }));
  assert.deepEqual(await restores.upload(bytes("")), refuse("backup-unusable", { detail: "backup-empty" }));
  const cut = (async function* () {
    yield* bytes();
    throw new Error("the line is cut");
  })();
  assert.deepEqual(await restores.upload(cut), refuse("backup-unusable", { detail: "backup-cut" }));
  assert.ok(!existsSync(join(data, "restoring")));
  assert.equal(await restores.findUploaded(), undefined);
});

test("restoring a backup in which nobody could sign in is refused, and the last restore failure is shown", async (t) => {
  const { restores } = await setUp(t, {
    prepareRestore: async () => ({ ...prepared, hasAdministrator: false }),
    restored: { is: "undone", why: "the currency" },
  });
  assert.deepEqual(await restores.upload(bytes()), refuse("backup-unusable", { detail: "backup-unclaimed" }));
  assert.equal(restores.failure, "the currency");
});
