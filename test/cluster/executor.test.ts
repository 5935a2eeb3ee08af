// Tests the executor, which runs commands and commits them in batches: ordering, atomicity, contention and
// limits.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import {
  createExecutor,
  maxQueuedCommands,
  type Projection,
  StoreUnavailable,
  storeLimits,
} from "#cluster/index.ts";
import { fc } from "#test/runner/properties.ts";
import { type Add, addCommand, setUpCounterStore } from "./counter-executor.ts";

const world = setUpCounterStore();

describe("a batch of commands", () => {
  test("database commands in a batch run in order, see earlier writes and commit together", async () => {
    const on = world.intercepted();
    const executor = world.executorOn(on);
    const answers = await Promise.all([
      executor.propose(addCommand("a", 5)),
      executor.propose({ keys: ["a", "b"], amount: 1 }),
      executor.propose(addCommand("a", -2)),
    ]);
    assert.deepEqual(answers, [[5], [6, 1], [4]]);
    assert.equal(on.commits.length, 1);
    assert.deepEqual(
      on.commits[0]?.compares,
      [
        { key: "a", revision: 0 },
        { key: "b", revision: 0 },
      ],
      "each key read below is compared, once",
    );
    assert.deepEqual(
      on.commits[0]?.writes,
      [
        { key: "a", value: "4" },
        { key: "b", value: "1" },
      ],
      "one final write a key",
    );
  });

  test("database commands that arrive during a commit are grouped into the next transaction", async () => {
    const on = world.intercepted();
    const executor = world.executorOn(on);
    const first = executor.propose(addCommand("a"));
    await Promise.resolve();
    await Promise.resolve();
    await Promise.all([first, ...Array.from({ length: 50 }, () => executor.propose(addCommand("a")))]);
    assert.equal(on.commits.length, 2);
    assert.equal(await world.value("a"), 51);
  });

  test("no database command is answered before its batch commits, not even a refused one", async () => {
    let release: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const on = world.intercepted(async (commit) => {
      await held;
      return commit();
    });
    const executor = world.executorOn(on);
    let answered = 0;
    const all = [
      executor.propose(addCommand("a")),
      executor.propose({ keys: ["poor"], amount: -1, floor: true }),
    ].map((answer) => answer.then(() => answered++));
    await world.store.get("a");
    await new Promise(setImmediate);
    assert.equal(answered, 0);
    release();
    await Promise.all(all);
    assert.deepEqual(
      on.commits[0]?.compares.map(({ key }) => key),
      ["a", "poor"],
      "what the refusal read is compared too",
    );
  });

  test("a command that throws is dropped with its writes, and the rest of the batch commits", async () => {
    const executor = world.executorOn(world.intercepted());
    const answers = await Promise.allSettled([
      executor.propose(addCommand("a")),
      executor.propose({ keys: ["a", "b"], amount: 9, fail: true }),
      executor.propose(addCommand("a")),
    ]);
    assert.deepEqual(
      answers.map(({ status }) => status),
      ["fulfilled", "rejected", "fulfilled"],
    );
    assert.equal(await world.value("a"), 2);
    assert.equal(await world.store.get("b"), undefined);
  });

  test("the database's command executor notifies its listener of writes before it answers any command", async () => {
    const notifications: [number, string[]][] = [];
    const executor = world.executorOn(world.intercepted(), world.store.projection, {
      committed: (revision: number, writes: ReadonlyMap<string, string>) =>
        notifications.push([revision, [...writes.keys()]]),
    });
    await executor.propose(addCommand("a")).then(() => assert.equal(notifications.length, 1));
    await executor.propose({ keys: ["poor"], amount: -1, floor: true });
    assert.deepEqual(notifications, [[world.store.projection.revision, ["a"]]], "a refusal writes nothing");
  });

  test("a batch of database commands too large for one transaction is split, and a single oversized command fails alone", async () => {
    const on = world.intercepted();
    const executor = world.executorOn(on);
    const wide = (from: number, count: number): Add => ({
      keys: Array.from({ length: count }, (_, i) => `k${from + i}`),
      amount: 1,
    });
    const answers = await Promise.allSettled([
      executor.propose(wide(0, 300)),
      executor.propose(wide(200, 300)),
      executor.propose(wide(400, 300)),
      executor.propose(wide(0, storeLimits.operations + 1)),
      executor.propose(wide(0, 10)),
    ]);
    assert.deepEqual(
      answers.map(({ status }) => status),
      ["fulfilled", "fulfilled", "fulfilled", "rejected", "fulfilled"],
    );
    for (const { writes, compares } of on.commits)
      assert.ok(writes.length <= storeLimits.operations && compares.length <= storeLimits.operations);
    assert.equal(await world.value("k250"), 2);
    assert.equal(await world.value("k5"), 2);
  });
});

