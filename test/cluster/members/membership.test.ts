// Tests adding and removing voters while transactions are written, and repeating those operations.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdir, rm } from "node:fs/promises";
import { after, before, describe, test } from "node:test";
import { EtcdClient } from "#cluster/etcd/etcd-client.ts";
import { RequestDeclined } from "#cluster/etcd/etcd-wire.ts";
import type { StateStore } from "#cluster/index.ts";
import type { Membership } from "#cluster/members/membership.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { type Etcd, freshMember, runMember, startEtcd, startJoiningMember } from "#test/fakes/etcd.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { commitWrites, put } from "../conformance/engine.ts";
import { until } from "../until.ts";
import { Writer } from "../writer.ts";

const skip = needs("etcd");

const isDeclinedFor = (why: RequestDeclined["why"]) => (error: unknown) =>
  error instanceof RequestDeclined && error.why === why;

/**
 * Use only three voting boxes, except in the extended test run (`npm run sweeps`). Each one slows the test,
 * because etcd requires five seconds of stable connections before it adds a member.
 */
const voters = Array.from({ length: isSweep ? 5 : 3 }, (_, i) => `box-${i}`);
const last = voters.at(-1) as string;

describe(`growing a cluster from one box to ${voters.length}`, { skip }, () => {
  const etcds: Etcd[] = [];
  let store: StateStore;
  let membership: Membership;
  before(async () => {
    // All members need the same timeouts: one that waits less than a heartbeat keeps deposing the leader.
    etcds.push(await startEtcd({ patience: 1 }));
    store = await (etcds[0] as Etcd).open();
    membership = (etcds[0] as Etcd).membership();
  });
  after(async () => {
    await store.close();
    membership.close();
    await Promise.all(etcds.map((etcd) => etcd.stop()));
  });

  const names = async (): Promise<string[]> => (await membership.members()).map(({ name }) => name).sort();

  async function grow(name: string): Promise<Etcd> {
    const member = await freshMember(name);
    const members = await membership.add(name, member.peer.advertised);
    const etcd = startJoiningMember(member, members);
    etcds.push(etcd);
    await membership.promote(name);
    return etcd;
  }

  test("adding voting members to the cluster during writes neither loses nor duplicates a commit", {
    timeout: 120_000,
  }, async () => {
    const writer = new Writer(store, isSweep ? 1 : 10);
    for (const name of voters.slice(1)) await grow(name);
    await writer.stop();
    assert.deepEqual(await names(), voters);
    assert.ok((await membership.members()).every(({ learner }) => !learner));
    assert.ok(writer.acknowledged > 0);
    await writer.check(store);
    for (const etcd of etcds) {
      const there = await etcd.open();
      await writer.check(there);
      await there.close();
    }
  });

  test("adding, promoting or removing a cluster member a second time changes nothing", {
    timeout: 60_000,
  }, async () => {
    const [, second] = etcds as [Etcd, Etcd];
    const members = await membership.add("box-1", second.member.peer.advertised);
    assert.equal(members["box-1"], second.member.peer.advertised);
    assert.equal(Object.keys(members).length, voters.length);
    await membership.promote("box-1");
    await membership.remove("nobody", "http://127.0.0.1:1");
    assert.deepEqual(await names(), voters);
  });

  test("every box knows the leader, and only the leader can transfer leadership", {
    timeout: 60_000,
  }, async () => {
    // Look the leader up, because on a busy machine leadership can move by itself.
    await until("one to lead", async () => (await membership.leader()) !== undefined);
    const first = await membership.leader();
    const [leading, next, third] = etcds.toSorted(
      (one, other) => Number(other.member.name === first) - Number(one.member.name === first),
    );
    const leader = (leading as Etcd).membership();
    const other = (next as Etcd).membership();
    const target = (third as Etcd).member.name;
    await assert.rejects(other.moveLeader(target), isDeclinedFor("not-leader"));
    await leader.moveLeader(target);
    await leader.moveLeader(target).catch((error) => assert.ok(isDeclinedFor("not-leader")(error)));
    await untilEqual("both say so", async () => [await leader.leader(), await other.leader()], [
      target,
      target,
    ]);
    leader.close();
    other.close();
  });

  test("all etcd members hold the same data, give complete snapshots and free compacted space", {
    timeout: 60_000,
  }, async () => {
    const { revision } = await store.status();
    const clients = etcds.map((etcd) => new EtcdClient({ address: new URL(etcd.member.client).host, clock }));
    const [first] = clients as [EtcdClient];
    await until("the others to have it", async () => {
      const raft = await Promise.all(clients.map((client) => client.status()));
      return raft.every(
        ({ raftIndex, raftAppliedIndex }) =>
          raftIndex === raft[0]?.raftIndex && raftAppliedIndex === raftIndex,
      );
    });
    const hashes = await Promise.all(clients.map((client) => client.hashOf(revision + 1)));
    assert.deepEqual(new Set(hashes.map(({ hash }) => hash)).size, 1);
    const parts: Buffer[] = [];
    for await (const part of first.snapshot(new AbortController().signal)) parts.push(part);
    const whole = Buffer.concat(parts);
    assert.deepEqual(createHash("sha256").update(whole.subarray(0, -32)).digest(), whole.subarray(-32));
    assert.deepEqual(await first.alarms(), []);
    for (let i = 0; i < 20; i++) await commitWrites(store, put("large", `${i}`.repeat(30_000)));
    await store.compact((await store.status()).revision);
    const { dbSize } = await first.status();
    await until("room", async () => {
      await first.defragment();
      return Number((await first.status()).dbSize) < Number(dbSize);
    });
    for (const client of clients) client.close();
  });

  test("a removed etcd member rejoins under the same name with empty data", { timeout: 60_000 }, async () => {
    const gone = etcds.pop() as Etcd;
    await gone.process.stop();
    await rm(gone.member.directory, { recursive: true });
    await mkdir(gone.member.directory);
    const members = await membership.add(last, gone.member.peer.advertised, "anew");
    assert.deepEqual(Object.keys(members).sort(), voters);
    // Repeat the request, as a caller would after a lost response.
    assert.deepEqual(await membership.add(last, gone.member.peer.advertised, "anew"), members);
    const back = startJoiningMember(gone.member, members);
    etcds.push(back);
    await membership.promote(last);
    const there = await back.open();
    assert.equal((await there.get("large"))?.value, "19".repeat(30_000));
    await there.close();
  });

  test("when an etcd member changes its address, the other members learn the new one", {
    timeout: 60_000,
  }, async () => {
    const { advertised } = (etcds.at(-1) as Etcd).member.peer;
    await membership.update(last, "http://localhost:1");
    assert.equal((await membership.members()).find(({ name }) => name === last)?.peer, "http://localhost:1");
    await membership.update(last, advertised);
    await assert.rejects(membership.update("nobody", advertised), RangeError);
  });
});

