// Tests the driver for card dispensers against an I/O module that speaks Modbus TCP.
import assert from "node:assert/strict";
import { BlockList } from "node:net";
import { test } from "node:test";
import { type DispenserControls, planDevices, startDevices } from "#devices/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { until } from "#test/cluster/until.ts";
import { startDispenser } from "#test/fakes/devices/card-dispenser.ts";

test("a card dispenser's counter rises by one when it issues a card, and not when it is empty", async (t) => {
  const played = await startDispenser(["CARD-1"]);
  t.after(() => played.close());
  const events: (boolean | string)[] = [];
  let controls: DispenserControls | undefined;
  const none = (): never => assert.fail("another kind of device");
  const plan = planDevices(
    [
      {
        name: "hall/card-dispenser",
        settings: { driver: "card-dispenser", address: played.address, options: { price: 1.5 } },
      },
    ],
    { simulated: false },
  );
  assert.deepEqual(plan.problems, []);
  const devices = startDevices({
    plan,
    timers: systemClock,
    closed: () => new BlockList(),
    events: {
      card: none,
      key: none,
      dropped: none,
      changed: ({ state }) => void events.push(state),
      payments: {
        cash: none,
        cardTerminal: none,
        vending: none,
        dispenser: () => ({
          ready: (given) => void (controls = given),
          stocked: (hasCards) => void events.push(hasCards),
        }),
      },
    },
  });
  t.after(() => devices.close());
  const has = (what: boolean | string) => until(`${what}`, () => events.includes(what));
  await has("ready");
  assert.deepEqual([events[0], controls?.cents, await controls?.countDispensed()], [true, 150, 0]);
  await controls?.give();
  assert.equal(await controls?.countDispensed(), 1);
  await has(false);
  await controls?.give();
  assert.equal(await controls?.countDispensed(), 1, "there was no other");
  await played.close();
  await has("absent");
});
