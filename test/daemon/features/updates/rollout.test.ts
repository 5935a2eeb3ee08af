// Tests one update for all boxes: whose turn it is, when it stops, and which boxes are named.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { readdir, rm } from "node:fs/promises";
import { Readable } from "node:stream";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import { turnMs } from "#domain/boxes/rollout.ts";
import { refuse } from "#domain/refusal.ts";
import type { UpdatesContext } from "#features/updates/service.ts";
import { refuseFile } from "#features/updates/update-files.ts";
import { toRolloutView } from "#features/updates/views.ts";
import { keys } from "#state/storage/keys.ts";
import { createBundle } from "#test/fakes/appliance.ts";
import { partial } from "#test/fakes/partial.ts";
import { by, RolloutSite } from "./rollout-site.ts";

const release = { version: "0.3.0", built: 1_900_000_000 };
const bundle = createBundle(release);
const voters = { a: {}, b: {}, c: {} };
const observer = { role: "observer" } as const;
const installByHand = (site: RolloutSite, name: string) =>
  site.at(name).updates.take(Readable.from([bundle]));

test("one upload is installed by one box at a time, observers first, and its copies are then deleted", async (t) => {
  const site = await RolloutSite.create(t, { ...voters, d: observer });
  assert.deepEqual(await site.upload("b", bundle), release);
  for (const name of ["d", "a", "b", "c"]) {
    assert.deepEqual(await site.settle(), [name]);
    await site.at(name).appliance.beginTrial();
    assert.deepEqual(await site.settle(), [name], "a system on trial keeps the turn");
    await site.at(name).appliance.endTrial("installed");
  }
  assert.deepEqual(await site.settle(), []);
  assert.equal(site.world.reader.get(keys.rollout)?.state, "done");
  site.world.now += 60_000;
  await site.settle();
  assert.deepEqual(await readdir(site.at("b").files.pathOf("")), []);
});

test("a rollback stops the update and is a finding, and resuming tries the same box again", async (t) => {
  const site = await RolloutSite.create(t, voters);
  await site.upload("c", bundle);
  await site.settle();
  assert.deepEqual(await site.finish("a", "went-back"), []);
  assert.deepEqual(site.listFindings(), ["needs update-halted a"]);
  await site.steer("running");
  assert.deepEqual(await site.settle(), ["a"]);
  assert.deepEqual(await site.finish("a"), ["b"]);
  assert.deepEqual(site.listFindings(), []);
});

test("a box that does not return keeps its turn until an administrator resumes", async (t) => {
  const site = await RolloutSite.create(t, { ...voters, d: observer });
  await site.upload("a", bundle);
  await site.settle();
  site.off.add("d");
  await site.steer("running");
  assert.deepEqual(await site.settle(), [], "resuming does not end a turn early");
  site.world.now += 2 * turnMs;
  assert.deepEqual(await site.settle(), []);
  assert.deepEqual(site.listFindings(), ["needs update-halted d"]);
  await site.steer("running");
  assert.deepEqual(await site.settle(), ["a"]);
  assert.deepEqual(site.listFindings(), ["advice silent d"]);
});

test("no voter installs while another is down, however long that lasts, but an observer does", async (t) => {
  const site = await RolloutSite.create(t, { ...voters, d: observer });
  site.off.add("c");
  await site.upload("a", bundle);
  assert.deepEqual(await site.settle(), ["d"]);
  assert.deepEqual(await site.finish("d"), []);
  site.world.now += 2 * turnMs;
  assert.deepEqual(await site.settle(), []);
  assert.deepEqual(await installByHand(site, "a"), refuse("update-voter-away", { names: "c" }));
});

test("two voters never install by hand together, and a rollout waits for an install by hand", async (t) => {
  const site = await RolloutSite.create(t, voters);
  await Promise.all([installByHand(site, "b"), installByHand(site, "c")]);
  if ((await site.settle()).length === 0) await installByHand(site, "b");
  const [first = "", ...others] = await site.settle();
  assert.deepEqual(others, []);
  assert.deepEqual(await installByHand(site, "a"), refuse("update-voter-away", { names: first }));
  await site.upload("a", bundle);
  site.world.now += 2 * turnMs;
  assert.deepEqual(await site.settle(), [first]);
  assert.deepEqual(await site.finish(first), ["a"]);
});

test("stopping lets the installing box finish and begins no other", async (t) => {
  const site = await RolloutSite.create(t, voters);
  await site.upload("a", bundle);
  await site.settle();
  await site.steer("stopped");
  assert.deepEqual(await site.steer("canceled"), refuse("update-under-way"));
  assert.deepEqual(await site.upload("b", createBundle({ version: "0.4.0" })), refuse("update-under-way"));
  assert.deepEqual(await site.finish("a"), []);
  assert.deepEqual(site.listFindings(), ["advice update-stopped"]);
  await site.steer("canceled");
  assert.deepEqual(site.listFindings(), []);
  assert.deepEqual(await site.steer("running"), refuse("update-none"));
});

