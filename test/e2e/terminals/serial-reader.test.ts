// Tests a box with a serial card reader: a card opens a terminal session, also after the reader was unplugged
// and plugged in again.

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { Client } from "#cli/client.ts";
import { systemClock } from "#runtime/clock.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { plugInSerialReader } from "#test/fakes/devices/serial-line.ts";
import { takeDeaths, untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  furnishBox,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";

const config = (port: string): string => `version: 1
devices:
  simulated: true
log:
  level: debug
terminals:
  - name: hall
    printers: [hall]
    devices:
      - driver: serial-line
        port: ${port}
        options: { reverse: true }
      - driver: simulated-keypad
`;

const terminal = "hall";

async function screen(box: BoxProcess): Promise<string> {
  return (await box.client.call("GET /api/v1/terminals/{terminal}/screen", { params: { terminal } })).state;
}

const device = async (box: BoxProcess): Promise<string | undefined> =>
  (await box.client.call("GET /api/v1/status", {})).devices.find(({ name }) => name === "hall/serial-line")
    ?.state;

const waitForScreenState = (box: BoxProcess, state: string): Promise<void> =>
  untilEqual(`the screen ${state}`, () => screen(box), state);

const waitForDeviceState = (box: BoxProcess, state: string): Promise<void> =>
  untilEqual(`the reader ${state}`, () => device(box), state);

async function signedInAndOut(box: BoxProcess, present: () => Promise<void>): Promise<void> {
  await present();
  await waitForScreenState(box, "list");
  await box.quoin("sim", "key", "*", "--terminal", terminal);
  await waitForScreenState(box, "idle");
}

test("a card at a serial reader starts a session, also after the reader is replugged", {
  skip: needs("socat"),
}, async (t) => {
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const port = join(data, "reader");
  const paper = join(data, "paper");
  await mkdir(paper);
  const box = await startBoxProcess({ data, config: config(port) });
  t.after(() => box.kill());
  await furnishBox(box, `folder:${paper}`);
  await waitForDeviceState(box, "absent");
  const absent = await box.client.call("GET /api/v1/findings", {});
  assert.ok(
    absent.findings.some(({ code, subject }) => code === "device-absent" && subject === "hall/serial-line"),
  );

  // This make of reader sends the bytes in reverse order; the card was enrolled as C0FFEE on another reader.
  const first = await plugInSerialReader(port);
  await waitForDeviceState(box, "ready");
  await signedInAndOut(box, () => first.send("EEFFC0\r\n"));
  const { json: doctor } = await runQuoinInProcess(["doctor", "--data", data, "--json"]);
  assert.deepEqual(doctor["devices"], [
    { name: "hall/serial-line", kind: "reader", state: "ready" },
    { name: "hall/simulated-keypad", kind: "keypad", state: "ready" },
  ]);

  await first.unplug();
  await waitForDeviceState(box, "absent");
  const second = await plugInSerialReader(port);
  t.after(() => second.unplug());
  await waitForDeviceState(box, "ready");
  await signedInAndOut(box, () => second.send("EEFFC0\r\n"));

  // No card or code may appear in the log, even at its most verbose level: a known card, an unknown one, a
  // bank card and a code.
  await second.send("0DF0AD0B\r\n;4111111111111111=2512?\r\n\xff12\r\n");
  await waitForScreenState(box, "message");
  await until("the end of the line", async () =>
    /is no card of ours.*\n.*is no card of ours/s.test(box.log()) ? true : undefined,
  );
  await box.quoin("sim", "key", "*", "--terminal", terminal);
  await box.quoin("sim", "key", "271828#", "--terminal", terminal);
  assert.match(box.log(), /"device":"hall\/serial-line","why":"payment-card"/);
  for (const secret of [/C0FFEE/i, /EEFFC0/i, /0BADF00D/i, /0DF0AD0B/i, /41111/, /271828/])
    assert.doesNotMatch(box.log(), secret);
  assert.equal(await box.stop(), 0);
});

test("simulating a card tap through the API is refused if the terminal is unknown or has no simulated card reader", {
  skip: needs("socat"),
}, async (t) => {
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const paper = join(data, "paper");
  await mkdir(paper);
  const box = await startBoxProcess({ data, config: config(join(data, "reader")) });
  t.after(() => box.kill());
  await furnishBox(box, `folder:${paper}`);
  const english = new Client({ socketPath: join(data, "quoin.sock") }, "en", systemClock);
  const card = (number: string, at = terminal) =>
    english.call("POST /api/v1/terminals/{terminal}/card", { params: { terminal: at }, body: { number } });
  await assert.rejects(card("C0FFEE"), /no device .simulated-reader./);
  await assert.rejects(card("C0FFEE", "attic"), /no terminal .attic./);
  const keys = await english.call("POST /api/v1/terminals/{terminal}/keys", {
    params: { terminal },
    body: { keys: "12" },
  });
  assert.equal(keys.state, "code", "the simulated keypad is there");
});

test("an unknown device driver stops start-up with a message naming the terminal, device and fix", async (t) => {
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const wrong = `terminals: [{ name: hall, devices: [{ driver: serial-lin }, { driver: serial-line, options: { baudRate: fast } }] }]\n`;
  await assert.rejects(startBoxProcess({ data, config: wrong }), (error: Error) => {
    assert.match(
      error.message,
      /quoin\.yaml: Terminal hall, device serial-lin: There is no driver serial-lin\. Write one of serial-line, /,
    );
    assert.match(
      error.message,
      /Terminal hall, device serial-line: Its options do not fit the driver serial-line: baudRate: /,
    );
    return true;
  });
  assert.match(takeDeaths().join(), /died with code 3/);
});
