// Tests that a box's local replica ends up equal to the store after any disruption. Covers both a voter,
// which watches the store itself, and an observer, to which a voter relays the changes.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { type Feed, storeFeed } from "#cluster/feed/feed.ts";
import { Relay } from "#cluster/feed/feed-relay.ts";
import { openProjection, type Replica } from "#cluster/feed/local-replica.ts";
import { peerFeed } from "#cluster/feed/peer-feed.ts";
import { type EmbeddedStore, openEmbeddedStore } from "#cluster/lmdb/embedded-store.ts";
import { type RevisionChanges, type StateStore, StoreUnavailable } from "#cluster/store.ts";
import { systemClock } from "#runtime/clock.ts";
import { type Etcd, startEtcds } from "#test/fakes/etcd.ts";
import { startNodes } from "#test/fakes/nodes.ts";
import { DeadlineError, untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";

const logged: { event: string; facts?: object | undefined }[] = [];
const recordLog = (event: string, facts?: object): void => void logged.push({ event, facts });
const log = { info: recordLog, warn: recordLog, error: recordLog };

const open: Replica[] = [];
const folders: string[] = [];
const folder = (): string => {
  const made = mkdtempSync(join(tmpdir(), "quoin-projection-"));
  folders.push(made);
  return made;
};
const openReplica = (directory: string, ...feeds: Feed[]): Replica => {
  const replica = openProjection({ directory, feeds, clock: systemClock, log });
  open.push(replica);
  return replica;
};
after(async () => {
  for (const replica of open) await replica.close().catch(() => undefined);
  for (const made of folders) rmSync(made, { recursive: true, force: true });
});

async function until(holds: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const deadline = systemClock.timeout(30_000);
  while (!(await holds())) {
    if (deadline.aborted) throw new DeadlineError(`never: ${what}`);
    await systemClock.sleep(10);
  }
}

type Store = Pick<StateStore, "commit" | "range" | "watch" | "compact" | "status">;

const put = (store: Store, writes: Record<string, string | undefined>) =>
  store.commit({ compares: [], writes: Object.entries(writes).map(([key, value]) => ({ key, value })) });
const writeIncarnation = (store: Store, incarnation: string) =>
  put(store, { "/q/meta": JSON.stringify({ incarnation }) });

/** Commits `revisions` revisions that change some keys and remove others. */
async function writeRevisions(store: Store, revisions: number, seed = 1): Promise<void> {
  let state = seed;
  const below = (n: number): number => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return state % n;
  };
  for (let i = 0; i < revisions; i++) {
    const key = `/q/user/${below(200)}`;
    await put(store, {
      [key]: below(4) === 0 ? undefined : `v${i}`,
      [`/k/row/${i}`]: "row",
      "/q/account/hot": String(i),
    });
  }
}

async function waitUntilEqual(
  replica: Replica,
  store: Store,
  shows: (key: string) => boolean = () => true,
): Promise<void> {
  const { revision } = await store.status();
  await until(() => replica.revision >= revision, `the copy reaches ${revision}`);
  const { items } = await store.range("");
  assert.deepEqual(
    [...replica.scan("")],
    items.filter(({ key }) => shows(key)),
  );
  assert.equal(replica.keys, items.filter(({ key }) => shows(key)).length);
}

/** Returns a map that is kept up to date using only the replica's change notifications. */
function followChanges(replica: Replica): Map<string, string> {
  const keys = new Map([...replica.scan("")].map(({ key, value }) => [key, value]));
  replica.follow(({ changes }: RevisionChanges) => {
    for (const { key, value } of changes) {
      if (value === undefined) keys.delete(key);
      else keys.set(key, value);
    }
  });
  return keys;
}

const assertSameAs = (keys: Map<string, string>, replica: Replica): void =>
  assert.deepEqual(
    new Map([...keys].sort()),
    new Map([...replica.scan("")].map(({ key, value }) => [key, value] as const).sort()),
  );

