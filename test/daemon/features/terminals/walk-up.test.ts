// Tests photocopies without an account: paying by coins, bank card or phone, change, vouchers and the receipt.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { tillOf } from "#domain/money/till.ts";
import type { User } from "#domain/people/user.ts";
import { maxVisits } from "#domain/people/visit.ts";
import type { VisitEnding } from "#domain/printers/copy-offer.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { readCopierTicket } from "#features/terminals/walk-up/links.ts";
import type { WalkUpPoint } from "#features/terminals/walk-up/walk-up-point.ts";
import { voucherIndex } from "#features/vouchers/index.ts";
import { toTerminalKey } from "#terminals/terminal.ts";
import { setPlaceUsage } from "#words/place-usage.ts";
import { goodTrial } from "../copiers/copier-fixture.ts";
import { hall, startWalkUp } from "./walk-up-fixture.ts";

const ready = /Start your copies/;

test("2.00 in and six copies at 0.15 give 1.10 back and a receipt, in two touches", async (t) => {
  const { shows, press, insert, copy, machine, running, call } = await startWalkUp(t);
  await shows(/# Photocopy €0\.15 Gives change/);
  await press("#");
  await shows(/Black page €0\.15 Colour page €0\.50 Gives change Insert €0\.15/);
  assert.equal(copy(1)?.refused, "copier-closed");
  await insert(200);
  await shows(ready);
  copy(4);
  await shows(/Credit left €1\.40/);
  // The visitor leaves before the box has seen the last two pages.
  copy(2);
  await press("*");
  await shows(/Your change €1\.10 Receipt, ref\. \d+ 6 pages €0\.90/);
  assert.deepEqual([machine.given * 5, machine.isOpen], [110, false]);
  const screen = running().terminal.screen();
  const link = (screen.state === "receipt" && screen.ending?.receipt?.link) || "";
  const [page, key = ""] = link.split("#");
  assert.equal(page, "https://box.example/guest?receipt");
  const { json } = await call("POST", "visits/receipt", { key });
  assert.deepEqual([json.pages, json.total, json.returned], [6, 9_000, 11_000]);
  assert.equal((await call("POST", "visits/receipt", { key: key.replace("~0~", "~1~") })).status, 404);
});

test("a copier that is only counted is not offered, and its slot stays closed", async (t) => {
  const { press, text, machine, clock, passUntil } = await startWalkUp(t, { trial: goodTrial });
  const later = clock.now() + 2_000;
  await passUntil("some looks at the copier", () => clock.now() > later);
  await press("#");
  assert.match(text(), /Hold up your card/);
  assert.doesNotMatch(text(), /Photocopy/);
  assert.equal(machine.isOpen, false);
});

test("a coin begins the visit, no card interrupts it, and who walks away leaves nothing to the next", async (t) => {
  const { shows, press, insert, copy, machine, running, text } = await startWalkUp(t);
  await insert(50);
  await shows(ready);
  copy(3);
  await shows(/Credit left €0\.05 Insert €0\.10/);
  assert.equal(copy(1)?.refused, "copier-closed");
  await running().terminal.card("C0FFEE");
  assert.match(text(), /Credit left €0\.05/);
  await shows(/Your change €0\.05/);
  await shows(/Hold up your card/);
  await press("0#");
  await shows(/Insert €0\.15/);
  await press("*");
  assert.match(text(), /Hold up your card/);
  assert.equal(machine.given, 1);
});

test("a restart shows the credit again, and then the same voucher for what the hopper lacked", async (t) => {
  const { shows, press, insert, machine, restart, text } = await startWalkUp(t);
  machine.stock = 4;
  await insert(100);
  await shows(ready);
  await restart();
  await shows(/Credit left €1\.00 Start/);
  await press("*");
  await shows(/Voucher €0\.80 \S+ Your change €0\.20/);
  await press("*");
  const code = /€0\.80 (\S+)/.exec(text())?.[1] ?? assert.fail("a second touch cleared the voucher");
  await restart();
  await shows(new RegExp(`Voucher €0\\.80 ${code} Your change €0\\.20`));
});

test("coins that an empty hopper did not give count neither as taken nor as given back", async (t) => {
  const { shows, press, insert, machine, running, world } = await startWalkUp(t);
  machine.stock = 4;
  await insert(100);
  await shows(ready);
  await press("*");
  await shows(/Voucher €0\.80/);
  const { state } = running().core.accounting.query({ name: "till", till: tillOf(hall) }) ?? {};
  assert.partialDeepStrictEqual(state?.periods.day, { taken: 10_000, back: 2_000 });
  assert.equal(world.rows.filter((row) => "till" in row && row.till?.undispensed).length, 1);
});

test("a hopper that falls silent sends the visitor to the desk with a code, and no voucher doubles its coins", async (t) => {
  const { shows, press, insert, machine, world } = await startWalkUp(t);
  await insert(100);
  await shows(ready);
  machine.isCut = true;
  await press("*");
  await shows(/could not be given.* Your code \d{6}/);
  assert.ok(world.rows.every((row) => !("voucher" in row)));
});

test("a bank card is debited with the first copy, and not at all without one", async (t) => {
  const { shows, press, copy, reader, machine } = await startWalkUp(t);
  await shows(/# Photocopy/);
  await press("#2");
  await shows(/Credit left €0\.75 Start/);
  await press("*");
  await shows(/Hold up your card/);
  assert.deepEqual([reader.acts.splice(0), machine.given], [["authorise 75", "revert"], 0]);
  await press("#2");
  await shows(ready);
  copy(4);
  await shows(/Credit left €0\.15/);
  await press("*");
  // The till has taken no cash, so it gives none.
  await shows(/Voucher €0\.15/);
  assert.deepEqual(reader.acts, ["authorise 75", "take"]);
});

test("a phone opens the copier once it has paid and the terminal is free, and keeps its rest", async (t) => {
  const { shows, press, insert, copy, running, world, by, machine, clock } = await startWalkUp(t);
  const { point, visits, core } = running();
  const user = await visits.beginAtTerminal("en");
  assert.ok(!isRefusal(user));
  await insert(10);
  await shows(/Insert €0\.05/);
  assert.equal(point.admit(user)?.refused, "account-limit-reached");
  world.must({
    name: "top-up",
    by,
    id: "phone" as CommandId,
    user: user.id,
    amount: money(10_000),
    reason: "phone",
  });
  assert.equal(point.admit(user)?.refused, "terminal-busy");
  await press("*");
  await shows(/Hold up your card/);
  await press("#");
  assert.equal(point.admit(user), undefined);
  await shows(ready);
  // A page that is counted in the very millisecond of the sign-in was made before it.
  clock.advance(1);
  assert.equal(copy(2), undefined);
  await press("*");
  await shows(/€0\.70 stays on your phone/);
  assert.equal(machine.given * 5, 10);

  const [page, ticket = ""] = point.offer?.phone?.split("=") ?? [];
  assert.equal(page, "https://box.example/guest?copy");
  assert.equal(readCopierTicket(core, ticket)?.terminal, "hall");
  assert.equal(readCopierTicket(core, ticket.replace("hall", "cdi")), undefined);
  clock.advance(30 * 60_000);
  assert.equal(readCopierTicket(core, ticket), undefined);
});

/** Begins a visit that has paid this many cents on its phone. */
async function payByPhone(
  { running, world, by, shows }: Awaited<ReturnType<typeof startWalkUp>>,
  cents: number,
): Promise<User> {
  const user = await running().visits.beginAtTerminal("en");
  assert.ok(!isRefusal(user));
  const amount = money(cents * 100);
  world.must({ name: "top-up", by, id: "phone" as CommandId, user: user.id, amount, reason: "phone" });
  await shows(/# Photocopy/);
  return user;
}

test("the voucher for what a hopper lacks takes nothing of a phone's credit", async (t) => {
  const box = await startWalkUp(t);
  const { shows, press, insert, running, machine } = box;
  machine.stock = 4;
  running().point.admit(await payByPhone(box, 100));
  await shows(ready);
  await insert(50);
  await shows(/Credit left €1\.50/);
  await press("*");
  await shows(/Voucher €0\.30 \S+ Your change €0\.20/);
  assert.partialDeepStrictEqual(running().terminal.screen(), { ending: { kept: 10_000 } });
});

test("reverted bank card payments pay no change out of a phone's credit", async (t) => {
  const box = await startWalkUp(t);
  const { shows, press, running, machine, reader } = box;
  running().point.admit(await payByPhone(box, 20));
  await shows(/Credit left €0\.20/);
  await press("1");
  await shows(/Credit left €0\.35/);
  await press("2");
  await shows(/Credit left €0\.95/);
  assert.partialDeepStrictEqual(running().terminal.screen(), { change: 7_500 });
  await press("*");
  await shows(/€0\.20 stays on your phone/);
  assert.deepEqual([reader.acts, machine.given], [["authorise 15", "revert", "authorise 75", "revert"], 0]);
});

test("a payment that is cancelled while the one before it ends asks for no card", async (t) => {
  const { shows, press, running, reader } = await startWalkUp(t);
  await shows(/# Photocopy/);
  await press("#1");
  await shows(ready);
  const { terminal } = running();
  await Promise.all([..."2*"].map((key) => terminal.key(toTerminalKey(key) ?? assert.fail(key))));
  await shows(/Payment not made/);
  assert.deepEqual(reader.acts, ["authorise 15", "revert"]);
});

test("the slot closes while a code is typed, and a coin that was faster comes onto the screen", async (t) => {
  const { until, press, insert, running, machine } = await startWalkUp(t);
  const state = (): string => running().terminal.screen().state;
  await until("the slot to open", () => machine.isOpen);
  await press("1");
  await until("the slot to close", () => !machine.isOpen);
  assert.equal(state(), "code");
  await press("*");
  await until("the slot to open", () => machine.isOpen);
  await press("1");
  await insert(50);
  await until("the code to leave the screen", () => state() !== "code");
  assert.equal(state(), "copying");
});

test("the idle screen asks for no coins during a trial coin", async (t) => {
  const { until, shows, running } = await startWalkUp(t);
  const { paymentDevices, service, point } = running();
  await shows(/Gives change/);
  const stop = new AbortController();
  void paymentDevices.tryCoin(hall, service.user({ login: "operator" }), stop.signal);
  await until("the offer to lose its coins", () => !point.offer?.coins);
  stop.abort();
  await shows(/Gives change/);
});

test("the idle slot is closed for as long as no more visits can begin", async (t) => {
  const { until, shows, insert, running, machine, world } = await startWalkUp(t);
  await until("the slot to open", () => machine.isOpen);
  world.records.set("/q/count/visit", { value: maxVisits, revision: 1 });
  await until("the slot to close", () => !machine.isOpen);
  assert.equal(running().point.offer?.coins, undefined);
  world.records.set("/q/count/visit", { value: 0, revision: 1 });
  await insert(50);
  await shows(ready);
});

test("a visitor who signed in by code, paid in coins and copied gets change at the timeout", async (t) => {
  const { until, shows, press, insert, copy, running, machine, clock } = await startWalkUp(t);
  const { service, visits } = running();
  await shows(/# Photocopy/);
  Object.assign(service, { signInByCode: () => visits.beginAtTerminal("en") });
  await press("123456#");
  await insert(100);
  clock.advance(1);
  await until("a copy", () => copy(1) === undefined);
  await shows(/Your change €0\.85/);
  assert.equal(machine.given * 5, 85);
});

test("exactly one copy's price buys one copy", async (t) => {
  const { shows, press, insert, copy } = await startWalkUp(t);
  await insert(10);
  await insert(5);
  await shows(ready);
  await shows(/Credit left €0\.15/);
  assert.equal(copy(1), undefined);
  await shows(/Credit left €0\.00 Insert €0\.15/);
  assert.equal(copy(1)?.refused, "copier-closed");
  await press("*");
  await shows(/Receipt, ref\. \d+ 1 page €0\.15/);
});

test("a copier that stopped a sheet late in its trial announces a deposit before the first coin", async (t) => {
  const { shows, press } = await startWalkUp(t, { trial: { ...goodTrial, locked: true, runsOn: 2 } });
  await shows(/# Photocopy €0\.15 Gives change €0\.15 deposit \(€0\.50 for colour\)/);
  await press("#");
  await shows(/returned at the end Insert €0\.30 For colour, you need €1\.00 more/);
});

const a3 = { at: 0, made: 1, counted: 0, total: 2 };

test("the deposit covers the A3 sheets that follow the lock", async (t) => {
  const trial = { ...goodTrial, locked: true, runsOn: 4, a3 } as const;
  const { shows, press, insert, copy, text } = await startWalkUp(t, { trial });
  await shows(/€1\.05 deposit/);
  await insert(100);
  await shows(/Insert €0\.20/);
  await insert(10);
  await insert(10);
  await shows(/Credit left €1\.20 Start/);
  // One sheet brings the lock, and three follow it.
  assert.equal(copy(8), undefined);
  await shows(/Credit left €0\.00/);
  await press("*");
  await shows(/8 pages €1\.20/);
  assert.doesNotMatch(text(), /You owe/);
});

test("copies beyond the coins end the visit with its debt, and the next coin pays none of it", async (t) => {
  const { shows, until, press, insert, copy, machine, clock, running, call } = await startWalkUp(t);
  await insert(50);
  await shows(ready);
  copy(6);
  await until("the credit to leave the screen", () => running().terminal.screen().state !== "copying");
  assert.equal(running().terminal.screen().state, "receipt");
  await shows(/You owe €0\.40 Pay at the desk, with ref\. \d+\. Receipt, ref\. \d+ 6 pages €0\.90/);
  assert.equal(machine.isOpen, false);
  const screen = running().terminal.screen();
  const key = (screen.state === "receipt" && screen.ending?.receipt?.link.split("#")[1]) || "";
  assert.equal((await call("POST", "visits/receipt", { key })).json.owed, 4_000);
  await insert(100);
  await shows(/Credit left €1\.00 Start/);
  clock.advance(1);
  copy(1);
  await press("*");
  await shows(/Your change €0\.85 Receipt, ref\. \d+ 1 page €0\.15/);
});

test("a visitor who types their code again gets the coins that stayed on their visit, once", async (t) => {
  const box = await startWalkUp(t);
  const { shows, until, press, insert, running, machine, restart } = box;
  const user = await payByPhone(box, 100);
  const signIn = async (): Promise<void> => {
    Object.assign(running().service, { signInByCode: async () => user });
    await shows(/# Photocopy/);
    await press("123456#");
  };
  const balance = () => running().core.accounting.query({ name: "user-credit", user: user.id })?.balance;
  await signIn();
  await insert(50);
  await until("the coin to be booked", () => balance() !== 10_000);
  await restart();
  await signIn();
  await press("*");
  await shows(/Your change €0\.50 €1\.00 stays on your phone/);
  await signIn();
  await press("*");
  assert.deepEqual([running().terminal.screen().state, machine.given * 5, balance()], ["idle", 50, 10_000]);
});

test("the change at a copier leaves the price of prints that have yet to begin", async (t) => {
  const { shows, until, insert, running, machine } = await startWalkUp(t);
  await insert(100);
  await shows(ready);
  const { terminal, point } = running();
  const user = terminal.signedIn() ?? assert.fail();
  await terminal.close();
  const balance = () => running().core.accounting.query({ name: "user-credit", user })?.balance ?? 0;
  let ending: VisitEnding | undefined;
  void (point as WalkUpPoint)
    .settle({
      user,
      paid: money(10_000),
      endCardPayment: async () => money(0),
      findSpareCredit: () => balance() - 3_000,
    })
    .then((result) => (ending = result));
  await until("the change", () => ending !== undefined);
  assert.deepEqual([machine.given * 5, balance(), ending?.kept], [70, 3_000, undefined]);
});

test("where the site pays for the sheets after the lock, a visitor is asked for no deposit", async (t) => {
  const trial = { ...goodTrial, locked: true, runsOn: 3 } as const;
  const { shows, press, insert, copy, text, jobs } = await startWalkUp(t, { trial, sitePaysRunOn: true });
  await insert(10);
  await shows(/Insert €0\.05/);
  assert.doesNotMatch(text(), /deposit|For colour/);
  await insert(5);
  await shows(ready);
  copy(3);
  await shows(/Credit left €0\.00 Insert €0\.15/);
  await press("*");
  await shows(/Receipt, ref\. \d+ 1 page €0\.15/);
  assert.partialDeepStrictEqual(jobs(), [
    { impressions: 1, charged: 1_500 },
    { impressions: 2, charged: 0, price: 3_000, purse: "establishment" },
  ]);
});

test("a bank card's sale ends with the first copy, and the run is still one job", async (t) => {
  const { shows, press, copy, reader, until, clock, jobs } = await startWalkUp(t);
  await shows(/# Photocopy/);
  await press("#2");
  await shows(ready);
  for (let made = 0; made < 5; made++) {
    copy(1);
    const next = clock.now() + 3_000;
    await until("the next sheet", () => clock.now() >= next);
    assert.deepEqual(reader.acts, ["authorise 75", "take"]);
  }
  await press("*");
  await shows(/Receipt, ref\. \d+ 5 pages €0\.75/);
  assert.equal(jobs().length, 1);
});

test("a visitor who only prints gets a voucher for their own coins, and keeps their phone's credit", async (t) => {
  const box = await startWalkUp(t);
  const { shows, press, insert, running, machine } = box;
  const user = await payByPhone(box, 100);
  Object.assign(running().service, { signInByCode: async () => user, hasCopier: () => false });
  machine.stock = 4;
  await press("123456#");
  await insert(50);
  await press("*");
  await shows(/worth €0\.30/);
  const credit = running().core.accounting.query({ name: "user-credit", user: user.id });
  assert.deepEqual([machine.given * 5, credit?.balance], [20, 10_000]);
});

test("a card that comes right after a coin does not hide that coin", async (t) => {
  const { shows, insert, running } = await startWalkUp(t);
  running().service.user({ login: "hugo", card: "H1" });
  await insert(50);
  await running().terminal.card("H1");
  assert.notEqual(running().terminal.signedIn(), "u-hugo");
  await shows(/Credit left €0\.50/);
});

test("the idle slot closes as soon as a card is being checked", async (t) => {
  const { until, running, machine, clock } = await startWalkUp(t);
  await until("the slot to open", () => machine.isOpen);
  Object.assign(running().service, { signInByCard: () => new Promise(() => undefined) });
  const tappedAt = clock.now();
  void running().terminal.card("H1");
  await until("the slot to close", () => !machine.isOpen);
  assert.equal(clock.now(), tappedAt);
});

test("a place that stops charging offers no paid copies, and its machines take no money", async (t) => {
  const { shows, until, text, machine, running } = await startWalkUp(t);
  await shows(/Photocopy/);
  t.after(() => setPlaceUsage());
  setPlaceUsage({ chargesNothing: true });
  await until("the offer to end", () => !/Photocopy/.test(text()) && !machine.isOpen);
  assert.equal(running().paymentDevices.takesCards(hall), false);
});

/** Inserts 1.00 beside an empty hopper, and leaves. Returns the voucher's digits. */
async function getVoucher(box: Awaited<ReturnType<typeof startWalkUp>>): Promise<string> {
  box.machine.stock = box.machine.given;
  await box.insert(100);
  await box.shows(ready);
  await box.press("*");
  await box.shows(/Voucher €1\.00 \d{4}-\d{4}-\d{4} /);
  const code = /\d{4}-\S+/.exec(box.text())?.[0] ?? "";
  await box.shows(/Hold up your card/);
  return code.replaceAll("-", "");
}

test("typed vouchers add up, stay unspent until the copier opens, and then count once, like coins", async (t) => {
  const box = await startWalkUp(t);
  const { shows, press, copy, machine, clock } = box;
  const [first, second] = [await getVoucher(box), await getVoucher(box)];
  await press(`${first}#`);
  await shows(/Voucher €1\.00 # Photocopy To print/);
  await shows(/Hold up your card/);
  await press(`${first}#${first}#${second}#`);
  await shows(/Voucher €2\.00/);
  await press("#");
  await shows(/Credit left €2\.00 Start/);
  clock.advance(1);
  copy(2);
  machine.stock = 100;
  await press("*");
  await shows(/Your change €1\.70 .* 2 pages €0\.30/);
  assert.equal(machine.given * 5, 170);
  assert.partialDeepStrictEqual(box.running().terminal.screen(), { visitor: true, usedCopier: true });
  await shows(/Hold up your card/);
  await press(`${second}#`);
  await shows(/already been used/);
});

test("a voucher typed before a print code pays for that visitor, who gets its rest back", async (t) => {
  const box = await startWalkUp(t);
  const code = await getVoucher(box);
  const user = await payByPhone(box, 20);
  const { service, core } = box.running();
  Object.assign(service, { signInByCode: async () => user, hasCopier: () => false });
  const balance = () => core.accounting.query({ name: "user-credit", user: user.id })?.balance;
  await box.press(`${code}#123456#`);
  assert.equal(balance(), 12_000);
  await box.press("*");
  await box.shows(/worth €1\.00/);
  assert.equal(balance(), 2_000);
});

test("a terminal takes no sold voucher, and none while its codes are locked or its box is cut off", async (t) => {
  const box = await startWalkUp(t);
  const { shows, press, world, by } = box;
  const code = await getVoucher(box);
  const { core } = box.running();
  const cards = [{ index: voucherIndex(core.secrets, "111122223333"), amount: money(50_000) }];
  world.must({ name: "add-vouchers", by, batch: { id: "sold", title: "Sold" }, cards });
  await press("111122223333#");
  await shows(/can't be used here/);
  core.cutOff.since = () => 1;
  await press(`${code}#`);
  await shows(/cut off/);
  core.signIn.refuseIfCodesLocked = () => refuse("locked", { until: box.clock.now() + 60_000 });
  await press(`${code}#`);
  assert.partialDeepStrictEqual(box.running().terminal.screen(), { problem: { refused: "locked" } });
});

test("the desk opens the copier with a voucher, unless somebody is at its terminal", async (t) => {
  const box = await startWalkUp(t);
  const code = await getVoucher(box);
  const { point } = box.running();
  await box.press("#");
  assert.equal((await point.openWithVoucher(code))?.refused, "terminal-busy");
  await box.press("*");
  await box.shows(/Hold up your card/);
  assert.equal(await point.openWithVoucher(code), undefined);
  await box.shows(/Credit left €1\.00 Start/);
});
