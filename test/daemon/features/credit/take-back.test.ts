// Tests taking back a gift, a payment or a correction on its own line, and the checks that prevent such mistakes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readTimeline } from "#books/searches/timeline.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { dayMs } from "#domain/time-units.ts";
import type { StatementRow } from "#features/credit/routes/ledger.ts";
import { startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { readFromLedger } from "#test/fakes/api/api-books.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { createSteppingClock } from "#test/fakes/clock.ts";

const reason = "Desk";

/** Pia has paid in 11.20. */
async function startWithPia() {
  const clock = createSteppingClock();
  let skipped = 0;
  const it = await startTestApi(undefined, fakeBox({ ...clock, now: () => clock.now() + skipped }));
  const { socket } = it;
  const { id } = await must(socket, "POST /users", { login: "pia" });
  const book = (what: string, amount: number, more = {}, key?: string) =>
    ask(socket, `POST /users/pia/${what}`, { amount, reason, ...more }, key);
  await book("top-ups", 112_000, {}, "key-of-payment");
  const statement = async (): Promise<StatementRow[]> =>
    (await must(socket, "GET /ledger/statements/pia")).rows;
  return {
    it,
    id,
    book,
    skip: (ms: number) => {
      skipped += ms;
      it.box.world.now += ms;
    },
    statement,
    rowOf: async (amount: number) =>
      (await statement()).findLast((row) => row.amount === amount) ?? assert.fail(),
    undo: async ({ id: row }: StatementRow) =>
      (await ask(socket, "POST /top-ups/reversals", { row, users: [id], reason })).json,
    pockets: async (): Promise<number[]> => {
      const { balance, own, debt = 0 } = await must(socket, "GET /users/pia");
      return [own - debt, balance - own + debt];
    },
    [Symbol.asyncDispose]: it[Symbol.asyncDispose],
  };
}

test("a gift is taken back after later entries, once, and leaves the person's own money", async () => {
  await using pia = await startWithPia();
  const { until } = (await pia.book("grants", 200_000)).json;
  await must(pia.it.socket, "POST /gifts/reversals", { users: [pia.id], amount: 30_000, until, reason });
  await pia.book("top-ups", 10_000);
  const gift = await pia.rowOf(200_000);
  assert.deepEqual(gift.undo, { own: 0, free: -170_000, spentOwn: 0, spentFree: 30_000 });
  for (const _click of [1, 2])
    assert.deepEqual(await pia.undo(gift), { done: [pia.id], failed: [], spent: 30_000 });
  assert.deepEqual(await pia.pockets(), [122_000, 0]);
  assert.equal((await pia.rowOf(200_000)).undone, true);
});

test("a gift of which nothing is left is not offered for an undo, and the refusal says why", async () => {
  await using pia = await startWithPia();
  await pia.book("grants", 20_000);
  pia.skip(400 * dayMs);
  const gift = await pia.rowOf(20_000);
  assert.equal(gift.undoFor, undefined);
  assert.match((await pia.undo(gift)).detail, /spent or has ended/);
});

for (const holder of ["pia", "heir"])
  test(`a gift that was corrected is taken from ${holder} only after that correction is undone`, async () => {
    await using pia = await startWithPia();
    const { socket } = pia.it;
    await pia.book("grants", 200_000, {}, "key-of-gift");
    await pia.book("adjustments", -180_000);
    const [gift, correction] = [await pia.rowOf(200_000), await pia.rowOf(-180_000)];
    if (holder === "heir") {
      await must(socket, "POST /users", { login: holder });
      await must(socket, "POST /users/pia/join", { into: holder });
    }
    assert.match((await pia.undo(gift)).detail, /Undo that correction first/);
    const byKey = { key: "key-of-gift", users: [pia.id], reason };
    assert.deepEqual((await must(socket, "POST /top-ups/reversals", byKey)).done, []);
    for (const row of [correction, gift])
      assert.deepEqual(await pia.undo(row), { done: [pia.id], failed: [] });
    const { own, balance } = await must(socket, `GET /users/${holder}`);
    assert.deepEqual([own, balance], [112_000, 112_000]);
  });

test("what was undone by its request's key, or by its amount, is not taken back again", async () => {
  await using pia = await startWithPia();
  const { socket } = pia.it;
  await pia.book("grants", 50_000);
  const { until } = (await pia.book("grants", 20_000)).json;
  await pia.book("adjustments", 5_000, {}, "key-of-correction");
  await must(socket, "POST /gifts/reversals", { users: [pia.id], amount: 20_000, until, reason });
  for (const key of ["key-of-payment", "key-of-correction"])
    await must(socket, "POST /top-ups/reversals", { key, users: [pia.id], reason });
  for (const amount of [112_000, 20_000, 5_000]) {
    const row = await pia.rowOf(amount);
    assert.deepEqual([row.undone, row.undoFor], [true, undefined]);
    assert.match((await pia.undo(row)).detail, /already been undone/);
  }
  assert.deepEqual(await pia.pockets(), [0, 50_000]);
});

for (const request of ["POST /users/pia/grants", "POST /gifts"])
  for (const first of ["line", "key"])
    test(`a gift by ${request} is taken back once, first by its ${first}, and its twin stays`, async () => {
      await using pia = await startWithPia();
      const { socket } = pia.it;
      const [key, users] = ["key-of-gift", [pia.id]];
      const to = request === "POST /gifts" ? { to: { users } } : {};
      await ask(socket, request, { ...to, amount: 20_000, reason }, key);
      const gift = await pia.rowOf(20_000);
      await pia.book("grants", 20_000);
      const byLine = () => pia.undo(gift);
      const byKey = () => must(socket, "POST /top-ups/reversals", { key, users, reason });
      const [undo, undoAgain] = first === "line" ? [byLine, byKey] : [byKey, byLine];
      assert.deepEqual(await undo(), { done: users, failed: [] });
      assert.match(JSON.stringify(await undoAgain()), /already been undone/);
      await undo();
      assert.deepEqual(await pia.pockets(), [112_000, 20_000]);
      const undone = (await pia.statement()).filter((row) => row.undone);
      assert.deepEqual(
        undone.map(({ id }) => id),
        [gift.id],
      );
    });

test("a correction takes the money that it names, and its undo returns each part to its pocket", async () => {
  await using pia = await startWithPia();
  await pia.book("grants", 200_000);
  assert.equal((await pia.book("adjustments", -210_000, { pocket: "free" })).json.code, "bad-input");
  assert.equal(
    (await pia.book("adjustments", -120_000, { pocket: "own" })).json.code,
    "account-limit-reached",
  );
  assert.equal((await pia.book("adjustments", 10_000, { pocket: "free" })).json.code, "bad-input");
  await pia.book("adjustments", -180_000);
  assert.deepEqual(await pia.pockets(), [0, 132_000]);
  await pia.book("top-ups", 10_000);
  await pia.undo(await pia.rowOf(-180_000));
  assert.deepEqual(await pia.pockets(), [122_000, 200_000]);
  await pia.book("adjustments", 130_000);
  assert.deepEqual(await pia.pockets(), [252_000, 200_000]);
});

test("undoing a correction whose debt was written off reverses the write-off", async () => {
  await using pia = await startWithPia();
  const { socket } = pia.it;
  await must(socket, "PATCH /users/pia", { limited: false });
  await pia.book("adjustments", -200_000);
  const people = [{ id: pia.id, amount: 88_000 }];
  await must(socket, "POST /debts/settlements", { people, how: "written-off", reason });
  await pia.undo(await pia.rowOf(-200_000));
  assert.deepEqual(await pia.pockets(), [112_000, 0]);
  assert.deepEqual(pia.it.box.world.breaches(), []);
});

test("a gift to an account that was joined since is taken from its heir, whose history hides the joining", async () => {
  await using pia = await startWithPia();
  const { socket } = pia.it;
  await pia.book("grants", 20_000);
  const gift = await pia.rowOf(20_000);
  const { id: user } = await must(socket, "POST /users", { login: "pia2" });
  await must(socket, "POST /users/pia/join", { into: "pia2" });
  const history = readFromLedger(pia.it.box.world, (books) =>
    readTimeline(books, { user, joined: [pia.id], limit: 9 }),
  );
  assert.deepEqual(
    history.map(({ row }) => isMoneyRow(row) && row.legs[0]?.amount),
    [20_000, 112_000],
  );
  assert.deepEqual((await pia.undo(gift)).done, [pia.id]);
  const { own, balance } = await must(socket, "GET /users/pia2");
  assert.deepEqual([own, balance], [112_000, 112_000]);
});

test("a person's history shows that free credit has ended before anybody reads the statement", async () => {
  await using pia = await startWithPia();
  const { socket } = pia.it;
  await pia.book("grants", 20_000);
  pia.skip(400 * dayMs);
  const [latest] = (await must(socket, "GET /users/pia/timeline")).entries;
  assert.deepEqual([latest.amount, latest.sentence], [-20_000, "Free credit ended"]);
});

test("a payment or a gift of less than a cent is refused, unless it settles a debt", async () => {
  await using pia = await startWithPia();
  const { socket } = pia.it;
  await must(socket, "PUT /tills/desk", {});
  await must(socket, "POST /tills/desk/opening", { float: 0 });
  const users = [pia.id];
  const sentences = [
    (await pia.book("top-ups", 5)).json.detail,
    (await pia.book("grants", 5)).json.detail,
    (await ask(socket, "POST /tills/desk/payments", { login: "pia", amount: 5 })).json.detail,
    (await ask(socket, "POST /gifts", { to: { users }, amount: 5, reason })).json.detail,
    (await must(socket, "POST /users/acts", { users, what: { act: "top-up", amount: 5, reason } })).failed[0]
      .sentence,
  ];
  for (const sentence of sentences) assert.match(sentence, /0\.01 at least.*ten-thousandths/);
  await must(socket, "PATCH /users/pia", { limited: false });
  await pia.book("adjustments", -112_005);
  for (const _try of [1, 2])
    assert.deepEqual((await pia.book("top-ups", 5, {}, "key-of-debt")).json, { balance: 0 });
});
