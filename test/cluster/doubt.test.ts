// Tests the command executor when it cannot tell whether a commit succeeded. It may retry, find out the
// outcome, or report that the outcome is unknown, but it must never run a command twice.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { AmbiguousOutcome, StoreUnavailable } from "#cluster/index.ts";
import { addCommand, setUpCounterStore } from "./counter-executor.ts";

const world = setUpCounterStore();

describe("commits with an unknown outcome", () => {
  test("a database commit whose acknowledgement was lost is detected and applied only once", async () => {
    const on = world.intercepted(async (commit, _, nth) => {
      const answer = await commit();
      if (nth === 1) throw new AmbiguousOutcome("the line dropped");
      return answer;
    });
    assert.deepEqual(await world.executorOn(on).propose(addCommand("a", 5)), [5]);
    assert.equal(await world.value("a"), 5);
    assert.equal(on.commits.length, 2);
  });

  test("a database commit that was lost is retried with the same conditions and applied once", async () => {
    const on = world.intercepted((commit, _, nth) =>
      nth === 1 ? Promise.reject(new AmbiguousOutcome("the line dropped")) : commit(),
    );
    assert.deepEqual(await world.executorOn(on).propose(addCommand("a", 5)), [5]);
    assert.equal(await world.value("a"), 5);
    assert.deepEqual(on.commits[1]?.compares, on.commits[0]?.compares);
  });

  test("if a database commit gets no reply and another writer then changes the key, it fails as uncertain and is not retried", async () => {
    const on = world.intercepted(async (commit, _, nth) => {
      if (nth > 1) return commit();
      await world.store.commit({ compares: [], writes: [{ key: "a", value: "3" }] });
      throw new AmbiguousOutcome("the line dropped");
    });
    await assert.rejects(world.executorOn(on).propose(addCommand("a", 5)), AmbiguousOutcome);
    assert.equal(await world.value("a"), 3);
  });

  test("a database commit whose outcome stays unknown is reported, and the next command succeeds", async () => {
    const on = world.intercepted((commit, _, nth) =>
      nth <= 3 ? Promise.reject(new AmbiguousOutcome("the line dropped")) : commit(),
    );
    const executor = world.executorOn(on);
    await assert.rejects(executor.propose(addCommand("a", 5)), AmbiguousOutcome);
    assert.deepEqual(await executor.propose(addCommand("a", 1)), [1]);
  });

  test("a commit during a leader election is retried and applied once", async () => {
    let pauses = 0;
    const on = world.intercepted(async (commit, _, nth) => {
      if (nth === 1) {
        await commit();
        throw new AmbiguousOutcome("who led is gone");
      }
      if (nth < 6) throw new StoreUnavailable("nobody leads");
      return commit();
    });
    const executor = world.executorOn(on, undefined, { pause: async () => void pauses++ });
    assert.deepEqual(await executor.propose(addCommand("a", 5)), [5]);
    assert.equal(await world.value("a"), 5);
    assert.equal(pauses, 4);
  });

  test("a commit's outcome is reported as unknown if no leader is ever elected", async () => {
    const on = world.intercepted(async (commit, _, nth) => {
      if (nth === 1) throw new AmbiguousOutcome("who led is gone");
      if (nth < 100) throw new StoreUnavailable("nobody leads");
      return commit();
    });
    await assert.rejects(
      world.executorOn(on, undefined, { pause: async () => undefined }).propose(addCommand("a", 5)),
      AmbiguousOutcome,
    );
    assert.equal(await world.value("a"), 0);
  });

  test("a database outage fails every command of the current batch, and the next batch succeeds", async () => {
    const on = world.intercepted((commit, _, nth) =>
      nth === 1 ? Promise.reject(new StoreUnavailable("away")) : commit(),
    );
    const executor = world.executorOn(on);
    const answers = await Promise.allSettled([
      executor.propose(addCommand("a")),
      executor.propose(addCommand("b")),
    ]);
    for (const answer of answers)
      assert.ok(answer.status === "rejected" && answer.reason instanceof StoreUnavailable);
    assert.deepEqual(await executor.propose(addCommand("a")), [1]);
  });
});
