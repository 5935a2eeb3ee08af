// Saves and removes leases, and the figures of their invoices.
import { daysBetween } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { zero } from "#domain/money/money.ts";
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
} from "#domain/printers/lease.ts";
import { pickLeasePrices, revisePrices } from "#domain/printers/lease-revisions.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { hasLevel, leaseAccountsFrom } from "#state/feature-levels.ts";
import { findLeasedDevice } from "#state/leased-device.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { versionConflict } from "./setup-changes.ts";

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

const rules = { level: 3, ...usualRules.operator("local.change") };

export const leaseCommands: CommandTable<LeaseCommands> = {
  "set-lease": { decide: setLease, ...rules },
  "remove-lease": { decide: removeLease, ...rules },
  "set-lease-invoice": { decide: setInvoice, ...rules },
  "remove-lease-invoice": { decide: removeInvoice, ...rules },
};

type Command<N extends keyof LeaseCommands> = CommandOf<LeaseCommands, N>;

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

const keepsAccounts = (view: View): boolean => hasLevel(view, leaseAccountsFrom);

function setLease(command: Command<"set-lease">, view: View): Done | Refusal {
  const { device, terms, pricesFrom } = command;
  const before = view.get(keys.lease(device));
  // A lease outlives its device, because the last invoice comes after the device has left.
  if (!before && !findLeasedDevice(view, device)) return notFound("printer", device);
  if (isStale(command, before)) return versionConflict(command, "lease", device);
  const {
    pool = [],
    blackMinimum,
    colorMinimum,
    readingDays,
    trueUpMonths,
    ...merged
  } = { ...newLease, ...before, ...terms };
  const optional = defined({
    pool: pool.length > 0 ? pool : undefined,
    blackMinimum: blackMinimum || undefined,
    colorMinimum: colorMinimum || undefined,
    readingDays: readingDays || undefined,
    trueUpMonths: trueUpMonths || undefined,
  });
  if (Object.keys(optional).length > 0 && !keepsAccounts(view)) return refuse("upgrade-under-way");
  const wrongPool = checkPool(view, pool, before);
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
    ...optional,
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
  view.put(keys.lease(device), revised);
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
  if (!view.get(keys.lease(command.device))) return notFound("lease", command.device);
  view.delete(keys.lease(command.device));
  appendAuditRow(view, command, "lease removed", command.device);
  return done;
}

function setInvoice(command: Command<"set-lease-invoice">, view: View): Done | Refusal {
  const { device, invoice } = command;
  const lease = view.get(keys.lease(device));
  if (!lease) return notFound("lease", device);
  const detail = findInvoiceMistake(invoice);
  if (detail) return badInput("invoice", detail);
  const invoices = addInvoice(lease.invoices, invoice, command.replaces);
  if (invoices.some(needsAccount) && !keepsAccounts(view)) return refuse("upgrade-under-way");
  view.put(keys.lease(device), { ...lease, invoices });
  appendAuditRow(view, command, "invoice checked", device, `${invoice.from} – ${invoice.to}`);
  return done;
}

const needsAccount = ({ kind, sequence, black, color }: Invoice): boolean =>
  (kind ?? sequence) !== undefined ||
  [black, color].some(
    (counter) =>
      counter &&
      (counter.clicks < 0 ||
        counter.charged !== undefined ||
        (counter.newIndex ?? 0) < (counter.oldIndex ?? 0)),
  );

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
  const lease = view.get(keys.lease(command.device));
  const invoice = lease?.invoices.find((each) => invoiceIdOf(each) === command.invoice);
  if (!lease || !invoice) return notFound("invoice", command.invoice);
  view.put(keys.lease(command.device), {
    ...lease,
    invoices: lease.invoices.filter((each) => each !== invoice),
  });
  appendAuditRow(view, command, "invoice removed", command.device, `${invoice.from} – ${invoice.to}`);
  return done;
}
