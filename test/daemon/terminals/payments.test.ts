// Tests coins, bank cards and change at an in-memory terminal: the screens, the requests to the devices, and
// refunds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { GivenChange } from "#domain/printers/copy-offer.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { withWaysToPay } from "#terminals/walk-up/walk-up-screen.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { say } from "#words/index.ts";
import { judgeChange, returnSentence } from "#words/printing/photocopy-sentences.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

/** Fake payment devices of one terminal, controlled by the test. */
class Payments implements Pick<TerminalService, "takeCoins" | "takesCards" | "payByCard" | "cancelCard"> {
  readonly acts: string[] = [];
  change: GivenChange = {};
  hoppersDone: Promise<void> | undefined;
  cards = true;
  isSlotPaused = false;
  coin: (amount: Money) => void = () => undefined;
  #answer: (answer: { done(): Promise<void> } | Refusal) => void = () => undefined;

  readonly takeCoins: NonNullable<TerminalService["takeCoins"]> = (user, _place, { coin }) => {
    this.acts.push(`open ${user}`);
    this.coin = coin;
    return {
      givesBack: true,
      giveBack: async (amount) => {
        this.acts.push(`give ${amount}`);
        await this.hoppersDone;
        return this.change;
      },
      pause: (isPaused) => void (this.isSlotPaused = isPaused),
      end: () => void this.acts.push("close"),
    };
  };
  readonly takesCards = (): boolean => this.cards;
  readonly payByCard = (_user: UserId, amount: Money): Promise<{ done(): Promise<void> } | Refusal> => {
    this.acts.push(`card ${amount}`);
    return new Promise((resolve) => {
      this.#answer = resolve;
    });
  };
  readonly cancelCard = (): void => {
    this.acts.push("cancel");
    this.#answer(refuse("card-not-paid"));
  };
  approve(): void {
    this.#answer({ done: async () => void this.acts.push("done") });
  }
}

async function setUpTerminal({ guest = false, credit = 0, cards = true } = {}) {
  const service = new MemoryService();
  const clock = new ManualClock();
  const payments = new Payments();
  payments.cards = cards;
  service.price("hall", 800, 800);
  const user = service.user({ login: "hugo", card: "H1", credit: money(credit) });
  if (guest) service.users.set(user.id, { ...user, visit: "s", language: "es" });
  service.job({ owner: "hugo", title: "essay", pages: "a" });
  const log = { warn: () => undefined, error: () => undefined };
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service: Object.assign(service, payments) as TerminalService,
    cutOff: neverCutOff,
    clock,
    log,
  });
  const settle = async (ms = 2_000): Promise<void> => {
    clock.advance(ms);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const key = async (names: string): Promise<void> => {
    for (const name of names) {
      void terminal.key(toTerminalKey(name) ?? assert.fail(name));
      await settle();
    }
  };
  const text = (): string =>
    drawTextScreen(terminal.screen(), { language: "en", currency: "EUR" }).join(" ").replaceAll(/\s+/g, " ");
  await terminal.card("H1");
  await settle();
  return { service, payments, terminal, key, text, settle, acts: payments.acts };
}

test("each coin that a signed-in user inserts raises the total on the terminal's screen, and can be taken back", async () => {
  const { payments, key, text, settle, acts, terminal } = await setUpTerminal();
  assert.deepEqual(acts, ["open u-hugo"]);
  payments.coin(money(20_000));
  assert.match(text(), /€2\.00 inserted/);
  payments.coin(money(5_000));
  assert.match(text(), /€2\.50 inserted/);
  terminal.giveBack();
  await settle();
  assert.doesNotMatch(text(), /inserted/);
  await key("*");
  assert.deepEqual(acts, ["open u-hugo", "give 25000", "close"]);
});

test("a user short of credit is asked for a bank card at the terminal, and the job prints once the payment is approved", async () => {
  const { service, payments, key, text, settle, acts } = await setUpTerminal({ credit: 300 });
  await key("##");
  assert.match(text(), /Hold your card to the card terminal: €0\.05/);
  service.accounts.set("u-hugo" as UserId, {
    ...(service.accounts.get("u-hugo" as UserId) ?? assert.fail()),
    balance: money(800),
  });
  payments.approve();
  await settle();
  assert.deepEqual(acts, ["open u-hugo", "card 500"]);
  assert.equal(service.printing.length, 1);
  service.printing[0]?.end(1);
  await settle();
  assert.deepEqual(acts.at(-1), "done");
});

test("a bank card pays the rest where the credit covers one of two documents", async () => {
  const { service, terminal, key, settle, acts } = await setUpTerminal({ credit: 800 });
  service.job({ owner: "hugo", title: "letter", pages: "a" });
  await settle();
  await key("0");
  await terminal.touch({ on: "bank-card" });
  await settle();
  assert.deepEqual([acts.at(-1), service.printing.length], ["card 800", 0]);
});

