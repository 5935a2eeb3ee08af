// Tests cards that pay for a print, with the real driver and a simulated reader: a purse that refuses, one that reports another amount, an
// answer that is lost, and a box that is killed while the reader holds the money.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CashRecord } from "../../../daemon/cash/cash-record.ts";
import { CardTerminal } from "../../../daemon/cash/card-terminal.ts";
import type { CommandId, TillName, UserId } from "../../../daemon/domain/ids.ts";
import { money } from "../../../daemon/domain/money.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import { mdbCardTerminal } from "../../../devices/payments/mdb/card-terminal.ts";
import { fakeBox } from "../../fakes/api-box.ts";
import { ManualClock } from "../../fakes/clock.ts";
import { CardOnReader } from "../../fakes/mdb-adapter.ts";

const by = { kind: "operator", name: "test" } as const;
const user = "u-amelie" as UserId;
const till = "coins-hall" as TillName;
const price = money(3_000);

/** A terminal with a reader: its disk and the state outlive the box. */
class Hall {
  readonly clock = new ManualClock();
  readonly box = fakeBox(this.clock);
  readonly reader = new CardOnReader(1_000);
  disk: CashRecord = { id: "file", next: 1, waiting: [] };
  /** The cable carries what the reader says. */
  isHeard = true;

  constructor() {
    const { world, deps } = this.box;
    world.must({ name: "add-user", by, user, login: "amelie", displayName: "Amélie", limited: true });
    const kept = { name: till, box: deps.box, mostADay: money(1_000_000), automatic: true, zone: "UTC" } as const;
    world.must({ name: "set-till", by, till: kept });
  }

  async start(): Promise<CardTerminal> {
    const hall = this;
    const terminal = new CardTerminal({
      file: {
        get record() {
          return hall.disk;
        },
        change: async (change: (record: CashRecord) => CashRecord) => void (hall.disk = structuredClone(change(hall.disk))),
      } as never,
      ...{ accounting: this.box.deps.accounting, by: { kind: "box", name: "box-1" }, till, title: "Card" },
      ...{ log: this.box.deps.log as never, hasTill: async () => true },
    });
    const say = (heard: (bytes: Uint8Array) => void) => (bytes: Uint8Array) => {
      if (this.isHeard) this.clock.after(1, () => heard(bytes));
    };
    const port = {
      open: async (_settings: unknown, heard: (bytes: Uint8Array) => void) => ({
        write: async (bytes: Uint8Array) => this.reader.hear(bytes, say(heard)),
        close: async () => undefined,
      }),
    };
    const prepared = mdbCardTerminal.prepare({});
    assert.ok("open" in prepared);
    const reports = { "card-terminal": { ...terminal.reports, lost: () => undefined } };
    void prepared.open({ serial: async () => port } as never, reports as never, this.clock);
    await this.pass(100);
    assert.ok(terminal.isReady);
    return terminal;
  }

  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 50) {
      this.clock.advance(50);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  get credit(): number {
    return this.box.deps.accounting.ask({ name: "user-credit", user })?.spendable ?? 0;
  }

  /** The card is held to the reader while the box asks. */
  async pay(terminal: CardTerminal, waitMs = 1_000): Promise<Awaited<ReturnType<CardTerminal["pay"]>>> {
    const paid = terminal.pay(user, price);
    await this.pass(200);
    this.reader.hold();
    await this.pass(waitMs);
    return paid;
  }

  spend(): void {
    this.box.world.must({ name: "adjust", by, id: "print" as CommandId, user, amount: money(-price), reason: "a print" });
  }
}

test("a purse that refuses pays nothing, and one that reports another amount keeps its money", async () => {
  const hall = new Hall();
  const terminal = await hall.start();
  hall.reader.balance = 10;
  assert.ok(isRefusal(await hall.pay(terminal)));
  hall.reader.balance = 1_000;
  hall.reader.reports = 99_900;
  assert.ok(isRefusal(await hall.pay(terminal)));
  assert.deepEqual([hall.credit, hall.reader.balance, hall.reader.heard.at(-1)], [0, 1_000, "D,END,-1"]);
});

test("an approval that is lost on the line pays nothing, and is called off", async () => {
  const hall = new Hall();
  const terminal = await hall.start();
  const paid = terminal.pay(user, price);
  await hall.pass(200);
  hall.isHeard = false;
  hall.reader.hold();
  await hall.pass(100_000);
  assert.ok(isRefusal(await paid));
  assert.deepEqual([hall.credit, hall.reader.balance, hall.reader.heard.at(-1)], [0, 1_000, "D,END,-1"]);
  hall.isHeard = true;
  assert.ok(!isRefusal(await hall.pay(terminal)), "the next one pays");
  assert.equal(hall.credit, price);
});

test("a box that is killed while the reader holds the money takes the credit back: the reader gives the money back by itself", async () => {
  const hall = new Hall();
  assert.ok(!isRefusal(await hall.pay(await hall.start())));
  assert.equal(hall.credit, price);
  await hall.start();
  assert.deepEqual([hall.credit, hall.reader.balance, hall.disk.cards], [0, 1_000, []]);
});

test("what a print did not use goes back onto the card whole, and what it used is taken once", async () => {
  const hall = new Hall();
  const terminal = await hall.start();
  const unused = await hall.pay(terminal);
  assert.ok(!isRefusal(unused));
  const back = unused.done();
  await hall.pass(1_000);
  await back;
  assert.deepEqual([hall.credit, hall.reader.balance], [0, 1_000]);
  const used = await hall.pay(terminal);
  assert.ok(!isRefusal(used));
  hall.spend();
  const taken = used.done();
  await hall.pass(1_000);
  await taken;
  assert.deepEqual([hall.credit, hall.reader.balance], [0, 970]);
});
