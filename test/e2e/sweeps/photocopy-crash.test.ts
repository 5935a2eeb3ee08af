// Tests coins, copies and change with a kill or a pulled cable at every step. Each visitor's coins must equal what
// they were charged, what the hopper gave, and the voucher that the screen showed.
import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { sumBy } from "#domain/sum.ts";
import { systemClock } from "#runtime/clock.ts";
import { newMachine, plugInMachine } from "#test/fakes/devices/cash-machine.ts";
import { type FakeIoModule, startModule } from "#test/fakes/devices/io-module.ts";
import { needs } from "#test/setup/tools.ts";
import {
  configWithCoins,
  fetchEndedJobs,
  furnishBox,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
} from "../support/box-process.ts";
import { fetchUser, pressKeys, waitForScreen } from "../support/hall.ts";
import { addLockedCopier, waitUntil } from "../support/locked-copier.ts";

const steps = ["first coin", "second coin", "copies", "leaving", "pay-out", "receipt"] as const;
type Step = (typeof steps)[number];

interface Site {
  box: TestBox;
  readonly machine: ReturnType<typeof newMachine>;
  readonly module: FakeIoModule;
}

/** Inserts 2.50, makes six copies and leaves. Returns the code of the voucher. */
async function photocopy(site: Site, after: (step: Step) => Promise<void>): Promise<string> {
  const { machine, module } = site;
  const before = machine.hopper.given;
  // Each rejected coin takes one of the five events that the acceptor remembers, so the visitor does not hurry.
  const insert = (cents: number) =>
    until("the slot", async () => machine.insert(cents) || void (await systemClock.sleep(1_500)));
  await waitForScreen(site.box, /# Photocopy/);
  await insert(200);
  await after("first coin");
  await waitForScreen(site.box, /Credit left €2\.00 Start/);
  await insert(50);
  await after("second coin");
  await waitForScreen(site.box, /Credit left €2\.50 Start/);
  await waitUntil("the copier", () => module.isOpen());
  module.pulse(4);
  await after("copies");
  await waitForScreen(site.box, /Credit left €1\.90 Start/);
  module.pulse(2);
  await pressKeys(site.box, "*");
  await after("leaving");
  // A box that was killed before it noted the key shows the credit again.
  if (/Credit left/.test(await waitForScreen(site.box, /Credit left|change/))) await pressKeys(site.box, "*");
  await waitUntil("the first coin of change", () => machine.hopper.given > before);
  await after("pay-out");
  await waitForScreen(site.box, /Receipt, ref/);
  await after("receipt");
  const receipt = await waitForScreen(site.box, /Receipt, ref\. \d+ 6 pages €0\.90/);
  assert.equal(module.isOpen(), false);
  await systemClock.sleep(1_000);
  await pressKeys(site.box, "*");
  return /Voucher \S+ (\S+)/.exec(receipt)?.[1] ?? assert.fail(receipt);
}

test("coins in equal copies charged, coins returned and vouchers, whatever fails at whichever step", {
  skip: needs("socat"),
  timeout: 1_200_000,
}, async (t) => {
  const data = await newDirectory();
  const port = join(data, "coins");
  const config = `${configWithCoins(port)}visits:\n  open: true\n`;
  const [machine, module] = [newMachine(), await startModule()];
  machine.hopper.coins = 100;
  let cable = await plugInMachine(port, machine);
  await mkdir(join(data, "paper"));
  const site = { machine, module, box: await startBoxProcess({ data, config }) };
  t.after(async () => {
    await site.box.kill();
    await Promise.all([cable.unplug(), module.close()]);
    await removeDirectory(data);
  });
  await furnishBox(site.box, `folder:${join(data, "paper")}`);
  await addLockedCopier(site.box, module);
  const mishaps = {
    "a kill": async () => {
      await site.box.kill();
      site.box = await startBoxProcess({ data, config });
    },
    "the coin acceptor's cable": async () => {
      await cable.unplug();
      await systemClock.sleep(2_000);
      cable = await plugInMachine(port, machine);
    },
    "the copier's cable": () => module.unplugDuring(systemClock.sleep(4_000)),
  };
  const { balance } = await fetchUser(site.box);
  let visitors = 0;
  for (const [name, mishap] of Object.entries(mishaps))
    for (const step of steps) {
      const code = await photocopy(site, async (now) => (now === step ? mishap() : undefined)).catch(
        (cause: unknown) => {
          throw new Error(`after ${name} at the step "${step}": ${site.box.log()}`, { cause });
        },
      );
      visitors++;
      await site.box.client.call("POST /api/v1/users/{login}/vouchers", {
        params: { login: "amelie" },
        once: `voucher-${visitors}`,
        body: { code },
      });
      const charged = sumBy(await fetchEndedJobs(site.box), (job) => job.charged) / 100;
      const vouchers = ((await fetchUser(site.box)).balance - balance) / 100;
      assert.deepEqual([charged, machine.hopper.given * 50 + vouchers], [visitors * 90, visitors * 160]);
    }
  const { tills } = await site.box.client.call("GET /api/v1/tills", {});
  const till = tills.find(({ name }) => name === "coins-hall");
  assert.deepEqual(
    [till?.held.cash, till?.unclaimed ?? []],
    [(visitors * 250 - machine.hopper.given * 50) * 100, []],
  );
  assert.equal((await site.box.quoin("ledger", "verify"))["ok"], true);
});
