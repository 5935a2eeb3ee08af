// Device paths: which names are stable, what a stable name currently resolves to, and whether we may open it.
import { constants } from "node:fs";
import { access, readdir, realpath, stat } from "node:fs/promises";
import { DeviceFault, toDeviceFault } from "../faults.ts";

/**
 * Matches device names that the kernel reassigns whenever a device is plugged in. With such a name, one
 * terminal could end up using another terminal's card reader.
 */
const unstableNamePattern = /^\/dev\/(ttyUSB|ttyACM|hidraw)\d+$/;

/**
 * If a port's name can change when it is plugged in again (such as /dev/ttyUSB0), returns the folder that
 * holds stable names for such ports. Otherwise returns undefined.
 */
export const stableNamesFolder = (port: string): string | undefined => {
  const found = unstableNamePattern.exec(port)?.[1];
  return found === undefined ? undefined : found === "hidraw" ? "/dev/quoin/by-path" : "/dev/serial/by-id";
};

/** Resolves a stable name to the device's current path. Throws DeviceFault "absent". */
export const resolveDevicePath = (port: string): Promise<string> =>
  realpath(port).catch((cause: unknown) => Promise.reject(toAccessFault(port, cause)));

/** Maps the current path of each serial adapter to the lasting name of its USB socket. */
export async function listSerialSockets(): Promise<ReadonlyMap<string, string>> {
  const folder = "/dev/serial/by-path";
  const sockets = new Map<string, string>();
  for (const name of await readdir(folder).catch(() => [])) {
    const path = await realpath(`${folder}/${name}`).catch(() => undefined);
    if (path !== undefined && !sockets.has(path)) sockets.set(path, `${folder}/${name}`);
  }
  return sockets;
}

/**
 * Checks that a path may be read and written before a library opens it, because the libraries' errors have no
 * codes. Throws DeviceFault.
 */
export async function checkDeviceAccess(path: string): Promise<void> {
  await access(path, constants.R_OK | constants.W_OK).catch((cause: unknown) =>
    Promise.reject(toAccessFault(path, cause)),
  );
}

/**
 * Returns a value that changes each time the device is plugged in, or undefined if nothing is at the path.
 */
export const deviceIdentityOf = (path: string): Promise<string | undefined> =>
  stat(path).then(
    // Include the ctime, because the device number and inode may be reused at once.
    ({ rdev, ino, ctimeMs }) => `${rdev}.${ino}.${ctimeMs}`,
    () => undefined,
  );

function toAccessFault(path: string, cause: unknown): DeviceFault {
  const code = (cause as NodeJS.ErrnoException).code;
  if (code === "ENOENT" || code === "ENOTDIR" || code === "ENXIO" || code === "ENODEV")
    return new DeviceFault("absent", path, { cause });
  if (code === "EACCES" || code === "EPERM") return new DeviceFault("not-allowed", path, { cause });
  return toDeviceFault(cause);
}
