// Tests opening a previous release's data: users sign in, held jobs print, the ledger is unchanged, and the
// backup restores. In a sweep, an update that skips a release also fails, and the old release comes back.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { isOlderData } from "#state/feature-levels.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { checkOutRelease } from "#test/released/release-checkout.ts";
import { type ReleasedData, releasedConfig, timeOf } from "#test/released/released-data.ts";
import { createPatchedCheckout } from "#test/rig/checkout.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import {
  newDirectory,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
} from "../support/box-process.ts";
import { fetchHeldJobs, pressKeys, readScreenText, waitForScreen } from "../support/hall.ts";

const folder = join(import.meta.dirname, "../../released");
const run = promisify(execFile);
const timeout = 600_000;

for (const archive of globSync(join(folder, "data-*.tar.gz")).sort()) {
  const name = basename(archive, ".tar.gz");
  const held = JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8")) as ReleasedData;
  const options = { config: releasedConfig, env: timeOf(held) };

  test(`on data written by release ${name}, users still sign in and their held jobs print`, {
    skip: needs("faketime", "tar"),
    timeout,
  }, async (t) => {
    const directory = await unpackArchive(t, archive);
    const box = await startTestBox(t, { ...options, data: join(directory, "data") });
    await assertHasData(box, held);
    for (const { login, card, pin, code, password } of held.people) {
      for (const show of [
        () => box.quoin("sim", "card", card, "--terminal", "hall"),
        () => pressKeys(box, `${code}#`),
      ])
        await assertSignsIn(box, show, pin);
      const session = await fetch(new URL("/api/v1/session", box.ready.http), {
        method: "POST",
        headers: { "content-type": "application/json", origin: box.ready.http },
        body: JSON.stringify({ login, password }),
      });
      assert.equal(session.status, 200, `${login} signs in with the password`);
    }
    await assertPrintsHeldJobs(t, box, held);
  });

  test(`a backup written by release ${name} restores`, {
    skip: needs("faketime", "tar"),
    timeout,
  }, async (t) => {
    const directory = await unpackArchive(t, archive);
    const data = join(directory, "afresh");
    await mkdir(data);
    await run(process.execPath, [boxProgram(), "restore", join(directory, "box.backup"), "--data", data], {
      env: { ...process.env, ...options.env },
    });
    await assertHasData(await startTestBox(t, { ...options, data }), { ...held, rows: 0 });
  });

  // The first release's ledger gains an index that the release does not accept.
  const release = Number(name.slice("data-".length));
  if (isSweep && release > 1 && isOlderData({ level: release }))
    test(`after a failed update, release ${name} starts again with its data`, {
      skip: needs("faketime", "tar"),
      timeout,
    }, async (t) => {
      const directory = await unpackArchive(t, archive);
      const onData = { ...options, data: join(directory, "data") };
      const trial = join(directory, "update.json");
      await using old = await checkOutRelease(release);
      await using appliance = await createPatchedCheckout([
        ["daemon/features/updates/updater-requests.ts", "/var/lib/quoin-system/update.json", trial],
      ]);
      const takenPort = await startFakePrinter();
      t.after(() => takenPort.close());
      const listen = { ipp: "127.0.0.1:0", http: new URL(takenPort.uri).host };
      await assert.rejects(startBoxProcess({ ...onData, listen }), /in use|listen/);

      await writeFile(trial, JSON.stringify({ state: "trying", at: held.madeAt }));
      const onTrial = await startBoxProcess({ ...onData, program: appliance.program });
      await assertHasData(onTrial, held);
      await assert.rejects(onTrial.quoin("user", "add", "chloe"), /update is in progress/);
      await onTrial.kill();

      const back = await startBoxProcess({ ...onData, program: old.program });
      t.after(() => back.kill());
      await assertHasData(back, held);
      await back.stop();

      const updated = await startTestBox(t, { ...onData, program: appliance.program });
      await writeFile(trial, JSON.stringify({ state: "installed", at: held.madeAt }));
      const addUser = () => updated.quoin("user", "add", "chloe").catch(() => undefined);
      await until("the box to serve people", addUser);
      await assertPrintsHeldJobs(t, updated, held);
    });
}

async function unpackArchive(t: TestContext, archive: string): Promise<string> {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  await run("tar", ["-C", directory, "-xzf", archive]);
  return directory;
}

async function startTestBox(
  t: TestContext,
  options: Parameters<typeof startBoxProcess>[0],
): Promise<TestBox> {
  const box = await startBoxProcess(options);
  t.after(() => box.kill());
  return box;
}

/**
 * Asserts that the box has the data that the previous software release wrote. `rows` is the expected number
 * of ledger rows, or 0 if a shorter ledger is acceptable.
 */
async function assertHasData(box: TestBox, { people, ended, rows, head }: ReleasedData): Promise<void> {
  for (const { login, balance } of people)
    assert.equal(
      (await box.client.call("GET /api/v1/users/{login}", { params: { login } })).balance,
      balance,
      login,
    );
  assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
  const found = await box.rows();
  if (rows > 0)
    assert.equal((found[rows - 1] as unknown as { hash: string }).hash, head, "every row is what it was");
  const jobs = found.flatMap((row) =>
    row.kind === "job" ? [{ number: row.number, ended: row.ended, charged: row.charged }] : [],
  );
  assert.deepEqual(jobs.slice(0, ended.length), ended);
}

async function assertSignsIn(box: TestBox, show: () => Promise<unknown>, pin: string): Promise<void> {
  await waitForScreen(box, /Hold up your card/);
  await show();
  await waitForScreen(box, /PIN/);
  await pressKeys(box, `${pin}#`);
  await waitForScreen(box, /to print|Message/);
  await until("the terminal to be free", async () => {
    if (/Hold up your card/.test(await readScreenText(box))) return true;
    await pressKeys(box, "*");
    return undefined;
  });
}

async function assertPrintsHeldJobs(
  t: TestContext,
  box: TestBox,
  { people, waiting }: ReleasedData,
): Promise<void> {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri },
  });
  const jobs = await fetchHeldJobs(box);
  assert.deepEqual(
    jobs.map(({ number, login, title, impressions, price }) => ({
      number,
      login,
      title,
      impressions,
      price,
    })),
    waiting,
  );
  for (const { id } of jobs) {
    const before = printer.paper.length;
    await box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: id },
      once: `later-${id}`,
      body: { printer: "hall" },
    });
    await untilEqual("its three sides to come out", () => printer.paper.length, before + 3);
  }
  for (const { login, balance } of people) {
    const paid = waiting.filter((job) => job.login === login).reduce((sum, { price }) => sum + price, 0);
    const left = async () =>
      (await box.client.call("GET /api/v1/users/{login}", { params: { login } })).balance ===
        balance - paid || undefined;
    await until(`${login} to have paid ${paid}`, left);
  }
}
