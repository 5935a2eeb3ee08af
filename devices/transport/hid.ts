// The transport for USB HID devices, through the kernel's hidraw. node-hid is native and optional, so it is
// loaded only when the first HID device is looked for. Nothing here grabs the device: a udev rule
// (`image/udev/`) keeps its keystrokes from the console, while hidraw still receives them.
import type * as nodeHid from "node-hid";
import type { HidDevice } from "../driver-interface.ts";
import { DeviceFault } from "../faults.ts";
import type { FoundPort } from "./port.ts";
import { checkDeviceAccess } from "./port-path.ts";

export interface FoundHidPort extends FoundPort {
  /**
   * Whether this USB interface sends keyboard reports. A card reader has two or three USB interfaces, and
   * types on only one of them.
   */
  readonly keyboard: boolean;
}

/** The HID operations that drivers need; tests inject a fake. */
export interface Hid {
  devices(): Promise<readonly FoundHidPort[]>;
  /** `onLost` is called once if the device is lost, but not after close(). Throws DeviceFault. */
  open(
    path: string,
    onData: (report: Uint8Array) => void,
    onLost: (fault: DeviceFault) => void,
  ): Promise<HidDevice>;
}

/** The Debian packages that the prebuilt hidraw binding links against. */
const neededPackages = "libudev1 libusb-1.0-0";

type Library = Pick<typeof nodeHid, "HIDAsync" | "devicesAsync" | "getHidapiVersion">;

/** Loads node-hid with its native part. Throws DeviceFault library-missing. */
export async function loadHid(load: () => Promise<Library> = () => import("node-hid")): Promise<Hid> {
  const library = await load().catch((cause: unknown) => {
    throw new DeviceFault("library-missing", "node-hid", { cause });
  });
  try {
    // node-hid loads its native part on the first call, so make one now to fail early.
    library.getHidapiVersion();
  } catch (cause) {
    throw new DeviceFault("library-missing", "node-hid", { debianPackage: neededPackages, cause });
  }
  return {
    devices: async () => mergeByPath(await library.devicesAsync()),
    open: (path, onData, onLost) => open(library, path, onData, onLost),
  };
}

/** HID 1.11 and usage tables: page 1 "generic desktop", usage 6 "keyboard", 7 "keypad". */
const isKeyboard = ({ usagePage, usage }: nodeHid.Device): boolean =>
  usagePage === 1 && (usage === 6 || usage === 7);

/** Merges entries by path: node-hid lists an interface once for each of its report collections. */
function mergeByPath(listed: readonly nodeHid.Device[]): FoundHidPort[] {
  const found = new Map<string, FoundHidPort>();
  for (const device of listed) {
    const { path, vendorId, productId, serialNumber, manufacturer, product } = device;
    if (path === undefined) continue;
    const keyboard = isKeyboard(device) || found.get(path)?.keyboard === true;
    const name = [manufacturer, product].filter(Boolean).join(" ").trim();
    found.set(path, {
      path,
      vendorId,
      productId,
      keyboard,
      ...(serialNumber ? { serialNumber } : {}),
      ...(name === "" ? {} : { name }),
    });
  }
  return [...found.values()];
}

async function open(
  { HIDAsync }: Library,
  path: string,
  onData: (report: Uint8Array) => void,
  onLost: (fault: DeviceFault) => void,
): Promise<HidDevice> {
  const device = await openDevice(HIDAsync, path);
  let isClosed = false;
  device.on("error", (cause: unknown) => {
    if (isClosed) return;
    isClosed = true;
    onLost(new DeviceFault("gone", path, { cause }));
    void device.close().catch(() => undefined);
  });
  device.on("data", (report: Uint8Array) => {
    if (!isClosed) onData(report);
  });
  return {
    // Use only node-hid's HIDAsync, because its other calls for feature reports block the whole process for
    // up to five seconds on a slow device. A report is prefixed with the report id 0, both when it is sent
    // and when it is received.
    sendFeature: async (report) => void (await device.sendFeatureReport([0, ...report])),
    getFeature: async (length) => (await device.getFeatureReport(0, length + 1)).subarray(1),
    close: async () => {
      isClosed = true;
      await device.close().catch(() => undefined);
    },
  };
}

async function openDevice(HIDAsync: Library["HIDAsync"], path: string) {
  await checkDeviceAccess(path);
  return HIDAsync.open(path).catch((cause: unknown) => {
    throw new DeviceFault("broken", path, { cause });
  });
}
