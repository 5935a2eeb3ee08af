// Helpers for the tests in which a box is switched off for a long time and then comes back.

import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { money } from "#domain/money/money.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { addPerson, type TestBox } from "../box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../boxes.ts";
import { fetchUser } from "../hall.ts";
import { createJumpingClock } from "../jumping-clock.ts";

export const dayS = 24 * 60 * 60;

/** Forms a cluster under a clock that the test moves. Amélie has five euros there. */
export async function startSchool(t: TestContext, count: number, voters: number) {
  const clock = await createJumpingClock(t);
  const boxes = await startBoxes(count, [], clock.env);
  t.after(() => boxes[Symbol.asyncDispose]());
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, voters);
  return { clock, boxes };
}

/** Waits until the box has a finding with this code, and returns its sentence. */
export const waitForFinding = (box: TestBox, code: string): Promise<string> =>
  until(async () => {
    const { findings } = await box.client.call("GET /api/v1/findings", {});
    return findings.find((finding) => finding.code === code)?.sentence;
  }, `the finding ${code}`);

/** Pays `amount` in for Amélie. The same `key` makes the same payment. */
export const payIn = (box: TestBox, amount: number, key: string): Promise<unknown> =>
  box.client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: "amelie" },
    once: `payment-${key}`,
    body: { amount: money(amount), reason: key },
  });

export async function stopBoxes(boxes: Boxes, ...which: readonly number[]): Promise<void> {
  await Promise.all(which.map((i) => boxes.at(i).stop()));
}

export async function startAgain(boxes: Boxes, ...which: readonly number[]): Promise<void> {
  await Promise.all(which.map((i) => boxes.restart(i)));
}

/**
 * Leaves box `i` switched off with payments in its journal that the cluster has not booked. The boxes
 * `others` are stopped meanwhile, and stay stopped.
 */
export async function putAwayWithPayments(
  boxes: Boxes,
  i: number,
  others: readonly number[],
  amounts: readonly number[],
): Promise<void> {
  await until(async () => (await fetchUser(boxes.at(i))).balance > 0, "the box knows Amélie");
  await stopBoxes(boxes, ...others);
  await boxes.waitForView(i, ({ linked }) => !linked, "it is cut off");
  for (const amount of amounts)
    await until(() => payIn(boxes.at(i), amount, `cut-off-${amount}`), "it is paid");
  await stopBoxes(boxes, i);
}

/** Waits until box `i` is connected, has nothing left in its journal, and shows Amélie's balance. */
export async function waitUntilBack(boxes: Boxes, i: number, balance: number): Promise<void> {
  await boxes.waitForView(
    i,
    ({ linked, boxes: all }) => linked && all.some(({ here, undrained }) => here && undrained === 0),
    "it is back",
  );
  await untilEqualInCluster(
    `box ${i + 1} shows ${balance}`,
    async () => (await fetchUser(boxes.at(i))).balance,
    balance,
  );
}

/** Checks that the ledger of `box` verifies and has exactly one row for each of these payments. */
export async function assertBookedOnce(box: TestBox, amounts: readonly number[]): Promise<void> {
  for (const amount of amounts) {
    const found = await until(async () => {
      const rows = (await box.rows()).filter(
        (row) => row.kind === "top-up" && row.reason === `cut-off-${amount}`,
      );
      return rows.length > 0 && rows;
    }, `the payment of ${amount} is in the ledger`);
    assert.equal(found.length, 1);
  }
  await box.quoin("ledger", "verify");
}
