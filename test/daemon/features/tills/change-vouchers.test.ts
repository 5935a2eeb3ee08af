// Tests vouchers at the cash desk: change is paid out once, and nothing that was sold or given becomes cash.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { listVat } from "#domain/money/vat.ts";
import { createVoucherCode } from "#domain/money/voucher-code.ts";
import { totalAmount } from "#domain/sum.ts";
import { deriveLeftoverVoucherCode, voucherIndex } from "#features/vouchers/index.ts";
import { keys } from "#state/storage/keys.ts";
import {
  cookieOf,
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

/** Two desks that may pay out, each with 20.00, where VAT of 20 % is due with payments. */
async function startDesks() {
  const it = await startFurnishedApi();
  it.box.config.visits = { ...it.box.config.visits, open: true };
  let requests = 0;
  const send = async (who: Endpoint, line: string, body?: object, key = `request-${++requests}`) => {
    const [method = "", path] = line.split(" ");
    return (await requestApi(who, method, `/api/v1/${path}`, { body, headers: { "idempotency-key": key } }))
      .json;
  };
  const carl = await signInBrowser(it, "carl", ["cashier"]);
  await send(it.socket, "PUT ledger/vat-rule", { due: "payment", permille: 200 });
  for (const till of ["north", "south"]) {
    await send(it.socket, `PUT tills/${till}`, { paysOut: true });
    await send(carl, `POST tills/${till}/opening`, { float: 200_000 });
  }
  return {
    it,
    send,
    carl,
    find: async (code: string) => (await send(carl, `GET tills/north/people?search=${code}`)).voucher,
    cash: async () =>
      (await send(carl, "GET tills")).tills.map(({ held }: { held: { cash: number } }) => held.cash),
    /** Returns the last voucher of a visitor who exchanges these one by one, or else pays 1.20 at the desk. */
    async leaveRest(...codes: string[]): Promise<string> {
      const begun = await requestApi({ url: it.api.addresses.http }, "POST", "/api/v1/visits", { body: {} });
      const visitor = {
        url: it.api.addresses.http,
        headers: { cookie: cookieOf(begun), "quoin-csrf": begun.json.csrf },
      };
      const takeRest = async (): Promise<string> => (await send(visitor, "POST me/visit/voucher", {})).code;
      let rest: string | undefined;
      for (const code of codes) {
        await send(visitor, "POST me/vouchers", { code });
        rest = await takeRest();
      }
      if (rest) return rest;
      await send(carl, "POST tills/north/payments", { login: begun.json.login, amount: 12_000 });
      return takeRest();
    },
    [Symbol.asyncDispose]: () => it[Symbol.asyncDispose](),
  };
}

test("change is paid once although two desks and a repeated request ask, and leaves no VAT and no credit", async () => {
  await using desks = await startDesks();
  const { it, send, carl, find, cash } = desks;
  const code = await desks.leaveRest();
  assert.match(code, /^\d{4}-\d{4}-\d{4}$/);
  assert.deepEqual(await find(code), { amount: 12_000, state: "change", copiers: [] });
  const pay = (till: string) => send(carl, `POST tills/${till}/vouchers`, { code }, `pay-at-${till}`);
  assert.deepEqual(await pay("south"), { amount: 12_000, receipt: "south-1" });
  const [again, other] = await Promise.all([pay("south"), pay("north")]);
  assert.deepEqual(
    [again.receipt, other.code, (await find(code)).state],
    ["south-1", "voucher-used", "used"],
  );
  assert.deepEqual(await cash(), [212_000, 188_000]);
  assert.equal(it.box.deps.accounting.query({ name: "visitor-ids" }).length, 2);
  const rows = it.box.world.rows.filter(isMoneyRow).filter(({ login }) => login.startsWith("visit-"));
  assert.deepEqual(
    rows.map((row) => [row.legs[0]?.amount, totalAmount(listVat(row))]),
    [
      [12_000, 2_000],
      [-12_000, -2_000],
      [12_000, 2_000],
      [-12_000, -2_000],
    ],
  );
});

test("the desk finds and pays the voucher of a visitor who noted nothing", async () => {
  await using desks = await startDesks();
  const { it, send, carl } = desks;
  const code = await desks.leaveRest();
  const [{ id, login, voucher }] = (await send(carl, "GET visitors")).visitors;
  await send(it.socket, `DELETE users/${login}`);
  const findVouchers = async () =>
    (await send(carl, `GET tills/north/people?search=ref.${voucher.reference}`)).people[0].vouchers;
  assert.equal(voucher.amount, 12_000);
  assert.deepEqual(await findVouchers(), [{ code, amount: 12_000, state: "change", copiers: [] }]);
  assert.match((await send(it.socket, `GET ledger/statements/${id}`)).rows[0].reason, /voucher|bon/);
  assert.deepEqual((await send(it.socket, `GET jobs?ended=true&user=${id}`)).jobs, []);
  await send(carl, "POST tills/north/vouchers", { code });
  assert.equal((await findVouchers())[0].state, "used");
  assert.ok((await send(carl, "GET visitors")).visitors.every((each: object) => !("voucher" in each)));
});

test("change stays valid after a desk has refused it, and its batch cannot be canceled", async () => {
  await using desks = await startDesks();
  const { it, send, carl, find } = desks;
  const code = await desks.leaveRest();
  await send(it.socket, "PUT tills/north", { paysOut: false });
  assert.equal((await send(carl, "POST tills/north/vouchers", { code })).code, "till-keeps-cash");
  await send(carl, "POST tills/south/deposits", { cash: 195_000 });
  assert.equal((await send(carl, "POST tills/south/vouchers", { code })).code, "bad-input");
  const [batch] = (await send(it.socket, "GET vouchers")).batches;
  assert.equal((await send(it.socket, `DELETE vouchers/${batch.id}`)).code, "voucher-owed");
  assert.equal((await find(code)).state, "change");
});

test("a cashier who is limited to a site pays out change too", async () => {
  await using desks = await startDesks();
  const { it, send } = desks;
  const code = await desks.leaveRest();
  await send(it.socket, "PUT sites/annex", {});
  await send(it.socket, "PUT tills/annex", { paysOut: true });
  const nora = await signInBrowser(it, "nora", ["cashier"], { sites: ["annex"] });
  await send(nora, "POST tills/annex/opening", { float: 200_000 });
  assert.deepEqual(await send(nora, "POST tills/annex/vouchers", { code }), {
    amount: 12_000,
    receipt: "annex-1",
  });
});

test("a sold or given voucher is not paid out, nor is the voucher that a visitor makes of it", async () => {
  await using desks = await startDesks();
  const { it, send, carl, find, leaveRest } = desks;
  const make = async (creditAs: string): Promise<string[]> =>
    (await send(it.socket, "POST vouchers", { title: "Cards", amount: 50_000, count: 2, creditAs })).codes;
  const [[sold = "", exchanged = ""], [given = ""]] = [await make("taken"), await make("offered")];
  for (const code of [sold, given, await leaveRest(await leaveRest(exchanged))]) {
    assert.equal((await find(code)).state, "prepaid");
    assert.equal((await send(carl, "POST tills/north/vouchers", { code })).code, "voucher-not-here");
  }
  assert.deepEqual(await desks.cash(), [200_000, 200_000]);
});

test("change that a visitor has already got back does not make change of a sold card", async () => {
  await using desks = await startDesks();
  const { it, send, find, leaveRest } = desks;
  const { codes } = await send(it.socket, "POST vouchers", { title: "Cards", amount: 10_000, count: 1 });
  assert.equal((await find(await leaveRest(await leaveRest()))).state, "change");
  assert.equal((await find(await leaveRest(await leaveRest(), codes[0]))).state, "prepaid");
});

test("change that an earlier release gave keeps its letters, and is paid out", async () => {
  await using desks = await startDesks();
  const { it, send, carl } = desks;
  const { world, deps } = it.box;
  const storedAs = (code: string): string => keys.voucher(voucherIndex(deps.secrets, code));
  const digits = await desks.leaveRest();
  const [command = ""] = world.rows.at(-1)?.id.split(/\/\d+$/) ?? [];
  const code = createVoucherCode(hash("sha256", deps.secrets.mac(`voucher of ${command}`), "buffer"));
  world.apply(
    new Map([
      [storedAs(code), world.get(storedAs(digits))],
      [storedAs(digits), undefined],
    ]),
  );
  assert.equal(deriveLeftoverVoucherCode(deps, command), code);
  assert.equal((await send(carl, "POST tills/north/vouchers", { code })).amount, 12_000);
});

test("money that is left in the visit through which change was paid can be paid out", async () => {
  await using desks = await startDesks();
  const { it, send, carl } = desks;
  await send(carl, "POST tills/north/vouchers", { code: await desks.leaveRest() });
  for (const { login } of (await send(it.socket, "GET visitors")).visitors) {
    await send(carl, "POST tills/north/payments", { login, amount: 500 });
    await send(it.socket, `DELETE users/${login}`);
  }
  const people = (await send(it.socket, "GET pay-outs")).people.map(({ id }: { id: string }) => ({
    id,
    amount: 500,
  }));
  assert.deepEqual(await send(it.socket, "POST pay-outs", { people, reference: "Cheque 12" }), {
    paid: 2,
    amount: 1_000,
    failed: [],
  });
});
