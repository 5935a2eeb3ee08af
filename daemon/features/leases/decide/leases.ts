// Saves and removes leases, and the figures of their invoices.
import { mayChangePrinter } from "#domain/access/role-permissions.ts";
import { daysBetween } from "#domain/calendar.ts";
import type { PrinterName } from "#domain/ids.ts";
import { zero } from "#domain/money/money.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import type { LimitedReach } from "#state/decide/access/limited-reach.ts";
import {
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "#state/decide/command-table.ts";
import { isStale, nextVersion } from "#state/decide/optimistic-locking.ts";
import { versionConflict } from "#state/decide/printers/setup-changes.ts";
import { appendAuditRow } from "#state/decide/reports/audit.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findLeasedDevice } from "../queries/leased-device.ts";
import { leaseFields, leaseKey } from "../records.ts";
import {
  addInvoice,
  billsClicks,
  clickKinds,
  type Invoice,
  invoiceIdOf,
  type Lease,
  type LeaseTerms,
  listMachines,
  maxInvoiceDays,
  maxRevisions,
  type PoolMember,
} from "../rules/lease.ts";
import { pickLeasePrices, revisePrices } from "../rules/lease-revisions.ts";

export interface LeaseCommands {
  /**
   * Adds or changes a device's lease. Omitted terms keep their value; a new lease needs its two dates. The given
   * prices apply from `pricesFrom`; without it, they correct the latest ones.
   */
  "set-lease": {
    input: { device: string; terms: Partial<LeaseTerms>; pricesFrom?: string } & SeenVersion;
    answer: Done;
  };
  "remove-lease": { input: { device: string }; answer: Done };
  /** Keeps an invoice, in place of the same one or of the one of its period whose id is `replaces`. */
  "set-lease-invoice": {
    input: { device: string; invoice: Invoice; replaces?: string };
    answer: Done;
  };
  "remove-lease-invoice": { input: { device: string; invoice: string }; answer: Done };
}

const rules = { ...usualRules.operator("local.change"), checkReach };

export const leaseCommands: CommandTable<LeaseCommands> = {
  "set-lease": { decide: setLease, ...rules },
  "remove-lease": { decide: removeLease, ...rules },
  "set-lease-invoice": { decide: setInvoice, ...rules },
  "remove-lease-invoice": { decide: removeInvoice, ...rules },
};

type Command<N extends keyof LeaseCommands> = CommandOf<LeaseCommands, N>;

/** The administrator of a site needs every machine of the lease, before the change and after it. */
function checkReach(command: CommandOf<LeaseCommands>, reach: LimitedReach, view: View): Refusal | undefined {
  const pools = [view.get(leaseKey(command.device))?.pool, "terms" in command ? command.terms.pool : []];
  const foreign = [command, ...pools.flatMap((pool) => pool ?? [])].some(
    ({ device }) => !mayChangePrinter(reach, view.get(keys.printer(device as PrinterName)) ?? {}),
  );
  return foreign ? notFound("printer", command.device) : undefined;
}

const newLease = {
  lessor: "",
  reference: "",
  machine: "",
  noticeMonths: 3,
  rent: zero,
  rentPeriod: "quarter",
  blackIncluded: 0,
  colorIncluded: 0,
  blackPerThousand: zero,
  colorPerThousand: zero,
  a3: "unstated",
  ream: zero,
  vat: 0,
  invoices: [],
} as const satisfies Partial<Lease>;

function setLease(command: Command<"set-lease">, view: View): Done | Refusal {
  const { device, terms, pricesFrom } = command;
  const before = view.get(leaseKey(device));
  // A lease outlives its device, because the last invoice comes after the device has left.
  if (!before && !findLeasedDevice(view, device)) return notFound("printer", device);
  if (isStale(command, before)) return versionConflict(command, "lease", device);
  const given = { ...newLease, ...before, ...terms };
  // A term that every lease has is stored even if it is empty.
  const required = Object.fromEntries(Object.entries(given).filter(([term]) => term in newLease));
  const merged = { ...required, ...withoutEmpty<typeof given>(given, leaseFields) };
  const wrongPool = checkPool(view, merged.pool ?? [], before);
  if (wrongPool) return wrongPool;
  const { starts, ends, includedPeriod = merged.rentPeriod } = merged;
  if (!starts || !ends) return badInput(starts ? "ends" : "starts", "missing");
  if (ends < starts) return badInput("ends", "period");
  const endSettled = terms.endSettled ?? (before?.ends === ends && before.endSettled);
  const lastDays = merged.earlierPrices?.map(({ until }) => until) ?? [];
  if (lastDays.some((day, at) => day < starts || day <= (lastDays[at - 1] ?? "")))
    return badInput("revision", "revision-order");
  if (pricesFrom !== undefined && (pricesFrom < starts || pricesFrom > ends))
    return badInput("revision", "revision-outside");
  const lease: Lease = {
    ...merged,
    printer: device,
    starts,
    ends,
    includedPeriod,
    endSettled,
    version: nextVersion(before),
  };
  const revised =
    pricesFrom === undefined
      ? lease
      : {
          ...lease,
          ...revisePrices({ ...lease, ...pickLeasePrices(before ?? newLease) }, pricesFrom, terms),
        };
  if ((revised.earlierPrices?.length ?? 0) > maxRevisions) return badInput("revision", "revision-count");
  view.put(leaseKey(device), revised);
  appendAuditRow(view, command, "lease set", device);
  return done;
}

function checkPool(view: View, pool: readonly PoolMember[], before: Lease | undefined): Refusal | undefined {
  if (new Set(pool.map(({ device }) => device)).size < pool.length)
    return badInput("lease-pool", "pool-twice");
  if (pool.some(({ from, to }) => from && to && to < from)) return badInput("lease-pool", "period");
  const known = new Set(before && listMachines(before).map(({ device }) => device));
  const unknown = pool.find(({ device }) => !known.has(device) && !findLeasedDevice(view, device));
  return unknown && notFound("printer", unknown.device);
}

function removeLease(command: Command<"remove-lease">, view: View): Done | Refusal {
  if (!view.get(leaseKey(command.device))) return notFound("lease", command.device);
  view.delete(leaseKey(command.device));
  appendAuditRow(view, command, "lease removed", command.device);
  return done;
}

function setInvoice(command: Command<"set-lease-invoice">, view: View): Done | Refusal {
  const { device, invoice } = command;
  const lease = view.get(leaseKey(device));
  if (!lease) return notFound("lease", device);
  const detail = findInvoiceMistake(invoice);
  if (detail) return badInput("invoice", detail);
  const invoices = addInvoice(lease.invoices, invoice, command.replaces);
  view.put(leaseKey(device), { ...lease, invoices });
  appendAuditRow(view, command, "invoice checked", device, `${invoice.from} – ${invoice.to}`);
  return done;
}

function findInvoiceMistake(invoice: Invoice): string | undefined {
  const { rent, rentFrom, rentTo } = invoice;
  if ((rentFrom || rentTo) && (!rentFrom || !rentTo || rent === undefined)) return "invoice-rent-days";
  for (const { from, to } of [invoice, { from: rentFrom ?? invoice.from, to: rentTo ?? invoice.to }]) {
    if (to < from) return "period";
    if (daysBetween(from, to) >= maxInvoiceDays) return "invoice-too-long";
  }
  if (clickKinds.some((kind) => invoice[`${kind}PerThousand`] !== undefined && !invoice[kind]))
    return "invoice-price-alone";
  if (invoice.kind !== "credit" && invoice.refund !== undefined) return "invoice-refund";
  if (invoice.kind === "credit" && clickKinds.some((kind) => (invoice[kind]?.clicks ?? 0) < 0))
    return "invoice-credit-sign";
  return billsClicks(invoice) || (rent ?? invoice.refund) !== undefined ? undefined : "invoice-empty";
}

function removeInvoice(command: Command<"remove-lease-invoice">, view: View): Done | Refusal {
  const lease = view.get(leaseKey(command.device));
  const invoice = lease?.invoices.find((each) => invoiceIdOf(each) === command.invoice);
  if (!lease || !invoice) return notFound("invoice", command.invoice);
  view.put(leaseKey(command.device), {
    ...lease,
    invoices: lease.invoices.filter((each) => each !== invoice),
  });
  appendAuditRow(view, command, "invoice removed", command.device, `${invoice.from} – ${invoice.to}`);
  return done;
}
