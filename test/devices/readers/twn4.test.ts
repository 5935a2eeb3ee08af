// Tests ELATEC's TWN4, which has the same USB ids whether it writes lines or must be polled.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findCardForms } from "#devices/index.ts";
import { Twn4, type Twn4Tag, twn4OnUsb } from "#test/fakes/devices/twn4.ts";
import { watchDevices } from "../device-fixture.ts";

const mifare = (id: string): Twn4Tag => ({ type: 0x80, bits: 4 * id.length, id });

async function plugInReader(differences: Partial<Twn4> = {}) {
  const reader = Object.assign(new Twn4(), differences);
  const usb = twn4OnUsb(reader);
  const box = watchDevices({ hall: { driver: "serial-line", options: {} } }, { serial: async () => usb });
  await box.pass(1_500);
  const tap = async (tags: readonly Twn4Tag[], forMs = 400): Promise<void> => {
    reader.tags = tags;
    await box.pass(forMs);
    reader.tags = [];
    await box.pass(1_200);
  };
  return { ...box, reader, usb, tap, numbers: () => box.reported.cards.map(([, number]) => number) };
}

test("a TWN4 card reader using the Simple Protocol is polled: each tap counts once, with a beep", async () => {
  const { reader, tap, numbers, states } = await plugInReader();
  await tap([mifare("04A1B2C3")]);
  await tap([mifare("04A1B2C3")], 20_000);
  await tap([{ type: 0x40, bits: 40, id: "0800112233" }]);
  assert.deepEqual(
    [numbers(), reader.beeps, states()],
    [["04A1B2C3", "04A1B2C3", "0800112233"], 3, ["ready"]],
  );
});

test("two cards held to a reader together are each reported once, as is a card that drifts in and out of range", async () => {
  const { reader, pass, tap, numbers } = await plugInReader();
  await tap([mifare("04A1B2C3"), mifare("04112233445566")], 5_000);
  assert.deepEqual(numbers().sort(), ["04112233445566", "04A1B2C3"]);
  for (let time = 0; time < 10; time++) {
    reader.tags = time % 2 === 0 ? [mifare("C0FFEE01")] : [];
    await pass(400);
  }
  assert.deepEqual(numbers().slice(2), ["C0FFEE01"]);
});

test("a phone that shows a card reader random ids yields no card number and a single rejection", async () => {
  const { tap, reported, numbers } = await plugInReader();
  await tap(
    [mifare("08112233"), mifare("08445566"), { type: 0x87, bits: 80, id: "0102030405060708090A" }],
    3_000,
  );
  assert.deepEqual([numbers(), reported.dropped], [[], [["hall", "random-number"]]]);
  await tap(
    Array.from({ length: 90 }, (_, at) => ({ type: 0x81, bits: 32, id: `AABBCC${10 + at}` })),
    10_000,
  );
  assert.equal(numbers().length, 4);
});

test("a format profile makes a TWN4 reader give an HID Prox card the same number as an rf IDEAS reader does", async () => {
  const { tap, numbers } = await plugInReader();
  // A 26-bit card id that encodes facility code 123 and card number 45678 between two parity bits.
  await tap([{ type: 0x49, bits: 26, id: "BDD93740" }]);
  assert.deepEqual(
    findCardForms(numbers()[0] ?? "", (number) => number === "7BB26E").map(({ bits, dropParity }) => [
      bits,
      dropParity,
    ]),
    [[26, true]],
  );
});

test("a partial command left in a TWN4 reader does not break protocol detection", async () => {
  const { tap, numbers } = await plugInReader({ pending: "050" });
  await tap([mifare("04A1B2C3")]);
  assert.deepEqual(numbers(), ["04A1B2C3"]);
});

test("a TWN4 card reader with no card types enabled is set to read all, and is not ready if that fails", async () => {
  const none = "0".repeat(16);
  const { tap, numbers } = await plugInReader({ enabled: none });
  await tap([mifare("04A1B2C3")]);
  assert.deepEqual(numbers(), ["04A1B2C3"]);
  assert.deepEqual((await plugInReader({ enabled: none, supported: none })).states(), [
    "failed:reader-no-cards",
  ]);
});

test("a TWN4 card reader in binary or CRC mode is not ready, and its error replies are not read as cards", async () => {
  for (const differences of [
    { mode: "silent" },
    { mode: "ascii-crc" },
    { mode: "ascii-crc", version: "TWN4" },
  ] as const) {
    const { states, reported } = await plugInReader(differences);
    assert.deepEqual([states(), reported.cards, reported.dropped], [["failed:reader-mode"], [], []]);
  }
});

test("a card reader that stops answering is reported as failed, and as ready once it answers again", async () => {
  const { reader, pass, states } = await plugInReader();
  reader.mode = "silent";
  await pass(2_300);
  assert.deepEqual(states(), ["ready", "failed:reader-silent"]);
  reader.mode = "ascii";
  await pass(3_000);
  assert.equal(states().at(-1), "ready");
});

test("a TWN4 card reader whose firmware sends text lines is read without polling", async () => {
  const { usb, numbers, states } = await plugInReader({
    mode: "silent",
    version: "TWN4/B1.06/CCF4.51/STD2.03/P",
  });
  usb.send("04A1B2C3\r");
  assert.deepEqual([numbers(), states()], [["04A1B2C3"], ["ready"]]);
});

test("a card reader of another make is sent no TWN4 commands, unless its settings say that it is a TWN4", async () => {
  for (const options of [{}, { protocol: "twn4" }]) {
    const reader = new Twn4();
    const adapter = {
      ...twn4OnUsb(reader),
      devices: async () => [{ path: "/dev/ttyUSB0", vendorId: 0x0403, productId: 0x6001 }],
    };
    const { pass, states } = watchDevices(
      { hall: { driver: "serial-line", vendorId: 0x0403, options } },
      { serial: async () => adapter },
    );
    await pass(500);
    assert.deepEqual([states(), reader.searches > 0], [["ready"], "protocol" in options]);
  }
});
