// Tests buying a card at an in-memory terminal: the screens, the effect of each key, and refunds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

type Sold = { readonly login: string; readonly credit: Money } | Refusal;

async function setUpTerminal({ price = money(15_000), paid = money(0) } = {}) {
  const service = new MemoryService();
  const clock = new ManualClock();
  const acts: string[] = [];
  const buyer = { ...service.user({ login: "visit-1" }), visit: "s" };
  service.user({ login: "hugo", card: "H1", credit: money(0) });
  const devices = {
    coin: (_: Money): void => undefined,
    sell: (_: Sold): void => undefined,
    change: {},
    price: price as Money | undefined,
  };
  const sales: Partial<TerminalService> = {
    takeCoins: (user: UserId, _place, { coin }) => {
      acts.push(`open ${user}`);
      devices.coin = coin;
      return {
        givesBack: true,
        pause: () => undefined,
        giveBack: async (amount) => {
          acts.push(`give ${amount}`);
          return devices.change;
        },
        end: () => void acts.push("close"),
      };
    },
    cardPrice: () => devices.price,
    beginSale: async () => ({ user: buyer, paid }),
    sellCard: (user) => {
      acts.push(`sell ${user}`);
      return new Promise((resolve) => {
        devices.sell = resolve;
      });
    },
  };
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service: Object.assign(service, sales) as TerminalService,
    cutOff: neverCutOff,
    clock,
    log: { warn: () => undefined, error: () => undefined },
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
  return { terminal, devices, acts, settle, key, text };
}

test("at a card dispenser, enough coins and a key press buy a card, and another card tapped meanwhile gets none of the money", async () => {
  const { terminal, devices, acts, settle, key, text } = await setUpTerminal();
  assert.match(text(), /# buy a card/);
  await key("#");
  assert.match(text(), /A card costs €1\.50/);
  devices.coin(money(10_000));
  await key("#");
  assert.deepEqual(acts, ["open u-visit-1"], "1.00 does not buy it");
  devices.coin(money(10_000));
  assert.match(text(), /# buy the card/);
  void terminal.card("H1");
  await settle();
  assert.match(text(), /€2\.00 inserted/, "somebody's card opens nothing while money is in");
  await key("#");
  assert.match(text(), /Your card is coming/);
  await key("*");
  terminal.giveBack();
  devices.sell({ login: "card-123456", credit: money(5_000) });
  await settle();
  assert.match(text(), /Take your card\. Credit: €0\.50\. Your login: card-123456/);
  await settle(31_000);
  assert.match(text(), /Hold up your card/);
  assert.deepEqual(acts, ["open u-visit-1", "sell u-visit-1", "close"]);
});

test("if no card is dispensed, the terminal says why and refunds in coins and as a voucher code", async () => {
  const { devices, acts, settle, key, text } = await setUpTerminal();
  await key("#");
  devices.coin(money(20_000));
  await key("#");
  devices.change = { code: "ABCD-EFGH-JKLM", amount: money(5_000) };
  devices.sell(refuse("card-taken"));
  await settle();
  assert.match(text(), /already belongs to someone\..*ABCD-EFGH-JKLM: worth €0\.50/);
  await settle();
  await key("*");
  assert.deepEqual(acts, ["open u-visit-1", "sell u-visit-1", "give 20000", "close"]);
});

test("a card buyer who cancels or walks away is refunded", async () => {
  for (const leave of ["key", "time"]) {
    const { devices, acts, settle, key, text } = await setUpTerminal();
    await key("#");
    devices.coin(money(5_000));
    if (leave === "key") await key("*");
    else for (let s = 0; s < 45; s++) await settle(1_000);
    assert.deepEqual(acts, ["open u-visit-1", "give 5000", "close"], leave);
    assert.match(text(), /Hold up your card/);
  }
});

test("a card dispenser issues a card only once money was inserted, before a crash or after, even if cards cost nothing", async () => {
  const free = await setUpTerminal({ price: money(0) });
  await free.key("##");
  assert.match(free.text(), /Put in your coins/);
  assert.deepEqual(free.acts, ["open u-visit-1"]);
  const again = await setUpTerminal({ paid: money(20_000) });
  await again.key("##");
  assert.deepEqual(again.acts, ["open u-visit-1", "sell u-visit-1"]);
});

test("an empty card dispenser offers no sale, and the # key does nothing", async () => {
  const { devices, acts, key, text } = await setUpTerminal();
  devices.price = undefined;
  await key("#");
  assert.doesNotMatch(text(), /buy a card/);
  assert.deepEqual(acts, []);
});
