// Finds the plugged-in device that the settings refer to. It matches stable properties (USB ids, serial
// number, USB socket), never a name such as ttyUSB0, which can change on replugging. Pure.
import type { DeviceLocation, Driver, Fingerprint } from "./driver-interface.ts";
import { DeviceFault } from "./faults.ts";
import type { PlannedDevice } from "./plan.ts";
import type { FoundPcscReader } from "./transport/pcsc/readers.ts";
import type { FoundPort } from "./transport/port.ts";

/**
 * Picks the one matching device. `at` is the path that the configured port currently resolves to, if a port
 * is configured. Throws DeviceFault "absent" or "ambiguous".
 */
export function chooseDevice<F extends FoundPort & { readonly keyboard?: boolean }>(
  found: readonly F[],
  place: DeviceLocation,
  fits: readonly Fingerprint[],
  at?: string,
): F {
  const matching = found.filter(
    (candidate) =>
      (at === undefined || candidate.path === at) &&
      matchesLocation(candidate, place, at === undefined ? fits : []),
  );
  // If a reader has several interfaces, prefer the one that acts as a keyboard.
  const keyboards = matching.filter((candidate) => candidate.keyboard === true);
  const chosen = keyboards.length > 0 ? keyboards : matching;
  const [first, second] = chosen;
  if (first === undefined) throw new DeviceFault("absent", describeLocation(place, fits));
  if (second !== undefined) throw new DeviceFault("ambiguous", chosen.map(({ path }) => path).join(", "));
  return first;
}

function matchesLocation(
  found: FoundPort,
  { vendorId, productId, serialNumber }: DeviceLocation,
  fits: readonly Fingerprint[],
): boolean {
  if (vendorId !== undefined && found.vendorId !== vendorId) return false;
  if (productId !== undefined && found.productId !== productId) return false;
  if (serialNumber !== undefined && found.serialNumber !== serialNumber) return false;
  if (vendorId !== undefined || productId !== undefined || fits.length === 0) return true;
  return fits.some((fit) => fit.vendorId === found.vendorId && fit.productId === found.productId);
}

/**
 * Describes the device that was looked for: "/dev/serial/by-id/usb-reader", "09d8:0420, serial number 12", or
 * the driver's known ids.
 */
function describeLocation(
  { port, vendorId, productId, serialNumber }: DeviceLocation,
  fits: readonly Fingerprint[],
): string {
  const ids =
    vendorId === undefined && productId === undefined
      ? fits.map((fit) => `${formatUsbId(fit.vendorId)}:${formatUsbId(fit.productId)}`).join(", ")
      : `${vendorId === undefined ? "*" : formatUsbId(vendorId)}:${productId === undefined ? "*" : formatUsbId(productId)}`;
  return [port ?? ids, ...(serialNumber === undefined ? [] : [`serial number ${serialNumber}`])].join(", ");
}

const formatUsbId = (id: number): string => id.toString(16).padStart(4, "0");

/** A plugged-in device that could belong to a terminal, but is not in the settings. */
export interface UnusedDevice {
  readonly driver: Driver;
  readonly found: FoundPort;
  /**
   * True if the driver was identified by the device's USB ids. False if the driver is only a guess, based on
   * the device's name or on the kind of HID reports it sends.
   */
  readonly known: boolean;
  /** The drivers that might fit, if the device is not `known`. */
  readonly could: readonly Driver[];
  /** The port to put in its settings, if ids and serial number do not distinguish it from other devices. */
  readonly port?: string;
}

/** A device from the settings, with the path that its port currently resolves to. */
export interface PlacedDevice extends PlannedDevice {
  readonly at?: string;
}

/**
 * Lists the plugged-in devices of one connection type that could belong to a terminal, and that match
 * no device in the settings.
 */
