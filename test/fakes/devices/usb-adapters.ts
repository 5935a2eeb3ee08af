// Makes a box find USB serial adapters, by a `udevadm` that lists pseudo-terminals.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readEnvironment } from "#config/index.ts";

/** `models` are by serial number, which is also the port's name in `folder`. Returns the box's environment. */
export async function listUsbAdapters(folder: string, models: Readonly<Record<string, string>>) {
  const listing = Object.entries(models).flatMap(([serial, model], n) => [
    `P: /devices/${n}`,
    `N: ttyUSB${n}`,
    `E: DEVNAME=${join(folder, serial)}`,
    "E: ID_VENDOR_ID=0403",
    "E: ID_MODEL_ID=6001",
    `E: ID_SERIAL_SHORT=${serial}`,
    `E: DEVLINKS=/dev/serial/by-id/usb-${model}_${serial}-if00-port0`,
  ]);
  await writeFile(join(folder, "udevadm"), `#!/bin/sh\necho '${listing.join("\n")}'\n`, { mode: 0o755 });
  return { PATH: `${folder}:${readEnvironment().path}`, PCSCLITE_CSOCK_NAME: join(folder, "no-pcscd") };
}
