// Tests that an observer's machine gives back what a person paid into it, sells, and does nothing else.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, rowId, takeBackCommandId, type UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { otherBox } from "../access/authority-samples.ts";
import { amelie, byBox as by, createSchool, desk, operator } from "../school.ts";
import { box } from "../world.ts";

const user = "u-visitor" as UserId;
const { name: till } = desk;

/** Amélie has paid into the observer's machine, and a visitor has paid elsewhere. */
function createMachine() {
  const world = createSchool();
  let commands = 0;
  const next = () => ({ by, id: `c-${++commands}` as CommandId, reason: "Hall" });
  const facts = { boxName: "away", fingerprint: "f", serial: "2", addresses: [], version: "1" };
  world.must({ name: "report-box", by: operator, box, role: "voter" });
  world.must({ name: "add-join-token", by: operator, hash: "secret" });
  world.must({
    name: "join-box",
    by: operator,
    hash: "secret",
    box: otherBox,
    level: ownFeatureLevel,
    ...facts,
  });
  world.must({ name: "set-till", by: operator, till: { ...desk, box: otherBox, automatic: true } });
  const visit = { login: "visit-1", displayName: "Visitor", language: "en", index: "i", digits: 8 };
  world.must({ name: "begin-visit", by, user, ...visit, session: { hash: "h", address: "", agent: "" } });
  world.must({ name: "top-up", ...next(), by: operator, user, amount: money(9_000) });
  world.from = otherBox;
  const send = (command: Command): string => {
    const outcome = world.execute(command);
    return isRefusal(outcome) ? outcome.refused : "done";
  };
  const pay = (payer: UserId, amount: number, form: "cash" | "card") => {
    const header = next();
    world.must({ name: "top-up", ...header, user: payer, amount: money(amount), till: { name: till, form } });
    const payment = rowId(header.id, 0);
    return { takeBack: () => send({ name: "take-back", by, id: takeBackCommandId(payment), till, payment }) };
  };
  pay(amelie, 9_000, "cash");
  const batch = { id: till, title: "Hall" };
  return {
    world,
    send,
    pay,
    /** Types a voucher of this batch at the machine's terminal. */
    redeem(id: string, amount: number) {
      const voucher = `card-${++commands}`;
      world.from = box;
      world.must({
        name: "add-vouchers",
        by: operator,
        batch: { id, title: id },
        cards: [{ index: voucher, amount: money(amount) }],
      });
      world.from = otherBox;
      return send({ name: "redeem-voucher", ...next(), user, voucher, changeAt: till });
    },
    coins: (amount: number) => send({ name: "pay-out-cash", ...next(), till, user, amount: money(amount) }),
    voucher: (amount: number) =>
      send({ name: "give-voucher", ...next(), user, batch, voucher: `v-${commands}`, atMost: money(amount) }),
  };
}

test("an observer's coins and vouchers together are at most what the visitor inserted there", () => {
  const { pay, coins, voucher } = createMachine();
  assert.deepEqual([coins(100), voucher(100)], ["browser-needed", "browser-needed"]);
  pay(user, 2_000, "cash");
  assert.deepEqual([coins(1_500), voucher(600), voucher(500)], ["done", "browser-needed", "done"]);
  assert.deepEqual([coins(100), voucher(100)], ["browser-needed", "browser-needed"]);
});

test("an observer reverts a bank card payment, unless it has given change for it", () => {
  const { pay, voucher } = createMachine();
  assert.deepEqual([pay(user, 2_000, "card").takeBack(), voucher(100)], ["done", "browser-needed"]);
  const second = pay(user, 2_000, "card");
  assert.deepEqual([voucher(100), second.takeBack()], ["done", "browser-needed"]);
});

test("an observer's terminal takes only change, up to its daily limit, and can give that much back", () => {
  const { redeem, voucher } = createMachine();
  assert.deepEqual(
    [redeem("sold", 500), redeem("coins-hall", 5_000_000)],
    ["voucher-not-here", "box-takes-no-more"],
  );
  assert.deepEqual(
    [redeem("coins-hall", 500), voucher(600), voucher(500)],
    ["done", "browser-needed", "done"],
  );
});

test("an observer's machine charges a purchase, and refunds only that purchase, once and within a day", () => {
  const { world, send, pay, voucher } = createMachine();
  const sale = { name: "adjust", by, user: amelie, reason: "Snack", own: true, soldAt: till } as const;
  const book = (id: string, amount: number, fields = {}): string =>
    send({ ...sale, id: id as CommandId, amount: money(amount), ...fields });
  const { soldAt: _till, ...nowhere } = sale;
  assert.equal(send({ ...nowhere, id: "s0" as CommandId, amount: money(-100) }), "browser-needed");
  assert.deepEqual([book("s1", -1_000), book("s2", -1_000)], ["done", "done"]);
  pay(user, 2_000, "cash");
  assert.equal(voucher(500), "done");
  const forged = [
    book("gift", 1_000),
    book("s3.back", 1_000),
    book("s1.back", 1_001),
    book("s1.back", 1_000, { user }),
    // The voucher's row is a debit by this box too.
    book("c-4.back", 500, { user }),
  ];
  assert.deepEqual(new Set(forged), new Set(["browser-needed"]));
  assert.equal(book("s1.back", 1_000), "done");
  world.now += 25 * 60 * 60_000;
  assert.equal(book("s2.back", 1_000), "browser-needed");
});

test("an observer gives a card to a terminal's visit that holds only its own coins, and closes only an empty one", () => {
  const { world, send, pay } = createMachine();
  const begin = (id: string, address: string): UserId => {
    const visit = { user: id as UserId, login: id, displayName: id, language: "en", index: id, digits: 8 };
    return world.must({ name: "begin-visit", by, ...visit, session: { hash: id, address, agent: "" } }).id;
  };
  const sell = (buyer: UserId, login = "card-1"): string =>
    send({ name: "sell-card", by, user: buyer, login, displayName: "Card", index: "1.c", soldAt: till });
  const close = (id: UserId): string => send({ name: "close-user", by, user: id, jobs: [], reason: "ended" });
  const [buyer, onPhone, leaver] = [begin("buyer", ""), begin("phone", "192.0.2.7"), begin("leaver", "")];
  pay(buyer, 2_000, "cash");
  const observer = world.from;
  world.from = box;
  const atVoter = begin("other", "");
  world.from = observer;
  const forged = [
    ...[user, onPhone, atVoter, amelie].flatMap((id) => [sell(id), close(id)]),
    sell(buyer, "head"),
    close(buyer),
  ];
  assert.deepEqual(new Set(forged), new Set(["browser-needed"]));
  assert.deepEqual([sell(buyer), sell(buyer), close(leaver)], ["done", "done", "done"]);
});
