// Tests that a batch says whether its vouchers are sold, offered or carried over, and how each is booked.
import assert from "node:assert/strict";
import { test } from "node:test";
import { firstDayOfNextSpan, schoolCalendar } from "#domain/calendar.ts";
import { defaultLastDay } from "#domain/money/credit-origin.ts";
import { isMoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

test("a redeemed voucher is recorded as a payment with VAT if sold, free credit if given, or a carried-over balance if imported", async () => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  world.must({
    name: "set-vat",
    by: { kind: "operator", name: "cli" },
    vat: { due: "payment", permille: 200 },
  });
  const run = (...words: string[]) => runQuoinInProcess(["voucher", ...words, "--data", it.data]);
  const make = async (...options: string[]): Promise<string> =>
    (await run("make", "1", "--amount", "2.00", ...options)).stdout.trim();
  await must(
    it.socket,
    "POST /vouchers/file?creditAs=carried-over",
    "Number,Value\nP0409-1945-4833-5750,2.00\n",
  );
  const booked = [];
  for (const code of [await make(), await make("--credit-as", "offered"), "P0409-1945-4833-5750"]) {
    for (const _ of ["first", "repeat"])
      assert.equal((await ask(it.socket, "POST /users/ann/vouchers", { code }, code)).json.amount, 20_000);
    const row = world.rows.findLast(isMoneyRow)!;
    booked.push([movementOfRow(row), row.vat !== undefined, row.grants?.[0]?.next]);
  }
  assert.deepEqual(booked, [
    ["voucher-payment", true, undefined],
    ["grant", false, firstDayOfNextSpan("day", defaultLastDay(world.now, deps.zone, schoolCalendar))],
    ["carry-over", false, undefined],
  ]);
  assert.partialDeepStrictEqual(await must(it.socket, "GET /users/ann"), { own: 90_000, balance: 110_000 });
  assert.match((await run("list")).stdout, /Given/);
  assert.deepEqual(world.breaches(), []);
});
