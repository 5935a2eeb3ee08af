// Tests selling a card: what happens to the money and the card if the box is killed at any step, or no card
// comes out.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { BoxId, CommandId, TillName, UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { Visits } from "#features/people/visits.ts";
import { CardSales, cardReadTimeoutMs } from "#features/tills/devices/card-sale.ts";
import type { CashRecord } from "#features/tills/devices/device-state-file.ts";
import { systemRandom } from "#runtime/random.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";

const paid = money(20_000);
const price = money(15_000);
const by = { kind: "box", name: "box-1" } as const;
const till = "coins-hall" as TillName;

const flushPromises = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
};

/**
 * A terminal with a card dispenser. Its disk, the box's stored state and the dispenser survive simulated
 * restarts.
 */
class DispenserTerminal {
  readonly clock = new ManualClock();
  readonly box = fakeBox(this.clock);
  disk: CashRecord = { id: "file", next: 1, waiting: [] };
  cards = ["CARD-1", "CARD-2"];
  given = 0;
  /** If true, the reader reads a dispensed card. */
  reads = true;
  /** If true, the box is cut off from the moment at which a card has come out. */
  losesLink = false;
  /** Number of steps left before the simulated kill. */
  left = Number.POSITIVE_INFINITY;
  /** Counts restarts, so that a killed process can do nothing more. */
  #generation = 0;

  start(): CardSales {
    const life = ++this.#generation;
    const step = async (): Promise<void> => {
      if (life !== this.#generation || this.left-- <= 0) await new Promise(() => undefined);
    };
    const around = async <T>(act: () => T | Promise<T>): Promise<T> => {
      await step();
      const done = await act();
      await step();
      return done;
    };
    const { accounting, secrets: seals, log } = this.box.deps;
    const { config } = this.box;
    const secrets = { ...seals, codeIndexes: (code: string) => [seals.codeIndex(code)] };
    const shared = {
      accounting: partial<Accounting>({
        query: accounting.query.bind(accounting),
        execute: (command) =>
          around(async () =>
            this.losesLink && this.given > 0 ? refuse("box-cut-off") : accounting.execute(command),
          ),
      }),
      secrets,
      clock: this.clock,
      random: systemRandom,
    };
    const visits = new Visits({
      ...shared,
      config,
      box: "box-1" as BoxId,
      recordSecurityEvent: () => undefined,
    });
    const terminal = this;
    const sales = new CardSales({
      ...shared,
      file: {
        get record() {
          return terminal.disk;
        },
        change: (change) => around(() => void (terminal.disk = structuredClone(change(terminal.disk)))),
      },
      by,
      till,
      hasTill: async () => true,
      title: "Card",
      nameOf: (number) => `Card ${number}`,
      beginVisit: () => visits.beginAtTerminal("en"),
      log,
      changed: () => undefined,
    });
    sales.reports.ready({
      cents: price / 100,
      countDispensed: async () => this.given,
      give: () =>
        around(() => {
          const card = this.cards.shift();
          if (card !== undefined) {
            this.given++;
            this.#read(sales, card);
          }
          return undefined;
        }),
    });
    sales.reports.stocked(true);
    return sales;
  }

  #read(sales: CardSales, card: string): void {
    if (this.reads) setImmediate(() => sales.read("reader", card));
  }

  async pass(): Promise<void> {
    for (let s = 0; s < 2 * (cardReadTimeoutMs / 1_000); s++) {
      this.clock.advance(1_000);
      await flushPromises();
    }
  }

  pay(user: UserId, amount: Money = paid): void {
    this.box.world.must({
      name: "top-up",
      by: { kind: "operator", name: "cli" },
      id: `coin-${user}` as CommandId,
      user,
      amount,
      reason: "coins",
    });
  }

  /** Assigns the card to another user beforehand. */
  giveAway(card: string): void {
    const by = { kind: "operator", name: "cli" } as const;
    const user = "u-zoe" as UserId;
    this.box.world.must({ name: "add-user", by, user, login: "zoe", displayName: "Zoé", limited: true });
    this.box.world.must({ name: "add-card", by, user, index: this.box.deps.secrets.cardIndex(card) });
  }

  creditOf(user: UserId): number {
    return this.box.deps.accounting.query({ name: "user-credit", user })?.spendable ?? 0;
  }

  users(): readonly User[] {
    return [...this.box.world.scan("/q/user/")].filter(
      (user) => user.cards.length > 0 || user.visit !== undefined,
    );
  }
}

async function beginSale(sales: CardSales): Promise<UserId> {
  const sale = await sales.begin();
  assert.ok(!isRefusal(sale));
  return sale.user.id;
}

test("a card bought at a dispenser gets its own account, with the change as credit", async () => {
  const terminal = new DispenserTerminal();
  const sales = terminal.start();
  assert.equal(sales.price, price);
  const user = await beginSale(sales);
  terminal.pay(user);
  const sold = await sales.sell(user);
  assert.ok(!isRefusal(sold));
  assert.match(sold.login, /^card-\d{6}$/);
  assert.equal(sold.credit, paid - price);
  const found = terminal.box.deps.accounting.query({
    name: "user-by-card",
    indexes: [terminal.box.deps.secrets.cardIndex("CARD-1")],
  });
  assert.deepEqual(
    [found?.id, found?.limited, found?.visit, found?.endsAt],
    [user, true, undefined, undefined],
  );
  assert.equal(sales.read("reader", "CARD-1"), true, "it still lies in the slot");
  assert.equal(sales.read("reader", "C0FFEE"), false);
  assert.notEqual(await beginSale(sales), user);
  assert.deepEqual(terminal.box.world.breaches(), []);
});

