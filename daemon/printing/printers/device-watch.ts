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
import { asAnnounced } from "#domain/printers/printer-habits.ts";
import { deviceOf, isSameModel } from "#domain/printers/printing.ts";
import { type Fault, isFault, printerFault } from "#runtime/faults.ts";
import type { PageCounts } from "./hourly-counter-log.ts";

interface DeviceWatchDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly box: BoxId;
  readonly pages?: Pick<PageCounts, "forget">;
}

interface Sighting {
  readonly uri: string;
  readonly identity: DeviceIdentity;
  /** Set if `identity` is the one on record, and the device that answered did not tell it. */
  readonly isMissing?: true;
}

export class DeviceWatch {
  readonly #deps: DeviceWatchDeps;
  readonly #seen = new Map<PrinterName, Sighting>();

  constructor(deps: DeviceWatchDeps) {
    this.#deps = deps;
  }

  /** Whether the device that last answered at the printer's address is another, or no longer says which it is. */
  isReplaced(name: PrinterName): boolean {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    const seen = this.#seen.get(name);
    if (!seen || seen.uri !== printer?.uri) return false;
    return compareDevices(printer.identity, seen.identity) === (seen.isMissing ? "same" : "other");
  }

  /** Notes what answered at `uri`. Throws Fault printer-failed while another device has the printer's address. */
  check(name: PrinterName, uri: string, device: SeenDevice | undefined): void {
    const identity = identityOf(device);
    const before = this.#seen.get(name);
    const known = this.#deps.accounting.query({ name: "printer", printer: name })?.identity;
    const match = compareDevices(known, identity);
    if (!known || match) {
      if (identity) this.#seen.set(name, { uri, identity });
    } else if (withholdsIdentity(known, device, before?.uri === uri))
      this.#seen.set(name, { uri, identity: known, isMissing: true });
    const hasMoved = before && identity && deviceOf(before) !== deviceOf({ uri });
    if (hasMoved || compareDevices(before?.identity, identity) === "other" || match === "other")
      this.#deps.pages?.forget(deviceOf({ uri }));
    if (this.isReplaced(name)) throw createReplacedFault();
  }

  /** Records the device of a printer that has none on record. A box that is cut off does so at a later poll. */
  async record(name: PrinterName): Promise<void> {
    const { accounting, box } = this.#deps;
    const printer = accounting.query({ name: "printer", printer: name });
    const found = this.#seen.get(name);
    if (!found || found.isMissing || found.uri !== printer?.uri || printer.identity) return;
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

/** Whether a device that told none of the identifiers on record would have, were it the printer. */
function withholdsIdentity(known: DeviceIdentity, device: SeenDevice = {}, wasHeard: boolean): boolean {
  // A printer that is asleep may answer IPP with its state alone.
  if (known.snmpSerial === undefined) return device.makeModel !== undefined;
  // A firewall may keep one box of a cluster from SNMP for good, and that box must still print.
  return device.lacksSnmpSerial === true && wasHeard;
}

export const createReplacedFault = (): Fault =>
  printerFault("the device at the printer's address is not recognised", "later", "printer-replaced");

/** Whether a device contradicts the capabilities by which prices are calculated. */
export function isOtherModel(
  known: Capabilities | undefined,
  { makeModel = "", color, colorUnknown }: SeenDevice = {},
): boolean {
  if (known === undefined || known.askedAt === 0) return false;
  // Silence about colour contradicts only a record by which the device itself listed colour modes.
  const isTelling = color !== undefined && (!colorUnknown || known.colorModes !== undefined);
  const isOtherColor = isTelling && color !== asAnnounced(known).color;
  return !isSameModel(known.makeModel, makeModel) || isOtherColor;
}
