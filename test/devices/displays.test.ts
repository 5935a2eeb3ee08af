// Tests two-line displays: reducing text to the characters that a display can show, and showing the latest
// text over a real serial line.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { displayInitBytes, encodeDisplayLines, toDisplayAscii } from "#devices/displays/two-lines/codec.ts";
import { planDevices, startDevices } from "#devices/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { plugInSerialReader } from "#test/fakes/devices/serial-line.ts";
import { needs } from "#test/setup/tools.ts";

test("accents and symbols are replaced by characters that every display has", () => {
  assert.equal(toDisplayAscii("Élève : 0,35 € … œuf"), "Eleve : 0,35 E ... oeuf");
});

test("both display lines are written in full at their own positions", () => {
  const bytes = encodeDisplayLines(["Bonjour", "0,35 €"], 16, "matrix-orbital");
  assert.deepEqual([...bytes.subarray(0, 4)], [0xfe, 0x47, 1, 1]);
  assert.equal(Buffer.from(bytes.subarray(4, 20)).toString("latin1"), "Bonjour         ");
  assert.deepEqual([...bytes.subarray(20, 24)], [0xfe, 0x47, 1, 2]);
  assert.equal(Buffer.from(bytes.subarray(24)).toString("latin1"), "0,35 E          ");
});

test("a two-line serial display is sent the terminal's text at start-up and again when the text changes", {
  skip: needs("socat"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-display-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const port = join(directory, "display");
  const line = await plugInSerialReader(port);
  t.after(() => line.unplug());
  let show = (_lines: readonly [string, string]): void => undefined;
  const devices = startDevices({
    plan: planDevices([{ name: "hall", settings: { driver: "two-line-display", port, options: {} } }], {
      simulated: false,
    }),
    timers: systemClock,
    events: {
      card: async () => undefined,
      key: async () => undefined,
      dropped: () => undefined,
      changed: () => undefined,
      lines: (_device, draw) => {
        show = draw;
        draw(["Votre carte", "ou votre code"]);
        return () => undefined;
      },
    },
  });
  t.after(() => devices.close());
  const until = async (text: string): Promise<string> => {
    let received = "";
    while (!received.includes(text)) received += Buffer.from(await line.written()).toString("latin1");
    return received;
  };
  const first = await until("ou votre code");
  assert.ok(first.startsWith(Buffer.from(displayInitBytes["esc-pos"]).toString("latin1")));
  assert.match(first, /Votre carte {9}/);
  show(["Amélie", "3 documents"]);
  assert.match(await until("3 documents"), /Amelie/);
});
