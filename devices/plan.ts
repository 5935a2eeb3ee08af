// Turns the settings into devices that are ready to be opened, or into messages about what is wrong. Touches
// no hardware; pure except that it uses zod.
import type { DeviceSettings, Driver, PreparedDriver } from "./driver-interface.ts";
import { listDrivers } from "./registry.ts";
import { stableNamesFolder } from "./transport/port-path.ts";

/** A configured device, with the name that it has on this box, such as hall/serial-line. */
export interface NamedDevice {
  readonly name: string;
  readonly settings: DeviceSettings;
}

export interface PlannedDevice extends NamedDevice {
  readonly driver: Driver;
  readonly prepared: PreparedDriver;
}

export interface PlanProblem {
  readonly name: string;
  /** A message that describes the problem and what to write instead. */
  readonly sentence: string;
}

export interface Plan {
  readonly devices: readonly PlannedDevice[];
  readonly problems: readonly PlanProblem[];
}

/**
 * Checks each configured device's settings against what its driver accepts, and for conflicts with the
 * devices listed before it. Returns the usable devices and the problems.
 */
export function planDevices(
  configured: readonly NamedDevice[],
  { simulated }: { readonly simulated: boolean },
): Plan {
  const drivers = listDrivers({ simulated });
  const devices: PlannedDevice[] = [];
  const problems: PlanProblem[] = [];
  for (const { name, settings } of configured) {
    const checked = planDevice({ name, settings }, drivers, devices);
    if (typeof checked === "string") problems.push({ name, sentence: checked });
    else devices.push(checked);
  }
  return { devices, problems };
}

function planDevice(
  device: NamedDevice,
  drivers: readonly Driver[],
  earlier: readonly PlannedDevice[],
): PlannedDevice | string {
  const { settings } = device;
  const driver = drivers.find(({ name }) => name === settings.driver);
  if (!driver)
    return `There is no driver ${settings.driver}. Write one of ${drivers.map(({ name }) => name).join(", ")}.`;
  if (isNetworked(driver) !== (settings.address !== undefined))
    return isNetworked(driver)
      ? `The driver ${driver.name} reads over the network. Write the reader's address, such as 10.0.0.9:4001.`
      : `The driver ${driver.name} has no address. Take address away, or write driver: network-line.`;
  const folder = settings.port === undefined ? undefined : stableNamesFolder(settings.port);
  if (folder !== undefined)
    return `The port ${settings.port} is given out anew at each plugging in. Write its lasting name: ls -l ${folder}, or name vendorId and productId.`;
  if (
    hasCable(driver) &&
    driver.fits.length === 0 &&
    settings.port === undefined &&
    settings.vendorId === undefined
  )
    return `The driver ${driver.name} knows no device by itself. Write vendorId and productId as lsusb shows them, or port.`;
  const twin = earlier.find((other) => driver.over !== "hand" && sameHardware(other.settings, settings));
  if (twin) return `${twin.name} could be the same device. Tell them apart by port or serialNumber.`;
  const prepared = driver.prepare(settings.options);
  if ("problems" in prepared)
    return `Its options do not fit the driver ${driver.name}: ${prepared.problems.join("; ")}. Change them under options.`;
  return { ...device, driver, prepared };
}

/** Says whether the driver reaches its device at a network address. */
const isNetworked = ({ over }: Driver): boolean => over === "network" || over === "contacts";
const hasCable = (driver: Driver): boolean => driver.over !== "hand" && !isNetworked(driver);

/**
 * Says whether the settings of two devices could match the same piece of hardware. Which device got which
 * hardware would then depend on the order in which the hardware answers.
 */
function sameHardware(a: DeviceSettings, b: DeviceSettings): boolean {
  if (a.address !== undefined || b.address !== undefined) return a.address === b.address;
  if (a.port !== undefined || b.port !== undefined) return a.port === b.port;
  return (
    a.driver === b.driver &&
    a.vendorId === b.vendorId &&
    a.productId === b.productId &&
    a.serialNumber === b.serialNumber
  );
}
