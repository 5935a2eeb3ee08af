// Tests that a voucher redeemed at two boxes of a real cluster at once credits only one user, once.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProblemAnswer } from "#cli/client.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { fetchUser } from "../support/hall.ts";

test("ten vouchers, each redeemed at two boxes at once, are each credited once", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async () => {
  await using boxes = await startBoxes(isSweep ? 3 : ["hosted", "hosted"]);
  const last = boxes.all.length - 1;
  await formCluster(boxes, boxes.all.length);
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE01" });
  await addPerson(boxes.at(0), { login: "hugo", name: "Hugo", card: "C0FFEE02" });
  const amount = 20_000;
  const { codes } = await boxes
    .at(0)
    .client.call("POST /api/v1/vouchers", { body: { title: "Prix", amount, count: 10 } });
  await untilEqualInCluster(
    "the cards at the last box",
    async () => (await boxes.at(last).client.call("GET /api/v1/vouchers", {})).batches[0]?.count,
    10,
  );
  const redeem = (i: number, login: string, code: string): Promise<boolean> =>
    boxes
      .at(i)
      .client.call("POST /api/v1/users/{login}/vouchers", {
        params: { login },
        once: `${login}-${code}`,
        body: { code },
      })
      .then(
        () => true,
        (error: ProblemAnswer) => {
          assert.equal(error.problem.code, "voucher-used");
          return false;
        },
      );
  const answers = await Promise.all(
    codes.map((code) => Promise.all([redeem(last - 1, "amelie", code), redeem(last, "hugo", code)])),
  );
  assert.deepEqual(
    answers.map((pair) => pair.filter(Boolean).length),
    codes.map(() => 1),
  );
  const paid = async (i: number): Promise<number> =>
    (await fetchUser(boxes.at(i), "amelie")).balance +
    (await fetchUser(boxes.at(i), "hugo")).balance -
    2 * 50_000;
  for (const i of boxes.all.keys())
    await untilEqualInCluster(`the credit at box ${i + 1}`, () => paid(i), 10 * amount);
  assert.equal((await boxes.at(1).client.call("GET /api/v1/ledger/verification", {})).ok, true);
});
