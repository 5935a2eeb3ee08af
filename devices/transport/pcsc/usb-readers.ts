// Lists USB smart-card readers from sysfs. pcscd is not enough for this: it does not report a reader's USB
// ids or the USB socket that it is plugged into, and it omits readers that it cannot use.
import { readdir, readFile, readlink, realpath } from "node:fs/promises";
import { basename, join } from "node:path";
import type { UsbReader } from "./readers.ts";

/** Interface class of CCID. */
const smartCardClass = "0b";

const readAttribute = (folder: string, name: string): Promise<string> =>
  readFile(join(folder, name), "utf8").then(
    (text) => text.trim(),
    () => "",
  );

/** `devices` is sysfs's folder of USB devices, in which an interface of the device 1-2 is named 1-2:1.0. */
export async function listUsbReaders(devices: string): Promise<readonly UsbReader[]> {
  const readers = new Map<string, UsbReader>();
  for (const entry of await readdir(devices).catch(() => [])) {
    const [device = "", usbInterface] = entry.split(":");
    if (usbInterface === undefined || readers.has(device)) continue;
    if ((await readAttribute(join(devices, entry), "bInterfaceClass")) !== smartCardClass) continue;
    // The reader may have been unplugged meanwhile.
    const folder = await realpath(join(devices, device)).catch(() => undefined);
    if (folder !== undefined) readers.set(device, await describeReader(folder, join(devices, entry)));
  }
  return [...readers.values()];
}

async function describeReader(device: string, usbInterface: string): Promise<UsbReader> {
  const read = (name: string): Promise<string> => readAttribute(device, name);
  // The number of a bus may change with a restart; the name of its controller does not.
  const controller = /([^/]+)\/usb\d+\//.exec(device)?.[1] ?? "";
  return {
    socket: `usb-${controller}-${await read("devpath")}`,
    bus: Number(await read("busnum")),
    address: Number(await read("devnum")),
    vendorId: Number.parseInt(await read("idVendor"), 16),
    productId: Number.parseInt(await read("idProduct"), 16),
    serialNumber: await read("serial"),
    maker: await read("manufacturer"),
    product: await read("product"),
    kernelDriver: basename(await readlink(join(usbInterface, "driver")).catch(() => "")),
  };
}
