// Tests taking back what settled a closed account: a pay-out, a write-off, a payment or a correction.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { sumPayments } from "#books/reports/payment-sums.ts";
import type { RowId } from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { postRow } from "#domain/money/postings.ts";
import { canTakeBack } from "#domain/money/take-back.ts";
import type { StatementRow } from "#features/credit/routes/ledger.ts";
import { type ServedBox, signInBrowser, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { movementLabelOf } from "#words/money/movement-label.ts";

const amount = 50_000;
const reason = "SEPA 118";

/** Léa leaves with 5.00 of credit, or of debt. */
async function addLeaver(it: ServedBox, owes = false) {
  const { web } = it;
  const { id } = await must(web, "POST /users", { login: "lea", limited: false });
  if (owes) await must(web, "POST /users/lea/adjustments", { amount: -amount, reason });
  else await must(web, "POST /users/lea/top-ups", { amount, reason });
  await must(web, "DELETE /users/lea");
  return {
    id,
    people: [{ id, amount }],
    statement: async (): Promise<StatementRow[]> => (await must(web, `GET /ledger/statements/${id}`)).rows,
    undo: async (row: StatementRow | undefined, caller = web) =>
      (await ask(caller, "POST /top-ups/reversals", { row: row?.id, users: [id], reason: "Bounced" })).json,
    owed: async (): Promise<number> =>
      (await must(web, "GET /pay-outs")).total - (await must(web, "GET /debts")).total,
  };
}

test("a leaver's pay-out is taken back once, by any operator, and leaves the takings and the export", async (t) => {
  await using it = await startTestApi();
  const before = it.box.world.rows.length;
  const { people, statement, undo, owed } = await addLeaver(it);
  await must(it.web, "POST /pay-outs", { people, reference: reason });
  const [payOut, payment] = await statement();
  assert.deepEqual([payOut?.undoFor, payment?.undoFor], [people[0]?.id, people[0]?.id]);
  assert.deepEqual((await undo(payOut, await signInBrowser(it, "other", ["administrator"]))).failed, []);
  await undo(payOut);
  assert.equal(await owed(), amount);

  const rows = await statement();
  assert.deepEqual(rows.map(movementLabelOf), ["money.pay-out-undone", "money.pay-out", "money.top-up"]);
  assert.deepEqual(
    rows.map(({ undoFor, undone }) => undone ?? undoFor),
    [undefined, true, people[0]?.id],
  );
  assert.equal((await undo(rows[0])).code, "cannot-undo");

  const books = new BooksFile(":memory:");
  t.after(() => books.close());
  books.append(it.box.world.rows.slice(before), { incarnation: "i", revision: 1 });
  assert.deepEqual(sumPayments(books, { from: 0, to: Date.UTC(2100, 0) }).lines, [
    { account: "cash", payments: 1, taken: amount, returned: 0 },
  ]);
  const [paid, back] = it.box.world.rows.filter(isMoneyRow).slice(-2).map(postRow);
  assert.deepEqual([back?.kind, back?.isReversed], ["pay-out", true]);
  assert.deepEqual(
    back?.postings,
    paid?.postings.map((posting) => ({ ...posting, amount: 0 - posting.amount })),
  );
  assert.equal((await must(it.web, "POST /pay-outs", { people, reference: reason })).paid, 1);
});

for (const how of ["written-off", "paid"])
  test(`a leaver's debt that was recorded as ${how} by mistake is owed again`, async () => {
    await using it = await startTestApi();
    const { id, people, statement, undo, owed } = await addLeaver(it, true);
    await ask(it.web, "POST /debts/settlements", { people, how, reason }, "key-of-debt");
    assert.equal(await owed(), 0);
    assert.deepEqual((await undo((await statement())[0])).failed, []);
    assert.equal(await owed(), -amount);
    const again = await must(it.web, "POST /top-ups/reversals", { key: "key-of-debt", users: [id], reason });
    assert.deepEqual([again.done, await owed()], [[], -amount]);
  });

test("a leaver's credit that a correction took by mistake is theirs again", async () => {
  await using it = await startTestApi();
  const { id, statement, undo, owed } = await addLeaver(it);
  await must(it.web, `POST /users/${id}/adjustments`, { amount: -amount, reason: "Never claimed" });
  assert.deepEqual((await undo((await statement())[0])).failed, []);
  assert.equal(await owed(), amount);
});

test("undoing a debtor's payment brings the debt back, and a list's payment is left to the list", async () => {
  await using it = await startTestApi();
  const { id } = await must(it.web, "POST /users", { login: "milo", limited: false });
  const readLast = async (): Promise<StatementRow> =>
    (await must(it.web, "GET /ledger/statements/milo")).rows[0];
  await must(it.web, "POST /users/milo/adjustments", { amount: -20_000, reason });
  await must(it.web, "POST /users/milo/top-ups", { amount, reason });
  await must(it.web, "PATCH /users/milo", { limited: true });
  await must(it.web, "POST /top-ups/reversals", { row: (await readLast()).id, users: [id], reason });
  assert.equal((await readLast()).balance, -20_000);
  assert.deepEqual(it.box.world.breaches(), []);
  const [row] = it.box.world.rows.filter(isMoneyRow).slice(-2);
  const listed = { ...(row ?? assert.fail()), id: `named.0123.${id}.1/0` as RowId };
  assert.equal(canTakeBack(listed, { isLast: true, isClosed: false }), false);
});

test("a pay-out stays once the person is erased, and the refusal says why", async () => {
  await using it = await startTestApi();
  const { id, people, statement, undo, owed } = await addLeaver(it);
  await must(it.web, "POST /pay-outs", { people, reference: reason });
  const [payOut] = await statement();
  await must(it.web, `DELETE /users/${id}/data`);
  assert.match((await undo(payOut)).detail, /erased/);
  assert.equal(await owed(), 0);
});

test("taking back a large pay-out waits for a second administrator", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const large = 400_000;
  const { id } = await must(boss, "POST /users", { login: "lea" });
  await must(boss, "POST /users/lea/top-ups", { amount: large, reason });
  await must(boss, "DELETE /users/lea");
  await must(boss, "POST /pay-outs", { people: [{ id, amount: large }], reference: reason });
  await site.switchOnApprovals();
  const [payOut] = (await must(boss, `GET /ledger/statements/${id}`)).rows;
  const { json } = await ask(boss, "POST /top-ups/reversals", { row: payOut.id, users: [id], reason });
  assert.equal(json.code, "approval-needed");
  assert.equal((await must(it.web, "GET /pay-outs")).total, 0);
  assert.equal(await site.judge(other), undefined);
  assert.equal((await must(it.web, "GET /pay-outs")).total, large);
});
