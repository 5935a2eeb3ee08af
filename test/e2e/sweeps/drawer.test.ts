// Tests real boxes that come back after months or years, under a moved clock. That clock does not reach etcd,
// which therefore never sees a certificate expire here; `short-certificates.test.ts` shows that side.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { needs } from "../../setup/tools.ts";
import { addPerson } from "../box-process.ts";
import { formCluster, startBoxes, until } from "../boxes.ts";
import {
  assertBookedOnce,
  dayS,
  payIn,
  putAwayWithPayments,
  startAgain,
  stopBoxes,
  waitUntilBack,
} from "../drawer.ts";
import { createJumpingClock } from "../jumping-clock.ts";

const options = { skip: needs("etcd", "faketime"), timeout: 600_000 };

/** Forms a cluster in which Amélie has five euros. */
async function startSchool(t: TestContext, count: number, voters: number) {
  const clock = await createJumpingClock(t);
  const boxes = await startBoxes(count, [], clock.env);
  t.after(() => boxes[Symbol.asyncDispose]());
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, voters);
  return { clock, boxes };
}

test(
  "an observer comes back after 400 days, to an only voter that was off as long, and its journal is booked once",
  options,
  async (t) => {
    const { clock, boxes } = await startSchool(t, 2, 1);
    await putAwayWithPayments(boxes, 1, [0], [10_000]);
    await clock.shift(400 * dayS);
    await startAgain(boxes, 0);
    await waitUntilBack(boxes, 0, 50_000);
    await until(() => payIn(boxes.at(0), 1_000, "meanwhile"), "the voter takes money");
    await startAgain(boxes, 1);
    for (const i of [1, 0]) await waitUntilBack(boxes, i, 61_000);
    for (const i of [0, 1]) await assertBookedOnce(boxes.at(i), [10_000]);
  },
);

test(
  "three voters that were all off for two years keep their votes; one that is off alone returns as an observer",
  options,
  async (t) => {
    const { clock, boxes } = await startSchool(t, 3, 3);
    await stopBoxes(boxes, 0, 1, 2);
    await clock.shift(730 * dayS);
    for (const i of [0, 1]) await startAgain(boxes, i);
    await until(() => payIn(boxes.at(0), 1_000, "reopened"), "two voters take money");
    for (const i of [0, 1]) await waitUntilBack(boxes, i, 51_000);
    await startAgain(boxes, 2);
    await waitUntilBack(boxes, 2, 51_000);
    assert.equal((await boxes.view(2)).role, "voter");

    await putAwayWithPayments(boxes, 2, [0, 1], [10_000]);
    await clock.shift(250 * dayS);
    await startAgain(boxes, 0, 1);
    for (const i of [0, 1])
      await until(async () => /certificate of this box was renewed/.test(boxes.at(i).log()), "it renews");
    await clock.forward(boxes.at(0), 130 * dayS);
    await startAgain(boxes, 2);
    for (const i of [2, 0]) await waitUntilBack(boxes, i, 61_000);
    assert.equal((await boxes.view(2)).role, "observer");
    await assertBookedOnce(boxes.at(2), [10_000]);
    await boxes.at(0).quoin("cluster", "promote", "box3");
    await boxes.waitForView(0, ({ mayFail }) => mayFail === 1, "three vote again");
  },
);