test("canceling a bank card payment leaves the job held", async () => {
  const { service, key, text, acts } = await setUpTerminal();
  await key("##");
  await key("*");
  assert.deepEqual(acts.at(-1), "cancel");
  assert.match(text(), /card did not pay/i);
  assert.equal(service.printing.length, 0);
});

test("a terminal with no bank card reader refuses a job for low credit, and returns to the job when a coin is inserted", async () => {
  const { payments, key, text, settle } = await setUpTerminal({ cards: false });
  await key("##");
  assert.match(text(), /Not enough credit. You need €0\.08 more\. .*back/);
  payments.coin(money(100));
  await settle();
  assert.match(text(), /essay.*Copies/, "the page of the document");
});

test("a visitor without credit beside a slot reads what to insert, and whether change is given", async () => {
  const { terminal, key } = await setUpTerminal({ guest: true, cards: false });
  const viewer = { language: "en", currency: "EUR" } as const;
  for (const state of ["job", "notice"]) {
    await key("#");
    const screen = withWaysToPay(terminal.screen(), undefined, { slot: { taken: [], given: [] } });
    assert.equal(screen.state, state);
    for (const lines of [drawTextScreen(screen, viewer), drawTwoLinePages(screen, viewer).flat()])
      assert.match(lines.join(" "), /Insert €0\.08\. No change/);
  }
});

test("the offer to pay by phone stays on the screen under a countdown", async () => {
  const { terminal } = await setUpTerminal({ guest: true, cards: false });
  const under = terminal.screen();
  const atSlot = { slot: { taken: [], given: [] }, takesPhones: true } as const;
  const countdown = { state: "countdown", seconds: 10, under } as const;
  assert.deepEqual(withWaysToPay(countdown, undefined, atSlot), {
    ...countdown,
    under: { ...under, ...atSlot },
  });
});

test("a visitor gets change on leaving, and a voucher code for what cannot be returned in coins", async () => {
  const { payments, key, text, acts, settle } = await setUpTerminal({ guest: true, credit: 3_000 });
  payments.coin(money(3_000));
  payments.change = { code: "ABCD-EFGH-JKLM", amount: money(1_000) };
  await key("*");
  assert.deepEqual(acts.at(-1), "give 3000");
  assert.match(text(), /ABCD-EFGH-JKLM: worth €0\.10/);
  await settle();
  await key("*");
  assert.match(text(), /Hold up your card/);
});

test("a visitor who asks for their coins and leaves at once keeps the screen until their voucher shows", async () => {
  const { payments, service, terminal, key, text, settle } = await setUpTerminal({
    guest: true,
    credit: 3_000,
  });
  const hoppers = Promise.withResolvers<void>();
  payments.hoppersDone = hoppers.promise;
  payments.change = { code: "ABCD-EFGH-JKLM", amount: money(1_000) };
  service.user({ login: "lea", card: "L1" });
  payments.coin(money(3_000));
  terminal.giveBack();
  await key("*");
  await terminal.card("L1");
  await settle(90_000);
  hoppers.resolve();
  await settle(0);
  await key("*");
  assert.equal(terminal.signedIn(), "u-hugo");
  assert.match(text(), /ABCD-EFGH-JKLM/);
});

/** A visitor inserts 1.00, and starts two documents at 0.08 each. */
async function startPrintingForCoins() {
  const place = await setUpTerminal({ guest: true, cards: false });
  const { service, payments, key, settle } = place;
  service.job({ owner: "hugo", title: "letter", pages: "a" });
  payments.coin(money(10_000));
  service.topUp("hugo", money(10_000));
  await settle();
  await key("0##");
  assert.equal(service.printing.length, 1);
  return place;
}

test("a visitor who leaves while pages print gets their change, and the next document still prints", async () => {
  const { service, terminal, settle, acts } = await startPrintingForCoins();
  assert.partialDeepStrictEqual(terminal.screen(), { coins: { returnable: false } });
  await terminal.touch({ on: "leave" });
  await settle();
  assert.deepEqual(acts, ["open u-hugo", "give 8400", "close"]);
  service.printing[0]?.end(1);
  await settle();
  assert.equal(service.asked.length, 2);
});

test("a visitor who leaves while pages print reads both their coins and their voucher, and no credit", async () => {
  const { payments, key, text } = await startPrintingForCoins();
  payments.change = { returned: money(8_000), code: "ABCD-EFGH-JKLM", amount: money(400) };
  await key("*");
  assert.match(text(), /Take your change: €0\.80\. Write down ABCD-EFGH-JKLM: worth €0\.04/);
  assert.doesNotMatch(text(), /credit/i);
  await key("45#");
  assert.match(text(), /Still in use.*ABCD-EFGH-JKLM/, "the next person's code leaves the voucher in sight");
});

