// Tests nightly backups over several nights, during which the backup disk is removed, filled and put back.
// Finally the last backup file is restored on another box.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { NightlyBackupView } from "#features/backup/routes/nightly-backup.ts";
import { runQuoin, runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFileServer } from "#test/fakes/smbd.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, type TestBox, until } from "../support/box-process.ts";
import { fetchUser, restartBoxProcess, startHall, startHallInOwnProcess } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const passphrase = "twelve letters and more";
const day = 24 * 60 * 60;

const planAt = (box: TestBox): Promise<NightlyBackupView> =>
  box.client.call("GET /api/v1/nightly-backup", {});

/** Waits until a backup attempt that began after `after` has ended. */
const waitForBackup = (box: TestBox, after = 0): Promise<NightlyBackupView> =>
  until("the end of a backup", async () => {
    const backup = await planAt(box);
    return !backup.running && Math.max(backup.last?.at ?? 0, backup.failure?.at ?? 0) > after
      ? backup
      : undefined;
  });

const findingsAt = async (box: TestBox): Promise<string[]> =>
  (await box.client.call("GET /api/v1/findings", {})).findings
    .map(({ code }) => code)
    .filter((code) => code.startsWith("backup"));

const mount = (...args: string[]): void =>
  assert.equal(spawnSync(args[0] ?? "", args.slice(1)).status, 0, args.join(" "));

test("a nightly backup reports a missing or full disk, and succeeds again the next night", {
  skip: needs("faketime", "root"),
  timeout: 300_000,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  const disk = await newDirectory();
  const plugIn = (): void => mount("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", disk);
  plugIn();
  t.after(async () => {
    spawnSync("umount", ["-l", disk]);
    await removeDirectory(disk);
  });
  const backups = async (): Promise<string[]> =>
    (await readdir(disk)).filter((name) => name.endsWith(".backup"));

  const set = await runQuoin(
    ["nightly-backup", "set", disk, "--keep", "2", "--passphrase", "--data", box.data],
    { input: `${passphrase}\n` },
  );
  assert.equal(set.code, 0, set.stderr);
  const first = await waitForBackup(box);
  assert.deepEqual([first.failure, first.last?.files, first.plan?.sameDisk], [undefined, 1, false]);

  await clock.forward(box, day);
  const second = await waitForBackup(box, first.last?.at);
  assert.equal((await backups()).length, 2);

  mount("umount", disk);
  await clock.forward(box, day);
  const away = await waitForBackup(box, second.last?.at);
  assert.deepEqual(
    [away.failure?.problem, await readdir(disk), await findingsAt(box)],
    ["disk-away", [], ["backup-failed"]],
  );

  plugIn();
  await writeFile(join(disk, "photos"), Buffer.alloc(4 * 1024 * 1024 - 8 * 1024));
  await clock.forward(box, day);
  const full = await waitForBackup(box, away.failure?.at);
  assert.deepEqual(
    [full.failure?.problem, await readdir(disk)],
    ["disk-full", ["photos"]],
    "no half of a backup stays",
  );

  await rm(join(disk, "photos"));
  await box.quoin("topup", "amelie", "2.50", "--reason", "before the fire");
  await clock.forward(box, day);
  const healed = await waitForBackup(box, full.failure?.at);
  assert.deepEqual([healed.failure, await findingsAt(box)], [undefined, []]);
  const [file = ""] = await backups();
  assert.equal(healed.last?.name, file);

  const before = await fetchUser(box);
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const restored = await runQuoin(["restore", join(disk, file), "--data", data], {
    input: `${passphrase}\n`,
  });
  assert.equal(restored.code, 0, restored.stderr);
  const other = await restartBoxProcess(t, data);
  assert.deepEqual(await fetchUser(other), before);
  assert.equal(
    (await planAt(other)).plan?.paused,
    true,
    "a rehearsal writes nothing among the backups of the other box",
  );
  assert.deepEqual(await findingsAt(other), ["backup-paused"]);
});

test("nightly backups on a file server are encrypted, verified and pruned to the configured number", {
  skip: needs("smbd", "smbclient", "root"),
  timeout: 120_000,
}, async (t) => {
  await using server = await startFileServer({ password: "secret" });
  await mkdir(join(server.folder, "quoin"));
  const { box } = await startHall(t);
  const put = (body: object) => box.client.call("PUT /api/v1/nightly-backup", { body });
  const wrong = await put({
    folder: `${server.share}/quoin`.replaceAll("/", "\\"),
    user: server.user,
    password: "wrong",
    keep: 1,
  });
  assert.match(wrong.key ?? "", /^([A-Z0-9]{6}-){4}[A-Z0-9]{6}$/);
  assert.equal((await waitForBackup(box)).failure?.problem, "folder-password");

  const mended = await put({ password: "secret" });
  assert.equal(mended.key, undefined, "the key stays");
  assert.equal((await waitForBackup(box)).last?.files, 1);
  await box.client.call("POST /api/v1/nightly-backup/run", {});
  const [file = "", ...others] = (await readdir(join(server.folder, "quoin"))).filter(
    (name) => !name.includes(".credentials"),
  );
  assert.deepEqual([others, (await planAt(box)).last?.name], [[], file]);

  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const restored = await runQuoin(["restore", join(server.folder, "quoin", file), "--data", data], {
    input: `${wrong.key}\n`,
  });
  assert.equal(restored.code, 0, restored.stderr);
});

test("a backup by command leaves no key on another disk, and asks for a passphrase there", async (t) => {
  const { box } = await startHall(t);
  const stick = await mkdtemp("/dev/shm/quoin-stick-");
  t.after(() => rm(stick, { recursive: true }));
  const command = ["backup", join(stick, "monday.backup"), "--data", box.data];
  const refused = await runQuoinInProcess(command);
  assert.match(refused.stderr, /another disk needs one, or its key would lie beside it/);
  assert.deepEqual([refused.code, await readdir(stick)], [1, []]);
  assert.equal((await runQuoinInProcess([...command, "--passphrase"], { input: passphrase })).code, 0);
  const names = await readdir(stick);
  assert.deepEqual(
    names.filter((name) => name.startsWith("monday")),
    ["monday.backup"],
  );
});