describe("the executor with concurrent writers", () => {
  test("a database command is run again if another writer changed what it read", async () => {
    const on = world.intercepted(async (commit, _, nth) => {
      if (nth === 1) await world.store.commit({ compares: [], writes: [{ key: "a", value: "100" }] });
      return commit();
    });
    const executor = world.executorOn(on);
    const answers = await Promise.all([
      executor.propose({ keys: ["a"], amount: -50, floor: true }),
      executor.propose(addCommand("b")),
    ]);
    assert.deepEqual(answers, [[50], [1]], "refused at first, but not told so");
    assert.equal(on.commits.length, 2);
  });

  test("a database command gives up without writing after too many conflicts with other writers", async () => {
    const on = world.intercepted(async (commit) => {
      await world.store.commit({ compares: [], writes: [{ key: "a", value: "7" }] });
      return commit();
    });
    await assert.rejects(world.executorOn(on).propose(addCommand("a")), StoreUnavailable);
    assert.equal(on.commits.length, 8);
    assert.equal(await world.value("a"), 7);
  });

  test("two command executors writing to the same database lose no update", async () => {
    const executors = [
      world.executorOn(world.intercepted()),
      world.executorOn(world.intercepted()),
      world.executorOn(world.intercepted()),
    ];
    let failed = 0;
    await Promise.all(
      Array.from({ length: 90 }, async (_, i) => {
        await executors[i % 3]?.propose(addCommand("a")).catch((error: unknown) => {
          assert.ok(error instanceof StoreUnavailable);
          failed++;
        });
      }),
    );
    assert.equal(await world.value("a"), 90 - failed);
    assert.ok(failed < 90);
  });
});

describe("the executor's limits", () => {
  test("a full command queue refuses new commands immediately", async () => {
    const executor = world.executorOn(world.intercepted());
    const all = Array.from({ length: maxQueuedCommands + 5 }, () => executor.propose(addCommand("a")));
    const refused = (await Promise.allSettled(all)).filter(({ status }) => status === "rejected");
    assert.equal(refused.length, 5);
    assert.equal(await world.value("a"), maxQueuedCommands);
  });

  test("database commands still run while the local read replica lags behind the latest commits", async () => {
    const frozen: Projection = { get: () => undefined, scan: () => [], revision: 0 };
    const on = world.intercepted();
    const executor = world.executorOn(on, frozen);
    for (let i = 1; i <= 10; i++) assert.deepEqual(await executor.propose(addCommand("a")), [i]);
    assert.equal(on.commits.length, 10, "no commit was refused for what we wrote ourselves");
  });

  test("a command's stamp says whether it reads newer values beside a replica that lags", async () => {
    const frozen: Projection = { get: () => undefined, scan: () => [], revision: 0 };
    const stamped: boolean[] = [];
    const stamp = (_order: number, isMixed: boolean): number => stamped.push(isMixed);
    for (const projection of [frozen, world.store.projection]) {
      const executor = world.executorOn(world.store, projection, { stamp });
      for (const key of ["a", "b"]) await executor.propose(addCommand(key));
    }
    assert.deepEqual(stamped, [false, true, false, false]);
  });

  test("a command's stamp lists the keys that a lagging replica lacks, and those of its own batch", async () => {
    const frozen: Projection = { get: () => undefined, scan: () => [], revision: 0 };
    const stamped: (readonly string[])[] = [];
    const stamp = (_order: number, _isMixed: boolean, pendingKeys: () => readonly string[]): number =>
      stamped.push(pendingKeys());
    const executor = world.executorOn(world.store, frozen, { stamp });
    await executor.propose(addCommand("a"));
    await Promise.all([executor.propose(addCommand("b")), executor.propose(addCommand("c"))]);
    assert.deepEqual(stamped, [[], ["a"], ["a", "b"]]);
  });
});

test("a command waits for the local replica to catch up when a key that it depends on has changed", async () => {
  const store = world.intercepted();
  const current = (store as unknown as { projection: Projection }).projection;
  const writes = ["guard", "page"].map((key) => ({ key, value: "new" }));
  await store.commit({ compares: [], writes });
  let isBehind = true;
  const executor = createExecutor<undefined, string | undefined, undefined>({
    store,
    projection: { get: (key) => (isBehind ? undefined : current.get(key)), scan: () => [], revision: 0 },
    stamp: () => undefined,
    decide: (_command, read) => ({
      outcome: read("page")?.value,
      reads: new Map([["guard", read("guard")?.revision ?? 0]]),
      guards: ["guard"],
      writes: new Map([["result", "1"]]),
    }),
    pause: async () => {
      isBehind = false;
    },
  });
  assert.equal(await executor.propose(undefined), "new");
});