describe("a replica of an embedded store", () => {
  let store: EmbeddedStore;
  before(async () => {
    store = await openEmbeddedStore({ directory: folder(), keepRevisions: 50 });
    await writeIncarnation(store, "i-1");
  });
  after(() => store.close());

  test("a box's local replica of the cluster database receives writes as they happen", async () => {
    const replica = openReplica(folder(), storeFeed(store));
    const keys = followChanges(replica);
    await writeRevisions(store, 100);
    await waitUntilEqual(replica, store);
    assertSameAs(keys, replica);
    assert.equal(replica.state().linked, true);
  });

  test("followers hear of a revision that changes only hidden keys, also right after another", async () => {
    const replica = openReplica(
      folder(),
      storeFeed(store, (key) => !key.startsWith("/k/")),
    );
    await until(() => replica.state().linked, "the link");
    let heard = 0;
    replica.follow(({ revision }) => {
      heard = revision;
    });
    await Promise.all([put(store, { "/q/user/1": "shown" }), put(store, { "/k/row/0": "hidden" })]);
    await put(store, { "/k/row/0": undefined });
    const { revision } = await store.status();
    await untilEqual("the last revision", () => heard, revision);
  });

  test("a box's database replica resumes at its last revision, or reloads if that was compacted", async () => {
    const directory = folder();
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    await first.close();
    await writeRevisions(store, 20, 2);
    const second = openReplica(directory, storeFeed(store));
    const keys = followChanges(second);
    await waitUntilEqual(second, store);
    assertSameAs(keys, second);
    await second.close();
    // Simulate a long outage, with far more revisions than the store keeps.
    await writeRevisions(store, isSweep ? 500 : 120, 3);
    await store.compact((await store.status()).revision);
    const third = openReplica(directory, storeFeed(store));
    const later = followChanges(third);
    await waitUntilEqual(third, store);
    assertSameAs(later, third);
  });

  test("a disconnected replica still serves its last known data", async () => {
    const directory = folder();
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    const { revision } = first;
    await first.close();
    const away: Feed = {
      scope: "all",
      head: () => Promise.reject(new StoreUnavailable("away")),
      snapshot: () => Promise.reject(new StoreUnavailable("away")),
      // biome-ignore lint/correctness/useYield: it never comes to that
      changes: async function* () {
        throw new StoreUnavailable("away");
      },
    };
    const cutOff = openReplica(directory, away);
    assert.equal(cutOff.revision, revision);
    assert.equal(cutOff.get("/q/meta")?.value, JSON.stringify({ incarnation: "i-1" }));
    await untilEqual("it says why", () => cutOff.state().problem, "away");
    assert.equal(cutOff.state().linked, false);
  });

  test("when the cluster database is recreated, a box's replica reloads it and reports the changes, even at a lower revision", async () => {
    const directory = folder();
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    await first.close();
    const other = await openEmbeddedStore({ directory: folder() });
    await put(other, { "/q/user/1": "restored", "/q/meta": JSON.stringify({ incarnation: "i-2" }) });
    const replica = openReplica(directory, storeFeed(other));
    const keys = followChanges(replica);
    await untilEqual("it is of the other life", () => replica.position.incarnation, "i-2");
    assert.deepEqual(replica.position, { incarnation: "i-2", revision: 1 });
    await waitUntilEqual(replica, other);
    assertSameAs(keys, replica);
    await replica.close();
    await other.close();
  });

  test("a damaged replica is discarded, reloaded and reported", async () => {
    const directory = folder();
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    await first.close();
    const path = join(directory, "projection.mdb");
    const bytes = readFileSync(path);
    const at = bytes.indexOf("/q/account/hot", 8_192);
    assert.ok(at > 0);
    for (let place = at; place >= 0; place = bytes.indexOf("/q/account/hot", place + 1))
      bytes[place + 16] = (bytes[place + 16] ?? 0) ^ 0x20;
    writeFileSync(path, bytes);
    logged.length = 0;
    const replica = openReplica(directory, storeFeed(store));
    await waitUntilEqual(replica, store);
    assert.ok(logged.some(({ event }) => event.includes("thrown away")));
  });

  test("a replica file whose head pages are lost is discarded before LMDB opens it", async () => {
    const directory = folder();
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    await first.close();
    writeFileSync(join(directory, "projection.mdb"), Buffer.alloc(8_192), { flag: "r+" });
    logged.length = 0;
    const replica = openReplica(directory, storeFeed(store));
    assert.equal(replica.revision, 0);
    assert.ok(logged.some(({ event }) => event.includes("thrown away")));
    await waitUntilEqual(replica, store);
  });

  test("comparing the replica with the store repairs and reports exactly the differences", async () => {
    const feed = storeFeed(store);
    let wrong = false;
    const lying: Feed = {
      ...feed,
      changes: async function* (position, signal) {
        for await (const next of feed.changes(position, signal))
          yield "changes" in next && wrong
            ? { ...next, changes: next.changes.filter(({ key }) => key !== "/q/lost") }
            : next;
      },
    };
    const replica = openReplica(folder(), lying);
    await waitUntilEqual(replica, store);
    assert.deepEqual(await replica.compare(), []);
    wrong = true;
    await put(store, { "/q/lost": "1", "/q/kept": "1" });
    await until(() => replica.get("/q/kept") !== undefined, "the other change is there");
    assert.equal(replica.get("/q/lost"), undefined);
    const writing = writeRevisions(store, 30, 4);
    assert.deepEqual(await replica.compare(), ["/q/lost"]);
    await writing;
    wrong = false;
    await waitUntilEqual(replica, store);
    assert.deepEqual(await replica.compare(), []);
  });

  test("a non-voting box replicates the database through a voting box, except for the keys hidden from it", async () => {
    await using nodes = await startNodes("voter", "observer");
    const shows = (key: string): boolean => key.startsWith("/q/");
    const relay = new Relay({
      store,
      shows,
      isVoter: () => false,
      executor: () => "voter",
      clock: systemClock,
    });
    relay.serve(nodes.peers("voter"));
    const directory = folder();
    const feed = peerFeed(nodes.peers("observer"), () => "voter");
    const replica = openReplica(directory, feed);
    const keys = followChanges(replica);
    await writeRevisions(store, 60, 5);
    await waitUntilEqual(replica, store, shows);
    assertSameAs(keys, replica);
    await untilEqual("it hears who decides", () => replica.state().executor, "voter");
    assert.equal([...replica.scan("/k/")].length, 0);
    assert.deepEqual(await replica.compare(), []);
    await replica.close();
    await writeRevisions(store, 300, 6);
    const again = openReplica(directory, feed);
    await waitUntilEqual(again, store, shows);
    // Remove the observer: its connection must end at once and not come back.
    nodes.ledger.delete("observer");
    nodes.peers("voter").cut("observer");
    await until(() => !again.state().linked, "the line is cut");
    const { revision } = again;
    await writeRevisions(store, 5, 7);
    await systemClock.sleep(300);
    assert.equal(again.revision, revision);
    relay.close();
  });
});

