// Printers: their settings, their capabilities, their way of counting.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { printerRoutes, PrinterView } from "../routes/printers.ts";
import type { Handlers } from "../../../http/handler.ts";
import { printerView } from "../views.ts";
import { unexplained } from "../unexplained.ts";
import type { PrintersContext } from "../service.ts";
import { probePrinter, removePrinter, savePrinter, unreadable } from "../printer-setup.ts";
import type { PrinterName } from "../../../domain/ids.ts";

export const printerHandlers: Handlers<typeof printerRoutes, PrintersContext> = {
  "GET /api/v1/printers": async (deps) => {
    const conditions = deps.printers.conditions();
    return {
      printers: deps.accounting.query({ name: "printers" }).map((printer) => printerView(printer, conditions)),
    };
  },

  "GET /api/v1/printers/{printer}": (deps, { params }) => findPrinterView(deps, params.printer),

  "GET /api/v1/printers/{printer}/unexplained": async (deps, { params }) => {
    const printer = deps.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const days = await unexplained(deps, printer);
    return { counted: days !== undefined, days: [...(days ?? [])] };
  },

  "GET /api/v1/printers/{printer}/ways-in": async (deps, { params }) => {
    const printer = deps.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    return { open: [...(await deps.printers.openPorts(printer))] };
  },

  "PUT /api/v1/printers/{printer}": async (deps, { params, body, by, language }) => {
    const saved = await savePrinter(deps, params.printer, body, by);
    if (isRefusal(saved)) return saved;
    // A printer that does not answer is kept all the same: it may be switched off until the morning.
    const problem = await probePrinter(deps, params.printer, body.uri, language);
    const view = findPrinterView(deps, params.printer);
    if (isRefusal(view)) return view;
    const warning = problem ?? unreadable(language, deps.printers.condition(params.printer));
    return { printer: view, reached: problem === undefined, ...defined({ sentence: warning }) };
  },

  "DELETE /api/v1/printers/{printer}": (deps, { params, by }) => removePrinter(deps, params.printer, by),

  "POST /api/v1/printers/{printer}/test-page": (deps, { params, by }) =>
    deps.accounting.query({ name: "printer", printer: params.printer })
      ? deps.printers.testPage(params.printer, by)
      : refuse("no-such-thing", { kind: "printer", name: params.printer }),

  "POST /api/v1/printers/{printer}/calibration": async (deps, { params }) => {
    if (!deps.accounting.query({ name: "printer", printer: params.printer }))
      return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const counting = await deps.printers.calibrate(params.printer);
    return isRefusal(counting) ? counting : findPrinterView(deps, params.printer);
  },
};

function findPrinterView(
  { accounting, printers }: PrintersContext,
  name: PrinterName,
): PrinterView | Refusal {
  const printer = accounting.query({ name: "printer", printer: name });
  return printer
    ? printerView(printer, printers.conditions())
    : refuse("no-such-thing", { kind: "printer", name });
}
