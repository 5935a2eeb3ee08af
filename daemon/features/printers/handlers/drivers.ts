// Makers' drivers: inspects trial pages, and lists and clears overruns.
import { billedFacts } from "../../../domain/blank-backs.ts";
import { impressionsInCopy, asAsked, copiesOf, pack, plainTicket } from "../../../domain/document.ts";
import type { JobId, PrinterName } from "../../../domain/ids.ts";
import { mayPassAsOriginal } from "../../../domain/original.ts";
import type { Queue } from "../../../domain/printing.ts";
import type { QueueDriver } from "../../../domain/queue-driver.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { piecesOf } from "../../../printing/documents/convert/printable.ts";
import { holdDocument } from "../../../printing/documents/inspect/held-document.ts";
import { recognize } from "../../../printing/documents/sniff.ts";
import type { driverRoutes, QueueDriverView } from "../routes/drivers.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { listOverruns } from "../overruns.ts";

/** Limit of a trial file. Three pages as a colour raster have some MB. */
const maxTrialBytes = 64 * 1024 * 1024;

export const driverHandlers: Handlers<typeof driverRoutes, PrintersContext> = {
  "POST /api/v1/print-servers/driver-trials": async ({ inspect }, { document }) => {
    const file = await holdDocument(document, { mostBytes: maxTrialBytes, directory: undefined });
    if (isRefusal(file)) return file;
    try {
      const { format, isEmpty } = await recognize(piecesOf(file));
      if (isEmpty) return refuse("document-empty");
      if (isRefusal(format)) return format;
      const found = await inspect(format, () => piecesOf(file), file.length);
      if (isRefusal(found)) return found;
      const { ticket, facts } = asAsked(plainTicket, format, pack(found));
      const billed = billedFacts(facts, ticket);
      return {
        format,
        impressions: impressionsInCopy(billed, ticket) * copiesOf(billed, ticket),
        options: [...(facts.driver?.options ?? [])],
        removed: [...(facts.driver?.removed ?? [])],
        original: mayPassAsOriginal(format, facts),
      };
    } finally {
      file.close();
    }
  },

  "GET /api/v1/overruns": (deps) => ({ overruns: listOverruns(deps) }),

  "DELETE /api/v1/overruns/{job}": ({ accounting }, { params, by }) =>
    accounting.propose({ name: "clear-overrun", job: params.job as JobId, by }),
};

/** The driver of a request as the state keeps it; `setQueue` adds the printers' models. */
export function driverOfRequest(
  { printers, ...driver }: Omit<QueueDriver, "printers"> & { readonly printers?: readonly PrinterName[] },
  all: readonly PrinterName[],
): QueueDriver {
  return { ...driver, printers: (printers ?? all).map((name) => ({ name, makeModel: "" })) };
}

/** The fields of a queue's view that say whether it passes originals. */
export function originalsView({ driver, raw, printers }: Queue): { driver?: QueueDriverView; raw?: boolean } {
  if (!driver) return raw ? { raw } : {};
  return {
    driver: {
      ...driver,
      printers: driver.printers.map(({ name }) => name).filter((name) => printers.includes(name)),
    },
  };
}