describe("replicas of a three-node etcd cluster", { skip: needs("etcd") }, () => {
  const revisions = isSweep ? 150 : 30;
  let etcds: Etcd[];
  let stores: StateStore[];
  before(async () => {
    etcds = await startEtcds(3);
    stores = await Promise.all(etcds.map((etcd) => etcd.open()));
    await writeIncarnation(stores[0] as StateStore, "i-1");
  });
  after(async () => {
    for (const store of stores) await store.close();
    for (const etcd of etcds) await etcd.stop();
  });

  test("three replicas agree after random writes, even if one lost its server for a while", async () => {
    const replicas = stores.map((store) => openReplica(folder(), storeFeed(store)));
    const beliefs = replicas.map(followChanges);
    await writeRevisions(stores[0] as StateStore, revisions, 8);
    const gone = etcds[2] as Etcd;
    await gone.process.stop();
    await writeRevisions(stores[0] as StateStore, revisions, 9);
    await gone.restart();
    for (const [i, replica] of replicas.entries()) {
      await waitUntilEqual(replica, stores[0] as StateStore);
      assertSameAs(beliefs[i] as Map<string, string>, replica);
    }
  });

  test("a replica reloads when the revisions that it missed were compacted", async () => {
    const directory = folder();
    const [store] = stores as [StateStore];
    const first = openReplica(directory, storeFeed(store));
    await waitUntilEqual(first, store);
    await first.close();
    await writeRevisions(store, 2 * revisions, 10);
    await store.compact((await store.status()).revision);
    const replica = openReplica(directory, storeFeed(store));
    const keys = followChanges(replica);
    await waitUntilEqual(replica, store);
    assertSameAs(keys, replica);
  });
});
