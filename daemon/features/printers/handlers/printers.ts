// Handlers for printers: their settings, capabilities, test pages and page-count calibration.
import { defined } from "../../../domain/defined.ts";
import type { PrinterName } from "../../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { pickWorstPrinters, readPrinterHistory } from "../printer-alerts.ts";
import { describeSnmpProblem, probePrinter, removePrinter, savePrinter } from "../printer-setup.ts";
import type { PrinterView, printerRoutes } from "../routes/printers.ts";
import type { PrintersContext } from "../service.ts";
import { findUnexplainedPages } from "../unexplained-pages-view.ts";
import { buildPrinterView } from "../views.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const printerHandlers: Handlers<typeof printerRoutes, PrintersContext> = {
  "GET /api/v1/printers": async (context) => ({
    printers: await mapInTurns(context.accounting.query({ name: "printers" }), (printer) =>
      buildPrinterView(context, printer),
    ),
  }),

  "GET /api/v1/printer-states": (context, { query }) => {
    const { printers, ...counts } = pickWorstPrinters(context, query.limit);
    return { printers: printers.map((printer) => buildPrinterView(context, printer)), ...counts };
  },

  "GET /api/v1/printers/{printer}/history": (context, { params, query }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    return printer
      ? readPrinterHistory(context, printer, query.limit)
      : refuse("no-such-thing", { kind: "printer", name: params.printer });
  },

  "GET /api/v1/printers/{printer}": (context, { params }) => findPrinterView(context, params.printer),

  "GET /api/v1/printers/{printer}/unexplained": async (context, { params }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const days = await findUnexplainedPages(context, printer);
    return { counted: days !== undefined, days: [...(days ?? [])] };
  },

  "GET /api/v1/printers/{printer}/ways-in": async (context, { params }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return refuse("no-such-thing", { kind: "printer", name: params.printer });
    return { open: [...(await context.printers.openPorts(printer))] };
  },

  "PUT /api/v1/printers/{printer}": async (context, { params, body, by, language }) => {
    const saved = await savePrinter(context, params.printer, body, by);
    if (isRefusal(saved)) return saved;
    // The printer is saved even if it does not answer, because it may just be switched off.
    const problem = await probePrinter(context, params.printer, body.uri, language);
    const view = findPrinterView(context, params.printer);
    if (isRefusal(view)) return view;
    const warning = problem ?? describeSnmpProblem(language, context.printers.condition(params.printer));
    return { printer: view, reached: problem === undefined, ...defined({ sentence: warning }) };
  },

  "DELETE /api/v1/printers/{printer}": (context, { params, by }) =>
    removePrinter(context, params.printer, by),

  "POST /api/v1/printers/{printer}/test-page": (context, { params, by }) =>
    context.accounting.query({ name: "printer", printer: params.printer })
      ? context.printers.testPage(params.printer, by)
      : refuse("no-such-thing", { kind: "printer", name: params.printer }),

  "POST /api/v1/printers/{printer}/calibration": async (context, { params }) => {
    if (!context.accounting.query({ name: "printer", printer: params.printer }))
      return refuse("no-such-thing", { kind: "printer", name: params.printer });
    const counting = await context.printers.calibrate(params.printer);
    return isRefusal(counting) ? counting : findPrinterView(context, params.printer);
  },
};

function findPrinterView(context: PrintersContext, name: PrinterName): PrinterView | Refusal {
  const printer = context.accounting.query({ name: "printer", printer: name });
  return printer ? buildPrinterView(context, printer) : refuse("no-such-thing", { kind: "printer", name });
}
