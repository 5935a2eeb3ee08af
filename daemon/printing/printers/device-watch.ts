// Watches which device answers at each printer's address, so that no other gets its documents or its prices,
// and no other's counter is taken for its own.
import type { Accounting } from "#accounting.ts";
import type { BoxId, PrinterName } from "#domain/ids.ts";
import {
  compareDevices,
  type DeviceIdentity,
  identityOf,
  type SeenDevice,
} from "#domain/printers/device-identity.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { deviceOf, isSameModel } from "#domain/printers/printing.ts";
import { type Fault, isFault, printerFault } from "#runtime/faults.ts";
import { deviceIdentitiesFrom } from "#state/feature-levels.ts";
import type { PageCounts } from "./hourly-counter-log.ts";

interface DeviceWatchDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly box: BoxId;
  readonly pages?: Pick<PageCounts, "forget">;
}

export class DeviceWatch {
  readonly #deps: DeviceWatchDeps;
  /** The last device that identified itself for each printer, and where. */
  readonly #seen = new Map<PrinterName, { readonly uri: string; readonly identity: DeviceIdentity }>();

  constructor(deps: DeviceWatchDeps) {
    this.#deps = deps;
  }

  /** Whether the device that last answered at the printer's address is not the one on record. */
  isReplaced(name: PrinterName): boolean {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    const seen = this.#seen.get(name);
    return seen?.uri === printer?.uri && compareDevices(printer?.identity, seen?.identity) === "other";
  }

  /** Notes what answered at `uri`. Throws Fault printer-failed while another device has the printer's address. */
  check(name: PrinterName, uri: string, device: SeenDevice | undefined): void {
    const identity = identityOf(device);
    const before = this.#seen.get(name);
    if (identity) this.#seen.set(name, { uri, identity });
    const hasMoved = before && identity && deviceOf(before) !== deviceOf({ uri });
    if (hasMoved || compareDevices(before?.identity, identity) === "other" || this.isReplaced(name))
      this.#deps.pages?.forget(deviceOf({ uri }));
    if (this.isReplaced(name)) throw createReplacedFault();
  }

  /** Records the device of a printer that has none on record. A box that is cut off does so at a later poll. */
  async record(name: PrinterName): Promise<void> {
    const { accounting, box } = this.#deps;
    const printer = accounting.query({ name: "printer", printer: name });
    const found = this.#seen.get(name);
    if (!found || found.uri !== printer?.uri || printer.identity) return;
    if (accounting.query({ name: "level" }) < deviceIdentitiesFrom) return;
    try {
      await accounting.execute({
        name: "report-printer",
        by: { kind: "box", name: box },
        printer: name,
        found,
      });
    } catch (error) {
      if (!isFault(error)) throw error;
    }
  }
}

export const createReplacedFault = (): Fault =>
  printerFault("another device answers at the printer's address", "later", "printer-replaced");

/** Whether a device contradicts the capabilities by which prices are calculated. */
export function isOtherModel(
  known: Capabilities | undefined,
  { makeModel = "", color, colorUnknown }: SeenDevice = {},
): boolean {
  if (known === undefined || known.askedAt === 0) return false;
  // Silence about colour contradicts only a record by which the device itself listed colour modes.
  const isTelling = color !== undefined && (!colorUnknown || known.colorModes !== undefined);
  const isOtherColor = isTelling && color !== known.color;
  return !isSameModel(known.makeModel, makeModel) || isOtherColor;
}
