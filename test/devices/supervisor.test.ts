// Tests that the supervisor keeps devices open when they are plugged in late, unplugged, moved to another
// port, broken or duplicated.
import assert from "node:assert/strict";
import { test } from "node:test";
import { maxRetryMs } from "#devices/device-loop.ts";
import { DeviceFault } from "#devices/faults.ts";
import { planDevices } from "#devices/index.ts";
import { keyboards, toKeyReports } from "#test/fakes/devices/keyboard.ts";
import { flushPromises, hidSettings, watchDevices } from "./device-fixture.ts";

const reader = { "hall/reader": hidSettings("keyboard-wedge") };

test("a card typed by a keyboard-style reader is reported once", async () => {
  const { bus, reported, pass, states, devices } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw3");
  await pass(500);
  assert.deepEqual(states().at(-1), "ready");
  await pass(300);
  bus.send("/dev/hidraw3", toKeyReports("0077705923\n"));
  assert.deepEqual(reported.cards, [["hall/reader", "0077705923"]]);
  await devices.close();
  assert.equal(bus.isOpen("/dev/hidraw3"), false);
});

test("a card number without a terminator ends after a pause, and a busy process does not split it", async () => {
  const { bus, reported, pass, clock } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  await pass(1000);
  bus.send("/dev/hidraw0", toKeyReports("04A1"));
  // Simulate a stalled event loop. The timer that detects a pause in the reader's input fires before the
  // keyboard reports that arrived during the stall are read.
  clock.advance(100);
  bus.send("/dev/hidraw0", toKeyReports("B2C3"));
  await pass(99);
  assert.deepEqual(reported.cards, []);
  await pass(50);
  assert.deepEqual(reported.cards, [["hall/reader", "04A1B2C3"]]);
});

test("input from before a reader was opened is not prepended to the next card", async () => {
  const { bus, reported, pass } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  bus.send("/dev/hidraw0", toKeyReports("3456"));
  await pass(2100);
  assert.equal(bus.isOpen("/dev/hidraw0"), true);
  bus.send("/dev/hidraw0", toKeyReports("04A1B2C3\n"));
  assert.deepEqual(reported.cards, [["hall/reader", "04A1B2C3"]]);
});

test("a card number already being typed when the reader is opened is discarded", async () => {
  const { bus, reported, pass, clock } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  await pass(100);
  assert.equal(bus.isOpen("/dev/hidraw0"), true);
  for (const report of toKeyReports("04A1B2C3D4E5F6\n")) {
    bus.send("/dev/hidraw0", [report]);
    clock.advance(16);
  }
  await pass(1000);
  assert.deepEqual(reported.cards, [], "half a number would be another number");
  bus.send("/dev/hidraw0", toKeyReports("04A1B2C3D4E5F6\n"));
  assert.deepEqual(reported.cards, [["hall/reader", "04A1B2C3D4E5F6"]]);
});

test("a reader replugged at another path works within three seconds, and a partial read is discarded", async () => {
  const { bus, reported, pass, states } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  await pass(3000);
  bus.send("/dev/hidraw0", toKeyReports("99"));
  bus.unplug("/dev/hidraw0");
  await pass(60_000);
  assert.deepEqual(states().slice(-2), ["ready", "absent:gone"], "told once");
  const before = bus.looks;
  await pass(20_000);
  assert.ok(bus.looks - before <= 20_000 / maxRetryMs + 1, "it looks every two seconds, not more often");
  bus.plug("/dev/hidraw7");
  await pass(2500);
  assert.equal(states().at(-1), "ready");
  bus.send("/dev/hidraw7", toKeyReports("04A1B2C3\n"));
  assert.deepEqual(reported.cards, [["hall/reader", "04A1B2C3"]]);
});

test("the box does not scan for card readers and other devices while all configured ones are connected", async () => {
  const { bus, pass } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  await pass(1000);
  const looks = bus.looks;
  await pass(600_000);
  assert.equal(bus.looks, looks);
});

test("only a card reader's keyboard interface is opened, and of two identical readers neither until settings tell them apart", async () => {
  const one = watchDevices({ ...reader });
  one.bus.plug("/dev/hidraw0", { keyboard: false });
  one.bus.plug("/dev/hidraw1");
  await one.pass(500);
  assert.deepEqual([one.bus.isOpen("/dev/hidraw0"), one.bus.isOpen("/dev/hidraw1")], [false, true]);

  const two = watchDevices({ ...reader });
  two.bus.plug("/dev/hidraw0", { serialNumber: "A" });
  two.bus.plug("/dev/hidraw1", { serialNumber: "B" });
  await two.pass(500);
  assert.deepEqual(two.states(), ["failed:ambiguous"]);
  assert.equal(two.reported.conditions[0]?.fault?.detail, "/dev/hidraw0, /dev/hidraw1");

  const reported = watchDevices({
    "hall/reader": hidSettings("keyboard-wedge", { serialNumber: "B" }),
    "lobby/reader": hidSettings("keyboard-wedge", { serialNumber: "A" }),
  });
  reported.bus.plug("/dev/hidraw0", { serialNumber: "A" });
  reported.bus.plug("/dev/hidraw1", { serialNumber: "B" });
  await reported.pass(3000);
  reported.bus.send("/dev/hidraw0", toKeyReports("1111\n"));
  reported.bus.send("/dev/hidraw1", toKeyReports("2222\n"));
  assert.deepEqual(reported.reported.cards, [
    ["lobby/reader", "1111"],
    ["hall/reader", "2222"],
  ]);
});

