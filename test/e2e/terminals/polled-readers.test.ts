// Tests a real box with polled readers: an ACR122U behind Debian's pcscd, a WAVE ID in SDK mode, and a TWN4
// with the Simple Protocol.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { plugInPcProx, withHidraw } from "#test/fakes/devices/hidraw.ts";
import { h10301, PcProx } from "#test/fakes/devices/pcprox.ts";
import { cards, createPcscd, needsPcscd } from "#test/fakes/devices/pcscd.ts";
import { Twn4, twn4OnLine } from "#test/fakes/devices/twn4.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import {
  addPerson,
  newDirectory,
  printJob,
  removeDirectory,
  type TestBox,
  until,
} from "../support/box-process.ts";
import {
  fetchUser,
  pressKeys,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const params = { terminal: "hall" };
const devicesOf = async (box: TestBox) =>
  (await box.client.call("GET /api/v1/terminals", {})).terminals[0]?.devices ?? [];

test("ACR122U, WAVE ID (in SDK mode) and TWN4 card readers are set up, and a card tap on each releases a job", {
  skip: needsPcscd(),
}, async (t) => {
  const usb = await newDirectory();
  const pcscd = await createPcscd(["ACS ACR122U PICC Interface"]);
  const waveId = new PcProx(() => systemClock.monotonic());
  const twn4 = new Twn4();
  const twn4Port = join(usb, "usb-OEM_TWN4_B1.06_CCF4.51_PRS1.04-if00");
  const unplug = [await plugInPcProx(waveId, usb), twn4OnLine(twn4, twn4Port)];
  t.after(async () => {
    await Promise.all([pcscd.close(), ...unplug.map((pull) => pull())]);
    await removeDirectory(usb);
  });
  await pcscd.start();
  const env = { ...withHidraw(usb), PCSCLITE_CSOCK_NAME: pcscd.socket };
  const { box } = await startHallInOwnProcess(t, {
    box: { config: "version: 1\ndevices: { simulated: true }\n", env },
  });
  const own = [{ driver: "simulated-keypad" }, { driver: "serial-line", port: twn4Port }];
  const terminals = JSON.stringify([{ name: "hall", printers: ["hall"], devices: own }]);
  await box.client.call("PATCH /api/v1/settings", { body: { values: { terminals } } });

  for (const id of ["0c27:3bfa", "ACS ACR122U PICC Interface 00"])
    await box.quoin("reader", "add", "hall", id);
  assert.deepEqual((await box.quoin("reader", "plugged-in"))["devices"], []);
  await assert.rejects(box.quoin("reader", "add", "hall", "0c27:3bfa"), /ended with 1/);
  const path = { driver: "serial-line", port: twn4Port };
  await assert.rejects(
    box.client.call("POST /api/v1/terminals/{terminal}/devices", { params, body: path }),
    /port/,
  );
  const holders = [
    { login: "bruno", card: "04A1B2C3", show: () => pcscd.present(cards.mifareClassic("04A1B2C3")) },
    { login: "chloe", card: "7BB26E", show: () => waveId.hold(h10301(123, 45_678)) },
    {
      login: "david",
      card: "04112233445566",
      show: () => Object.assign(twn4, { tags: [{ type: 0x80, bits: 56, id: "04112233445566" }] }),
    },
  ];
  for (const { login, card } of holders) {
    await addPerson(box, { login, name: login, card });
    await printJob(box.ready.ipp, buildCalibrationPdf(login), login);
  }
  await waitForPricedJobs(box, holders.length);
  await untilEqual(
    "four devices",
    async () => (await devicesOf(box)).filter(({ state }) => state === "ready").length,
    4,
  );

  pcscd.present(cards.phone("A1B2C3"), 0, 1);
  await waitForScreen(box, /changes its number each time/);
  assert.equal((await devicesOf(box)).find(({ name }) => name === "hall/pcsc")?.droppedAs, "random-number");

  // Each card stays on its reader. If it were read again, it would end the next user's session.
  for (const [at, { login, show }] of holders.entries()) {
    show();
    await waitForScreen(box, new RegExp(`${login}.*to print.*0\\.\\d\\d`));
    await pressKeys(box, "0##");
    await waitForEndedJobs(box, at + 1);
  }
  for (const { login } of holders) assert.equal((await fetchUser(box, login)).balance, 47_000);

  await pcscd.stop();
  const sentence = "Card reader (hall): the smart card service isn't running.";
  await until("the reason", async () =>
    (await devicesOf(box)).find((device) => device.sentence?.startsWith(sentence)),
  );
  for (const { card } of holders) assert.doesNotMatch(box.log(), new RegExp(card, "i"));
  assert.equal(await box.stop(), 0);
});
