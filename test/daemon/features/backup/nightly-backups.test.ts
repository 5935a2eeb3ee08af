// Tests what a box does about nightly backups that were set up earlier.
import assert from "node:assert/strict";
import { mkdtemp, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { identifyProof } from "#access/site-proof.ts";
import { createNightlyBackups } from "#features/backup/backups.ts";
import { saveBackupPlan } from "#features/backup/nightly-backup-setup.ts";
import { operator as by } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

test("their passphrase proves a takeover without waiting for the next night", async () => {
  const clock = new ManualClock(Date.UTC(2026, 2, 31, 12));
  const { deps, world } = fakeBox(clock);
  const plan = { at: "02:00", zone: "UTC", folder: "/mnt/nas", keep: 2, otherDisk: true };
  world.now = Date.UTC(2026, 2, 30, 12);
  world.must({
    name: "set-nightly-backup",
    by,
    plan,
    secrets: { passphrase: deps.secrets.encrypt("written on paper") },
  });
  const file = { name: "last night", at: Date.UTC(2026, 2, 31, 2), bytes: 1 };
  world.now = clock.now();
  world.must({ name: "end-nightly-backup", by, box, folder: plan.folder, file });
  await createNightlyBackups({ ...deps, backup: () => assert.fail("no backup is due") }).runDue();
  assert.equal(await identifyProof(deps, "written on paper"), "passphrase");
  assert.equal(deps.accounting.query({ name: "last-backup" }), file.at);
});

test("a disk that is mounted on the folder later counts once the plan is saved, and is then missed", async (t) => {
  const { deps } = fakeBox(new ManualClock(0));
  const [data, folder, disk] = await Promise.all([
    mkdtemp(join(tmpdir(), "quoin-data-")),
    mkdtemp(join(tmpdir(), "quoin-folder-")),
    mkdtemp("/dev/shm/quoin-disk-"),
  ]);
  t.after(() => Promise.all([data, folder, disk].map((each) => rm(each, { recursive: true, force: true }))));
  const save = async (): Promise<boolean | undefined> => {
    await saveBackupPlan({ ...deps, data }, { folder }, by);
    return deps.accounting.query({ name: "nightly-backup" })?.otherDisk;
  };
  assert.equal(await save(), undefined);
  await rm(folder, { recursive: true });
  await symlink(disk, folder);
  assert.equal(await save(), true);
  await rm(folder);
  assert.equal(await save(), true);
});

test("a folder in /tmp does not count as another disk, even if /tmp is a file system of its own", {
  skip: tmpdir() !== "/tmp" && "temporary files lie elsewhere",
}, async (t) => {
  const { deps } = fakeBox(new ManualClock(0));
  const [data, folder] = await Promise.all([
    mkdtemp("/dev/shm/quoin-data-"),
    mkdtemp(join(tmpdir(), "quoin-folder-")),
  ]);
  t.after(() => Promise.all([data, folder].map((each) => rm(each, { recursive: true, force: true }))));
  await saveBackupPlan({ ...deps, data }, { folder }, by);
  const plan = deps.accounting.query({ name: "nightly-backup" });
  assert.deepEqual([plan?.folder, plan?.otherDisk], [folder, undefined]);
});

test("an empty user name removes the file server's account and its password", async () => {
  const { deps } = fakeBox(new ManualClock(0));
  const nightlyBackups = Object.assign(Object.create(deps.nightlyBackups), { runDue: async () => undefined });
  const save = async (change: Parameters<typeof saveBackupPlan>[1]) => {
    await saveBackupPlan({ ...deps, nightlyBackups }, change, by);
    const { password = "" } = deps.accounting.query({ name: "backup-secrets" }) ?? {};
    return [deps.accounting.query({ name: "nightly-backup" })?.user, deps.secrets.decrypt(password)];
  };
  await save({ folder: "//127.0.0.1/share", user: "quoin", password: "secret" });
  assert.deepEqual(await save({ keep: 3 }), ["quoin", "secret"]);
  assert.deepEqual(await save({ user: "" }), [undefined, ""]);
});
