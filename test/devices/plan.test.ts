// Tests that mistakes in the device settings are reported with a remedy before any hardware is opened.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type DeviceSettings, listDrivers, planDevices } from "#devices/index.ts";

const sentences = (...settings: Partial<DeviceSettings>[]): string[] =>
  planDevices(
    settings.map((one, at) => ({
      name: `hall/${at + 1}`,
      settings: { driver: "serial-line", options: {}, ...one },
    })),
    { simulated: false },
  ).problems.map(({ name, sentence }) => `${name}: ${sentence}`);

test("valid device settings are accepted as written", () => {
  assert.deepEqual(
    sentences(
      { port: "/dev/serial/by-id/usb-reader" },
      { driver: "serial-line" },
      { driver: "keyboard-wedge", options: { layout: "fr", reverse: true } },
      { driver: "number-pad", vendorId: 1, productId: 2 },
    ),
    [],
  );
});

test("an unknown driver's error lists the valid drivers, with simulated ones only if enabled", () => {
  assert.deepEqual(sentences({ driver: "serial" }), [
    "hall/1: There is no driver serial. Write one of serial-line, keyboard-wedge, pcsc, network-line, number-pad, two-line-display, cctalk, mdb-card-terminal, mdb-vending, card-dispenser.",
  ]);
  assert.equal(sentences({ driver: "simulated-reader" }).length, 1);
  assert.deepEqual(
    listDrivers({ simulated: true }).map(({ name, kind }) => `${name} ${kind}`),
    [
      "serial-line reader",
      "keyboard-wedge reader",
      "pcsc reader",
      "network-line reader",
      "number-pad keypad",
      "two-line-display display",
      "cctalk cash",
      "mdb-card-terminal card-terminal",
      "mdb-vending vending",
      "card-dispenser dispenser",
      "simulated-reader reader",
      "simulated-keypad keypad",
      "simulated-coins cash",
      "simulated-dispenser dispenser",
    ],
  );
});

test("invalid device options are reported by name", () => {
  assert.match(
    sentences({ options: { baudRate: "fast" } })[0] ?? "",
    /options do not fit the driver serial-line: baudRate: .*number/,
  );
  assert.match(sentences({ options: { boudRate: 9600 } })[0] ?? "", /boudRate/);
  assert.match(
    sentences({ options: { written: "decimal", reverse: true } })[0] ?? "",
    /bits: must say how many bits/,
  );
});

test("a device path that changes on replugging is refused", () => {
  assert.match(sentences({ port: "/dev/ttyUSB0" })[0] ?? "", /given out anew.*\/dev\/serial\/by-id/);
  assert.match(
    sentences({ driver: "keyboard-wedge", port: "/dev/hidraw2" })[0] ?? "",
    /given out anew.*\/dev\/quoin\/by-path/,
  );
  assert.deepEqual(sentences({ port: "/dev/ttyS0" }), [], "a line of the board stays where it is");
});

test("an address is required for network readers and refused for others", () => {
  assert.match(sentences({ driver: "network-line" })[0] ?? "", /Write the reader's address/);
  assert.match(sentences({ address: "10.0.0.9:4001" })[0] ?? "", /serial-line has no address/);
  const there = { driver: "network-line", address: "10.0.0.9:4001" };
  assert.match(sentences(there, there)[0] ?? "", /could be the same/);
});

test("settings are refused if a number pad has no USB ids, or if two entries could mean the same card reader", () => {
  assert.match(
    sentences({ driver: "number-pad" })[0] ?? "",
    /knows no device by itself\. Write vendorId and productId/,
  );
  assert.match(sentences({}, {})[0] ?? "", /^hall\/2: hall\/1 could be the same device/);
  assert.match(
    sentences({ port: "/dev/ttyS0" }, { port: "/dev/ttyS0", driver: "keyboard-wedge" })[0] ?? "",
    /could be the same/,
  );
  assert.deepEqual(sentences({ serialNumber: "A" }, { serialNumber: "B" }), []);
});
