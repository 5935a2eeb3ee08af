// Tests how an IZLY contract learns the status that means "paid", and that nothing else gives credit.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { OnlinePayments } from "#features/payments/online-payments.ts";
import { systemClock } from "#runtime/clock.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, signInBrowser, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { testStart } from "#test/fakes/clock.ts";
import { type Options, startIzlyPay } from "#test/fakes/payments/izlypay-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const path = "/api/v1/payment-contracts/izly";
const statuses = { waiting: 1, paid: 0, refused: 2, abandoned: 3 };

/** A box with an IZLY contract that is switched on, and not yet tested. */
async function startShop(t: TestContext, options: Partial<Options> = {}) {
  let time = testStart;
  const now = () => time;
  const izly = await startIzlyPay({
    key: "c2VjcmV0",
    appIdentifier: "campus",
    now,
    statuses,
    autoCallback: false,
    ...options,
  });
  t.after(izly.close);
  const it = await startTestApi(undefined, fakeBox({ ...systemClock, now }));
  t.after(() => it[Symbol.asyncDispose]());
  izly.register(`${it.api.addresses.http}/payments/izly/notification`);
  const { payments, accounting } = it.box.deps;
  assert.ok(payments instanceof OnlinePayments);
  const amelie = await signInBrowser(it, "amelie");
  const user = accounting.query({ name: "user-by-login", login: "amelie" })?.id ?? assert.fail("no Amélie");
  const post = async (to: string, body?: object) =>
    (await requestApi(it.socket, "POST", to, body ? { body } : {})).json;
  const save = async (body: object) => (await requestApi(it.socket, "PUT", path, { body })).json;
  await save({
    provider: "izly",
    offered: true,
    fields: { address: izly.url, application: "campus", key: "c2VjcmV0" },
  });
  const step = (name: string) => post(`${path}/test-payment`, { step: name, login: "amelie" });
  const newest = () => izly.payments.at(-1)?.id ?? assert.fail("no page");
  const findings = () => accounting.query({ name: "payment-findings" });
  const cancelFirst = async () => {
    await step("start");
    await izly.abandon(newest());
    await step("canceled");
  };
  return {
    it,
    payments,
    izly,
    post,
    save,
    step,
    newest,
    findings,
    cancelFirst,
    prove: async () => {
      await cancelFirst();
      await izly.pay(newest());
      return (await step("debited")).testPayment;
    },
    begin: async () =>
      (
        await requestApi(amelie, "POST", "/api/v1/me/payments", {
          body: { contract: "izly", amount: 50_000 },
        })
      ).json,
    settle: (body: object) =>
      post(`/api/v1/payment-findings/${findings()[0]?.id}/settlement`, { reason: "asked Izly", ...body }),
    isOffered: () => payments.offers({}, true).length > 0,
    balance: () => accounting.query({ name: "user-credit", user })?.balance,
    workedOff: () => {
      // The backlog counts only what is overdue.
      time += 3 * minuteMs;
      return untilEqual("the callbacks to be worked off", () => payments.backlog().overdue, 0);
    },
    pollAfter: (ms: number) => {
      time += ms;
      return payments.pollDuePayments();
    },
  };
}

for (const options of [
  { capitals: "pascal", absent: "empty" },
  { capitals: "camel", absent: "null" },
  {
    capitals: "upper",
    absent: "omitted",
    statuses: { waiting: "OK", paid: "Z", refused: "Paid", abandoned: "Done" },
  },
] as const)
  test(`IZLY opens only after its test, whose money is credited, with ${options.capitals} names`, async (t) => {
    const { izly, prove, begin, post, newest, balance, isOffered, pollAfter, findings } = await startShop(
      t,
      options,
    );
    assert.deepEqual([isOffered(), (await begin()).code], [false, "payment-off"]);
    assert.partialDeepStrictEqual((await post(`${path}/trial`)).checks[0], {
      name: "status-not-learnt",
      result: "failed",
    });
    assert.deepEqual(await prove(), { amount: 10_000, paidStatus: options.statuses?.paid ?? "0" });
    assert.deepEqual([isOffered(), balance()], [true, 10_000]);
    await begin();
    await izly.pay(newest());
    await pollAfter(minuteMs);
    assert.deepEqual([balance(), izly.payments.at(-1)?.amount, findings()], [60_000, 500, []]);
  });

test("a status seen before paying, after canceling, after expiry or with an error is never learnt as paid", async (t) => {
  const { izly, step, newest, isOffered, balance } = await startShop(t);
  assert.equal((await step("debited")).code, "bad-input");
  await step("start");
  assert.equal((await step("debited")).code, "bad-input");
  assert.equal((await step("canceled")).code, "payment-test-not-canceled");
  const canceled = newest();
  await izly.abandon(canceled);
  await step("canceled");
  for (const mislead of [
    () => izly.forge(newest()),
    () => izly.abandon(newest()),
    () => [canceled - 1, newest()].map((id) => izly.set(id, { status: "expired" })),
    () => [canceled, newest()].map((id) => izly.set(id, { status: "closed" })),
    () => izly.refuse(newest(), { error: { code: 1, message: "Solde insuffisant" } }),
  ]) {
    await mislead();
    assert.equal((await step("debited")).code, "payment-test-not-paid", String(mislead));
  }
  assert.deepEqual([isOffered(), balance()], [false, 0]);
});

test("where canceling changes no status, the test goes on once the page's time is over", async (t) => {
  const { izly, step, cancelFirst, newest, pollAfter, balance } = await startShop(t, {
    statuses: { ...statuses, abandoned: 1 },
  });
  await cancelFirst();
  await pollAfter(hourMs);
  assert.equal((await step("canceled")).testPayment.next, "debited");
  await izly.pay(newest());
  await step("debited");
  assert.equal(balance(), 10_000);
});

