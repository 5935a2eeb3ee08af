// Tests one update for three real voters, whose image and updater are stand-ins. Boxes are killed on the way.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { openConsole } from "#test/e2e/support/browser/console.ts";
import { createBundle, FakeAppliance } from "#test/fakes/appliance.ts";
import { createPatchedCheckout } from "#test/rig/checkout.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const release = { version: "99.0.0", built: 1_900_000_000, architecture: process.arch };
const systemBytes = 300 * 1024 ** 2;

test("an update that is uploaded once reaches three voters in turn, through kills and a rollback", {
  skip: needs("etcd", "window"),
  timeout: 600_000,
}, async (t) => {
  // An image has its files at fixed paths, which three boxes on one machine cannot share.
  await using checkout = await createPatchedCheckout([
    [
      "daemon/features/updates/index.ts",
      "directory: config.updates.directory,",
      'directory: join(data, "orders"), system: join(data, "system"), stateFile: join(data, "update.json"),',
    ],
  ]);
  await using site = await Site.start({ boxes: 3, links: proxyLinks(), program: checkout.program });
  const appliances = await Promise.all(site.stations.map(({ data }) => FakeAppliance.create(data)));
  await site.formCluster(3);
  const file = join(site.at(2).data, "new.update");
  await writeFile(file, createBundle(release, undefined, Buffer.alloc(systemBytes, "system")));
  const readProgress = (i: number) => site.running(i).client.call("GET /api/v1/update/all");
  const listAsked = (): number[] => appliances.flatMap(({ isAsked }, i) => (isAsked ? [i] : []));
  const installByHand = (i: number) =>
    site.running(i).client.call("POST /api/v1/update", { document: createBundle(release) });
  const playTurn = async (i: number, result: "installed" | "went-back"): Promise<void> => {
    await until(async () => listAsked().length > 0, "a box asks its updater");
    assert.deepEqual(listAsked(), [i]);
    await site.kill(i, "etcd");
    await appliances[i]?.beginTrial();
    await site.restart(i);
    await site.waitUntilConnected();
    await assert.rejects(installByHand(i === 2 ? 1 : 2), new RegExp(site.at(i).name));
    assert.deepEqual(listAsked(), []);
    await appliances[i]?.endTrial(result);
  };

  await site.running(2).quoin("update", file, "--all");
  await site.kill(2, "etcd");
  await untilEqualInCluster(
    "the holder is named",
    async () => (await readProgress(0)).boxes[2]?.stage,
    "silent",
  );
  await assert.rejects(installByHand(0), /box3/);
  assert.deepEqual(listAsked(), []);
  await site.restart(2);

  await playTurn(0, "installed");
  await playTurn(1, "went-back");
  await untilEqualInCluster("the update stops", async () => (await readProgress(0)).state, "stopped");
  const readFindings = async () => JSON.stringify((await site.sendRequest(0, "GET", "findings")).body);
  await until(async () => /"update-halted"[^}]*box2/.test(await readFindings()), "the rollback is a finding");
  const { page } = await openConsole(t, site.running(0), {}, "/admin/system");
  await page.getByText("L'ancienne est rétablie.").first().waitFor();
  assert.deepEqual(listAsked(), []);
  await page.getByRole("button", { name: "Reprendre la mise à jour" }).click();

  await playTurn(1, "installed");
  await playTurn(2, "installed");
  await untilEqualInCluster(
    "the update ends",
    async () => (await site.running(1).quoin("update", "--all"))["state"],
    "done",
  );
  await until(async () => !/"update-/.test(await readFindings()), "the findings end");
});
