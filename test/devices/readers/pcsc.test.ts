// Tests PC/SC readers without pcscd: card numbers, and matching slots to USB devices and settings.
import assert from "node:assert/strict";
import { mkdirSync, symlinkSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import type { DeviceSettings } from "#devices/index.ts";
import { decodeProximityAtr, decodeUid } from "#devices/readers/pcsc/codec.ts";
import { createPcsc, type Pcsc } from "#devices/transport/pcsc/pcsc.ts";
import { joinReaders, type Slot, type UsbReader } from "#devices/transport/pcsc/readers.ts";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { cards, type VirtualCard } from "#test/fakes/devices/pcscd.ts";
import { watchDevices } from "../device-fixture.ts";

test("a card's UID is used as its number, but a random, all-zero or empty UID is rejected with the reason", () => {
  const read = ({ atr, getUid = "6E00" }: VirtualCard) => decodeUid(atr, getUid);
  assert.deepEqual(read(cards.mifareClassic("04A1B2C3")), { id: "04A1B2C3" });
  assert.deepEqual(read(cards.desfire("04112233445566")), { id: "04112233445566" });
  assert.deepEqual(read(cards.iso15693("08A1B2C3500104E0")), { id: "08A1B2C3500104E0" });
  assert.deepEqual(read(cards.phone("A1B2C3")), { dropped: "random-number" });
  assert.deepEqual(read(cards.desfire("08A1B2C3")), { dropped: "random-number" });
  assert.deepEqual(read(cards.contact), { dropped: "no-number" });
  assert.deepEqual(read(cards.desfire("00000000")), { dropped: "no-number" });
  assert.deepEqual(read(cards.desfire("")), { dropped: "unreadable" });
  assert.deepEqual(read(cards.pulledAway), { dropped: "unreadable" });
});

test("an HID Prox number is read from the ATR only on a 125 kHz Omnikey reader", () => {
  const { atr } = cards.hidProx(123, 45_678);
  assert.deepEqual(decodeProximityAtr("HID OMNIKEY 5025-CL 00 00", atr), { id: "7BB26E" });
  assert.deepEqual(decodeProximityAtr("HID OMNIKEY 5427 CK 00 00", "3B050002F764DD"), { id: "02F764DD" });
  assert.equal(decodeProximityAtr("HID OMNIKEY 5427 CK 00 00", cards.desfire("").atr), undefined);
  assert.equal(decodeProximityAtr("HID Global OMNIKEY 5422 Smartcard Reader 00 00", atr), undefined);
});

const usbReader = (address: number, differences: Partial<UsbReader> = {}): UsbReader => ({
  socket: `usb-0000:00:14.0-${address}`,
  bus: 1,
  address,
  vendorId: 0x072f,
  productId: 0x2200,
  serialNumber: "",
  maker: "ACS",
  product: "ACR122U PICC Interface",
  kernelDriver: "usbfs",
  ...differences,
});
const slotAt = (address: number, name: string): Slot => ({ name, channel: 0x200100 + address });

/** Starts devices on these readers, and records which slots each device opens. */
async function boxWith(
  usb: readonly UsbReader[],
  slots: readonly Slot[],
  places: readonly Partial<DeviceSettings>[],
) {
  const opened: (readonly string[])[] = [];
  const pcsc: Pcsc = {
    devices: async () => joinReaders(usb, slots),
    open: async (reader) => {
      if (reader.fault) throw reader.fault;
      opened.push(reader.slots);
      return { cards: async () => [], transmit: async () => undefined, close: async () => undefined };
    },
    close: () => undefined,
  };
  const box = watchDevices(
    Object.fromEntries(places.map((place, at) => [`hall-${at}`, { driver: "pcsc", options: {}, ...place }])),
    { pcsc },
  );
  await box.pass(50);
  const offered = (await box.devices.unused()).map(({ found, known, port }) => [found.name, known, port]);
  return { opened, offered, states: box.states() };
}

test("two identical readers without serial numbers are distinguished by their USB ports", async () => {
  const usb = [usbReader(2), usbReader(3)];
  const slots = [
    slotAt(3, "ACS ACR122U PICC Interface 00 00"),
    slotAt(2, "ACS ACR122U PICC Interface 01 00"),
  ];
  const one = await boxWith(usb, slots, [{ port: "usb-0000:00:14.0-2" }]);
  assert.deepEqual(one.opened, [["ACS ACR122U PICC Interface 01 00"]]);
  assert.deepEqual(one.offered, [["ACS ACR122U PICC Interface", true, "usb-0000:00:14.0-3"]]);
  assert.deepEqual((await boxWith(usb, slots, [{}])).states, ["failed:ambiguous"]);
});

test("a two-slot card reader is listed once, and is chosen over a USB signing token that also appears as a reader", async () => {
  const omnikey = usbReader(2, { vendorId: 0x076b, productId: 0x5422 });
  const token = usbReader(3, { vendorId: 0x1050, productId: 0x0407, maker: "Yubico", product: "YubiKey" });
  const slots = [
    slotAt(2, "OMNIKEY 5422CL 00 00"),
    slotAt(2, "OMNIKEY 5422 01 00"),
    slotAt(3, "Yubico YubiKey 02 00"),
  ];
  const { opened, offered } = await boxWith([omnikey, token], slots, [{}]);
  assert.deepEqual(opened, [["OMNIKEY 5422CL 00 00", "OMNIKEY 5422 01 00"]]);
  assert.deepEqual(offered, [["Yubico YubiKey", false, undefined]]);
});

test("a PC/SC reader whose driver gives no USB address is matched by name", async () => {
  const slot = { name: "ACS ACR122U PICC Interface 00 00", channel: undefined };
  const { opened, offered } = await boxWith(
    [usbReader(2)],
    [slot],
    [{ vendorId: 0x072f, productId: 0x2200 }],
  );
  assert.deepEqual([opened, offered], [[[slot.name]], []]);
});

test("a reader that cannot read cards is not ready, and says why", async () => {
  const stateOf = async (usb: readonly UsbReader[], slots: readonly Slot[] = []) =>
    (await boxWith(usb, slots, [{}])).states;
  assert.deepEqual(await stateOf([]), ["absent:absent"]);
  assert.deepEqual(await stateOf([usbReader(2, { kernelDriver: "pn533_usb" })]), ["failed:reader-seized"]);
  assert.deepEqual(await stateOf([usbReader(2, { kernelDriver: "" })]), ["failed:reader-unserved"]);
  const contacts = usbReader(2, { vendorId: 0x076b, productId: 0x3021 });
  assert.deepEqual(await stateOf([contacts], [slotAt(2, "OMNIKEY AG CardMan 3121 00 00")]), [
    "failed:reader-contacts-only",
  ]);
});

test("without pcscd a reader on USB is still found, with the reason why it does not work", async (t) => {
  const device = "pci0000:00/0000:00:14.0/usb1/1-2/1-2.4";
  const attributes = {
    idVendor: "072f",
    idProduct: "2200",
    busnum: "1",
    devnum: "9",
    devpath: "2.4",
    product: "ACR122U",
  };
  const sysfs = createScratchTree(t, {
    ...Object.fromEntries(
      Object.entries(attributes).map(([name, value]) => [`${device}/${name}`, `${value}\n`]),
    ),
    [`${device}/1-2.4:1.0/bInterfaceClass`]: "0b\n",
    "pci0000:00/0000:00:14.0/usb1/1-2/1-2:1.0/bInterfaceClass": "09\n",
  });
  const usbDevices = join(sysfs, "devices");
  mkdirSync(usbDevices);
  for (const path of [device, `${device}/1-2.4:1.0`, `${device}/../1-2:1.0`])
    symlinkSync(join(sysfs, path), join(usbDevices, basename(path)));
  const pcsc = createPcsc(new ManualClock(), { socket: join(sysfs, "no-socket"), usbDevices });
  const found = async () =>
    (await pcsc.devices()).map(({ path, name, productId, fault }) => [path, name, productId, fault?.code]);
  assert.deepEqual(await found(), [["usb-0000:00:14.0-2.4", "ACR122U", 0x2200, "pcscd-stopped"]]);
  symlinkSync("../../bus/usb/drivers/pn533_usb", join(sysfs, device, "1-2.4:1.0/driver"));
  assert.equal((await pcsc.devices())[0]?.fault?.message, "reader-seized: pn533_usb");
});
