// Tests paying out change from a failing coin hopper. The user's credit must reflect the coins that really
// came out, and coins inserted later must still be accepted.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { Hopper } from "#devices/index.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { CashPoint } from "#features/tills/devices/coin-acceptor.ts";
import { PaymentTerminal, user } from "./payment-terminal.ts";

test("a coin hopper that fails during a payout is disabled, and unpaid change is credited when it is back", async () => {
  const hall = new PaymentTerminal();
  const point = new CashPoint({ ...hall.restart(), box: hall.box.deps.box });
  let given = 0;
  const hopper: Hopper = {
    name: "hopper 3",
    cents: 50,
    canGive: true,
    countDispensed: async () => given,
    give: async () => {
      given = 1;
      controls.hoppers = [];
      throw new Error("silent");
    },
  };
  const controls = { admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers: [hopper] };
  point.reports.ready(controls);
  const visit = point.visit({ user, onCoin: () => undefined, backAsked: () => undefined });
  const insert = async (cents: number): Promise<void> => {
    await hall.pass(50);
    await point.reports.taken({ position: {}, amounts: [cents] });
    await hall.pass(50);
  };
  await insert(200);
  await assert.rejects(point.payOut(user, money(20_000)), /silent/);
  await insert(20);
  assert.deepEqual([hall.credit, visit.givesBack], [20, false]);
  controls.hoppers = [{ ...hopper, canGive: false }];
  await hall.pass(6_000);
  assert.deepEqual([hall.credit, visit.givesBack, hall.disk.waiting], [170, false, []]);
});

test("change that was debited as the link failed is credited again after the cut, and coins are taken meanwhile", async () => {
  const hall = new PaymentTerminal();
  const parts = hall.restart();
  let link: "failing" | "cut" | "up" = "failing";
  const execute: Accounting["execute"] = async (command) => {
    if (command.name !== "pay-out-cash" || link === "up") return parts.accounting.execute(command);
    if (link === "cut") return refuse("box-cut-off");
    link = "cut";
    await parts.accounting.execute(command);
    throw new Error("no answer");
  };
  const accounting: typeof parts.accounting = { query: (query) => parts.accounting.query(query), execute };
  const point = new CashPoint({ ...parts, accounting, box: hall.box.deps.box });
  const hopper = { name: "hopper", cents: 50, canGive: true, countDispensed: async () => 0 };
  const hoppers: Hopper[] = [{ ...hopper, give: async () => assert.fail("no coin may fall") }];
  point.reports.ready({ admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers });
  point.expect(user);
  const insert = async (cents: number): Promise<void> => {
    await hall.pass(50);
    await point.reports.taken({ position: {}, amounts: [cents] });
    await hall.pass(50);
  };
  await insert(200);
  await assert.rejects(point.payOut(user, money(20_000)), /no answer/);
  await insert(20);
  assert.equal(hall.credit, 20);
  link = "up";
  await hall.pass(6_000);
  assert.deepEqual([hall.credit, hall.disk.waiting], [220, []]);
});

test("a coin for an account that a cut-off box does not know yet waits, and is not listed as unclaimed", async () => {
  const hall = new PaymentTerminal();
  const parts = hall.restart();
  let cutSince: number | undefined;
  let isFirst = true;
  const execute: Accounting["execute"] = async (command) => {
    assert.notEqual(command.name, "report-unclaimed");
    if (command.name !== "top-up") return parts.accounting.execute(command);
    if (isFirst) await parts.accounting.execute(command);
    if (isFirst) cutSince = 1;
    isFirst = false;
    return cutSince
      ? refuse("no-such-thing", { kind: "user", name: user })
      : parts.accounting.execute(command);
  };
  const accounting: typeof parts.accounting = { query: (query) => parts.accounting.query(query), execute };
  const cutOff = { since: () => cutSince };
  const point = new CashPoint({ ...parts, accounting, cutOff, box: hall.box.deps.box });
  point.reports.ready({ admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers: [] });
  point.expect(user);
  await hall.pass(50);
  await point.reports.taken({ position: {}, amounts: [200] });
  await hall.pass(6_000);
  assert.equal(hall.disk.waiting.length, 1);
  cutSince = undefined;
  await hall.pass(6_000);
  assert.deepEqual([hall.credit, hall.disk.waiting], [200, []]);
});

