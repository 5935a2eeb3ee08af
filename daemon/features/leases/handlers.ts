// Handlers for leases and their invoices.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { Handlers } from "#http/handler.ts";
import { say } from "#words/index.ts";
import { readInvoiceFile } from "./invoice-file.ts";
import { completeInvoice, findReplaced, listCheckViews, renderReply } from "./invoices.ts";
import { checkMachinesAreFree } from "./pools.ts";
import type { LeaseOfDevice } from "./queries/leases.ts";
import type { routes } from "./routes.ts";
import { findSameInvoice, invoiceIdOf } from "./rules/lease.ts";
import type { LeasesContext } from "./service.ts";
import { buildLeaseView, listLeaseViews } from "./views.ts";

export const handlers: Handlers<typeof routes, LeasesContext> = {
  "GET /api/v1/leases": async (context, { query, signal }) => ({
    leases: await listLeaseViews(context, query.printer, signal),
  }),

  "GET /api/v1/leases/{printer}": (context, { params }) =>
    withLease(context, params.printer, (found) => buildLeaseView(context, found)),

  "PUT /api/v1/leases/{printer}": async (context, { params: { printer: device }, body, by }) => {
    const { version, pricesFrom, ...terms } = body;
    const taken = checkMachinesAreFree(context, device, terms);
    if (taken) return taken;
    const saved = await context.accounting.execute({
      name: "set-lease",
      by,
      device,
      terms,
      ...defined({ version, pricesFrom }),
    });
    return isRefusal(saved) ? saved : withLease(context, device, (found) => buildLeaseView(context, found));
  },

  "DELETE /api/v1/leases/{printer}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-lease", by, device: params.printer }),

  "GET /api/v1/leases/{printer}/invoices": (core, { params, language }) =>
    withLease(core, params.printer, async (found) => ({
      invoices: await listCheckViews(core, found, language),
    })),

  "POST /api/v1/leases/{printer}/invoices": async (
    core,
    { params: { printer: device }, body, by, language },
  ) => {
    const invoice = completeInvoice(body);
    if (isRefusal(invoice)) return invoice;
    const before = core.accounting.query({ name: "lease", device });
    const replaced = before && (await findReplaced(core, before, invoice));
    const replaces = defined({ replaces: replaced && invoiceIdOf(replaced) });
    const saved = await core.accounting.execute({
      name: "set-lease-invoice",
      by,
      device,
      invoice,
      ...replaces,
    });
    if (isRefusal(saved)) return saved;
    return withLease(core, device, async (found) => {
      const id = invoiceIdOf(findSameInvoice(found.lease.invoices, invoice) ?? invoice);
      const check = (await listCheckViews(core, found, language)).find((each) => each.id === id);
      if (!check) return notFound("invoice", id);
      const warning = replaced?.number
        ? [say(language, "lease.invoice.replaces", { number: replaced.number })]
        : [];
      return { ...check, advice: [...check.advice, ...warning] };
    });
  },

  "POST /api/v1/leases/{printer}/invoices/preview": (core, { params, document, language }) =>
    withLease(core, params.printer, (found) => readInvoiceFile(core, found, document, language)),

  "GET /api/v1/leases/{printer}/invoices/{invoice}/file": (core, { params, language }) =>
    withLease(core, params.printer, (found) => renderReply(core, found, params.invoice, language)),

  "DELETE /api/v1/leases/{printer}/invoices/{invoice}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-lease-invoice", by, device: params.printer, invoice: params.invoice }),
};

async function withLease<Answer>(
  { accounting }: Core,
  device: string,
  use: (found: LeaseOfDevice) => Promise<Answer>,
): Promise<Answer | Refusal> {
  const found = accounting.query({ name: "lease", device });
  return found ? use(found) : notFound("lease", device);
}
