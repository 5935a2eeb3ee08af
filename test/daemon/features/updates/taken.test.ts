// Tests receiving updates by upload, from a USB stick, and from the site's own server.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { refuse } from "#domain/refusal.ts";
import { openNetwork } from "#features/network/network-changes.ts";
import { parseStickFile } from "#features/updates/cli/stick-plan.ts";
import { checkForServerUpdate, isUpdateHour } from "#features/updates/server-updates.ts";
import { isWorthTrying, parseUpdateRequest } from "#features/updates/updater-requests.ts";
import { openUpdates } from "#features/updates/updates.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { processor } from "#runtime/machine.ts";
import { systemRandom } from "#runtime/random.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startTestApi } from "#test/daemon/http/api-fixture.ts";
import { createBundle, FakeAppliance, firstRelease as release } from "#test/fakes/appliance.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";

const log = createLog({ level: "error", sink: { write: () => undefined } });
const otherProcessor = processor === "x64" ? "arm64" : "x64";

async function* chunks(bytes: Uint8Array): AsyncIterable<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 100) yield bytes.subarray(at, at + 100);
}

async function setUpAppliance(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "quoin-updates-"));
  t.after(() => rm(folder, { recursive: true }));
  const { directory, system, stateFile } = await FakeAppliance.create(folder);
  const bundle: typeof createBundle = (header, key) =>
    createBundle({ architecture: processor, ...header }, key);
  const parts = { trialMinutes: () => 3, architecture: processor, system, stateFile };
  return {
    folder,
    bundle,
    directory,
    stateFile,
    parts,
    updates: openUpdates({ directory, ...parts }),
  };
}

test("a valid software update is stored for the installer, with the length of its trial period", async (t) => {
  const { bundle, directory, updates } = await setUpAppliance(t);
  const newer = { version: "0.3.0", built: release.built + 60 };
  assert.deepEqual(await updates.take(chunks(bundle(newer))), newer);
  const { file, trialMinutes } = JSON.parse(await readFile(join(directory, "order.json"), "utf8"));
  assert.equal(trialMinutes, 3);
  assert.deepEqual(await readFile(file), bundle(newer));
});

test("unsigned, older and foreign updates are refused, and leave nothing behind", async (t) => {
  const { bundle, directory, updates, parts } = await setUpAppliance(t);
  const unusable = (detail: string) => refuse("update-unusable", { detail });
  const other = generateKeyPairSync("ed25519").privateKey;
  assert.deepEqual(await updates.take(chunks(bundle({}, other))), unusable("update-unsigned"));
  assert.deepEqual(await updates.take(chunks(bundle({ built: 1 }))), unusable("update-older"));
  assert.deepEqual(
    await updates.take(chunks(bundle({ architecture: otherProcessor }))),
    unusable("update-other-machine"),
  );
  assert.deepEqual(await updates.take(chunks(Buffer.from("%PDF-1.4"))), unusable("update-no-bundle"));
  assert.deepEqual(await readdir(directory), []);
  const server = openUpdates({ directory: undefined, ...parts });
  assert.deepEqual(await server.take(chunks(bundle())), refuse("update-by-system"));
  assert.equal(await server.running(), undefined);
});

test("no other software update is accepted while the last one is still in its trial period", async (t) => {
  const { bundle, stateFile, updates } = await setUpAppliance(t);
  await writeFile(stateFile, JSON.stringify({ state: "trying", at: 1 }));
  assert.deepEqual(await updates.take(chunks(bundle())), refuse("update-under-way"));
});

test("the update installer refuses a file outside the updates folder, and caps the update's trial period at eight minutes", () => {
  const file = "/var/lib/quoin/updates/quoin.update";
  assert.deepEqual(parseUpdateRequest(JSON.stringify({ file, trialMinutes: 60 })), { file, trialMinutes: 8 });
  assert.deepEqual(parseUpdateRequest(JSON.stringify({ file })), { file, trialMinutes: 5 });
  for (const wrong of ["/etc/shadow", "/var/lib/quoin/updates/../secrets", ""])
    assert.throws(() => parseUpdateRequest(JSON.stringify({ file: wrong })), /names no update/);
});

test("a USB stick's configuration file is parsed, or refused with its errors", () => {
  const parseStickPlan = (plan: unknown) => parseStickFile(JSON.stringify(plan) ?? "");
  const plan = parseStickPlan({
    settings: { language: "fr", "cluster.standIn": true },
    network: { address: "10.1.2.3/24" },
    code: "abcde-23467",
  });
  assert.deepEqual(plan, {
    settings: { language: "fr", "cluster.standIn": "true" },
    network: { address: "10.1.2.3/24", nameServers: [], timeServers: [] },
    code: "ABCDE23467",
  });
  for (const wrong of [
    undefined,
    "text",
    { code: "short" },
    { network: { address: "10.1.2.3" } },
    { passwords: [] },
  ])
    assert.equal(typeof parseStickPlan(wrong), "string", JSON.stringify(wrong));
});

