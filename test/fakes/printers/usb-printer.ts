// Simulates a USB printer: the fake PJL printer behind a pseudo-terminal, under the device paths that Linux
// gives a real one.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { access, mkdir, open, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { UsbPlaces } from "#printing/printers/drivers/usb/usb.ts";
import { systemClock } from "#runtime/clock.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { toolPath } from "#test/setup/tools.ts";

export const usbPlacesIn = (folder: string): UsbPlaces => ({
  devices: join(folder, "dev"),
  classes: join(folder, "class"),
});

/** Writes the device id to the sysfs path where the kernel would expose it. */
export async function writeDeviceId(
  { classes }: UsbPlaces,
  name: string,
  id: string,
  serial?: string,
): Promise<void> {
  await mkdir(join(classes, name, "device"), { recursive: true });
  await writeFile(join(classes, name, "device/ieee1284_id"), id);
  if (serial !== undefined) await writeFile(join(classes, name, "serial"), `${serial}\n`);
}

const plugMs = 5_000;

/**
 * Connects the fake PJL printer on `port` as a USB device. Resolves, once the device exists, to a function
 * that unplugs it.
 */
export async function plugInPrinter(
  places: UsbPlaces,
  name: string,
  port: number,
  id: string,
): Promise<() => Promise<void>> {
  const device = join(places.devices, name);
  await mkdir(places.devices, { recursive: true });
  const socat = spawn(
    toolPath("socat") ?? "socat",
    [`pty,raw,echo=0,link=${device}`, `TCP:127.0.0.1:${port}`],
    { stdio: "ignore" },
  );
  const gone = once(socat, "exit");
  const until = systemClock.monotonic() + plugMs;
  while (
    !(await access(device).then(
      () => true,
      () => false,
    ))
  ) {
    if (systemClock.monotonic() > until) throw new DeadlineError("socat made no line");
    await systemClock.sleep(5);
  }
  await writeDeviceId(places, name, id);
  // Keep the device open, so that the pseudo-terminal does not hang up while the box has it closed.
  const held = await open(device, "r+");
  let pulled = false;
  return async () => {
    if (pulled) return;
    pulled = true;
    socat.kill("SIGKILL");
    await gone;
    await held.close();
    await rm(device, { force: true });
    await rm(join(places.classes, name), { recursive: true, force: true });
  };
}
