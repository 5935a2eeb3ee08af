// The API handlers of the printers feature.
import { isOwnDevice } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { isBrowserOfSeveral } from "#features/sign-in/index.ts";
import type { Caller, Handlers } from "#http/handler.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import type { Language } from "#words/say.ts";
import { addPersonalAddress, describeMyAddresses, listQueueAddresses } from "./addresses.ts";
import { changePrinters } from "./bulk-printer-changes.ts";
import { probeAddress, searchPrinters, suggestNames } from "./discovery.ts";
import { buildDeploymentScripts } from "./installers.ts";
import { markMovedPrinters } from "./moved-printers.ts";
import { listOverruns } from "./overruns.ts";
import { removePrice, savePrice } from "./price-setup.ts";
import { pickWorstPrinters, readPrinterHistory } from "./printer-alerts.ts";
import {
  describeSnmpProblem,
  type PrinterSettings,
  probePrinter,
  removePrinter,
  savePrinter,
} from "./printer-setup.ts";
import { removeQueue, saveQueue } from "./queue-setup.ts";
import type { PrinterView } from "./routes/printers.ts";
import type { routes } from "./routes.ts";
import type { PrintersContext } from "./service.ts";
import { listSuccessors } from "./successors.ts";
import { findUnexplainedPages } from "./unexplained-pages-view.ts";
import { buildPriceView, buildPrinterView, buildQueueView, zoneFindingView } from "./views.ts";

