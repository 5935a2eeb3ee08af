// Tests paying for a print by bank card, with the real driver and each simulated card reader. Covers denials,
// abandoned requests, adapter errors, and killing the box at each step. In the end, the amount debited from
// the bank card must equal the amount credited to the user or spent on printing.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import { mdbCardTerminal } from "#devices/payments/mdb/card-terminal.ts";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { hourMs } from "#domain/time-units.ts";
import { type CardPayment, CardTerminal } from "#features/tills/devices/card-terminal.ts";
import { CardOnReader, type ReaderProfile, readers } from "#test/fakes/devices/mdb-adapter.ts";
import { PaymentTerminal, user } from "./payment-terminal.ts";

const next = "u-hugo" as UserId;

class CardTerminalFixture extends PaymentTerminal {
  readonly reader: CardOnReader;
  terminal!: CardTerminal;
  /** Result of the last request; undefined while it is pending. */
  result: CardPayment | "refused" | "unsure" | undefined;

  constructor(profile?: ReaderProfile) {
    const reader = new CardOnReader(1_000, profile);
    super(reader);
    this.reader = reader;
    const by = { kind: "operator", name: "cli" } as const;
    this.box.world.must({
      name: "add-user",
      by,
      user: next,
      login: "hugo",
      displayName: "Hugo",
      limited: true,
    });
  }

  async start(ms = 500): Promise<this> {
    this.terminal = new CardTerminal(this.restart());
    await this.open(mdbCardTerminal, this.terminal.reports, ms);
    return this;
  }

  /** Requests a payment of 30 cents. */
  async request(payer = user): Promise<void> {
    this.result = undefined;
    this.terminal.pay(payer, money(3_000)).then(
      (paid) =>
        (this.result = isRefusal(paid) ? (paid.refused === "card-unsure" ? "unsure" : "refused") : paid),
      () => (this.result = "refused"),
    );
    await this.pass(100);
  }

  async pay(payer = user): Promise<boolean> {
    await this.request(payer);
    this.reader.hold();
    await this.pass(200);
    return typeof this.result === "object";
  }

  async endPrint(): Promise<void> {
    if (typeof this.result === "object") void this.result.done();
    await this.pass(200);
  }

  /**
   * Returns the bank card's balance, the user's credit, and the payments that the box lists for reconciling
   * with the card reader's own report.
   */
  get money(): readonly unknown[] {
    return [this.reader.balance, this.credit, this.listed];
  }
}

for (const [name, profile] of Object.entries(readers)) {
  test(`${name} charges a print once, refunds an unused payment and recovers from a declined one`, async () => {
    const hall = await new CardTerminalFixture(profile).start();
    hall.reader.balance = 10;
    assert.equal(await hall.pay(), false);
    Object.assign(hall.reader, { balance: 1_000, reports: 99_900 });
    assert.equal(await hall.pay(), false);
    hall.reader.reports = undefined;
    assert.ok(await hall.pay());
    await hall.endPrint();
    assert.deepEqual(hall.money, [1_000, 0, []]);
    assert.ok(await hall.pay());
    hall.adjust(-30);
    await hall.endPrint();
    assert.deepEqual([hall.money, hall.reader.state, hall.disk.cards], [[970, 0, []], "IDLE", []]);
  });

  test(`${name} charges no card after a request was cancelled or ran out`, async () => {
    const hall = await new CardTerminalFixture(profile).start();
    await hall.request();
    hall.terminal.cancel();
    await hall.pass(200);
    assert.deepEqual([hall.result, hall.reader.state], ["refused", "IDLE"]);
    await hall.request();
    await hall.pass(62_000);
    hall.reader.hold();
    assert.deepEqual([hall.result, hall.money], ["refused", [1_000, 0, []]]);
  });

  test(`after a crash at any step, ${name} recovers and the bank card has paid for what was printed`, async () => {
    let kills = 0;
    for (const prints of [true, false])
      for (let steps = 0; ; steps++) {
        const hall = await new CardTerminalFixture(profile).start();
        hall.stepsLeft = steps;
        const isPrinted = (await hall.pay()) && prints;
        if (isPrinted) hall.adjust(-30);
        await hall.endPrint();
        if (!hall.isKilled) break;
        kills++;
        await hall.start();
        const where = `killed after ${steps} steps`;
        assert.deepEqual(
          [hall.reader.balance, hall.credit, hall.disk.cards ?? []],
          [isPrinted ? 970 : 1_000, 0, []],
          where,
        );
        // A payer whose refund was not confirmed has to wait, but the next person does not.
        assert.ok(await hall.pay(hall.listed.length > 0 && !isPrinted ? next : user), where);
        assert.deepEqual(hall.box.world.breaches(), [], where);
      }
    assert.ok(kills > 15);
  });
}

test("an unused bank card payment that was taken back as the link failed is reverted after the cut", async () => {
  const hall = new CardTerminalFixture();
  const parts = hall.restart();
  let link: "failing" | "cut" | "up" = "failing";
  const execute: Accounting["execute"] = async (command) => {
    if (command.name !== "take-back" || link === "up") return parts.accounting.execute(command);
    if (link === "cut") return refuse("box-cut-off");
    link = "cut";
    await parts.accounting.execute(command);
    throw new Error("no answer");
  };
  hall.terminal = new CardTerminal({ ...parts, accounting: { ...parts.accounting, execute } });
  await hall.open(mdbCardTerminal, hall.terminal.reports, 500);
  assert.ok(await hall.pay());
  await hall.endPrint();
  await hall.pass(6_000);
  link = "up";
  await hall.pass(6_000);
  assert.deepEqual([hall.money, hall.disk.cards], [[1_000, 0, []], []]);
});