export function findUnusedDevices(
  found: readonly (FoundPort & { readonly keyboard?: boolean })[],
  drivers: readonly Driver[],
  planned: readonly PlacedDevice[],
): UnusedDevice[] {
  const isPlanned = (candidate: FoundPort): boolean =>
    planned.some(({ settings, driver, at }) =>
      settings.port === undefined
        ? matchesLocation(candidate, settings, driver.fits)
        : at === undefined
          ? matchesLocation(candidate, settings, [])
          : at === candidate.path,
    );
  const free = found
    .filter((candidate) => !isPlanned(candidate))
    .flatMap((candidate): UnusedDevice[] => {
      const knownDriver = drivers.find(({ fits }) =>
        fits.some((fit) => fit.vendorId === candidate.vendorId && fit.productId === candidate.productId),
      );
      const driver =
        knownDriver ?? (candidate.keyboard === false ? undefined : guessDriver(drivers, candidate.name));
      // Cheap serial adapters have no serial number, so only their sockets tell two of them apart.
      const hasTwin = found.some((other) => other !== candidate && matchesLocation(other, candidate, []));
      const port = hasTwin && candidate.socket !== undefined ? { port: candidate.socket } : {};
      return driver
        ? [
            {
              driver,
              found: candidate,
              known: knownDriver !== undefined,
              could: knownDriver ? [] : drivers,
              ...port,
            },
          ]
        : [];
    });
  // A device with several interfaces is listed only once.
  const identityOf = ({ found: { vendorId, productId, serialNumber }, port }: UnusedDevice): string =>
    [vendorId, productId, serialNumber, port].join();
  return free.filter(
    (candidate, place) => free.findIndex((other) => identityOf(other) === identityOf(candidate)) === place,
  );
}

/**
 * Lists the PC/SC readers that match the settings. The `port` setting can name a single card slot of a
 * reader. Known reader models are preferred over other PC/SC devices, such as a signing token plugged into
 * the server.
 */
export function findMatchingPcscReaders(
  found: readonly FoundPcscReader[],
  place: DeviceLocation,
  fits: readonly Fingerprint[],
): readonly FoundPcscReader[] {
  const { port } = place;
  const matching = found
    .filter((candidate) => matchesLocation(candidate, place, []))
    .flatMap((candidate) =>
      port === undefined || candidate.path === port
        ? [candidate]
        : candidate.slots.includes(port)
          ? [{ ...candidate, slots: [port] }]
          : [],
    );
  const known = matching.filter((candidate) => matchesLocation(candidate, {}, fits));
  return known.length > 0 ? known : matching;
}

/**
 * Lists the PC/SC readers that match no device in the settings. Many readers have no serial number, so two of
 * the same model are listed with their USB sockets.
 */
export function findUnusedPcscReaders(
  found: readonly FoundPcscReader[],
  driver: Driver,
  planned: readonly PlannedDevice[],
): UnusedDevice[] {
  const used = planned
    .filter((device) => device.driver === driver)
    .flatMap(({ settings }) => findMatchingPcscReaders(found, settings, driver.fits));
  return found
    .filter((candidate) => !used.some(({ path }) => path === candidate.path))
    .map((candidate) => {
      const needsPort =
        candidate.vendorId === 0 ||
        found.some((other) => other !== candidate && matchesLocation(other, candidate, []));
      return {
        driver,
        found: candidate,
        known: matchesLocation(candidate, {}, driver.fits),
        could: [],
        ...(needsPort ? { port: candidate.path } : {}),
      };
    });
}

/** Words that makers use in the names of number pads and of payment devices' adapters. */
const namesOfKinds: Partial<Record<Driver["kind"], RegExp>> = {
  keypad: /key ?pad|num(eric|ber)? ?(key)?pad|pinpad/i,
  cash: /cctalk|\bcoin/i,
  "card-terminal": /qibixx|\bmdb/i,
};

/** Any other device is taken for a reader, because most readers call themselves a keyboard. */
const guessDriver = (drivers: readonly Driver[], name = ""): Driver | undefined =>
  drivers.find(({ kind }) => namesOfKinds[kind]?.test(name)) ?? drivers.find(({ kind }) => kind === "reader");
