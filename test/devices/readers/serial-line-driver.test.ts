// Tests serialport, the driver and the supervisor together on a real pseudo-terminal, which is unplugged and
// plugged in again.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type DeviceCondition, planDevices, startDevices } from "#devices/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { plugInSerialReader } from "#test/fakes/devices/serial-line.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const skip = needs("socat");

async function waitFor(what: string, withinMs: number, look: () => boolean): Promise<void> {
  for (const deadline = systemClock.timeout(withinMs); !deadline.aborted; await systemClock.sleep(5))
    if (look()) return;
  throw new DeadlineError(`waited ${withinMs} ms for ${what}`);
}

async function createPortPath(t: TestContext): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-line-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  return join(directory, "reader");
}

function read(t: TestContext, port: string | undefined, options: Readonly<Record<string, unknown>> = {}) {
  const cards: string[] = [];
  const dropped: string[] = [];
  const plan = planDevices(
    [{ name: "hall", settings: { driver: "serial-line", options, ...(port === undefined ? {} : { port }) } }],
    {
      simulated: false,
    },
  );
  assert.deepEqual(plan.problems, []);
  const devices = startDevices({
    plan,
    timers: systemClock,
    events: {
      card: async (_device, number) => void cards.push(number),
      key: async () => undefined,
      dropped: (_device, why) => void dropped.push(why),
      changed: () => undefined,
    },
  });
  t.after(() => devices.close());
  const condition = (): DeviceCondition => devices.conditions()[0] as DeviceCondition;
  return {
    cards,
    dropped,
    condition,
    until: (state: DeviceCondition["state"], withinMs: number) =>
      waitFor(state, withinMs, () => condition().state === state),
    received: (count: number) => waitFor(`${count} cards`, 2000, () => cards.length >= count),
  };
}

test("cards on a serial line are read once each, and noise between them is ignored", {
  skip,
}, async (t) => {
  const port = await createPortPath(t);
  const reader = await plugInSerialReader(port);
  t.after(() => reader.unplug());
  const { until, received, cards, dropped } = read(t, port, { reverse: true });
  await until("ready", 3000);
  await reader.send("C3B2A104\r\n");
  await reader.send("11");
  await reader.send("22334\xff4\r\nAABB");
  await reader.send("CCDD\r\n");
  await received(2);
  assert.deepEqual([cards, dropped], [["04A1B2C3", "DDCCBBAA"], ["unreadable"]]);
});

test("an unplugged serial reader works again within three seconds of each replugging", {
  skip,
}, async (t) => {
  const port = await createPortPath(t);
  const { until, received, cards } = read(t, port);
  await until("absent", 1000);
  for (let time = 1; time <= 3; time++) {
    const reader = await plugInSerialReader(port);
    const sincePlugged = createFastClock(1).timeout(3000);
    await until("ready", 3000);
    await reader.send(`04A1B2C${time}\r\n04`);
    await received(time);
    assert.ok(!sincePlugged.aborted);
    await reader.unplug();
    await until("absent", 3000);
  }
  assert.deepEqual(
    cards,
    ["04A1B2C1", "04A1B2C2", "04A1B2C3"],
    "the half card before each unplugging stands before nothing",
  );
});

test("unplugging a serial reader mid-transmission affects neither the process nor the next reader", {
  skip,
}, async (t) => {
  const port = await createPortPath(t);
  const { until, received, cards } = read(t, port);
  const before = await plugInSerialReader(port);
  await until("ready", 3000);
  for (let at = 0; at < 50; at++) await before.send("04A1B2C3\r\n");
  await before.unplug();
  await until("absent", 5000);
  const cpu = process.cpuUsage();
  await systemClock.sleep(300);
  const { user, system } = process.cpuUsage(cpu);
  assert.ok(user + system < 200_000, `used ${user + system} µs of 300 ms while nothing was plugged in`);
  const after = await plugInSerialReader(port);
  t.after(() => after.unplug());
  await until("ready", 3000);
  const count = cards.length;
  await after.send("0FF0\r\n");
  await received(count + 1);
  assert.equal(cards.at(-1), "0FF0");
});

test("a path that is not a serial port gives the system's error, and a missing one counts as absent", {
  skip,
}, async (t) => {
  const file = await createPortPath(t);
  await writeFile(file, "a file");
  const noLine = read(t, file);
  await noLine.until("failed", 3000);
  assert.equal(noLine.condition().fault?.code, "broken");
  assert.match(noLine.condition().fault?.detail ?? "", /\w/);
  const nothing = read(t, join(file, "beyond"));
  await nothing.until("absent", 3000);
});

test("finding a reader by USB ids without udev names the package to install", {
  skip: leaveForRest() || (toolPath("udevadm") !== undefined && "udev is installed here"),
}, async (t) => {
  const { until, condition } = read(t, undefined);
  await until("failed", 5000);
  assert.deepEqual([condition().fault?.code, condition().fault?.debianPackage], ["library-missing", "udev"]);
});
