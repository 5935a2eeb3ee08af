// Tests opening the cluster of a previous release, one of whose boxes was cut off and has a journal to book. In a
// sweep, a cluster that skips a release is first offered the update box by box.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { userAccount } from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { totalAmount } from "#domain/sum.ts";
import { derivePrinterUuid } from "#ipp/server/printer/identity.ts";
import { textOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { systemClock } from "#runtime/clock.ts";
import { loadFileKey } from "#runtime/crypto/file-key.ts";
import { openSecrets } from "#runtime/crypto/secrets.ts";
import { systemRandom } from "#runtime/random.ts";
import { isOlderData } from "#state/feature-levels.ts";
import { password } from "#test/daemon/http/api-fixture.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { checkOutRelease } from "#test/released/release-checkout.ts";
import { type ReleasedCluster, releasedConfig, timeOf } from "#test/released/released-data.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { copyWorkingTree } from "#test/rig/upgrade/next-version.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import type { TestBox } from "../support/box-process.ts";
import { ApiBrowser, outcomeOf } from "../support/browser/api-browser.ts";
import { listTextsInFiles } from "../support/file-search.ts";
import { fetchUser } from "../support/hall.ts";

const folder = join(import.meta.dirname, "../../released");
const run = promisify(execFile);
const observer = 2;
const sharedName = "print.school.example";

const archives = globSync(join(folder, "cluster-*.tar.gz")).sort();

// The oldest cluster takes both steps: it is raised, and then upgraded like that of the last release.
for (const archive of isSweep ? archives : archives.slice(0, 1)) {
  const name = basename(archive, ".tar.gz");
  const held = JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8")) as ReleasedCluster;

  test(`the boxes of release ${name} find each other, book the journal once, and finish the upgrade`, {
    skip: needs("etcd", "faketime", "tar"),
    timeout: 600_000,
  }, async () => {
    await using today = await copyWorkingTree({ isBundled: true });
    await using old = isSweep && isOlderData(held) ? await checkOutRelease(held.level) : undefined;
    const links = proxyLinks();
    // Until level 5, observers held secrets that they do not need.
    const isExposed = held.level < 5;
    await using site = await Site.start({
      boxes: 3,
      links,
      program: (old ?? today).program,
      settings: releasedConfig,
      env: timeOf(held),
      fill: async (box, data) => {
        await run("tar", ["-C", data, "--strip-components=1", "-xzf", archive, box]);
        // The control for the later search: before the upgrade, it finds the secrets at every box.
        if (isExposed) assert.deepEqual(await listHeldSecrets(data, held), Object.keys(held.secrets), box);
      },
    });
    // All boxes have new ports, as after a move to another network.
    const addresses = site.stations.map((_, i) => links.addressOf(i));
    if (old) await offerBoxByBox(site, { addresses, program: today.program, level: held.level });
    await site.sendWithRetries(0, "POST", "cluster/search", { addresses });
    for (const i of site.stations.keys())
      await until(async () => isServing(site.running(i).log()), "the box starts again with raised data");
    await site.reconnect();
    await assertBookedOnce(site, held);
    await untilEqualInCluster("the level rises", async () => (await site.view(observer))?.level, today.level);
    if (isExposed) await assertSecretsWithdrawn(site, held);
    await assertOnePrinter(site);

    await site.stop(observer);
    await site.restart(observer, today.program);
    await site.reconnect();
    await assertBookedOnce(site, held);
  });
}

/** A box that waits for its data to be raised says so after its start, and later starts again. */
const isServing = (log: string): boolean =>
  log.lastIndexOf('"msg":"ready"') > log.lastIndexOf("It serves nobody");

interface Offer {
  readonly addresses: readonly string[];
  /** Today's code. The site's own is that of the old release. */
  readonly program: string;
  readonly level: number;
}

/** Each box gets today's code alone, and goes back. Then all get it together. The observer stays cut off. */
async function offerBoxByBox(site: Site, { addresses, program, level }: Offer): Promise<void> {
  await site.cutOff(observer);
  await site.sendWithRetries(0, "POST", "cluster/search", { addresses });
  const untilLinked = (i: number) => until(async () => (await site.view(i))?.linked, "the voters are linked");
  for (const voter of [1, 0]) {
    await untilLinked(voter);
    await site.stop(voter);
    assert.match(await runUntilExit(site, voter, program), /Install 0\.\d+\.0 on every box first/);
    await site.restart(voter);
    await untilLinked(voter);
    assert.equal((await site.view(voter))?.level, level);
  }

  await site.stop(observer);
  await site.restart(observer, program);
  const topUp = { body: { amount: 10_000, reason: "cash" }, once: "on-older-data" };
  const { outcome } = await site.sendRequest(observer, "POST", "users/amelie/top-ups", topUp);
  assert.notEqual(outcome, "done", "a box that hears nobody takes no money");
  await site.stop(observer);
  await site.restart(observer);
  assert.equal(await site.isAlone(observer), true);

  for (const i of site.stations.keys()) await site.stop(i);
  for (const i of site.stations.keys()) await site.restart(i, program);
  await site.links.heal();
}

/** Returns what the box said. It exits during its start, or later if its neighbour was slow to answer. */
async function runUntilExit(site: Site, i: number, program: string): Promise<string> {
  const refusal = await site.restart(i, program).catch(String);
  if (refusal) return refusal;
  const box = site.running(i);
  await box.exited;
  await site.stop(i);
  return box.log();
}

async function assertBookedOnce(site: Site, held: ReleasedCluster): Promise<void> {
  const boxes = site.stations.map((_, i) => site.running(i));
  await until(async () => !(await site.isAlone(observer)), "the journal is booked");
  const countDifferent = async (): Promise<number> =>
    new Set(await Promise.all(boxes.map(async (box) => JSON.stringify(await box.rows())))).size;
  await untilEqualInCluster("the number of different ledgers", countDifferent, 1);
  const rows = await site.running(0).rows();
  assert.equal(
    (rows[held.rows - 1] as unknown as { hash: string }).hash,
    held.head,
    "old rows are unchanged",
  );
  const booked = rows
    .slice(held.rows)
    .filter(isMoneyRow)
    .map(({ kind, login, user, legs }) => ({
      kind,
      login,
      amount: totalAmount(legs.filter(({ account }) => account === userAccount(user))),
    }));
  const inOrder = (movements: readonly object[]) => movements.map((each) => JSON.stringify(each)).sort();
  assert.deepEqual(inOrder(booked), inOrder(held.unbooked));
  for (const box of boxes) {
    assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
    for (const [login, balance] of Object.entries(held.balances))
      assert.partialDeepStrictEqual(await fetchUser(box, login), { login, balance, reserved: 0 });
  }
}

/** Under a shared name all boxes are the printer that the first box was; at its own address each keeps its UUID. */
async function assertOnePrinter(site: Site): Promise<void> {
  await site.sendWithRetries(0, "PATCH", "settings", { values: { names: sharedName } });
  const hasName = async (i: number) =>
    JSON.stringify(await site.sendWithRetries(i, "GET", "settings")).includes(sharedName);
  for (const i of site.stations.keys()) await until(() => hasName(i), "the box has the name");
  const { queues } = await site.running(0).client.call("GET /api/v1/queues", {});
  const name = queues[0]?.name ?? assert.fail("no queue");
  const own = site.stations.map(({ id }) => `urn:uuid:${derivePrinterUuid(id, name)}`);
  assert.deepEqual(await listPrinterUuids(site, name, "127.0.0.1"), own);
  assert.deepEqual(await listPrinterUuids(site, name, "Print.School.Example.:631"), [own[0], own[0], own[0]]);
}

/** Asks each box for a queue's UUID, as a client that calls it `host`. */
const listPrinterUuids = (site: Site, queue: string, host: string): Promise<(string | undefined)[]> =>
  Promise.all(
    site.stations.map(async ({ ipp }) => {
      const request = {
        code: operations.getPrinterAttributes,
        printer: `/ipp/print/${queue}`,
        headers: { host },
      };
      const { message } = await sendIpp(Number(new URL(ipp).port), request);
      return textOf(message.groups[1], "printer-uuid");
    }),
  );

async function assertSecretsWithdrawn(site: Site, held: ReleasedCluster): Promise<void> {
  const voter = site.running(0);
  const kinds = ["provider", "setting", "source", "webhook"];
  await until(async () => (await listTasks(voter)).includes("webhook"), "the last secret is withdrawn");
  assert.deepEqual(await listTasks(site.running(observer)), kinds);
  const isClean = async () => (await listHeldSecrets(site.at(observer).data, held)).length === 0;
  await until(isClean, "the observer's files have lost the secrets", 180_000);
  assert.deepEqual(await listHeldSecrets(voter.data, held), Object.keys(held.secrets));

  const [hook = assert.fail("no webhook")] = (await voter.client.call("GET /api/v1/webhooks", {})).webhooks;
  const atObserver = new ApiBrowser(site.running(observer));
  assert.equal(await atObserver.signIn("ada", { password }), "done");
  assert.equal(outcomeOf(await atObserver.send("POST", `webhooks/${hook.id}/send`, {})), "box-observes");

  // At a box that is cut off, a new password would apply at that box only.
  await site.reconnect();
  await voter.quoin("settings", "set", `library.password=${held.secrets.library}`);
  assert.deepEqual(await listTasks(voter), kinds, "typing the same password again changes nothing");
  await voter.quoin("settings", "set", "library.password=another");
  const [provider] = (await voter.client.call("GET /api/v1/sign-in-services", {})).services;
  const changed = { kind: "oidc", address: provider?.address, secret: "another" };
  await site.sendWithRetries(0, "PUT", "sign-in-services/school", changed);
  await site.sendWithRetries(0, "PUT", "sources/entra", { password: "another" });
  await site.sendWithRetries(0, "DELETE", `webhooks/${hook.id}`);
  await untilEqualInCluster("the tasks that remain", () => listTasks(voter), []);
}

/** Lists the kinds of secret that the box asks to change. */
async function listTasks(box: TestBox): Promise<string[]> {
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  return findings.flatMap(({ code }) => /^secret-exposed-(.+)/.exec(code)?.[1] ?? []).sort();
}

/** Lists the secrets that the box's own keys find anywhere in its files, also in their free pages. */
async function listHeldSecrets(data: string, { secrets }: ReleasedCluster): Promise<string[]> {
  const keys = [
    await openSecrets({ directory: join(data, "secrets"), random: systemRandom, clock: systemClock }),
    await loadFileKey(data),
  ];
  const texts = (await listTextsInFiles(data, /[\w-]{40,200}/g)).flatMap((sealed) =>
    keys.flatMap((key) => key?.decrypt(sealed) ?? []),
  );
  return Object.entries(secrets).flatMap(([kind, secret]) =>
    texts.some((text) => text.includes(secret)) ? kind : [],
  );
}
