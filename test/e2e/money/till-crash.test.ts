// Tests killing a till's box during payments: each payment counts once however often it is sent, and receipt
// numbers have no gap.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { systemClock } from "#runtime/clock.ts";
import { addPerson, type BoxProcess, removeDirectory, startBoxProcess } from "../support/box-process.ts";

const till = "hall";
const rounds = 4;
const paymentsEach = 6;
const amount = money(10_000);

test("till payments resent after the box was killed are each credited once, with no gap in the receipt numbers", async (t) => {
  let box: BoxProcess = await startBoxProcess();
  const { data } = box;
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  await addPerson(box, { login: "amelie", name: "Amélie", card: "25F512BA" });
  const { balance: before } = await box.client.call("GET /api/v1/users/{login}", {
    params: { login: "amelie" },
  });
  await box.client.call("PUT /api/v1/tills/{till}", {
    params: { till },
    body: { title: "Hall", mostHeld: 10_000_000 },
  });
  await box.client.call("POST /api/v1/tills/{till}/opening", {
    params: { till },
    once: "open-the-till",
    body: { float: money(0) },
  });
  const pay = (n: number) =>
    box.client.call("POST /api/v1/tills/{till}/payments", {
      params: { till },
      once: `payment-at-the-till-${n}`,
      body: { login: "amelie", amount },
    });
  const receipts = new Set<string>();
  for (let round = 0; round < rounds; round++) {
    const numbers = Array.from({ length: paymentsEach }, (_, i) => round * paymentsEach + i);
    const sent = Promise.allSettled(numbers.map(pay));
    await systemClock.sleep(round * 7);
    await box.kill();
    await sent;
    box = await startBoxProcess({ data });
    for (const answer of await Promise.all(numbers.map(pay))) receipts.add(answer.receipt);
  }
  const all = rounds * paymentsEach;
  const { balance } = await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } });
  assert.equal(balance - before, all * amount);
  assert.deepEqual(
    [...receipts].map((receipt) => Number(receipt.split("-").at(-1))).sort((a, b) => a - b),
    Array.from({ length: all }, (_, i) => i + 1),
  );
  assert.equal((await box.quoin("ledger", "verify"))["ok"], true);
});
