// Tests matching the settings to a plugged-in device, and resolving stable device paths.
import assert from "node:assert/strict";
import { mkdtemp, realpath, rm, symlink, unlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { chooseDevice, findUnusedDevices } from "#devices/discovery.ts";
import { DeviceFault } from "#devices/faults.ts";
import { listDrivers } from "#devices/registry.ts";
import { checkDeviceAccess, deviceIdentityOf, resolveDevicePath } from "#devices/transport/port-path.ts";
import { hidSettings, watchDevices } from "./device-fixture.ts";

const fits = [{ vendorId: 0x09d8, productId: 0x0410 }];
const firstReader = { path: "/dev/hidraw0", vendorId: 0x09d8, productId: 0x0410, serialNumber: "A" };
const secondReader = { path: "/dev/hidraw1", vendorId: 0x09d8, productId: 0x0410, serialNumber: "B" };
const pad = { path: "/dev/hidraw2", vendorId: 0x046d, productId: 0xc31c };

const fault = (code: string, detail: RegExp) => (error: unknown) =>
  error instanceof DeviceFault && error.code === code && detail.test(error.detail);

test("among several USB devices, the box picks the card reader with the configured USB ids, serial number or port", () => {
  assert.equal(chooseDevice([pad, firstReader], {}, fits), firstReader);
  assert.equal(chooseDevice([pad, firstReader], { vendorId: 0x046d }, fits), pad);
  assert.equal(chooseDevice([firstReader, secondReader], { serialNumber: "B" }, fits), secondReader);
  assert.equal(
    chooseDevice([firstReader, secondReader], { port: "/dev/quoin/by-path/left" }, fits, "/dev/hidraw1"),
    secondReader,
  );
  assert.equal(
    chooseDevice([firstReader, pad], { port: "/dev/quoin/by-path/left" }, fits, "/dev/hidraw2"),
    pad,
    "a port alone may lead to hardware no driver knows",
  );
});

test("a card reader is reported absent if the hardware on its configured port has another USB vendor id", () => {
  assert.throws(
    () => chooseDevice([firstReader, pad], { port: "left", vendorId: 0x09d8 }, fits, "/dev/hidraw2"),
    fault("absent", /^left$/),
  );
  assert.throws(() => chooseDevice([], {}, fits), fault("absent", /^09d8:0410$/));
  assert.throws(
    () => chooseDevice([firstReader], { vendorId: 0x046d, serialNumber: "Z" }, fits),
    fault("absent", /^046d:\*, serial number Z$/),
  );
});

test("if two plugged-in card readers both fit one entry in the settings, the box reports the ambiguity and uses neither", () => {
  assert.throws(
    () => chooseDevice([firstReader, secondReader], {}, fits),
    fault("ambiguous", /^\/dev\/hidraw0, \/dev\/hidraw1$/),
  );
});

test("a serial port's by-id link resolves to the new tty after the hardware is replugged", async (t) => {
  const directory = await realpath(await mkdtemp(join(tmpdir(), "quoin-port-")));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const name = join(directory, "by-id");
  const first = join(directory, "ttyUSB0");
  const second = join(directory, "ttyUSB1");
  await assert.rejects(resolveDevicePath(name), fault("absent", /by-id$/));
  await writeFile(first, "");
  await symlink(first, name);
  assert.equal(await resolveDevicePath(name), first);
  const before = await deviceIdentityOf(first);
  await unlink(first);
  assert.equal(await deviceIdentityOf(first), undefined);
  await assert.rejects(checkDeviceAccess(first), fault("absent", /ttyUSB0$/));
  await writeFile(second, "");
  await unlink(name);
  await symlink(second, name);
  assert.equal(await resolveDevicePath(name), second);
  await writeFile(first, "");
  assert.notEqual(await deviceIdentityOf(first), before);
});

test("USB card readers and number pads that are plugged in but not configured are each suggested once, with a driver", async () => {
  const named = watchDevices({ "hall/keyboard-wedge": hidSettings("keyboard-wedge", { serialNumber: "A" }) });
  named.bus.plug("/dev/hidraw0", { serialNumber: "A" });
  named.bus.plug("/dev/hidraw1", { serialNumber: "B" });
  named.bus.plug("/dev/hidraw2", { serialNumber: "B" });
  named.bus.plug("/dev/hidraw3", { vendorId: 0x046d, productId: 0xc31c, name: "Acme Numeric Keypad" });
  named.bus.plug("/dev/hidraw4", {
    vendorId: 0x046d,
    productId: 0xc077,
    name: "Acme Mouse",
    keyboard: false,
  });
  const offered = await named.devices.unused();
  assert.deepEqual(
    offered.map(({ driver, known, found }) => [driver.name, known, found.vendorId, found.serialNumber]),
    [
      ["keyboard-wedge", true, 0x09d8, "B"],
      ["number-pad", false, 0x046d, undefined],
    ],
  );
  named.bus.unplug("/dev/hidraw1");
  named.bus.unplug("/dev/hidraw2");
  named.bus.unplug("/dev/hidraw3");
  assert.deepEqual(await named.devices.unused(), []);
  await named.devices.close();
  const any = watchDevices({ "hall/keyboard-wedge": hidSettings("keyboard-wedge") });
  any.bus.plug("/dev/hidraw0", { serialNumber: "Z" });
  assert.deepEqual(await any.devices.unused(), [], "the setting's own driver finds it by itself");
  await any.devices.close();
});

test("two serial adapters without serial numbers are offered by their sockets, as the kind that their name suggests", () => {
  const drivers = listDrivers({ simulated: false }).filter(({ over }) => over === "serial");
  const found = ["left", "right"].map((socket) => ({
    path: `tty-${socket}`,
    socket,
    vendorId: 1,
    productId: 2,
    name: "USB ccTalk",
  }));
  const offered = findUnusedDevices(found, drivers, []).map(({ driver, port }) => `${driver.kind} ${port}`);
  assert.deepEqual(offered, ["cash left", "cash right"]);
});
