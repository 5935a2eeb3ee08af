// Tests lists of vouchers. Each voucher card has its own value and expiry date. A row of the list that cannot
// be read is refused and reported.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readVoucherList, type VoucherChoices } from "#features/vouchers/voucher-list.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const code = (n: number): string => `P0409-1945-4833-5750-${4450 + n}`;

async function read(lines: readonly string[], choices: Partial<VoucherChoices> = {}) {
  const rows = lines.map((line, i) => ({ row: i + 1, cells: line.split(";") }));
  const { cards, refused } = await readVoucherList(rows, {
    currency: "EUR",
    today: "2027-01-10",
    isFrench: false,
    ...choices,
  });
  return {
    cards: cards.map(({ amount, ends }) => `${amount / 10_000} ${ends ?? "for ever"}`),
    refused: refused.map(({ row, why }) => `${row} ${why}`),
  };
}

test("the voucher import does not mistake a serial number for a value, or an issue date for an expiry", async () => {
  const { cards, refused } = await read([
    "Cards of the library",
    "No;Batch;Created;Card Number;Value;Valid till;Status",
    `1;2026;2026-09-01;${code(1)};5.00;2027-06-30;unused`,
    `2;2026;2026-09-01;${code(2)};500.00;;`,
    `3;2026;2026-09-01;${code(3)};5.00;2027-06-30;Used`,
    `4;2026;2026-09-01;${code(4)};5.00;2027-06-30;lost?`,
    `5;2026;2026-09-01;${code(5)};5.00;2027-02-30;`,
    `6;2026;2026-09-01;${code(6)};5.00;2027-01-09;`,
    `7;2026;2026-09-01;${code(7)};1,000;;`,
    `8;2026;2026-09-01;${code(8)};0;;`,
    "9;2026;2026-09-01;4.56E+15;5;;",
    "10;2026;2026-09-01;1234;5;;",
    "Total;;;;1535.00;;",
  ]);
  assert.deepEqual(cards, ["5 2027-06-30", "500 for ever"]);
  const reasons = [
    "spent",
    "bad-answer",
    "bad-day",
    "ended",
    "bad-credit",
    "no-value",
    "shortened",
    "bad-code",
    "total",
  ];
  assert.deepEqual(
    refused,
    reasons.map((why, i) => `${i + 5} ${why}`),
  );
});

test("a voucher listed twice is imported once, or not at all if its rows disagree", async () => {
  const lines = [
    "code;value",
    `${code(1)};5`,
    `${code(1).replaceAll("-", "")};5`,
    `${code(2)};5`,
    `${code(2)};50`,
  ];
  assert.deepEqual(await read(lines), {
    cards: ["5 for ever"],
    refused: ["3 card-twice", "4 card-twice", "5 card-twice"],
  });
});

test("the voucher import infers the order of day and month from the list or asks, and never guesses", async () => {
  const unclear = ["code;value;expires", `${code(1)};5;03/04/2027`];
  assert.deepEqual((await read(unclear, { isFrench: true })).refused, ["2 either-day"]);
  assert.deepEqual((await read(unclear, { dates: "month-first" })).cards, ["5 2027-03-04"]);
  assert.deepEqual((await read([...unclear, `${code(2)};5;12/31/2027`])).cards, [
    "5 2027-03-04",
    "5 2027-12-31",
  ]);
  assert.deepEqual((await read([...unclear, `${code(2)};5;31/12/27`])).cards, [
    "5 2027-04-03",
    "5 2027-12-31",
  ]);
  assert.deepEqual((await read(["Carte;Valeur;Fin", `${code(1)};5;03/04/2027`])).cards, ["5 2027-04-03"]);
  const spelt = ["3 Apr 2027", "Apr 3, 2027", "03-avr.-27"].map((day, n) => `${code(n)};5;${day}`);
  assert.deepEqual(new Set((await read(["code;value;expires", ...spelt])).cards), new Set(["5 2027-04-03"]));
  assert.deepEqual((await read(["code;value;Ablauf", `${code(1)};5;2027-04-03`])).refused, [
    "2 unclear-column",
  ]);
});

test("a voucher list without headers is read only if it is unambiguous", async () => {
  assert.deepEqual((await read([`2027-12-31;${code(1)};5`])).cards, ["5 2027-12-31"]);
  const numbered = [1, 2, 3].map((n) => `${n};${code(n)};5`);
  assert.deepEqual(await read(numbered), {
    cards: [],
    refused: ["1 unclear-column", "2 unclear-column", "3 unclear-column"],
  });
  assert.deepEqual((await read([1, 2, 3].map((n) => `${n};${code(n)}`))).cards, []);
  assert.equal((await read(numbered, { fields: [undefined, "code", "amount"] })).cards.length, 3);
  assert.deepEqual((await read([`${code(1)};5;2027-03-01;2027-12-31`])).refused, ["1 unclear-column"]);
});

test("imported vouchers keep their own expiry dates, and a preview or second import adds none", async () => {
  const clock = new ManualClock(Date.UTC(2027, 0, 10, 12));
  await using it = await startTestApi(undefined, fakeBox(clock));
  const day = (days: number): string => new Date(clock.now() + days * 86_400_000).toISOString().slice(0, 10);
  const raw = `code,value,expires,shelf\n${code(1)},5.00,${day(1)},A\n${code(2)},10.00,${day(9)},A\n${code(3)},2.00,,B\nTotal,17.00,,\n`;
  const send = async (route: string) =>
    (
      await requestApi(it.socket, "POST", `/api/v1/vouchers/${route}`, {
        raw,
        headers: { "content-type": "application/octet-stream" },
      })
    ).json;
  const preview = await send("preview");
  assert.deepEqual(
    [preview.count, preview.total, preview.kinds.length, preview.ignored],
    [3, 170_000, 3, ["shelf"]],
  );
  assert.deepEqual(preview.problems, [{ row: 5, why: "This row is a total." }]);
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/vouchers")).json.batches, []);
  assert.equal((await send("file")).batch.open, 170_000);
  const again = await send("file");
  assert.deepEqual([again.batch.count, again.refused], [0, [2, 3, 4, 5]]);

  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "zoe" } });
  const redeem = async (n: number) => {
    const headers = { "idempotency-key": `voucher-number-${n}` };
    const { json } = await requestApi(it.socket, "POST", "/api/v1/users/zoe/vouchers", {
      body: { code: code(n) },
      headers,
    });
    return json.amount ?? json.code;
  };
  it.box.world.now += 3 * 86_400_000;
  assert.deepEqual([await redeem(1), await redeem(2)], ["voucher-over", 100_000]);
  it.box.world.now += 30 * 86_400_000;
  assert.equal(await redeem(3), 20_000);
});
