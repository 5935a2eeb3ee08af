// Turns the terminals of the settings into the plan of their devices, each reader with the rules of its profile.
import type { Config } from "../../config/index.ts";
import { driversOf, type NamedDevice, type Plan, planDevices } from "../../devices/index.ts";
import { defined } from "../domain/defined.ts";
import { deviceNames } from "../domain/device-name.ts";
import type { TerminalName } from "../domain/ids.ts";
import type { ReaderProfiles } from "../domain/reader-profile.ts";

export type DeviceConfig = Pick<Config, "terminals" | "devices" | "currency">;

export interface TerminalPlan {
  readonly plan: Plan;
  /** Terminal of each device. */
  readonly terminals: ReadonlyMap<string, TerminalName>;
  /** Profile of each reader that has one. */
  readonly profiles: ReadonlyMap<string, string>;
  /** Readers whose profile is not there: as others write cards, theirs would be taken for those of strangers. */
  readonly withoutProfile: readonly { readonly name: string; readonly profile: string }[];
}

/** hall/serial-line. Without `profiles` only the settings are looked at. */
export function planTerminals(config: DeviceConfig, profiles?: ReaderProfiles): TerminalPlan {
  const { terminals, devices } = config;
  const named: NamedDevice[] = [];
  const places = new Map<string, TerminalName>();
  const follows = new Map<string, string>();
  const withoutProfile: { name: string; profile: string }[] = [];
  for (const terminal of terminals) {
    const names = deviceNames(terminal.devices);
    for (const [
      at,
      { driver, port, vendorId, productId, serialNumber, address, profile, options },
    ] of terminal.devices.entries()) {
      const name = `${terminal.name}/${names[at]}`;
      places.set(name, terminal.name as TerminalName);
      if (profile !== undefined) follows.set(name, profile);
      const form = profile === undefined ? {} : profiles?.[profile]?.form;
      if (profiles && profile !== undefined && !form) withoutProfile.push({ name, profile });
      else {
        const place = defined({ port, vendorId, productId, serialNumber, address });
        named.push({
          name,
          settings: { driver, options: { ...form, ...withSiteOptions(config, driver, options) }, ...place },
        });
      }
    }
  }
  return { plan: planDevices(named, devices), terminals: places, profiles: follows, withoutProfile };
}

/** Adds what drivers for payments take from other settings. The PIN has a secret setting because `terminals` is shown in the console. */
function withSiteOptions(
  { currency, devices }: DeviceConfig,
  driver: string,
  options: Record<string, unknown>,
): Record<string, unknown> {
  if (driver === "cctalk") return { country: currency.slice(0, 2), ...options, sitePin: devices.cctalkPin };
  return driver === "mdb-card-terminal" ? { currency, ...options } : options;
}

/** Settings that fit no driver, as sentences with their remedy. */
export const deviceProblems = (config: DeviceConfig): string[] =>
  planTerminals(config).plan.problems.map(({ name, sentence }) => {
    const [terminal, device] = name.split("/");
    return `Terminal ${terminal}, device ${device}: ${sentence}`;
  });

/** Names of the drivers, for `quoin doctor`. */
export const driverNames = (config: Pick<Config, "devices">): string[] =>
  driversOf(config.devices).map(({ name }) => name);
