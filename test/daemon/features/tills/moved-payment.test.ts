// Tests that cash which went to the wrong pupil moves to the right one in one act.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openBooks } from "#books/index.ts";
import { TillReview } from "#books/reviews/till-review.ts";
import { type RowId, type TillName, takeBackCommandId, type UserId } from "#domain/ids.ts";
import { isPosted, type Row } from "#domain/money/ledger.ts";
import { ReceiptNumbers } from "#outages/receipt-numbers.ts";
import type { OutboxRow } from "#state/storage/keys.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { openJournalFiles } from "#test/daemon/outages/journals.ts";

const till = "desk" as TillName;

/** The cashier Carl has given Bea the 10.00 that were Ann's, and Bea has spent 0.40 of them. */
async function startAfterMistake() {
  const it = await startFurnishedApi();
  await must(it.socket, "PUT /tills/desk", {});
  await must(it.socket, "POST /users", { login: "bea" });
  const carl = await signInBrowser(it, "carl", ["cashier"]);
  await must(carl, "POST /tills/desk/opening", { float: 0 });
  await must(carl, "POST /tills/desk/payments", { login: "bea", amount: 100_000 });
  await must(it.socket, "POST /users/bea/adjustments", { amount: -4_000, reason: "prints" });
  const payment: string = (await must(carl, "GET /tills")).tills[0].receipts[0].id;
  const listBalances = () =>
    Promise.all(["ann", "bea"].map(async (login) => (await must(it.socket, `GET /users/${login}`)).balance));
  return { it, carl, payment, listBalances, [Symbol.asyncDispose]: it[Symbol.asyncDispose] };
}

test("a cashier moves cash that is partly spent, once, and the drawer's count has no difference", async (t) => {
  await using site = await startAfterMistake();
  const { it, carl, payment, listBalances } = site;
  const reverse = (to?: string) => ask(carl, "POST /tills/desk/reversals", { payment, to });
  assert.equal((await reverse()).json.code, "account-limit-reached");
  assert.equal((await reverse("bea")).json.code, "bad-input");
  assert.deepEqual((await reverse("ann")).json, { receipt: "desk-3", balance: -4_000 });
  assert.deepEqual((await reverse("ann")).json, { receipt: "desk-3", balance: -4_000 });
  assert.equal((await reverse("carl")).json.code, "command-conflict");
  assert.deepEqual(await listBalances(), [150_000, -4_000]);
  await must(carl, "POST /tills/desk/count", { cash: 100_000, left: 0 });
  const [count] = (await must(carl, "GET /tills/desk/lines?closings=true")).lines;
  assert.deepEqual([count.difference, count.counted.taken - count.undone], [0, 100_000]);
  assert.deepEqual(it.box.world.breaches(), []);

  const rows = it.box.world.rows.map((each) => {
    const { index: _index, ...row } = each as OutboxRow;
    return row as Row;
  });
  const review = new TillReview();
  for (const [seq, row] of rows.filter(isPosted).entries()) if (row.till) review.add(seq, row, row.till);
  assert.deepEqual(review.mistakes, []);
  const folder = mkdtempSync(join(tmpdir(), "quoin-moved-"));
  const books = openBooks(join(folder, "books.sqlite"), { salts: true });
  t.after(() => books.close());
  t.after(() => rmSync(folder, { recursive: true }));
  books.file.append(rows, { incarnation: "i", revision: 1 });
  assert.deepEqual(books.tillReversals(till), [{ paidLine: 2, line: 4, countsAt: 4, amount: 100_000 }]);
});

test("a cashier cannot take spent cash out of the drawer by moving it first", async () => {
  await using site = await startAfterMistake();
  const { it, carl, payment } = site;
  await must(carl, "POST /tills/desk/reversals", { payment, to: "ann" });
  const moved = it.box.world.rows.find(({ id }) => id.startsWith("moved."))?.id;
  const reversal = await ask(carl, "POST /tills/desk/reversals", { payment: moved });
  assert.equal(reversal.json.code, "account-authorization-failed");
  await must(it.socket, "POST /tills/desk/reversals", { payment: moved });
});

test("after the count an administrator moves the payment, and the empty drawer stays empty", async () => {
  await using site = await startAfterMistake();
  const { it, carl, payment, listBalances } = site;
  await must(carl, "POST /tills/desk/count", { cash: 100_000, left: 0 });
  await must(carl, "POST /tills/desk/opening", { float: 0 });
  const move = { payment, to: "ann", reason: "It was Ann's money" };
  assert.equal((await ask(carl, "POST /tills/desk/reversals", move)).json.code, "receipt-counted");
  await must(it.socket, "POST /tills/desk/reversals", move);
  assert.deepEqual(await listBalances(), [150_000, -4_000]);
  assert.equal((await must(it.socket, "GET /tills")).tills[0].held.cash, 0);
});

test("a move whose answer is lost keeps both its receipt numbers, and its retry gets the same", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "quoin-moved-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const numbers = await ReceiptNumbers.open(await openJournalFiles(folder));
  const sent: unknown[] = [];
  const sendLost = (payment: RowId, to: UserId) =>
    assert.rejects(
      numbers.sendNumbered({
        command: {
          name: "take-back",
          by: { kind: "operator", name: "cli" },
          id: takeBackCommandId(payment),
          till,
          payment,
          to,
        },
        till,
        lastKnown: () => 1,
        isInDoubt: () => true,
        send: async (command) => {
          sent.push("after" in command && command.after);
          throw new Error("no answer");
        },
      }),
    );
  for (const payment of ["p/0", "p/0", "q/0"]) await sendLost(payment as RowId, "u-ann" as UserId);
  assert.deepEqual(sent, [1, 1, 3]);
});
