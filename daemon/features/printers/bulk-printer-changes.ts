// Gives several printers the same change, or the settings of another printer.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { applyToEach } from "#http/bulk-actions.ts";
import type { Call } from "#http/handler.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { allowLargeAct } from "#state/access/request-acts.ts";
import type { PrinterChange } from "#state/fields/printer-settings.ts";
import { toPrinterChange } from "./printer-setup.ts";
import type { printerRoutes } from "./routes/printers.ts";

type Request = Call<(typeof printerRoutes)["POST /api/v1/printers/acts"]>;

export async function changePrinters(
  core: Core,
  { body: { printers, change = {}, copyFrom }, by, language }: Request,
): Promise<BulkResultView | Refusal> {
  const { accounting } = core;
  const find = (printer: PrinterName): Printer | undefined => accounting.query({ name: "printer", printer });
  const model = copyFrom && find(copyFrom);
  if (copyFrom && !model) return notFound("printer", copyFrom);
  if (!model && Object.keys(change).length === 0) return badInput("change", "missing");
  const settings = { ...(model && pickCopiedSettings(core, model)), ...toPrinterChange(core, change) };
  allowLargeAct(accounting, by);
  const act = async (printer: PrinterName): Promise<Refusal | undefined> => {
    const saved = find(printer);
    if (!saved) return notFound("printer", printer);
    // The version keeps an address that was changed meanwhile from being set back.
    const kept = { printer, uri: saved.uri, version: saved.version ?? 1, keepsDevice: true };
    const outcome = await accounting.execute({ name: "set-printer", by, ...settings, ...kept });
    return isRefusal(outcome) ? outcome : undefined;
  };
  return applyToEach(core, language, printers, act, (printer) => find(printer)?.title ?? printer);
}

/**
 * A copy takes the terms on which people use a printer, and removes those that the model lacks. It takes nothing that
 * says which device a printer is, where it stands, or how to talk to it.
 */
const pickCopiedSettings = ({ zone }: Core, model: Printer): PrinterChange => ({
  ...defined({ price: model.price }),
  groups: model.groups ?? [],
  open: model.open ?? { hours: [], zone },
  cleared: model.cleared ?? false,
  pinNeeded: model.pinNeeded ?? false,
});
