// Tests downloading a backup: it is complete before the first byte is sent, only one runs at a time, and no
// file is left on disk.
import assert from "node:assert/strict";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { createBackups } from "#features/backup/backups.ts";
import { createLog } from "#runtime/logs/log.ts";

const backupBytes = Buffer.alloc(1_000_000, "sealed");

const journals = [{ box: "b-1" as BoxId, held: 7, safe: 5 }];
const quiet = createLog({ level: "error", sink: { write: () => {} } });

const recordingAccounting = (recorded: unknown[]) =>
  ({ query: () => [], execute: async (command: object) => recorded.push(command) }) as unknown as Parameters<
    typeof createBackups
  >[0]["accounting"];

const secrets = { hashSecret: async (text: string) => `hash of ${text}` };

const readAll = async (read: AsyncIterable<Buffer>): Promise<Buffer> =>
  Buffer.concat(await Readable.from(read).toArray());

async function setUp(t: TestContext) {
  const data = await mkdtemp(join(tmpdir(), "quoin-backups-"));
  t.after(() => rm(data, { recursive: true }));
  const made = Promise.withResolvers<void>();
  const backup = async (file: string) => {
    await writeFile(file, backupBytes);
    await made.promise;
    return { bytes: 1, authority: "AB", journals };
  };
  const recorded: unknown[] = [];
  return {
    data,
    made,
    recorded,
    backups: createBackups({
      data,
      backup,
      accounting: recordingAccounting(recorded),
      log: quiet,
      secrets,
      clock: { now: () => 0 },
    }),
  };
}

test("a backup download streams from a file that is already unlinked", async (t) => {
  const { data, made, backups } = await setUp(t);
  made.resolve();
  const lines = await backups.takeBackup("passphrase", new AbortController().signal);
  assert.ok(!isRefusal(lines));
  assert.deepEqual(await readdir(data), []);
  assert.ok(backupBytes.equals(await readAll(lines)));
});

test("a second backup is refused while one is running, and allowed afterwards", async (t) => {
  const { made, backups } = await setUp(t);
  const { signal } = new AbortController();
  const first = backups.takeBackup("passphrase", signal);
  assert.deepEqual(await backups.takeBackup("passphrase", signal), refuse("backup-under-way"));
  made.resolve();
  assert.ok(!isRefusal(await first));
  assert.ok(!isRefusal(await backups.takeBackup("passphrase", AbortSignal.abort())));
});

test("a backup written to disk is recorded in the box's database, and a download once it is read, without journals", async (t) => {
  const { data, made, recorded, backups } = await setUp(t);
  made.resolve();
  const download = await backups.takeBackup("passphrase", new AbortController().signal);
  assert.ok(!isRefusal(download));
  assert.deepEqual(recorded, []);
  await readAll(download);
  assert.ok(!isRefusal(await backups.backup(join(data, "monday.backup"))));
  assert.deepEqual(recorded, [
    {
      name: "record-backup",
      by: { kind: "operator", name: "backup" },
      boxes: [],
      isOnOwnDisk: false,
      passphrases: { byHand: "hash of passphrase" },
    },
    {
      name: "record-backup",
      by: { kind: "operator", name: "backup" },
      boxes: journals,
      isOnOwnDisk: false,
      passphrases: {},
    },
  ]);
});

test("an aborted backup download leaves no file behind", async (t) => {
  const { data, made, backups } = await setUp(t);
  const gone = new AbortController();
  const download = backups.takeBackup("passphrase", gone.signal);
  gone.abort();
  made.resolve();
  const never = await download;
  assert.ok(!isRefusal(never));
  await assert.rejects(readAll(never), "no part of a backup passes for a whole one");
  const later = new AbortController();
  const lines = await backups.takeBackup("passphrase", later.signal);
  assert.ok(!isRefusal(lines));
  await assert.rejects(async () => {
    for await (const _ of lines) later.abort();
  });
  assert.deepEqual(await readdir(data), []);
});

test("a failed backup reports its reason and does not block the next one", async () => {
  const backup = async () => refuse("bad-input", { field: "file", detail: "not-writable" });
  const backups = createBackups({
    data: "nowhere",
    accounting: recordingAccounting([]),
    log: quiet,
    secrets,
    backup,
    clock: { now: () => 0 },
  });
  const { signal } = new AbortController();
  for (const _ of [1, 2])
    assert.deepEqual(
      await backups.takeBackup("passphrase", signal),
      refuse("bad-input", { field: "file", detail: "not-writable" }),
    );
});