for (const [what, refused, prepare] of [
  ["no card is dispensed", "card-not-given", (terminal: DispenserTerminal) => void (terminal.cards = [])],
  ["a card cannot be read", "card-unread", (terminal: DispenserTerminal) => void (terminal.reads = false)],
  [
    "the dispensed card already has an owner",
    "card-taken",
    (terminal: DispenserTerminal) => terminal.giveAway("CARD-1"),
  ],
] as const)
  test(`if ${what}, the card's price is refunded and the console reports it`, async () => {
    const terminal = new DispenserTerminal();
    prepare(terminal);
    const sales = terminal.start();
    const user = await beginSale(sales);
    terminal.pay(user);
    const selling = sales.sell(user);
    await terminal.pass();
    const sold = await selling;
    assert.equal(isRefusal(sold) && sold.refused, refused);
    assert.equal(terminal.creditOf(user), paid);
    assert.equal(sales.trouble, "card-lost");
    assert.deepEqual(terminal.box.world.breaches(), []);
  });

test("if the refund of a card that did not come out is refused, the terminal's till lists the price", async () => {
  const terminal = new DispenserTerminal();
  const { accounting, box } = terminal.box.deps;
  terminal.box.world.must({
    name: "set-till",
    by,
    till: { name: till, title: "Hall", box, zone: "UTC", mostADay: paid, automatic: true },
  });
  terminal.cards = [];
  const sales = terminal.start();
  const user = await beginSale(sales);
  terminal.pay(user);
  const { execute } = accounting;
  const refuseRefunds: typeof execute = async (...args) =>
    args[0].id?.endsWith(".back") ? refuse("account-authorization-failed") : execute(...args);
  Object.assign(accounting, { execute: refuseRefunds });
  const selling = sales.sell(user);
  await terminal.pass();
  assert.deepEqual(await selling, refuse("card-not-given"));
  const listed = accounting.query({ name: "till", till })?.state?.unclaimed?.map(({ amount }) => amount);
  assert.deepEqual([terminal.creditOf(user), listed, terminal.disk.card], [paid - price, [price], undefined]);
});

test("a card dispensed as the box went offline is assigned to its buyer on reconnection", async () => {
  const terminal = new DispenserTerminal();
  const sales = terminal.start();
  const user = await beginSale(sales);
  terminal.pay(user);
  const { accounting } = terminal.box.deps;
  const { execute: propose } = accounting;
  let isCut = true;
  const propose2: typeof propose = async (...args) => {
    if (isCut && args[0].name === "sell-card") throw new Error("cut off");
    return propose(...args);
  };
  Object.assign(accounting, { execute: propose2 });
  await assert.rejects(sales.sell(user), /cut off/);
  isCut = false;
  await terminal.pass();
  const found = accounting.query({
    name: "user-by-card",
    indexes: [terminal.box.deps.secrets.cardIndex("CARD-1")],
  });
  assert.deepEqual([found?.id, terminal.creditOf(user)], [user, paid - price]);
});

test("a crash at any step of a card sale creates at most one account and loses no coin", async (t) => {
  let kills = 0;
  let accounts = 0;
  for (const reads of [true, false])
    for (let steps = 0; ; steps++) {
      const terminal = new DispenserTerminal();
      const first = terminal.start();
      const user = await beginSale(first);
      terminal.pay(user);
      terminal.left = steps;
      let ended = false;
      void first.sell(user).then(() => void (ended = true));
      await flushPromises();
      if (ended) break;
      kills++;
      terminal.left = Number.POSITIVE_INFINITY;
      const second = terminal.start();
      // The reader restarts too, and reads the card that is still in the slot.
      await flushPromises();
      if (reads && terminal.given > 0) second.read("reader", "CARD-1");
      await terminal.pass();
      const where = `killed after ${steps} steps, ${reads ? "read" : "not read"} again`;
      const [account, ...others] = terminal.users();
      assert.deepEqual([account?.id, others.length], [user, 0], where);
      const isSold = account?.visit === undefined;
      if (isSold) accounts++;
      assert.equal(terminal.creditOf(user), isSold ? paid - price : paid, where);
      assert.equal(second.price, price, `${where}: cards are sold again`);
      const next = await second.begin();
      assert.ok(!isRefusal(next));
      assert.deepEqual(
        [next.user.id === user, next.paid],
        isSold ? [false, 0] : [true, paid],
        `${where}: who goes on has their money`,
      );
      assert.deepEqual(terminal.box.world.breaches(), [], where);
    }
  assert.ok(accounts > 0 && accounts < kills);
  t.diagnostic(`killed ${kills} times: ${accounts} accounts, and the money of the others is there`);
});

test("a card that comes out as the link fails gets its account when the box is connected again", async () => {
  const terminal = new DispenserTerminal();
  const sales = terminal.start();
  const user = await beginSale(sales);
  terminal.pay(user);
  terminal.losesLink = true;
  await assert.rejects(sales.sell(user), /waits for the cluster/);
  terminal.losesLink = false;
  await terminal.pass();
  assert.deepEqual(
    [terminal.users().map(({ cards }) => cards.length), terminal.creditOf(user), terminal.disk.card],
    [[1], paid - price, undefined],
  );
});