test("the money of a test that went wrong is listed, and credited after a good test", async (t) => {
  const { izly, step, prove, newest, pollAfter, balance, findings } = await startShop(t);
  for (const name of ["start", "canceled"]) {
    await step(name);
    await izly.pay(newest());
  }
  assert.equal((await step("debited")).code, "payment-test-not-paid");
  await pollAfter(hourMs);
  assert.deepEqual([balance(), findings().map(({ amount }) => amount)], [0, [10_000, 10_000]]);
  await prove();
  await pollAfter(dayMs);
  assert.deepEqual([balance(), findings()], [30_000, []]);
});

test("a new key or address needs a new test, and a new title does not", async (t) => {
  const { izly, prove, save, isOffered, cancelFirst, step, newest } = await startShop(t);
  await prove();
  await save({ title: "Crous", fields: { address: izly.url, key: "" } });
  assert.equal(isOffered(), true);
  assert.equal((await save({ fields: { address: `${izly.url}/` } })).testPayment.next, "start");
  await prove();
  await save({ fields: { key: "b3RoZXI=" } });
  assert.deepEqual([isOffered(), (await step("start")).code], [false, "payment-refused"]);
  await save({ fields: { key: "c2VjcmV0" } });
  await cancelFirst();
  await izly.pay(newest());
  await save({ fields: { address: izly.url } });
  assert.equal((await step("debited")).code, "bad-input", "a change also ends a test that is under way");
});

test("forged and repeated callbacks change no cent", async (t) => {
  const { izly, prove, begin, newest, balance, findings, workedOff } = await startShop(t);
  await prove();
  const { payment } = await begin();
  // Another operation, which was really paid, bears the same order's id.
  const other = izly.payments[0]?.id ?? 0;
  izly.set(other, { clientOrderId: payment, amount: 1, status: statuses.paid });
  await izly.callback(other);
  await izly.forge(newest());
  await izly.forge(newest(), { id: 9 });
  await izly.sendRaw('{"operationSMoney":{"id":"../1"},"error":{"code":1}}');
  await workedOff();
  assert.deepEqual([balance(), findings()], [10_000, []]);
  await izly.pay(newest());
  await Promise.all([
    izly.forge(newest(), { amount: 99_900 }),
    izly.callback(newest()),
    izly.callback(newest()),
  ]);
  await workedOff();
  assert.deepEqual([balance(), findings()], [60_000, []]);
});

test("an unknown status credits nothing and is a finding, until a person says that it means unpaid", async (t) => {
  const { payments, izly, prove, begin, newest, balance, findings, pollAfter, settle } = await startShop(t);
  const refusePayment = async () => {
    await begin();
    await izly.refuse(newest());
    await pollAfter(minuteMs);
  };
  await prove();
  await refusePayment();
  await payments.review();
  assert.deepEqual(
    findings().map(({ kind, detail }) => [kind, detail]),
    [["status", "2"]],
  );
  await settle({});
  await refusePayment();
  await refusePayment();
  assert.equal(findings().length, 2);
  await settle({ unpaid: true });
  await refusePayment();
  assert.deepEqual([balance(), findings()], [10_000, []]);
});

test("a passing status ends its own finding, and a payment credited by hand is not credited again", async (t) => {
  const { izly, prove, begin, newest, balance, findings, pollAfter, settle, post } = await startShop(t);
  await prove();
  await begin();
  izly.set(newest(), { status: "signing in" });
  await pollAfter(minuteMs);
  await izly.pay(newest());
  await pollAfter(minuteMs);
  assert.deepEqual([balance(), findings()], [60_000, []]);
  const { payment } = await begin();
  await izly.pay(newest(), { error: { code: 1, message: "?" } });
  await pollAfter(minuteMs);
  assert.deepEqual([balance(), (await settle({ unpaid: true })).code], [60_000, "bad-input"]);
  await settle({ login: "amelie" });
  await izly.pay(newest());
  assert.equal((await post(`/api/v1/payments/${payment}/question`)).state, "paid");
  assert.deepEqual([balance(), findings()], [110_000, []]);
});

test("a credited payment whose status turns to unpaid is a finding", async (t) => {
  const { izly, prove, newest, balance, findings, workedOff } = await startShop(t);
  await prove();
  izly.set(newest(), { status: statuses.abandoned });
  await izly.callback(newest());
  await workedOff();
  assert.deepEqual(
    [balance(), findings().map(({ kind, detail }) => [kind, detail])],
    [10_000, [["status", "3"]]],
  );
});

test("the command line leads through the test, with the contract's own least amount", async (t) => {
  const { it, izly, newest, balance } = await startShop(t, { leastAmount: 250 });
  const quoin = async (line: string) => {
    const { stdout, stderr } = await runQuoinInProcess(
      ["payment", ...line.split(" "), "--data", it.data],
      {},
    );
    return stdout + stderr;
  };
  assert.match(await quoin("prove izly start --credit amelie"), /amount is out of range/);
  assert.match(await quoin("set izly --field least=250"), /2[.,]50.*prove izly start/s);
  assert.match(await quoin("prove izly start --credit amelie"), /authorize.*prove izly canceled/s);
  await izly.abandon(newest());
  assert.match(await quoin("prove izly canceled"), /authorize.*prove izly debited/s);
  await izly.pay(newest());
  await quoin("prove izly debited");
  assert.equal(balance(), 25_000);
});