test("an unknown keyboard is not used as a card reader unless it is configured", async () => {
  const { bus, pass, states } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0", { vendorId: 0x046d, productId: 0xc31c });
  await pass(3000);
  assert.deepEqual(states(), ["absent:absent"]);
  assert.equal(bus.opens, 0);

  const named = watchDevices({
    "hall/pad": hidSettings("number-pad", { vendorId: 0x046d, productId: 0xc31c }),
  });
  named.bus.plug("/dev/hidraw0", { vendorId: 0x046d, productId: 0xc31c });
  await named.pass(1000);
  named.bus.send("/dev/hidraw0", toKeyReports("42\n", { keyboard: keyboards.pad }));
  assert.deepEqual(
    named.reported.keys.map(([, key]) => key),
    ["4", "2", "enter"],
  );
});

test("a card reader that the box has no permission to open is reported once, and becomes ready when access is granted", async () => {
  const { bus, pass, states } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  bus.fails = new DeviceFault("not-allowed", "/dev/hidraw0");
  await pass(10_000);
  assert.deepEqual(states(), ["failed:not-allowed"], "said once, not at every try");
  assert.ok(bus.opens >= 5);
  bus.fails = undefined;
  await pass(2100);
  assert.deepEqual(states(), ["failed:not-allowed", "ready"]);
});

test("a device that opens and fails at once is tried less and less often", async () => {
  const { bus, pass } = watchDevices({ ...reader });
  let opens = 0;
  for (let at = 0; at < 40; at++) {
    bus.plug("/dev/hidraw0");
    await pass(500);
    if (bus.isOpen("/dev/hidraw0")) opens++;
    bus.unplug("/dev/hidraw0");
    await pass(100);
  }
  assert.ok(opens <= 15, `opened ${opens} times in 24 s`);
});

test("a device that hangs on opening is reported, and works if it finally opens", async () => {
  const { bus, pass, states } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  let open = (): void => undefined;
  bus.slow = new Promise((resolve) => {
    open = resolve;
  });
  await pass(6000);
  assert.deepEqual(states().at(-1), "failed:broken");
  open();
  await pass(50);
  assert.equal(states().at(-1), "ready");
  assert.equal(bus.opens, 1);
});

test("a box that stops while a device opens leaves nothing open", async () => {
  const { bus, devices, reported } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  let open = (): void => undefined;
  bus.slow = new Promise((resolve) => {
    open = resolve;
  });
  await flushPromises();
  assert.equal(bus.opens, 1, "it was there when the box started");
  const closed = devices.close();
  open();
  await closed;
  assert.equal(bus.isOpen("/dev/hidraw0"), false);
  assert.deepEqual(reported.conditions, []);
});

test("swiping a bank card at a card reader reports a rejected payment card, and none of the card's data", async () => {
  const { bus, reported, pass } = watchDevices({ ...reader });
  bus.plug("/dev/hidraw0");
  await pass(3000);
  bus.send("/dev/hidraw0", toKeyReports(";4111111111111111=25121010000000000000?\n"));
  assert.deepEqual([reported.cards, reported.dropped], [[], [["hall/reader", "payment-card"]]]);
});

test("simulated devices are discovered and read through their drivers like real ones", async () => {
  const { devices, reported, pass } = watchDevices({
    "hall/reader": { driver: "simulated-reader", options: { reverse: true } },
    "hall/pad": { driver: "simulated-keypad", options: {} },
  });
  await pass(50);
  assert.deepEqual(
    devices.conditions().map(({ state }) => state),
    ["ready", "ready"],
  );
  assert.equal(await devices.hand("hall/reader")?.swipe("C3B2A104"), undefined);
  assert.equal(await devices.hand("hall/reader")?.swipe("4111111111111111"), "payment-card");
  await devices.hand("hall/pad")?.press("7");
  assert.deepEqual(reported.cards, [["hall/reader", "04A1B2C3"]]);
  assert.deepEqual(reported.keys, [["hall/pad", "7"]]);
  assert.equal(devices.hand("hall/nothing"), undefined);
});

test("adding or removing a card reader in the settings opens or closes that reader and leaves the other one open", async () => {
  const { bus, devices, reported, pass } = watchDevices({
    "hall/keyboard-wedge": hidSettings("keyboard-wedge", { serialNumber: "A" }),
  });
  bus.plug("/dev/hidraw0", { serialNumber: "A" });
  bus.plug("/dev/hidraw1", { serialNumber: "B" });
  await pass(3000);
  const both = [
    { name: "hall/keyboard-wedge", settings: hidSettings("keyboard-wedge", { serialNumber: "A" }) },
    { name: "annex/keyboard-wedge", settings: hidSettings("keyboard-wedge", { serialNumber: "B" }) },
  ];
  const opens = bus.opens;
  await devices.change(planDevices(both, { simulated: true }));
  await pass(3000);
  assert.deepEqual(
    [bus.isOpen("/dev/hidraw0"), bus.isOpen("/dev/hidraw1"), bus.opens],
    [true, true, opens + 1],
  );
  await devices.change(planDevices(both.slice(1), { simulated: true }));
  await pass(100);
  assert.deepEqual([bus.isOpen("/dev/hidraw0"), bus.isOpen("/dev/hidraw1")], [false, true]);
  assert.ok(
    reported.conditions.some(({ name, state }) => name === "annex/keyboard-wedge" && state === "ready"),
  );
  await devices.close();
});
