// Destroys either of two boxes while people pay and print. The survivor is killed several times as it takes over.

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { furnishBox, printJob, removeDirectory } from "#test/e2e/support/box-process.ts";
import {
  annex,
  assertSoundLedger,
  goOnAlone,
  main,
  payIn,
  readBalance,
  startTwoBoxes,
  waitUntilCutOff,
  waitUntilDeciding,
} from "#test/e2e/support/two-boxes.ts";
import { type Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const options = { skip: needs("etcd", "root", "ip"), timeout: 1_200_000 };
const payers = ["ann", "bob", "cyril"];
const passphrase = "the boxes are in the attic";

const readBalances = (site: Site, at: number): Promise<number[]> =>
  Promise.all([...payers, "amelie"].map((login) => readBalance(site, at, login)));

async function listJobs(site: Site, at: number) {
  return (await site.sendWithRetries(at, "GET", "jobs"))["jobs"] as {
    id: string;
    price?: number;
    held: boolean;
  }[];
}

/** Pays in at the main box and prints at the survivor, until some time after the other box is destroyed. */
async function destroyUnderLoad(site: Site, lost: number, survivor: number): Promise<void> {
  await furnishBox(site.running(main), site.printer.uri);
  let [paid, isOver] = [0, false];
  const pay = async (login: string): Promise<void> => {
    for (let n = 0; !isOver; n++)
      if ((await payIn(site, main, login, 100, `payment-${login}-${n}`)).outcome === "done") paid++;
      else await systemClock.sleep(100);
  };
  const print = async (): Promise<void> => {
    for (let n = 0; !isOver; n++) {
      await printJob(site.at(survivor).ipp, buildCalibrationPdf(`${n}`), "amelie", `Essay ${n}`).catch(
        () => 0,
      );
      for (const { id, price } of await listJobs(site, survivor))
        if (price)
          await site.sendRequest(survivor, "POST", `jobs/${id}/release`, {
            body: { printer: "hall" },
            once: `release-${id}`,
          });
      await systemClock.sleep(500);
    }
  };
  const load = Promise.all([...payers.map(pay), print()]);
  await until(async () => paid > 100 && site.printer.jobs.length > 0, "the site is busy");
  await site.kill(lost, "etcd");
  await removeDirectory(site.at(lost).data);
  await systemClock.sleep(3_000);
  isOver = true;
  await load;
  await until(
    async () => (await listJobs(site, survivor)).every(({ held }) => held),
    "the last print has ended",
  );
}

async function replace(site: Site, lost: number, survivor: number): Promise<void> {
  await mkdir(site.at(lost).data, { mode: 0o700 });
  await site.restart(lost);
  const { token } = await site.sendWithRetries(survivor, "POST", "cluster/tokens", {
    replaces: site.at(lost).name,
  });
  await site.sendWithRetries(lost, "POST", "cluster/membership", { token });
  await untilEqualInCluster("the new box joins", async () => (await site.view(lost))?.role, "observer");
  await site.waitUntilConnected();
}

async function assertSiteGoesOn(site: Site, lost: number, survivor: number, seen: number[]): Promise<void> {
  assert.deepEqual(await readBalances(site, survivor), seen);
  await assertSoundLedger(site, survivor);
  await replace(site, lost, survivor);
  assert.deepEqual(await readBalances(site, lost), seen);
  await assertSoundLedger(site, lost);
  const roles = (await site.view(survivor))?.boxes.flatMap(({ role, removed }) => (removed ? [] : role));
  assert.deepEqual(roles?.sort(), ["observer", "voter"]);
}

test(
  "the ordinary box keeps every balance that it had seen, however often it is killed",
  options,
  async (t) => {
    const { site } = await startTwoBoxes(t, payers);
    await site.sendWithRetries(main, "POST", "backups", { file: `${site.at(main).data}.backup`, passphrase });
    t.after(() => removeDirectory(`${site.at(main).data}.backup`));
    await destroyUnderLoad(site, main, annex);
    await waitUntilCutOff(site, annex);
    const seen = await readBalances(site, annex);
    const waiting = (await listJobs(site, annex)).length;
    // The first kills meet the backup, the later ones the exchange of the data and the founding of the cluster.
    for (const [isAnswered, afterMs] of [
      [false, 300],
      [false, 1_200],
      [true, 100],
      [true, 500],
      [true, 1_500],
    ] as const) {
      if ((await site.view(annex))?.role !== "observer") break;
      await waitUntilCutOff(site, annex);
      const answer = goOnAlone(site, annex, passphrase);
      if (isAnswered) assert.equal((await answer).outcome, "done");
      await systemClock.sleep(afterMs);
      await site.kill(annex, "etcd");
      await site.restart(annex);
      t.diagnostic(
        `killed ${afterMs} ms after the ${isAnswered ? "answer" : "request"}: ${(await site.view(annex))?.role}`,
      );
      assert.deepEqual(await readBalances(site, annex), seen);
    }
    if ((await site.view(annex))?.role === "observer") {
      await waitUntilCutOff(site, annex);
      assert.equal((await goOnAlone(site, annex, passphrase)).outcome, "done");
    }
    await waitUntilDeciding(site, annex);
    assert.equal((await listJobs(site, annex)).length, waiting);
    await assertSiteGoesOn(site, main, annex, seen);
  },
);

test("the main box keeps every balance when the ordinary one is destroyed", options, async (t) => {
  const { site } = await startTwoBoxes(t, payers);
  await destroyUnderLoad(site, annex, main);
  await assertSiteGoesOn(site, annex, main, await readBalances(site, main));
});
