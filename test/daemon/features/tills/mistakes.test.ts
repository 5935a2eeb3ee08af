// Tests that a mistake at a till, once put right, is in neither the takings, the closings nor the home page's tasks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import type { TillLineView } from "#features/tills/routes.ts";
import { listOpenShortages } from "#features/tills/shortages.ts";
import { type ServedBox, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { fc } from "#test/runner/properties.ts";

const euro = 10_000;
const reason = "Typo";

async function addTill(it: ServedBox, name: string) {
  await must(it.socket, `PUT /tills/${name}`, {});
  const view = async () =>
    (await must(it.socket, "GET /tills")).tills.find((till: { name: string }) => till.name === name);
  const post = (path: string, body: object) => must(it.socket, `POST /tills/${name}/${path}`, body);
  return {
    view,
    post,
    pay: async (amount: number): Promise<string> => {
      await post("payments", { login: "ann", amount });
      return (await view()).receipts[0].id;
    },
    /** The counts, oldest first. */
    counts: async (): Promise<TillLineView[]> =>
      (await must(it.socket, `GET /tills/${name}/lines?closings=true`)).lines
        .filter(({ act }: TillLineView) => act === "counted")
        .reverse(),
    handedOver: (): number =>
      it.box.world.rows
        .flatMap((row) => (row.kind === "till" && row.till.name === name ? row.legs : []))
        .reduce((sum, { account, amount }) => (account === "accountant" ? sum - amount : sum), 0),
  };
}

test("undone and moved payments are neither taken nor refunded, in the takings and the closings of each day", async () => {
  await using it = await startFurnishedApi();
  const { deps, world } = it.box;
  world.now += dayMs;
  const till = await addTill(it, "desk");
  const { id: bea } = await must(it.socket, "POST /users", { login: "bea" });
  const days = [world.now, world.now + dayMs];
  await till.post("opening", { float: 0 });
  await till.post("reversals", { payment: await till.pay(50 * euro) });
  await till.pay(44 * euro);
  const [moved, bounced] = [await till.pay(7.5 * euro), await till.pay(9 * euro)];
  await till.post("count", { cash: 60.5 * euro, left: 0 });
  world.now += dayMs;
  await till.post("opening", { float: 0 });
  await till.post("reversals", { payment: moved, to: "bea", reason });
  await till.post("reversals", { payment: bounced, reason });
  await till.post("count", { cash: 0 });
  const readTakings = () =>
    Promise.all(
      days.map(async (from) =>
        (await deps.books.paymentSums({ from, to: from + dayMs })).lines.map((line) => [
          line.payments,
          line.taken,
          line.returned,
        ]),
      ),
    );
  const readClosings = async () => (await till.counts()).slice(0, 2).map(({ takings }) => takings);
  assert.deepEqual(await readTakings(), [[[2, 51.5 * euro, 0]], []]);
  assert.deepEqual(await readClosings(), [
    { taken: 51.5 * euro, back: 0 },
    { taken: 0, back: 0 },
  ]);

  // The moved payment is undone on its line in the statement.
  await till.post("opening", { float: 0 });
  const [{ id: row }] = (await must(it.socket, "GET /ledger/statements/bea")).rows;
  await must(it.socket, "POST /top-ups/reversals", { row, users: [bea], reason });
  assert.deepEqual(await readTakings(), [[[1, 44 * euro, 0]], []]);
  assert.deepEqual((await readClosings())[0], { taken: 44 * euro, back: 0 });
  assert.deepEqual(it.box.world.breaches(), []);
});

test("a count of 500.00 for 50.00 is corrected by an administrator, again if need be, and raises no false task", async () => {
  await using it = await startFurnishedApi();
  const till = await addTill(it, "desk");
  const carl = await signInBrowser(it, "carl", ["cashier"]);
  await till.post("opening", { float: 0 });
  const payment = await till.pay(50 * euro);
  await till.post("count", { cash: 500 * euro });
  await till.post("opening", { float: 50 * euro });
  const missing = () => listOpenShortages(it.box.deps).map((each) => each.missing);
  assert.deepEqual(missing(), [450 * euro]);
  const body = { corrects: (await till.counts())[0]?.id, cash: 50 * euro, reason };
  const refusalOf = async (change: object, caller = it.socket) =>
    (await ask(caller, "POST /tills/desk/count", { ...body, ...change })).status;
  assert.equal(await refusalOf({}, carl), 403);
  for (const change of [{ corrects: payment }, { reason: undefined }, { left: 60 * euro }, { card: -1 }])
    assert.equal(await refusalOf(change), 400);
  await till.post("count", { ...body, cash: 5 * euro });
  await till.post("count", { ...body, cash: 60 * euro });
  assert.deepEqual(missing(), [10 * euro]);
  for (const _click of [1, 2]) await till.post("count", body);
  const { held, open } = await till.view();
  assert.deepEqual([(await till.counts())[0]?.difference, missing(), held.cash], [0, [], 50 * euro]);
  assert.ok(open);
  assert.deepEqual(it.box.world.breaches(), []);
});

test("a corrected count leaves a till as a right count would have", async () => {
  await using it = await startFurnishedApi();
  const amount = fc.integer({ min: 1, max: 60 }).map((n) => n * euro);
  const story = fc.record({
    paid: amount,
    right: fc.tuple(amount, amount, fc.constantFrom(0, euro)),
    wrong: fc.tuple(amount, amount, fc.constantFrom(0, euro)),
    wrongAgain: fc.tuple(amount, amount, fc.constantFrom(0, euro)),
    daysLater: fc.nat(2),
  });
  let serial = 0;
  const agrees = fc.asyncProperty(story, async ({ paid, right, wrong, wrongAgain, daysLater }) => {
    const toCount = ([left, deposit, cheque]: typeof right) => ({ cash: left + deposit, left, cheque });
    const live = async (typed: typeof right, ...corrections: (typeof right)[]) => {
      const till = await addTill(it, `desk${serial++}`);
      await till.post("opening", { float: 10 * euro });
      await till.pay(paid);
      await till.post("count", toCount(typed));
      for (let day = 0; day < daysLater; day++) {
        await till.post("opening", { float: right[0] });
        await till.post("count", { cash: right[0] });
      }
      for (const each of corrections)
        await till.post("count", { ...toCount(each), corrects: (await till.counts())[0]?.id, reason });
      const differences = (await till.counts()).map(({ difference }) => difference);
      return [(await till.view()).held, till.handedOver(), differences];
    };
    assert.deepEqual(await live(wrong, wrongAgain, right), await live(right));
  });
  await fc.assert(agrees, { numRuns: 8 });
});