test("automatic updates skip the running version, older ones and those that failed", () => {
  const newer = { version: "0.2.0", built: release.built + 1 };
  assert.equal(isWorthTrying(newer, release, undefined), true);
  assert.equal(isWorthTrying(newer, release, { state: "went-back", at: 1, ...newer }), false);
  assert.equal(isWorthTrying(release, release, undefined), false);
});

test("the site's update server is checked at night, and an unneeded update is not downloaded in full", async (t) => {
  const { bundle, directory, updates } = await setUpAppliance(t);
  const newer = { version: "0.3.0", built: release.built + 60 };
  let offered = bundle(newer);
  const server = createServer(
    ({ url }, response) => void response.end(url === `/quoin-${processor}.update` ? offered : ""),
  ).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const address = (): string =>
    `http://127.0.0.1:${(server.address() as AddressInfo).port}/quoin-{arch}.update`;
  const look = (now: number): Promise<void> => {
    const clock = { ...systemClock, now: () => now };
    return checkForServerUpdate({
      address,
      updates,
      isNight: () => isUpdateHour(now, "UTC"),
      http: testHttpClient(),
      clock,
      log,
    });
  };
  const orders = (): Promise<readonly string[]> => readdir(directory).catch(() => []);
  await look(12 * 3_600_000);
  assert.deepEqual(await orders(), []);
  await look(2 * 3_600_000);
  assert.deepEqual((await orders()).toSorted(), ["order.json", "quoin.update"]);
  await rm(directory, { recursive: true });
  const take = t.mock.method(updates, "take");
  for (offered of [bundle(), bundle({ ...newer, architecture: otherProcessor })]) await look(2 * 3_600_000);
  assert.deepEqual([await orders(), take.mock.callCount()], [[], 0]);
});

test("a USB stick sets a new box's network and joins it to a cluster, but only installs an update on a configured box", async (t) => {
  const { folder, bundle, directory, stateFile, updates } = await setUpAppliance(t);
  const stick = join(folder, "stick");
  const settings = join(folder, "network");
  await Promise.all([mkdir(stick), mkdir(settings)]);
  const network = await openNetwork({ directory: settings, clock: systemClock, random: systemRandom, log });
  t.after(() => network.stop());
  const joined: string[] = [];
  let isNew = true;
  await using it = await startTestApi(({ deps }) => {
    const cluster = { ...deps.cluster, join: async (token: string) => void joined.push(token) };
    Object.assign(deps, {
      updates,
      cluster,
      network: { ...deps.network, ...network },
      setup: { ...deps.setup, isOpen: () => isNew },
    });
  });
  const plugIn = async (text: string): Promise<string> => {
    await writeFile(join(stick, "quoin.yaml"), text);
    const { code, stdout, stderr } = await runQuoinInProcess(["stick", stick, "--data", it.data]);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  await plugIn("network: { vlan: 30 }");
  assert.deepEqual(
    [await network.plan(), network.pending()],
    [{ vlan: 30, nameServers: [], timeServers: [] }, undefined],
  );
  await plugIn(
    "network: { address: 192.0.2.20/24, gateway: 192.0.2.1, timeServers: [ntp.example] }\njoin: token-of-the-cluster",
  );
  const plan = {
    fixed: { address: "192.0.2.20", prefix: 24, gateway: "192.0.2.1" },
    nameServers: [],
    timeServers: ["ntp.example"],
  };
  assert.deepEqual(
    [await network.plan(), network.pending(), joined],
    [plan, undefined, ["token-of-the-cluster"]],
  );

  isNew = false;
  const newer = { version: "0.3.0", built: release.built + 60 };
  await writeFile(
    join(stick, "quoin-0.3.0-arm64.update"),
    bundle({ ...newer, architecture: otherProcessor }),
  );
  await writeFile(join(stick, "._quoin-0.3.0.update"), "Mac OS X");
  await writeFile(join(stick, "quoin-0.3.0-office.update"), bundle({ ...newer, edition: "office" }));
  await writeFile(join(stick, "quoin-0.3.0.update"), bundle(newer));
  assert.match(
    await plugIn("network: { vlan: 40 }\njoin: another"),
    /has an administrator.*another type of computer.*another edition.*0\.3\.0 is being installed/s,
  );
  assert.deepEqual([await network.plan(), joined.length], [plan, 1]);
  assert.deepEqual(await readFile(join(directory, "quoin.update")), bundle(newer));
  await rm(directory, { recursive: true });
  await writeFile(stateFile, JSON.stringify({ state: "went-back", at: 1, ...newer }));
  assert.match(await plugIn(""), /was tried before/);
  await assert.rejects(readdir(directory), /ENOENT/);
});
