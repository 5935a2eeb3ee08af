// Tests the wrapper around node-hid: listing, opening and losing a device, and the error if the library does
// not load.
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Device } from "node-hid";
import { DeviceFault } from "#devices/faults.ts";
import { loadHid } from "#devices/transport/hid.ts";

type Library = Awaited<ReturnType<NonNullable<Parameters<typeof loadHid>[0]>>>;

/** A fake of the library's device object. */
class OpenedDevice extends EventEmitter {
  closed = false;
  readonly sent: number[][] = [];
  async close(): Promise<void> {
    this.closed = true;
  }
  async sendFeatureReport(report: number[]): Promise<number> {
    this.sent.push(report);
    return report.length;
  }
  async getFeatureReport(id: number, length: number): Promise<Buffer> {
    return Buffer.from(Array.from({ length }, (_, at) => id + at));
  }
}

async function library(t: TestContext, listed: readonly Partial<Device>[] = []) {
  const directory = await mkdtemp(join(tmpdir(), "quoin-hid-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const path = join(directory, "hidraw0");
  await writeFile(path, "");
  const opened: OpenedDevice[] = [];
  const fake = {
    getHidapiVersion: () => "0.14.0",
    devicesAsync: async () => listed,
    HIDAsync: {
      open: async () => {
        opened.push(new OpenedDevice());
        return opened.at(-1);
      },
    },
  };
  return { path, opened, load: async () => fake as unknown as Library };
}

test("an HID interface with several collections is listed once, as a keyboard if any of them is", async (t) => {
  const { load } = await library(t, [
    { path: "/dev/hidraw0", vendorId: 0x09d8, productId: 0x0410, serialNumber: "", usagePage: 1, usage: 6 },
    { path: "/dev/hidraw0", vendorId: 0x09d8, productId: 0x0410, serialNumber: "", usagePage: 12, usage: 1 },
    {
      path: "/dev/hidraw1",
      vendorId: 0x09d8,
      productId: 0x0410,
      serialNumber: "7",
      usagePage: 0xff00,
      usage: 1,
    },
    { vendorId: 1, productId: 2 },
  ]);
  assert.deepEqual(await (await loadHid(load)).devices(), [
    { path: "/dev/hidraw0", vendorId: 0x09d8, productId: 0x0410, keyboard: true },
    { path: "/dev/hidraw1", vendorId: 0x09d8, productId: 0x0410, keyboard: false, serialNumber: "7" },
  ]);
});

test("HID reports are delivered until the device is lost or closed, and a loss is reported once", async (t) => {
  const { path, opened, load } = await library(t);
  const hid = await loadHid(load);
  const reports: Uint8Array[] = [];
  const gone: string[] = [];
  const device = await hid.open(
    path,
    (report) => reports.push(report),
    (fault) => gone.push(fault.code),
  );
  opened[0]?.emit("data", Buffer.from([1, 2]));
  opened[0]?.emit("error", new Error("could not read from HID device"));
  opened[0]?.emit("error", new Error("could not read from HID device"));
  opened[0]?.emit("data", Buffer.from([3]));
  assert.deepEqual([reports.length, gone, opened[0]?.closed], [1, ["gone"], true]);
  await device.close();

  const second = await hid.open(
    path,
    (report) => reports.push(report),
    (fault) => gone.push(fault.code),
  );
  await second.close();
  opened[1]?.emit("data", Buffer.from([4]));
  opened[1]?.emit("error", new Error("closed"));
  assert.deepEqual([reports.length, gone.length], [1, 1]);
});

test("HID feature reports get the report id 0 as a prefix, which drivers do not see", async (t) => {
  const { path, opened, load } = await library(t);
  const ignore = (): void => undefined;
  const device = await (await loadHid(load)).open(path, ignore, ignore);
  await device.sendFeature(Uint8Array.of(0x8e, 0));
  assert.deepEqual([opened[0]?.sent, [...(await device.getFeature(2))]], [[[0, 0x8e, 0]], [1, 2]]);
});

test("a native library that fails to load names its Debian packages, but a missing npm package does not", async (t) => {
  const { load } = await library(t);
  const noUdev = async () => ({
    ...(await load()),
    getHidapiVersion: () => {
      throw new Error("libudev.so.1: cannot open shared object file: No such file or directory");
    },
  });
  const is = (debianPackage: string | undefined) => (error: unknown) =>
    error instanceof DeviceFault && error.code === "library-missing" && error.debianPackage === debianPackage;
  await assert.rejects(loadHid(noUdev), is("libudev1 libusb-1.0-0"));
  await assert.rejects(
    loadHid(async () => {
      throw new Error("Cannot find package 'node-hid'");
    }),
    is(undefined),
  );
});

test("an HID device with a missing path is reported as absent", async (t) => {
  const { path, load } = await library(t);
  const hid = await loadHid(load);
  await assert.rejects(
    hid.open(
      `${path}9`,
      () => undefined,
      () => undefined,
    ),
    (error: unknown) => error instanceof DeviceFault && error.code === "absent",
  );
});
