// The transport for devices on serial ports. The serialport library is native and optional, so it is loaded
// only when the first serial device is opened. The library does not report every disconnection, so the device
// path of each open port is checked every 2 s.
import type * as serialport from "serialport";
import type { SerialLine, SerialSettings, Timers } from "../driver-interface.ts";
import { DeviceFault } from "../faults.ts";
import type { FoundPort } from "./port.ts";
import { checkDeviceAccess, deviceIdentityOf, listSerialSockets } from "./port-path.ts";

export interface Serial {
  /** Lists USB serial adapters and readers. Throws DeviceFault library-missing if udev is not installed. */
  devices(): Promise<readonly FoundPort[]>;
  /** `onLost` is called once if the line is lost, but not after close(). Throws DeviceFault. */
  open(
    path: string,
    settings: SerialSettings,
    onData: (bytes: Uint8Array) => void,
    onLost: (fault: DeviceFault) => void,
  ): Promise<SerialLine>;
}

/**
 * How often to check that an open serial port's path still leads to the same device. The check is needed
 * because, if an adapter is unplugged during a read, the serialport library can retry empty reads forever
 * without an error (2 of 60 trials).
 */
const identityCheckMs = 2_000;

type Library = Pick<typeof serialport, "SerialPort">;

/** Loads serialport. Throws DeviceFault library-missing. */
export async function loadSerial(
  timers: Timers,
  load: () => Promise<Library> = () => import("serialport"),
): Promise<Serial> {
  const library = await load().catch((cause: unknown) => {
    throw new DeviceFault("library-missing", "serialport", { cause });
  });
  return {
    devices: () => listPorts(library),
    open: (path, settings, onData, onLost) => open(library, timers, path, settings, onData, onLost),
  };
}

async function listPorts({ SerialPort }: Library): Promise<readonly FoundPort[]> {
  const ports = await SerialPort.list().catch((cause: NodeJS.ErrnoException) => {
    // serialport runs udevadm to list the ports, so ENOENT means that udev is not installed.
    if (cause.code === "ENOENT")
      throw new DeviceFault("library-missing", "udevadm", { debianPackage: "udev", cause });
    throw cause;
  });
  const sockets = await listSerialSockets();
  return ports.flatMap(({ path, vendorId, productId, serialNumber, pnpId }) => {
    const ids = {
      vendorId: Number.parseInt(vendorId ?? "", 16),
      productId: Number.parseInt(productId ?? "", 16),
    };
    if (Number.isNaN(ids.vendorId) || Number.isNaN(ids.productId)) return [];
    const name = toReadableName(pnpId, serialNumber);
    const socket = sockets.get(path);
    return [
      {
        path,
        ...ids,
        ...(socket === undefined ? {} : { socket }),
        ...(serialNumber === undefined ? {} : { serialNumber }),
        ...(name === "" ? {} : { name }),
      },
    ];
  });
}

/** Turns udev's `usb-FTDI_FT232R_USB_UART_A5069RR4-if00-port0` into a readable name: FTDI FT232R USB UART. */
const toReadableName = (id = "", serialNumber = ""): string =>
  id
    .replace(/^usb-/, "")
    .replace(/-if\d\d(-port\d+)?$/, "")
    .replace(serialNumber, "")
    .replaceAll("_", " ")
    .trim();

async function open(
  { SerialPort: Port }: Library,
  timers: Timers,
  path: string,
  settings: SerialSettings,
  onData: (bytes: Uint8Array) => void,
  onLost: (fault: DeviceFault) => void,
): Promise<SerialLine> {
  await checkDeviceAccess(path);
  const identity = await deviceIdentityOf(path);
  const port = new Port({ path, ...settings, autoOpen: false });
  await openPort(port, path);
  let isClosed = false;
  let cancelCheck = (): void => undefined;
  const lost = (cause?: unknown): void => {
    if (isClosed) return;
    isClosed = true;
    cancelCheck();
    onLost(new DeviceFault("gone", path, { cause }));
    if (port.isOpen) port.close(() => undefined);
  };
  const checkIdentity = async (): Promise<void> => {
    if ((await deviceIdentityOf(path)) !== identity) return lost();
    if (!isClosed) cancelCheck = timers.after(identityCheckMs, () => void checkIdentity());
  };
  port.on("error", lost);
  port.on("close", lost);
  port.on("data", (bytes: Uint8Array) => {
    if (!isClosed) onData(bytes);
  });
  cancelCheck = timers.after(identityCheckMs, () => void checkIdentity());
  return {
    write: (bytes) =>
      new Promise((resolve, reject) => {
        if (!port.isOpen) return reject(new DeviceFault("gone", path));
        port.write(bytes, (cause) => (cause ? reject(new DeviceFault("gone", path, { cause })) : resolve()));
      }),
    close: async () => {
      isClosed = true;
      cancelCheck();
      if (port.isOpen) await new Promise<void>((resolve) => port.close(() => resolve()));
    },
  };
}

/**
 * Opens the port. serialport's errors have no code; if access is not the problem, another program holds the
 * port or it is not a serial line.
 */
async function openPort(port: serialport.SerialPort, path: string): Promise<void> {
  const error = await new Promise<Error | null>((resolve) => port.open(resolve));
  if (error === null) return;
  await checkDeviceAccess(path);
  throw new DeviceFault("broken", error.message, { cause: error });
}
