// Turns the settings into devices that can be opened, or sentences about what does not fit. Touches no hardware. PURE but for zod.
import type { DeviceSettings, Driver, PreparedDriver } from "./contract.ts";
import { driversOf } from "./registry.ts";
import { lastingNames } from "./transport/port-path.ts";

/** One device under its name on this box, such as hall/serial-line. */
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
  /** Sentence about the problem, with what to write instead. */
  readonly sentence: string;
}

export interface Plan {
  readonly devices: readonly PlannedDevice[];
  readonly problems: readonly PlanProblem[];
}

/** Checks each device against its driver and those before it, and answers the usable ones and the problems. */
export function planDevices(
  wanted: readonly NamedDevice[],
  { simulated }: { readonly simulated: boolean },
): Plan {
  const drivers = driversOf({ simulated });
  const devices: PlannedDevice[] = [];
  const problems: PlanProblem[] = [];
  for (const { name, settings } of wanted) {
    const checked = check({ name, settings }, drivers, devices);
    if (typeof checked === "string") problems.push({ name, sentence: checked });
    else devices.push(checked);
  }
  return { devices, problems };
}

function check(
  device: NamedDevice,
  drivers: readonly Driver[],
  before: readonly PlannedDevice[],
): PlannedDevice | string {
  const { settings } = device;
  const driver = drivers.find(({ name }) => name === settings.driver);
  if (!driver)
    return `There is no driver ${settings.driver}. Write one of ${drivers.map(({ name }) => name).join(", ")}.`;
  if (isCalled(driver) !== (settings.address !== undefined))
    return isCalled(driver)
      ? `The driver ${driver.name} reads over the network. Write the reader's address, such as 10.0.0.9:4001.`
      : `The driver ${driver.name} has no address. Take address away, or write driver: network-line.`;
  const folder = settings.port === undefined ? undefined : lastingNames(settings.port);
  if (folder !== undefined)
    return `The port ${settings.port} is given out anew at each plugging in. Write its lasting name: ls -l ${folder}, or name vendorId and productId.`;
  if (
    hasCable(driver) &&
    driver.fits.length === 0 &&
    settings.port === undefined &&
    settings.vendorId === undefined
  )
    return `The driver ${driver.name} knows no device by itself. Write vendorId and productId as lsusb shows them, or port.`;
  const twin = before.find((other) => driver.over !== "hand" && sameHardware(other.settings, settings));
  if (twin) return `${twin.name} could be the same device. Tell them apart by port or serialNumber.`;
  const prepared = driver.prepare(settings.options);
  if ("problems" in prepared)
    return `Its options do not fit the driver ${driver.name}: ${prepared.problems.join("; ")}. Change them under options.`;
  return { ...device, driver, prepared };
}

/** Says whether the box calls it by an address. */
const isCalled = ({ over }: Driver): boolean => over === "network" || over === "contacts";
const hasCable = (driver: Driver): boolean => driver.over !== "hand" && !isCalled(driver);

/** Two that nothing tells apart would be taken in the order in which they answer. */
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