test("a hopper whose pay-out waits to be settled gives no other change, which would count as that pay-out's", async () => {
  const hall = new PaymentTerminal();
  const parts = hall.restart();
  let fault: "no answer" | "cut" | undefined = "no answer";
  let first: string | undefined;
  const execute: Accounting["execute"] = async (command) => {
    if (command.name === "pay-out-cash") first ??= command.id;
    if (first === undefined || command.id !== first || !fault) return parts.accounting.execute(command);
    if (fault === "cut") return refuse("box-cut-off");
    fault = "cut";
    await parts.accounting.execute(command);
    throw new Error("no answer");
  };
  const accounting: typeof parts.accounting = { query: (query) => parts.accounting.query(query), execute };
  const point = new CashPoint({ ...parts, accounting, box: hall.box.deps.box });
  const given = { 50: 0, 10: 0 };
  const hoppers = ([50, 10] as const).map(
    (cents): Hopper => ({
      name: `hopper of ${cents}`,
      cents,
      canGive: true,
      countDispensed: async () => given[cents],
      give: async (coins) => void (given[cents] += coins),
    }),
  );
  point.reports.ready({ admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers });
  point.expect(user);
  await hall.pass(50);
  await point.reports.taken({ position: {}, amounts: [200] });
  await hall.pass(50);
  await assert.rejects(point.payOut(user, money(10_000)), /no answer/);
  await point.payOut(user, money(5_000));
  fault = undefined;
  await hall.pass(6_000);
  assert.deepEqual([hall.credit, given, hall.disk.waiting], [150, { 50: 0, 10: 5 }, []]);
});

test("the coin slot stays closed while the box is unable to accept payments", async () => {
  for (const mayTake of [false, true]) {
    const hall = new PaymentTerminal();
    const point = new CashPoint({
      ...hall.restart(),
      box: hall.box.deps.box,
      mayTakeMoney: async () => mayTake,
    });
    let isOpen = false;
    const admit = async (open: boolean): Promise<void> => void (isOpen = open);
    point.reports.ready({ admit, takesMoney: true, trouble: undefined, hoppers: [] });
    point.visit({ user, onCoin: () => undefined, backAsked: () => undefined });
    await hall.pass(50);
    assert.equal(isOpen, mayTake);
  }
});

test("a hopper of smaller coins makes up for one that runs empty", async () => {
  const hall = new PaymentTerminal();
  const point = new CashPoint({ ...hall.restart(), box: hall.box.deps.box });
  const fill = (cents: number, stock: number): Hopper => {
    let given = 0;
    return {
      name: `hopper of ${cents}`,
      cents,
      get canGive() {
        return given < stock;
      },
      countDispensed: async () => given,
      give: async (coins) => void (given = Math.min(stock, given + coins)),
    };
  };
  const hoppers = [fill(50, 1), fill(10, 100)];
  point.reports.ready({ admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers });
  point.expect(user);
  await hall.pass(50);
  await point.reports.taken({ position: {}, amounts: [200] });
  await hall.pass(50);
  assert.deepEqual([await point.payOut(user, money(11_000)), hall.credit], [11_000, 90]);
});

test("a request for change that arrives after its repeat was refused takes no credit", async () => {
  const hall = new PaymentTerminal();
  const parts = hall.restart();
  const delayed: (() => Promise<unknown>)[] = [];
  const execute: Accounting["execute"] = async (command) => {
    if (command.name !== "pay-out-cash" || delayed.length > 0) return parts.accounting.execute(command);
    delayed.push(() => parts.accounting.execute(command));
    throw new Error("no answer");
  };
  const accounting: typeof parts.accounting = { query: (query) => parts.accounting.query(query), execute };
  const point = new CashPoint({ ...parts, accounting, box: hall.box.deps.box });
  const hopper = { name: "hopper", cents: 50, canGive: true, countDispensed: async () => 0 };
  const hoppers: Hopper[] = [{ ...hopper, give: async () => assert.fail("no coin may fall") }];
  point.reports.ready({ admit: async () => undefined, takesMoney: true, trouble: undefined, hoppers });
  point.expect(user);
  await hall.pass(50);
  await assert.rejects(point.payOut(user, money(20_000)), /no answer/);
  await hall.pass(6_000);
  await point.reports.taken({ position: {}, amounts: [200] });
  await hall.pass(50);
  await Promise.all(delayed.map((arrive) => arrive()));
  assert.deepEqual([hall.credit, hall.disk.waiting], [200, []]);
});
