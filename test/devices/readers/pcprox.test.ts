// Tests rf IDEAS readers, which have the same USB ids in keyboard mode and in polled mode.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findCardForms } from "#devices/index.ts";
import { h10301, PcProx } from "#test/fakes/devices/pcprox.ts";
import { hidSettings, watchDevices } from "../device-fixture.ts";

const path = "/dev/hidraw0";
const ids = { vendorId: 0x0c27, productId: 0x3bfa };
/** Key reports for 1, 2, 3, 4 and Enter. */
const typed = [0x1e, 0x1f, 0x20, 0x21, 0x28].flatMap((usage) => [
  Uint8Array.of(0, 0, usage, 0, 0, 0, 0, 0),
  new Uint8Array(8),
]);

async function plugInReader(
  setUp: (reader: PcProx) => void = () => undefined,
  options: Record<string, unknown> = {},
  at = path,
) {
  const box = watchDevices({ hall: hidSettings("keyboard-wedge", { options }) });
  const reader = new PcProx(() => box.clock.monotonic());
  setUp(reader);
  box.bus.plug(at, ids, reader);
  await box.pass(1_000);
  const tap = async (card: Parameters<PcProx["hold"]>[0], forMs = 300): Promise<void> => {
    reader.hold(card);
    await box.pass(forMs);
    reader.hold(undefined);
    await box.pass(3_000);
  };
  return { ...box, reader, tap, numbers: () => box.reported.cards.map(([, number]) => number) };
}

test("polling a card reader in SDK mode reports each tap once, without changing the reader's configuration", async () => {
  const { reader, tap, numbers, states } = await plugInReader();
  await tap(h10301(123, 45_678));
  await tap(h10301(123, 45_678), 20_000);
  await tap(h10301(1, 2));
  assert.deepEqual(numbers(), ["7BB26E", "7BB26E", "010002"]);
  assert.deepEqual([states().at(-1), reader.changes], ["ready", 0]);
});

test("a card reader's format profile extracts the number printed on the card from the raw data", async () => {
  const [form] = findCardForms("7BB26E", (number) => number === "12345678");
  const { tap, numbers } = await plugInReader(undefined, { ...form });
  await tap(h10301(123, 45_678));
  assert.deepEqual(numbers(), ["12345678"]);
});

test("a card left on a reader for 15 seconds is reported once, even if the reader forgets and rereads it", async () => {
  const { tap, numbers } = await plugInReader((reader) =>
    Object.assign(reader, { holdMs: 200, lockOutMs: 2_500 }),
  );
  await tap(h10301(1, 2), 15_000);
  assert.deepEqual(numbers(), ["010002"]);
});

test("a card longer than 64 bits is not mistaken for its truncated number", async () => {
  const { tap, numbers, reported } = await plugInReader();
  await tap({ value: 0x801dd1910b2f04n << 24n, bits: 82 });
  assert.deepEqual([numbers(), reported.dropped], [[], [["hall", "unreadable"]]]);
});

test("a card already lying on a reader that is being plugged in is ignored until it is removed and tapped again", async () => {
  const { tap, pass, reader, numbers } = await plugInReader((lying) => lying.hold(h10301(1, 2)));
  await pass(5_000);
  reader.hold(undefined);
  await pass(3_000);
  assert.deepEqual(numbers(), []);
  await tap(h10301(1, 2));
  assert.deepEqual(numbers(), ["010002"]);
});

test("a reader in keyboard mode is read as a keyboard and not polled", async () => {
  const { bus, reader, tap, numbers } = await plugInReader((typing) =>
    Object.assign(typing, { sdkMode: false }),
  );
  bus.send(path, typed);
  await tap(h10301(0, 1234));
  assert.deepEqual([numbers(), reader.polls], [["1234"], 0]);
});

test("a reader that stops answering is not ready until it answers again; unplugged it is absent", async () => {
  const { bus, reader, pass, states } = await plugInReader();
  reader.stalls = true;
  await pass(5_000);
  reader.stalls = false;
  await pass(3_000);
  bus.unplug(path);
  await pass(1_000);
  assert.deepEqual(states(), ["ready", "failed:reader-silent", "ready", "absent:gone"]);
});

test("a card reader configured with the protocol `keys` is read as a keyboard even if it does not report its mode", async () => {
  const { bus, numbers } = await plugInReader((reader) => Object.assign(reader, { stalls: true }), {
    protocol: "keys",
  });
  bus.send(path, typed);
  assert.deepEqual(numbers(), ["1234"]);
});

test("a reader of unknown mode is read as a keyboard, and polled once it reports SDK mode", async () => {
  const other = "/dev/hidraw7";
  const { bus, reader, pass, tap, numbers } = await plugInReader(
    (mute) => Object.assign(mute, { stalls: true }),
    {},
    other,
  );
  bus.send(other, typed);
  assert.deepEqual(numbers(), ["1234"]);
  reader.stalls = false;
  await pass(20_000);
  await tap(h10301(1, 2));
  assert.deepEqual(numbers(), ["1234", "010002"]);
});
