// Tests the PC/SC driver against Debian's pcscd with virtual readers, on a manual clock.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { pcscCallTimeoutMs } from "#devices/transport/pcsc/library-process.ts";
import { createPcsc } from "#devices/transport/pcsc/pcsc.ts";
import { systemClock } from "#runtime/clock.ts";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { cards, createPcscd, needsPcscd } from "#test/fakes/devices/pcscd.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { watchDevices } from "../device-fixture.ts";

const skip = needsPcscd();
const acr122u = "ACS ACR122U PICC Interface";
const omnikey = "HID OMNIKEY 5427 CK";

/** Starts devices on these ports. The helper processes' timeouts use a separate clock. */
async function boxAt(t: TestContext, readers: readonly string[], ports: Readonly<Record<string, string>>) {
  const pcscd = await createPcscd(readers);
  const helperClock = new ManualClock();
  const pcsc = createPcsc(helperClock, { socket: pcscd.socket, usbDevices: "/nonexistent" });
  const box = watchDevices(
    Object.fromEntries(
      Object.entries(ports).map(([name, port]) => [name, { driver: "pcsc", port, options: {} }]),
    ),
    {
      pcsc,
    },
  );
  t.after(async () => {
    await pcscd.close();
    await box.devices.close();
  });
  const until = async (isSo: () => boolean): Promise<void> => {
    for (const deadline = systemClock.timeout(60_000); !isSo(); await systemClock.sleep(10)) {
      if (deadline.aborted) throw new DeadlineError(`waited for ${isSo}: ${JSON.stringify(box.reported)}`);
      await box.pass(100);
    }
  };
  const areAll = (state: string): Promise<void> =>
    until(() =>
      box.devices.conditions().every((condition) => (condition.fault?.code ?? condition.state) === state),
    );
  return { ...box, pcscd, helperClock, until, areAll };
}

test("with two PC/SC card readers connected, each card is reported once, for the reader that it lies on", {
  skip,
}, async (t) => {
  const { pcscd, reported, until, areAll } = await boxAt(t, [acr122u, omnikey], {
    hall: `${acr122u} 00`,
    library: `${omnikey} 00`,
  });
  await pcscd.start();
  await areAll("ready");
  const lying = pcscd.present(cards.mifareClassic("04A1B2C3"), 0);
  pcscd.present(cards.contact, 0, 1);
  pcscd.present(cards.hidProx(123, 45_678), 1);
  pcscd.present(cards.phone("A1B2C3"), 1, 1);
  await until(() => reported.cards.length + reported.dropped.length >= 4);
  const looks = lying.countPresenceChecks();
  await until(() => lying.countPresenceChecks() >= looks + 3);
  assert.deepEqual(reported.cards.toSorted(), [
    ["hall", "04A1B2C3"],
    ["library", "7BB26E"],
  ]);
  assert.deepEqual(reported.dropped.toSorted(), [
    ["hall", "no-number"],
    ["library", "random-number"],
  ]);
  assert.deepEqual(lying.commands, ["FFCA000000"]);
});

/** Returns the pids of our child processes that call libpcsclite. */
function helpers(): number[] {
  const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, "utf8")
    .split(" ")
    .filter(Boolean);
  return children
    .filter((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("pcsc-child"))
    .map(Number);
}

test("a reader comes back after pcscd was missing, hung or restarted, and after a crash in the library", {
  skip,
}, async (t) => {
  const { pcscd, helperClock, reported, until, areAll } = await boxAt(t, [acr122u], {
    hall: `${acr122u} 00 00`,
  });
  await areAll("pcscd-stopped");
  await until(() => helpers()[0] === undefined);
  await pcscd.start();
  await areAll("ready");

  pcscd.present(cards.desfire("04112233445566"));
  await until(() => reported.cards.length > 0);
  const before = reported.conditions.length;
  for (const pid of helpers()) process.kill(pid, "SIGKILL");
  await until(() => reported.conditions.length > before);
  assert.equal(reported.conditions[before]?.fault?.code, "broken");
  await areAll("ready");

  pcscd.signal("SIGSTOP");
  await until(() => {
    helperClock.advance(pcscCallTimeoutMs);
    return reported.conditions.slice(-1).some(({ fault }) => fault?.code === "reader-silent");
  });
  await pcscd.stop();
  await areAll("pcscd-stopped");
  await pcscd.start();
  await areAll("ready");
  pcscd.present(cards.mifareClassic("04A1B2C3"));
  await until(() => reported.cards.length > 1);
  assert.deepEqual(
    reported.cards.map(([, number]) => number),
    ["04112233445566", "04A1B2C3"],
    "the card that lay there during the crash did not count again",
  );
});

test("a pcscd that denies access is distinguished from a stale socket", {
  skip,
}, async (t) => {
  const socket = join(createScratchTree(t, {}), "pcscd.comm");
  const server = createServer((client) =>
    client
      .resume()
      .on("error", () => undefined)
      .end(),
  );
  await once(server.listen(socket), "listening");
  const pcsc = createPcsc(systemClock, { socket, usbDevices: "/nonexistent" });
  t.after(() => pcsc.close());
  await assert.rejects(pcsc.devices(), { code: "pcscd-refuses" }).finally(() => server.close());
  writeFileSync(socket, "");
  await assert.rejects(pcsc.devices(), { code: "pcscd-stopped" });
});