test("change that is all coins is named too, until its screen closes by itself", async () => {
  const { payments, key, text, settle } = await startPrintingForCoins();
  payments.change = { returned: money(8_400) };
  await key("*");
  assert.match(text(), /Take your change: €0\.84\./);
  await settle(20_000);
  assert.match(text(), /Hold up your card/);
});

test("a visitor who leaves at a jam gets their change once the print is refunded", async () => {
  const { service, payments, key, settle, acts, text } = await startPrintingForCoins();
  service.printing[0]?.reportProgress({ state: "stopped", reasons: ["media-jam"] });
  await key("*");
  assert.match(text(), /Your change is coming/);
  assert.deepEqual(
    [service.printing[0]?.stopped, payments.isSlotPaused, acts],
    [true, true, ["open u-hugo"]],
  );
  service.printing[0]?.end(0);
  await settle(0);
  await settle();
  assert.deepEqual(acts, ["open u-hugo", "give 10000", "close"]);
});

test("a member's coins do not wait for a print that is being stopped", async () => {
  const { service, payments, terminal, key, settle, acts } = await setUpTerminal({ credit: 3_000 });
  await key("##");
  service.printing[0]?.reportProgress({ state: "stopped", reasons: ["media-jam"] });
  await key("*");
  await terminal.card("H1");
  payments.coin(money(5_000));
  terminal.giveBack();
  await settle(0);
  assert.deepEqual([service.printing[0]?.stopped, acts.at(-1)], [true, "give 5000"]);
});

for (const printed of [0, 2])
  test(`after ${printed} of 2 documents, no card takes a visitor's place, and the timeout gives their change`, async () => {
    const { service, terminal, settle, acts } = await startPrintingForCoins();
    for (let i = 0; i < printed; i++) {
      service.printing[0]?.end(1);
      await settle();
    }
    service.user({ login: "lea", card: "L1" });
    await terminal.card("L1");
    await settle(45_000);
    // The hoppers give no more than the credit that is left.
    assert.deepEqual(acts, ["open u-hugo", printed ? "give 10000" : "give 8400", "close"]);
  });

test("the coin slot is shut from the start of a print until its owner asks for their list", async () => {
  const { service, payments, terminal, key, settle } = await setUpTerminal({ credit: 3_000 });
  assert.equal(payments.isSlotPaused, false);
  await key("##");
  assert.equal(payments.isSlotPaused, true);
  service.printing[0]?.end(1);
  await settle(0);
  assert.deepEqual([terminal.screen().state, payments.isSlotPaused], ["result", true]);
  await terminal.touch({ on: "stay" });
  assert.deepEqual([terminal.screen().state, payments.isSlotPaused], ["list", false]);
});

test("a coin does not prolong the session of somebody who came to print, and the countdown shuts the slot", async () => {
  const { payments, terminal, settle } = await setUpTerminal({ credit: 3_000 });
  await settle(25_000);
  payments.coin(money(1_000));
  await settle(4_000);
  assert.deepEqual([terminal.screen().state, payments.isSlotPaused], ["countdown", true]);
  payments.coin(money(1_000));
  await settle(10_000);
  assert.equal(terminal.screen().state, "idle");
});

test("a visitor's screen names the language of their own page", async () => {
  const { terminal } = await setUpTerminal({ guest: true });
  assert.partialDeepStrictEqual(terminal.screen(), { visitorLanguage: "es" });
});

test("the key that leaves promises only the coins that the hoppers can give", () => {
  const describe = (change: number): string =>
    returnSentence({ say: (key, ...values) => say("fr", key, ...values), money: String }, change, {
      taken: [],
      given: [money(10), money(50)],
    });
  assert.deepEqual([70, 75, 5].map(describe), ["Rend 70", "70 + bon", "Bon de 5"]);
  assert.equal(describe(4_000), "3000 + bon");
});

test("a coin ends the message that no credit is left, and keeps the others", async () => {
  const { service, payments, terminal, key, text, settle } = await setUpTerminal();
  await key("*");
  service.messagesByUser.set("u-hugo" as UserId, [
    { id: "low", at: 0, event: "credit-low", notice: "info", title: "", amount: money(0) },
    { id: "gone", at: 0, event: "expired", notice: "info", title: "Poem" },
  ]);
  await terminal.card("H1");
  await settle();
  assert.match(text(), /credit went down to €0\.00/);
  payments.coin(money(10_000));
  assert.doesNotMatch(text(), /credit went down to €0\.00/);
  assert.match(text(), /Poem/);
});

test("a terminal promises change only while its hoppers can return the largest note", () => {
  const taken = [500, 2_500, 100_000].map(money);
  const judge = (...given: number[]) =>
    judgeChange({ mono: money(1_000), coins: { taken, given: given.map(money) } });
  assert.deepEqual([judge(500, 2_500), judge(500)], ["exact", "partial"]);
});