test("a bank card approval that races with its cancellation is refunded", async () => {
  const hall = await new CardTerminalFixture().start();
  await hall.request();
  hall.reader.beforeLine = (line) => line === "D,REQ,-1" && hall.reader.hold();
  hall.terminal.cancel();
  await hall.pass(300);
  assert.deepEqual(
    [hall.result, hall.money, hall.reader.received.includes("D,END,-1")],
    ["refused", [1_000, 0, []], true],
  );
});

test("a pending bank card request is canceled at shutdown, and at the start after a crash", async () => {
  for (const stop of ["close", "kill"]) {
    const hall = await new CardTerminalFixture().start();
    await hall.request();
    if (stop === "close") void hall.device?.close();
    await hall.pass(200);
    await hall.start();
    hall.reader.hold();
    assert.deepEqual([hall.money, hall.terminal.isReady], [[1_000, 0, []], true], stop);
  }
});

test("a bank card tapped before payment is requested pays for the current user, but never for the next one", async () => {
  const hall = await new CardTerminalFixture(readers["a private purse"]).start();
  for (const leave of [() => hall.terminal.cancel(), () => hall.pass(70_000), () => hall.start()]) {
    hall.reader.hold();
    await hall.pass(100);
    await leave();
    await hall.pass(200);
    assert.equal(hall.reader.state, "IDLE");
  }
  hall.reader.hold();
  await hall.request();
  assert.deepEqual(hall.money, [970, 30, []]);
});

test("a bank card approval lost with the connection is refunded on reconnection", async () => {
  const hall = await new CardTerminalFixture().start();
  await hall.request();
  hall.isDelivering = false;
  hall.reader.hold();
  await hall.pass(10_000);
  assert.deepEqual([hall.result, hall.faults, hall.terminal.isReady], ["unsure", ["mdb-silent"], false]);
  hall.isDelivering = true;
  await hall.open(mdbCardTerminal, hall.terminal.reports, 500);
  assert.deepEqual([hall.money, hall.terminal.isReady], [[1_000, 0, []], true]);
});

for (const losesPower of [false, true])
  test(`a lost approval is looked for within seconds, ${losesPower ? "and is not called unpaid after a power cut" : "and leaves no debit without credit"}`, async () => {
    const hall = await new CardTerminalFixture().start();
    await hall.request();
    hall.isDelivering = false;
    hall.reader.hold();
    if (losesPower) hall.reader.reboot();
    await hall.pass(100);
    hall.isDelivering = true;
    await hall.pass(6_000);
    assert.deepEqual(
      [typeof hall.result === "object" ? "paid" : hall.result, hall.money],
      losesPower ? ["unsure", [970, 0, [30]]] : ["paid", [970, 30, []]],
    );
  });

for (const isKilled of [false, true])
  test(`a payer whose card may have been debited cannot pay again for an hour${isKilled ? ", also after a crash" : ""}`, async () => {
    const hall = await new CardTerminalFixture().start();
    await hall.request();
    hall.isDelivering = false;
    hall.reader.hold();
    hall.reader.reboot();
    await hall.pass(100);
    hall.isDelivering = true;
    if (isKilled) await hall.start();
    await hall.pass(12_000);
    await hall.start();
    await hall.pay();
    assert.deepEqual([hall.result, hall.money], ["unsure", [970, 0, [30]]]);
    assert.ok(await hall.pay(next));
    await hall.endPrint();
    hall.clock.advance(hourMs);
    await hall.start();
    assert.ok(await hall.pay());
  });

test("a bank card payment is completed normally if the card terminal is unplugged and replugged during the print", async () => {
  const hall = await new CardTerminalFixture().start();
  assert.ok(await hall.pay());
  await hall.device?.close();
  await hall.open(mdbCardTerminal, hall.terminal.reports, 7_000);
  assert.deepEqual([hall.reader.state, hall.credit], ["RESULT", 30]);
  hall.adjust(-30);
  await hall.endPrint();
  assert.deepEqual(hall.money, [970, 0, []]);
});

test("a card payment that the bank card reader lost in a power cut remains as credit and is listed for review", async () => {
  const hall = await new CardTerminalFixture().start();
  assert.ok(await hall.pay());
  hall.reader.reboot();
  await hall.start();
  assert.deepEqual([hall.money, hall.terminal.isReady], [[970, 30, [30]], true]);
});

test("a card payment that cannot be recorded is refunded once the box reconnects", async () => {
  const hall = await new CardTerminalFixture().start();
  hall.isCutOff = true;
  assert.equal(await hall.pay(), false);
  hall.isCutOff = false;
  await hall.pass(7_000);
  assert.deepEqual([hall.money, hall.disk.cards], [[1_000, 0, []], []]);
});

test("a bank card reader is not offered while missing, faulty or in the wrong currency, and recovers", async () => {
  const hall = new CardTerminalFixture();
  const condition = () => [hall.terminal.isReady, hall.terminal.trouble?.code];
  hall.reader.connect(false);
  await hall.start(3_000);
  assert.deepEqual(condition(), [false, "mdb-no-reader"]);
  hall.reader.currency = 1756;
  hall.reader.connect(true);
  await hall.pass(6_000);
  assert.deepEqual([condition(), await hall.pay()], [[false, "mdb-currency"], false]);
  hall.reader.currency = 1978;
  await hall.pass(6_000);
  await hall.request();
  hall.reader.say('d,ERR,"-7"');
  await hall.pass(200);
  assert.deepEqual([hall.result, condition(), hall.reader.state], ["refused", [false, "mdb-error"], "IDLE"]);
  await hall.pass(6_000);
  hall.reader.reboot();
  await hall.pass(7_000);
  assert.deepEqual([condition(), await hall.pay()], [[true, undefined], true]);
});
