// Queries about printers, queues and prices.

import { mayChangePrinter, maySeePrinter } from "#domain/access/role-permissions.ts";
import type { BoxId, PriceName, PrinterName, QueueName } from "#domain/ids.ts";
import type { PriceProfile, UserPrices } from "#domain/jobs/charges/price.ts";
import type { User } from "#domain/people/user.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import type { AlertDevice, OpenAlert } from "#domain/reports/alert.ts";
import { pricesAtMachine } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { OperatorScope, QueryTable } from "../query-table.ts";
import { withPrintersInScope } from "../scope-rules.ts";

export interface PrinterQueries {
  printer: { input: { printer: PrinterName }; answer: Printer | undefined };
  printers: { input: object; answer: readonly Printer[] };
  "open-alerts": { input: { device: AlertDevice }; answer: readonly OpenAlert[] };
  queue: { input: { queue: QueueName }; answer: Queue | undefined };
  /**
   * Finds a queue by a typed name: an exact match first, else a case-insensitive match if there is only one.
   */
  "queue-by-name": { input: { typed: string }; answer: Queue | undefined };
  queues: { input: object; answer: readonly Queue[] };
  "default-queue": { input: object; answer: Queue | undefined };
  price: { input: { price: PriceName }; answer: PriceProfile | undefined };
  prices: { input: object; answer: readonly PriceProfile[] };
  "prices-at": { input: { printer: Printer; payer: User }; answer: UserPrices };
}

export const printerQueries: QueryTable<PrinterQueries> = {
  printer: {
    answer: (state, query) => state.get(keys.printer(query.printer)),
    scope: {
      filter: (printer, scope) => (printer && isPrinterInScope(printer, scope) ? printer : undefined),
    },
  },
  printers: {
    answer: (state) => [...state.scan("/q/printer/")],
    scope: { filter: (printers, scope) => printers.filter((printer) => isPrinterInScope(printer, scope)) },
  },
  "open-alerts": {
    answer: (state, query) => state.get(keys.alerts(query.device)) ?? [],
    scope: { filter: (alerts, scope, { device }) => (isDeviceInScope(device, scope) ? alerts : []) },
  },
  queue: { answer: (state, query) => state.get(keys.queue(query.queue)), scope: { filter: queueInScope } },
  "queue-by-name": {
    answer: (state, query) =>
      state.get(keys.queue(query.typed as QueueName)) ?? findQueueIgnoringCase(state, query.typed),
    scope: { filter: queueInScope },
  },
  queues: {
    answer: (state) => [...state.scan("/q/queue/")],
    scope: { filter: (all, scope) => all.flatMap((queue) => withPrintersInScope(queue, scope) ?? []) },
  },
  "default-queue": {
    answer: (state) => {
      const name = state.get(keys.defaultQueue);
      return name && state.get(keys.queue(name));
    },
    scope: { filter: queueInScope },
  },
  price: { answer: (state, query) => state.get(keys.price(query.price)), scope: "unscoped" },
  prices: { answer: (state) => [...state.scan("/q/price/")], scope: "unscoped" },
  "prices-at": {
    answer: (state, { payer, printer }) => pricesAtMachine(state, payer, printer),
    scope: { whole: "Its printer and its payer are found with scoped queries." },
  },
};

/** Every operator can see a printer that has no site, but only operators of all sites can change it. */
function isPrinterInScope(printer: Printer, { reach, permission }: OperatorScope): boolean {
  return permission === "printers.change" ? mayChangePrinter(reach, printer) : maySeePrinter(reach, printer);
}

function findQueueIgnoringCase(state: StateReader, typed: string): Queue | undefined {
  const [queue, another] = [...state.scan("/q/queue/")].filter(
    ({ name }) => name.toLowerCase() === typed.toLowerCase(),
  );
  return another === undefined ? queue : undefined;
}

/** Leaves out the printers of other sites. The queue stays, because a person in scope may have sent a job to it. */
function queueInScope(queue: Queue | undefined, scope: OperatorScope): Queue | undefined {
  return queue && { ...queue, printers: queue.printers.filter(scope.includesPrinter) };
}

function isDeviceInScope({ kind, name }: AlertDevice, scope: OperatorScope): boolean {
  return kind === "box" ? scope.includesBox(name as BoxId) : scope.includesPrinter(name as PrinterName);
}
