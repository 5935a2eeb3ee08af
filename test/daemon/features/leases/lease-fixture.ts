// A lease, readings and an invoice for the tests of leases.
import { addDays } from "#domain/calendar.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money, zero } from "#domain/money/money.ts";
import type { MeterReading } from "#domain/printers/meter-reading.ts";
import type { Invoice, LeaseTerms } from "#features/leases/rules/lease.ts";
import { keepLeaseAccount, type LeaseAccount } from "#features/leases/rules/lease-account.ts";
import { LeaseMeter } from "#features/leases/rules/lease-meters.ts";
import { beginningOf } from "#runtime/days.ts";

export const terms: LeaseTerms = {
  lessor: "",
  reference: "",
  machine: "",
  starts: "2024-01-01",
  ends: "2028-12-31",
  noticeMonths: 3,
  endSettled: false,
  rent: money(4_500_000),
  rentPeriod: "quarter",
  blackIncluded: 0,
  colorIncluded: 0,
  includedPeriod: "quarter",
  blackPerThousand: money(38_500),
  colorPerThousand: money(385_000),
  a3: "one",
  ream: zero,
  vat: 0,
};

/** Ninety days. */
export const quarter = { from: "2025-01-01", to: "2025-03-31" };
export const midnightOf = (day: string): number => beginningOf(day, "Europe/Paris");

/** The reading `n` days into the quarter, at a device that makes 300 black and 43 colour pages a day. */
export function readingOn(n: number): MeterReading & { black: number; color: number } {
  const day = addDays(quarter.from, n);
  const counters = { black: 385_806 + 300 * n, color: 34_702 + 43 * n };
  return {
    printer: "hall",
    day,
    at: midnightOf(day) + 5_000,
    total: counters.black + counters.color,
    ...counters,
    source: "ricoh",
    serial: "W512K700123",
    supplies: [],
  };
}

/** From five days before the quarter to five days after it. */
export const dailyReadings = Array.from({ length: 101 }, (_, n) => readingOn(n - 5));

/** Keeps the account of one machine. The invoices come in the order of their arrival. */
export function keepAccount(
  invoices: readonly Invoice[],
  readings: readonly MeterReading[],
  own: Partial<LeaseTerms> = {},
): LeaseAccount {
  const machine = {
    days: { from: "2000-01-01", to: "2099-12-31" },
    mayPrintColor: true,
    mayPrintA3: true,
    readings,
  };
  return finishAtOnce(
    keepLeaseAccount({ ...terms, ...own }, invoices.toReversed(), [new LeaseMeter(machine, midnightOf)]),
  );
}

export const invoiceRows = [
  ["Désignation", "Ancien index", "Nouvel index", "Quantité", "P.U. HT", "Montant HT"],
  ["Location copieur couleur du 01/04/2025 au 30/06/2025", "", "", "1", "450,00", "450,00"],
  ["Copies N&B", "385 806", "412 806", "27 000", "0,00385", "103,95"],
  ["Copies couleur", "34 702", "38 912", "4 210", "0,0385", "162,09"],
];
export const invoiceHead = [
  "Facture n° F-2025-0412",
  "Matricule : W512K700123",
  "Période du 01/01/2025 au 31/03/2025",
];
export const invoiceFigures = {
  number: "F-2025-0412",
  ...quarter,
  black: { oldIndex: 385_806, newIndex: 412_806 },
  color: { oldIndex: 34_702, newIndex: 38_912 },
};