test("a command that writes an oversized value fails without affecting others", async () => {
  const projection = world.intercepted();
  const executor = createExecutor<number, string, undefined>({
    store: projection,
    projection: (projection as unknown as { projection: Projection }).projection,
    stamp: () => undefined,
    decide: (length) => ({
      outcome: "done",
      reads: new Map(),
      writes: new Map([[`of-${length}`, "x".repeat(length)]]),
    }),
  });
  const answers = await Promise.allSettled(
    [1, storeLimits.valueLength + 1, 2].map((length) => executor.propose(length)),
  );
  assert.deepEqual(
    answers.map(({ status }) => status),
    ["fulfilled", "rejected", "fulfilled"],
  );
});

test("a burst of large writes is split into transactions that the store accepts", async () => {
  const store = world.intercepted();
  const executor = createExecutor<number, string, undefined>({
    store,
    projection: (store as unknown as { projection: Projection }).projection,
    stamp: () => undefined,
    decide: (n) => ({
      outcome: "done",
      reads: new Map(),
      writes: new Map([[`large-${n}`, "x".repeat(storeLimits.valueLength)]]),
    }),
  });
  const fitting = Math.floor(storeLimits.valueBytes / storeLimits.valueLength);
  await Promise.all(Array.from({ length: fitting + 2 }, (_, n) => executor.propose(n)));
  assert.deepEqual(
    store.commits.map(({ writes }) => writes.length),
    [fitting, 2],
  );
});

test("a command that reads or writes an invalid key fails without affecting others", async () => {
  const store = world.intercepted();
  const executor = createExecutor<{ reads?: string; writes: string }, string, undefined>({
    store,
    projection: (store as unknown as { projection: Projection }).projection,
    stamp: () => undefined,
    decide: ({ reads, writes }) => ({
      outcome: "done",
      reads: new Map(reads === undefined ? [] : [[reads, 0]]),
      writes: new Map([[writes, "1"]]),
    }),
  });
  const commands = [
    { writes: "first" },
    { writes: "/q/printer/\ud800" },
    { reads: "/q/printer/\ud800", writes: "second" },
    { reads: "", writes: "third" },
    { writes: "k".repeat(storeLimits.keyBytes + 1) },
    { writes: "é".repeat(storeLimits.keyBytes / 2 + 1) },
    { writes: "é".repeat(storeLimits.keyBytes / 2) },
    { writes: "last" },
  ];
  const answers = await Promise.allSettled(commands.map((command) => executor.propose(command)));
  assert.deepEqual(
    answers.map(({ status }) => status === "fulfilled"),
    [true, false, false, false, false, false, true, true],
  );
});

test("concurrent commands give the same result as running them one by one", async () => {
  const key = fc.constantFrom("a", "b", "c", "d");
  const command = fc.record({
    keys: fc.uniqueArray(key, { minLength: 1, maxLength: 3 }),
    amount: fc.integer({ min: -5, max: 5 }),
    floor: fc.boolean(),
    fail: fc.constantFrom(false, false, false, true),
  });
  let run = 0;
  await fc.assert(
    fc.property(fc.array(fc.array(command, { maxLength: 20 }), { maxLength: 5 }), async (waves) => {
      const prefix = `run${run++}/`;
      const executor = world.executorOn(world.intercepted());
      const sums = new Map<string, number>();
      for (const wave of waves) {
        const answers = await Promise.allSettled(
          wave.map((one) => executor.propose({ ...one, keys: one.keys.map((name) => prefix + name) })),
        );
        for (const [i, one] of wave.entries()) {
          const next = one.keys.map((name) => (sums.get(name) ?? 0) + one.amount);
          const answer = answers[i];
          if (one.fail) assert.equal(answer?.status, "rejected");
          else if (one.floor && next.some((sum) => sum < 0))
            assert.deepEqual(answer, { status: "fulfilled", value: "refused" });
          else {
            assert.deepEqual(answer, { status: "fulfilled", value: next });
            for (const [j, name] of one.keys.entries()) sums.set(name, next[j] ?? 0);
          }
        }
      }
      for (const [name, sum] of sums) assert.equal(await world.value(prefix + name), sum);
    }),
    { numRuns: 60 },
  );
});