test("a box that crashed between taking its turn and asking the updater asks again", async (t) => {
  const site = await RolloutSite.create(t, voters);
  await site.upload("a", bundle);
  await site.settle();
  const { box, accounting, appliance } = site.at("a");
  const stale = await accounting.execute({ name: "report-update", by, box, round: 1, stage: "ready" });
  assert.deepEqual(stale, refuse("changed-meanwhile"));
  const second = await accounting.execute({
    name: "take-update-turn",
    by,
    box: site.at("b").box,
    round: 1,
    statusAt: 0,
  });
  assert.deepEqual(second, refuse("update-under-way"));
  await rm(`${appliance.directory}/order.json`);
  assert.deepEqual(await site.settle(), ["a"]);
});

test("a box that cannot write its request to the updater stops the update", async (t) => {
  const site = await RolloutSite.create(t, voters);
  await site.upload("a", bundle);
  await rm(site.at("a").appliance.directory, { recursive: true });
  await assert.rejects(site.settle(), /ENOENT/);
  assert.deepEqual(await site.settle(), []);
  assert.deepEqual(site.listFindings(), ["needs update-halted a"]);
});

test("boxes wait for the only holder of the file, and later take it from any box that has a copy", async (t) => {
  const site = await RolloutSite.create(t, { ...voters, d: observer });
  await site.upload("c", bundle);
  site.off.add("c");
  assert.deepEqual(await site.settle(), []);
  assert.deepEqual(site.listFindings(), ["needs no-file d, a, b", "advice silent c"]);
  site.off.clear();
  await site.at("a").member.step();
  site.off.add("c");
  assert.deepEqual(await site.settle(), ["d"]);
});

test("boxes that cannot take the file are named, and a second file serves another architecture", async (t) => {
  const site = await RolloutSite.create(t, {
    a: { isPackage: true },
    b: { architecture: "arm64" },
    c: { trusts: generateKeyPairSync("ed25519").publicKey },
    d: observer,
    e: observer,
  });
  site.off.add("e");
  await site.upload("a", bundle);
  assert.deepEqual(await site.settle(), ["d"]);
  assert.deepEqual(site.listFindings(), [
    "advice by-system a",
    "needs no-arm-file b",
    "needs unsigned c",
    "advice silent e",
  ]);
  await site.upload("a", createBundle({ ...release, architecture: "arm64" }));
  assert.deepEqual(await site.finish("d"), ["b"]);
});

test("a cluster of PCs and ARM boards is updated whole by two uploads to one box", async (t) => {
  const site = await RolloutSite.create(t, { a: {}, b: { architecture: "arm64" }, c: {} });
  await site.upload("a", createBundle({ ...release, architecture: "arm64" }));
  assert.deepEqual(await site.settle(), ["b"]);
  await site.upload("a", bundle);
  assert.deepEqual(await site.finish("b"), ["a"]);
  assert.deepEqual(await site.finish("a"), ["c"]);
  assert.deepEqual(await site.finish("c"), []);
  assert.partialDeepStrictEqual(site.world.get(keys.rollout), { state: "done" });
});

test("the console says which file is missing while no box can install those that were sent", async (t) => {
  const site = await RolloutSite.create(t, { a: {} });
  const { accounting, rollouts } = site.at("a");
  const context = partial<UpdatesContext>({ accounting: partial<Accounting>(accounting), rollouts });
  const readAfter = async (file: Buffer): Promise<string> => {
    await site.upload("a", file);
    await site.settle();
    const { sentence, boxes } = toRolloutView(context, "en");
    return `${sentence} ${boxes[0]?.sentence}`;
  };
  assert.match(await readAfter(createBundle({ ...release, architecture: "arm64" })), /waits.*file for PCs/);
  assert.match(await readAfter(createBundle({ ...release, edition: "office" })), /waits.*Another edition/);
  assert.match(await readAfter(bundle), /The boxes install/);
});

test("a cut, unsigned, older or malformed file begins no rollout", async (t) => {
  const site = await RolloutSite.create(t, { a: {}, b: { isPackage: true } });
  const foreign = createBundle(release, generateKeyPairSync("ed25519").privateKey);
  assert.deepEqual(await site.upload("a", bundle.subarray(0, -1)), refuseFile("cut"));
  assert.deepEqual(await site.upload("a", foreign), refuseFile("unsigned"));
  assert.deepEqual(await site.upload("a", createBundle({ built: 1 })), refuseFile("older"));
  assert.deepEqual(await site.upload("b", createBundle({ version: "9 <b>" })), refuseFile("no-bundle"));
  assert.deepEqual(await site.upload("b", Buffer.alloc(0)), refuseFile("no-bundle"));
  assert.equal(site.world.get(keys.rollout), undefined);
});

test("an update from the server is installed only at night, and not offered again after it failed", async (t) => {
  const site = await RolloutSite.create(t, { ...voters, d: observer });
  const { rollouts } = site.at("d");
  const header = { ...release, architecture: "x64", bytes: 1, sha256: "" };
  assert.deepEqual(await rollouts.take(Readable.from([bundle])), release);
  assert.deepEqual(await site.settle(), []);
  site.isNight = true;
  assert.deepEqual(await site.settle(), ["d"]);
  await site.finish("d", "went-back");
  assert.deepEqual(await rollouts.take(Readable.from([bundle])), refuse("update-under-way"));
  await site.steer("canceled");
  assert.equal(rollouts.wants(header), false);
  assert.equal(rollouts.wants({ ...header, version: "0.3.1" }), true);
});
