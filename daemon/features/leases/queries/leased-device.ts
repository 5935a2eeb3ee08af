// Finds the printer or the copier that a lease names, with what its costs and invoices need to know of it.

import type { PriceName, PrinterName } from "#domain/ids.ts";
import { isLarge, mediaSize } from "#domain/jobs/paper/paper-size.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { copierOfMeter } from "#domain/printers/meter-reading.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { keys } from "#state/storage/keys.ts";
import type { KeyReader } from "#state/storage/transaction-view.ts";

export interface LeasedDevice {
  readonly title: string;
  readonly name: string;
  readonly price: PriceName;
  readonly mayPrintColor: boolean;
  readonly mayPrintA3: boolean;
  /** Set for a copier that is no printer of the site. */
  readonly copier?: Copier;
}

export function findLeasedDevice(state: KeyReader, device: string): LeasedDevice | undefined {
  const copierName = copierOfMeter(device);
  if (copierName !== undefined) {
    const copier = state.get(keys.copier(copierName));
    if (!copier || copier.printer !== undefined) return undefined;
    const { name, title = name, price = defaultPrice } = copier;
    return { name, title, price, mayPrintColor: true, mayPrintA3: true, copier };
  }
  const printer = state.get(keys.printer(device as PrinterName));
  if (!printer) return undefined;
  const { name, title = name, price, capabilities } = printer;
  const reported = capabilities?.askedAt ? capabilities : undefined;
  const mayPrintA3 = !reported?.media.length || reported.media.some((media) => isLarge(mediaSize(media)));
  return { name, title, price, mayPrintColor: reported?.color ?? true, mayPrintA3 };
}
