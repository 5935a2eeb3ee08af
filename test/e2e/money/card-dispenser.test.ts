// Tests a terminal that sells cards: coins, a dispenser behind an I/O module, a reader at its slot, and
// killing the box while a card is dispensed.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { type Money, money } from "#domain/money/money.ts";
import { startDispenser } from "#test/fakes/devices/card-dispenser.ts";
import { until } from "../support/box-process.ts";
import { pressKeys, restartBoxProcess, startHallInOwnProcess, waitForScreen } from "../support/hall.ts";

const params = { terminal: "hall" };

const configOf = (address: string): string => `
devices: { simulated: true }
terminals:
  - name: hall
    printers: [hall]
    devices:
      - driver: simulated-reader
      - driver: simulated-keypad
      - driver: simulated-coins
      - driver: card-dispenser
        address: ${address}
        options: { price: 1.50 }
`;

test("a card bought with coins gets one account with the change as credit, even if the box is killed while dispensing it", async (t) => {
  let out = (_card: string): void => undefined;
  const dispenser = await startDispenser(["CAFE0001", "CAFE0002"], (card) => out(card));
  t.after(() => dispenser.close());
  const options = { config: configOf(dispenser.address) };
  const { box } = await startHallInOwnProcess(t, { box: options });
  const read = (at: typeof box, number: string) =>
    at.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number } });
  const insert = (amount: Money) =>
    until("the slot to open", async () =>
      box.client.call("POST /api/v1/terminals/{terminal}/coins", { params, body: { amount } }).then(
        () => true as const,
        () => undefined,
      ),
    );
  const cards = async (at: typeof box) =>
    (await at.client.call("GET /api/v1/users", {})).users.filter(({ login }) => login.startsWith("card-"));

  await waitForScreen(box, /# buy a card/);
  await pressKeys(box, "#");
  await waitForScreen(box, /A card costs €1\.50/);
  await insert(money(20_000));
  await waitForScreen(box, /# buy the card/);
  out = (card) => void read(box, card);
  await pressKeys(box, "#");
  await waitForScreen(box, /Take your card\. Credit: €0\.50/);
  assert.deepEqual(
    (await cards(box)).map(({ balance }) => balance),
    [money(5_000)],
  );

  await pressKeys(box, "*");
  // A coin that falls while the slot is closing belongs to the last buyer.
  await until("the slot to close", async () => {
    const file = await readFile(join(box.data, "cash", "hall%2Fsimulated-coins.json"), "utf8");
    return "owner" in JSON.parse(file) ? undefined : true;
  });
  await pressKeys(box, "#");
  await insert(money(20_000));
  await waitForScreen(box, /# buy the card/);
  const killed = Promise.withResolvers<void>();
  out = () => void box.kill().then(killed.resolve);
  void pressKeys(box, "#").catch(() => undefined);
  await killed.promise;
  const next = await restartBoxProcess(t, box.data, options);
  await until("the dispenser", async () => {
    const { devices } = await next.client.call("GET /api/v1/status", {});
    return devices.find(({ name, state }) => name === "hall/card-dispenser" && state !== "absent");
  });
  // Present the card again, as a reader does for a card that lies on it at start-up.
  const sold = await until("its account", async () => {
    await read(next, "CAFE0002");
    const found = await cards(next);
    return found.length > 1 ? found : undefined;
  });
  assert.deepEqual(
    sold.map(({ balance }) => balance),
    [money(5_000), money(5_000)],
  );
  assert.equal((await next.quoin("ledger", "verify"))["ok"], true);
});