export const handlers: Handlers<typeof routes, PrintersContext> = {
  // Discover printers near the box. Each printer is listed with a suggested name, or with its name if it is
  // already set up.

  "GET /api/v1/discovery/printers": async (context, { query }) => {
    const found = suggestNames(context, await searchPrinters(context.discovery, query));
    return { printers: query.pluggedIn ? found : await markMovedPrinters(context, found) };
  },

  "POST /api/v1/discovery/printers": (context, { body, language }) =>
    probeAddress(context, body.address, language),

  // List and clear overruns: drivers' files that printed more than was reserved for them.

  "GET /api/v1/overruns": (context) => ({ overruns: listOverruns(context) }),

  "DELETE /api/v1/overruns/{job}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "clear-overrun", job: params.job as JobId, by }),

  // A user's personal queue addresses. `daemon/features/printers/installers.ts` serves the files that install
  // such an address on a device.

  "GET /api/v1/me/addresses": async (context, { me, session, browser }) => {
    const view = await describeMyAddresses(context, me, browser.address);
    // A personal address on a computer of several people would put their documents into one person's list.
    return !isOwnDevice(session) && isBrowserOfSeveral(browser) ? { network: "shared", ...view } : view;
  },

  "POST /api/v1/me/addresses": (context, { me, body, by }) => addPersonalAddress(context, me, body, by),

  "DELETE /api/v1/me/addresses/{address}": ({ accounting }, { me, params, by }) =>
    accounting.execute({ name: "remove-queue-token", by, user: me.id, hash: params.address }),

  // List, set and remove price profiles.

  "GET /api/v1/prices": (core) => ({
    prices: core.accounting.query({ name: "prices" }).map((profile) => buildPriceView(core, profile)),
  }),

  "PUT /api/v1/prices/{price}": async (core, { params, body, by }) => {
    const outcome = await savePrice(core, params.price, body, by);
    return isRefusal(outcome) ? outcome : buildPriceView(core, outcome);
  },

  "DELETE /api/v1/prices/{price}": (core, { params, query, by }) =>
    removePrice(core, params.price, query, by),

  // Printers: their settings, capabilities, test pages and page-count calibration.

  "GET /api/v1/printers": async (context, { language }) => ({
    printers: await mapInTurns(context.accounting.query({ name: "printers" }), (printer) =>
      buildPrinterView(context, printer, language),
    ),
  }),

  "GET /api/v1/printer-states": (context, { query, language }) => {
    const { printers, ...counts } = pickWorstPrinters(context, query.limit);
    return { printers: printers.map((printer) => buildPrinterView(context, printer, language)), ...counts };
  },

  "GET /api/v1/printers/{printer}/history": (context, { params, query }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    return printer ? readPrinterHistory(context, printer, query.limit) : notFound("printer", params.printer);
  },

  "GET /api/v1/printers/{printer}": (context, { params, language }) =>
    findPrinterView(context, params.printer, language),

  "GET /api/v1/printers/{printer}/unexplained": async (context, { params }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return notFound("printer", params.printer);
    const days = await findUnexplainedPages(context, printer);
    return { counted: days !== undefined, days: [...(days ?? [])] };
  },

  "GET /api/v1/printers/{printer}/ways-in": async (context, { params }) => {
    const printer = context.accounting.query({ name: "printer", printer: params.printer });
    if (!printer) return notFound("printer", params.printer);
    return { open: [...(await context.printers.openPorts(printer))] };
  },

  "PUT /api/v1/printers/{printer}": (context, { params, body, ...caller }) =>
    saveAndProbe(context, params.printer, body, caller),

  "PATCH /api/v1/printers/{printer}": (context, { params, body, ...caller }) => {
    const saved = context.accounting.query({ name: "printer", printer: params.printer });
    if (!saved) return notFound("printer", params.printer);
    // The version keeps an address that was changed meanwhile from being set back.
    const kept = { uri: saved.uri, version: saved.version ?? 1, keepsDevice: true };
    return saveAndProbe(context, params.printer, { ...kept, ...body }, caller);
  },

  "POST /api/v1/printers/acts": changePrinters,

  "DELETE /api/v1/printers/{printer}": { handle: removePrinter, listRemedies: listSuccessors },

  "POST /api/v1/printers/{printer}/test-page": (context, { params, by }) =>
    context.accounting.query({ name: "printer", printer: params.printer })
      ? context.printers.testPage(params.printer, by)
      : notFound("printer", params.printer),

  "POST /api/v1/printers/{printer}/calibration": async (context, { params, body, language }) => {
    if (!context.accounting.query({ name: "printer", printer: params.printer }))
      return notFound("printer", params.printer);
    const { attended = false, answers } = body;
    if (answers && attended) return badInput("answers", "answers-alone");
    const refusal = await (answers
      ? context.printers.answerCalibration(params.printer, answers)
      : context.printers.calibrate(params.printer, { language, isAttended: attended }));
    return refusal ?? findPrinterView(context, params.printer, language);
  },

  // Queues, the addresses that users print to.

  "GET /api/v1/queues": async (context) => {
    const addresses = context.addresses();
    return {
      queues: context.accounting
        .query({ name: "queues" })
        .map((queue) => buildQueueView(context, queue, addresses)),
    };
  },

  "PUT /api/v1/queues/{queue}": async (context, { params, body, by }) => {
    const queue = await saveQueue(context, params.queue, body, by);
    return isRefusal(queue) ? queue : buildQueueView(context, queue, context.addresses());
  },

  "GET /api/v1/queues/zone": (context) => ({ zone: context.zoneOfQueues() }),

  "POST /api/v1/queues/zone/check": async ({ checkZone }, { body: { domain }, language }) => {
    const findings = await checkZone(domain);
    const lines = findings.map((finding) => zoneFindingView(finding, domain, language));
    return { found: lines.every(({ ok }) => ok), lines };
  },

  "GET /api/v1/queues/addresses": async (context) => ({ queues: await listQueueAddresses(context) }),

  "GET /api/v1/queues/{queue}/windows-scripts": (context, { params, query, language, browser }) => {
    const queue = context.accounting.query({ name: "queue", queue: params.queue });
    return queue?.printers.length
      ? buildDeploymentScripts(context, queue, language, { host: query.host, asked: browser.origin })
      : notFound("queue", params.queue);
  },

  "DELETE /api/v1/queues/{queue}": (context, { params, query, by }) =>
    removeQueue(context, params.queue, query, by),
};

function findPrinterView(
  context: PrintersContext,
  name: PrinterName,
  language?: Language,
): PrinterView | Refusal {
  const printer = context.accounting.query({ name: "printer", printer: name });
  return printer ? buildPrinterView(context, printer, language) : notFound("printer", name);
}

async function saveAndProbe(
  context: PrintersContext,
  name: PrinterName,
  settings: PrinterSettings,
  { by, language }: Pick<Caller, "by" | "language">,
) {
  const saved = await savePrinter(context, name, settings, by);
  if (isRefusal(saved)) return saved;
  // The printer is saved even if it does not answer, because it may just be switched off.
  const problem = await probePrinter(context, name, settings.uri, language);
  const view = findPrinterView(context, name, language);
  if (isRefusal(view)) return view;
  const warning = problem ?? describeSnmpProblem(language, context.printers.condition(name));
  return { printer: view, reached: problem === undefined, ...defined({ sentence: warning }) };
}
