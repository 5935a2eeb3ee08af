// Finds the plugged-in device that the settings mean: by what lasts (ids, serial number, socket), never by the number that the system gave
// it this time. PURE.
import type { Driver, Fingerprint, DeviceLocation } from "./contract.ts";
import { DeviceFault } from "./faults.ts";
import type { PlannedDevice } from "./plan.ts";
import type { FoundPcscReader } from "./transport/pcsc/readers.ts";
import type { FoundPort } from "./transport/port.ts";

/**
 * Picks the one device that is meant. `at`: where the port of the settings leads now, if they name one.
 * Throws DeviceFault absent, ambiguous.
 */
export function choose<F extends FoundPort & { readonly keyboard?: boolean }>(
  found: readonly F[],
  place: DeviceLocation,
  fits: readonly Fingerprint[],
  at?: string,
): F {
  const meant = found.filter(
    (one) => (at === undefined || one.path === at) && isMeant(one, place, at === undefined ? fits : []),
  );
  // A reader with several interfaces types on one of them.
  const typing = meant.filter((one) => one.keyboard === true);
  const chosen = typing.length > 0 ? typing : meant;
  const [first, second] = chosen;
  if (first === undefined) throw new DeviceFault("absent", described(place, fits));
  if (second !== undefined) throw new DeviceFault("ambiguous", chosen.map(({ path }) => path).join(", "));
  return first;
}

function isMeant(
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

/** "/dev/serial/by-id/usb-reader", "09d8:0420, serial number 12", or the ids that the driver knows. */
function described(
  { port, vendorId, productId, serialNumber }: DeviceLocation,
  fits: readonly Fingerprint[],
): string {
  const ids =
    vendorId === undefined && productId === undefined
      ? fits.map((fit) => `${four(fit.vendorId)}:${four(fit.productId)}`).join(", ")
      : `${vendorId === undefined ? "*" : four(vendorId)}:${productId === undefined ? "*" : four(productId)}`;
  return [port ?? ids, ...(serialNumber === undefined ? [] : [`serial number ${serialNumber}`])].join(", ");
}

const four = (id: number): string => id.toString(16).padStart(4, "0");

/** Device that could belong to a terminal and is in no settings. */
export interface UnusedDevice {
  readonly driver: Driver;
  readonly found: FoundPort;
  /** Known by its ids; else it only seems to fit the driver, by its name or its reports. */
  readonly known: boolean;
  /** Drivers that could fit one that is not known. */
  readonly could: readonly Driver[];
  /** Port that its settings need, where ids and serial number do not tell it from others. */
  readonly port?: string;
}

/** Planned device with the path to which its port leads now. */
export interface PlacedDevice extends PlannedDevice {
  readonly at?: string;
}

/** Plugged-in devices of one transport that could be a reader or a keypad, and that no planned device could be. */
export function unused(
  found: readonly (FoundPort & { readonly keyboard?: boolean })[],
  drivers: readonly Driver[],
  planned: readonly PlacedDevice[],
): UnusedDevice[] {
  const isPlanned = (one: FoundPort): boolean =>
    planned.some(({ settings, driver, at }) =>
      settings.port === undefined
        ? isMeant(one, settings, driver.fits)
        : at === undefined
          ? isMeant(one, settings, [])
          : at === one.path,
    );
  const free = found
    .filter((one) => !isPlanned(one))
    .flatMap((one): UnusedDevice[] => {
      const knows = drivers.find(({ fits }) =>
        fits.some((fit) => fit.vendorId === one.vendorId && fit.productId === one.productId),
      );
      const driver =
        knows ??
        (one.keyboard === false ? undefined : drivers.find(({ kind }) => kind === seemsToBe(one.name)));
      return driver ? [{ driver, found: one, known: knows !== undefined, could: knows ? [] : drivers }] : [];
    });
  // One with several interfaces is one.
  const nameOf = ({ found: { vendorId, productId, serialNumber } }: UnusedDevice): string =>
    [vendorId, productId, serialNumber].join();
  return free.filter((one, place) => free.findIndex((other) => nameOf(other) === nameOf(one)) === place);
}

/** PC/SC readers that settings could mean. A port may name one slot. Known models go before others, such as a server's signing token. */
export function meantPcscReaders(
  found: readonly FoundPcscReader[],
  place: DeviceLocation,
  fits: readonly Fingerprint[],
): readonly FoundPcscReader[] {
  const { port } = place;
  const meant = found
    .filter((one) => isMeant(one, place, []))
    .flatMap((one) =>
      port === undefined || one.path === port
        ? [one]
        : one.slots.includes(port)
          ? [{ ...one, slots: [port] }]
          : [],
    );
  const known = meant.filter((one) => isMeant(one, {}, fits));
  return known.length > 0 ? known : meant;
}

/** PC/SC readers that no planned device could be. Many have no serial number: two of one model are offered with their sockets. */
export function unusedPcscReaders(
  found: readonly FoundPcscReader[],
  driver: Driver,
  planned: readonly PlannedDevice[],
): UnusedDevice[] {
  const used = planned
    .filter((device) => device.driver === driver)
    .flatMap(({ settings }) => meantPcscReaders(found, settings, driver.fits));
  return found
    .filter((one) => !used.some(({ path }) => path === one.path))
    .map((one) => {
      const needsPort = one.vendorId === 0 || found.some((other) => other !== one && isMeant(other, one, []));
      return {
        driver,
        found: one,
        known: isMeant(one, {}, driver.fits),
        could: [],
        ...(needsPort ? { port: one.path } : {}),
      };
    });
}

/** Words by which makers name number pads. Everything else that types or writes is taken for a reader, as which most of them call themselves a keyboard. */
const padNames = /key ?pad|num(eric|ber)? ?(key)?pad|pinpad/i;
const seemsToBe = (name = ""): "reader" | "keypad" => (padNames.test(name) ? "keypad" : "reader");
