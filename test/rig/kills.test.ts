// Tests how an outage is measured. The outage ends only when a box that is connected to the cluster answers a
// request that was sent after the leader was killed.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Movement } from "./history.ts";
import { measureOutage } from "./kills.ts";

const buildMovement = (
  beganAt: number,
  ...responses: Omit<Movement["reported"][number], "balance">[]
): Movement => ({
  kind: "top-up",
  id: `act-${beganAt}-of-rig`,
  login: "ann",
  amount: 100,
  beganAt,
  endedAt: Number.POSITIVE_INFINITY,
  outcome: "done",
  boxes: [],
  reported: responses.map((answer) => ({ ...answer, balance: 100 })),
});

test("cluster failover time is measured until another box answers a request sent after the leader was killed", () => {
  const before = buildMovement(900, { box: "box2", at: 1_010 });
  const byTheDead = buildMovement(1_000, { box: "box1", at: 1_020 });
  const alone = buildMovement(1_100, { box: "box2", at: 1_900, alone: true });
  assert.equal(measureOutage([before, byTheDead, alone], "box1", 1_000), undefined);
  const late = buildMovement(1_200, { box: "box3", at: 4_000 });
  const early = buildMovement(2_500, { box: "box2", at: 2_600 });
  assert.equal(measureOutage([before, byTheDead, alone, late, early], "box1", 1_000), 1_600);
});
