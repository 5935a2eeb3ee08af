// Tests that an observer's machine gives back what a person paid into it, and nothing else.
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