describe("an etcd learner that never starts", { skip }, () => {
  test("an unreachable non-voting etcd member blocks further joins but no writes, and can be removed by address", {
    timeout: 60_000,
  }, async (t) => {
    const etcd = await startEtcd();
    t.after(() => etcd.stop());
    const store = await etcd.open();
    const membership = etcd.membership({ retryMs: { healthy: 500, caughtUp: 500 } });
    const members = await membership.add("ghost", "http://127.0.0.1:1");
    assert.deepEqual(Object.keys(members).sort(), ["box-0", "ghost"]);
    assert.deepEqual(
      await membership.add("ghost", "http://127.0.0.1:1"),
      members,
      "asked again, it is the same",
    );
    await commitWrites(store, put("a", "1"));
    await assert.rejects(membership.promote("ghost"), /ghost has not joined yet/);
    await assert.rejects(membership.add("late", "http://127.0.0.1:2"), isDeclinedFor("crowded"));
    await membership.remove("ghost", "http://127.0.0.1:1");
    await membership.remove("ghost", "http://127.0.0.1:1");
    assert.deepEqual(await membership.members(), [
      { name: "box-0", peer: etcd.member.peer.advertised, learner: false },
    ]);
    await assert.rejects(membership.remove("box-0"), isDeclinedFor("quorum"), "the last one stays");
    await assert.rejects(membership.add("twin", etcd.member.peer.advertised), /is the address of box-0/);
    await commitWrites(store, put("a", "2"));
    membership.close();
    await store.close();
  });
});

describe("a voter that continues without its cluster", { skip }, () => {
  /**
   * Make more changes than etcd keeps in its log, so that etcd takes a snapshot after the learner (a member
   * that cannot vote yet) was added.
   */
  const changes = 1_200;
  /** Number of concurrent writes that even a slow machine finishes within etcd's deadline. */
  const concurrency = 100;

  test("an etcd member forced to continue alone drops a half-joined member, so that another box can join", {
    timeout: 120_000,
  }, async (t) => {
    const etcd = await startEtcd();
    const membership = etcd.membership();
    const store = await etcd.open();
    const learner = await freshMember("learner");
    const gone = startJoiningMember(learner, await membership.add("learner", learner.peer.advertised));
    await until("the learner to have come", async () =>
      (await membership.members()).some(({ name }) => name === "learner"),
    );
    for (let n = 0; n < changes; n += concurrency)
      await Promise.all(
        Array.from({ length: concurrency }, (_, i) => commitWrites(store, put(`k${i % 20}`, `${n + i}`))),
      );
    membership.close();
    await store.close();
    await Promise.all([gone.stop(), etcd.process.stop()]);

    const alone = runMember({ ...etcd.member, alone: true });
    t.after(() => alone.stop());
    const there = await alone.open();
    const members = alone.membership();
    await members.keepOnly("box-0");
    await members.keepOnly("box-0");
    assert.deepEqual(
      (await members.members()).map(({ name }) => name),
      ["box-0"],
    );
    assert.deepEqual(Object.keys(await members.add("next", "http://127.0.0.1:1")).sort(), ["box-0", "next"]);
    await there.close();
    members.close();
  });
});

describe("a learner whose address changes", { skip }, () => {
  test("a non-voting etcd member keeps replicating after an address change and stays non-voting", {
    timeout: 60_000,
  }, async (t) => {
    const etcd = await startEtcd();
    t.after(() => etcd.stop());
    await (await etcd.open()).close();
    const membership = etcd.membership();
    const learner = await freshMember("learner");
    const joining = startJoiningMember(learner, await membership.add("learner", learner.peer.advertised));
    t.after(() => joining.stop());
    await until("the learner to have come", async () =>
      (await membership.members()).some(({ name }) => name === "learner"),
    );
    await membership.update("learner", "http://127.0.0.1:1");
    const now = (await membership.members()).filter(({ name }) => name !== "box-0");
    assert.deepEqual(now, [{ name: "", peer: "http://127.0.0.1:1", learner: true }]);
    membership.close();
  });
});
