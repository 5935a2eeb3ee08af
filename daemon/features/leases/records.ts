// The stored record of a lease, with its invoices, and how the audit shows its fields.

import { type FieldTable, unless } from "#state/fields/field-table.ts";
import type { RecordTable } from "#state/storage/record-table.ts";
import {
  type BilledCounter,
  type Invoice,
  invoiceIdOf,
  type Lease,
  type LeasePrices,
} from "./rules/lease.ts";

export const leaseKey = (device: string) => `/q/lease/${device}` as const;

export interface LeaseRecords {
  "/q/lease/": Lease;
}

/** Prices are stored per thousand clicks, and shown so. */
const prices = {
  rent: { audit: "money", label: "lease.rent", read: unless(0) },
  rentPeriod: { audit: "word", words: "lease.per", label: "lease.rent-period" },
  blackPerThousand: { audit: "money", label: "lease.thousand.black", read: unless(0) },
  colorPerThousand: { audit: "money", label: "lease.thousand.color", read: unless(0) },
} as const satisfies FieldTable<LeasePrices>;

const counter = {
  clicks: { audit: "number", label: "lease.invoice.clicks" },
  charged: { audit: "number", label: "lease.invoice.charged" },
  oldIndex: { audit: "number", label: "lease.invoice.oldIndex" },
  newIndex: { audit: "number", label: "lease.invoice.newIndex" },
} as const satisfies FieldTable<BilledCounter>;

const invoice = {
  from: "internal",
  to: "internal",
  sequence: "internal",
  kind: { audit: "word", words: "lease.invoice.kind", label: "lease.invoice.kind" },
  number: { audit: "name", label: "lease.invoice.number" },
  black: { label: "lease.kind.black", fields: counter },
  color: { label: "lease.kind.color", fields: counter },
  blackPerThousand: prices.blackPerThousand,
  colorPerThousand: prices.colorPerThousand,
  rent: prices.rent,
  rentFrom: { audit: "day", label: "lease.invoice.rentFrom" },
  rentTo: { audit: "day", label: "lease.invoice.rentTo" },
  refund: { audit: "money", label: "lease.invoice.refund" },
} as const satisfies FieldTable<Invoice>;

export const leaseFields = {
  printer: "internal",
  lessor: { audit: "text", label: "lease.lessor" },
  reference: { audit: "text", label: "lease.reference" },
  machine: { audit: "text", label: "lease.machine" },
  starts: { audit: "day", label: "lease.starts" },
  ends: { audit: "day", label: "lease.ends" },
  noticeMonths: { audit: "number", label: "lease.notice" },
  endSettled: { audit: "switch", label: "lease.settled" },
  ...prices,
  blackIncluded: { audit: "number", label: "lease.included.black", read: unless(0) },
  colorIncluded: { audit: "number", label: "lease.included.color", read: unless(0) },
  blackMinimum: { audit: "number", label: "lease.minimum.black", read: unless(0) },
  colorMinimum: { audit: "number", label: "lease.minimum.color", read: unless(0) },
  includedPeriod: { audit: "word", words: "lease.per", label: "lease.included-period" },
  readingDays: { audit: "number", label: "lease.reading-days" },
  trueUpMonths: { audit: "number", label: "lease.true-up" },
  a3: { audit: "word", words: "lease.a3", label: "lease.a3" },
  ream: { audit: "money", label: "lease.ream", read: unless(0) },
  vat: { audit: "permille", label: "lease.vat", read: unless(0) },
  pool: {
    identify: ({ device }) => [device, device],
    each: {
      fields: {
        device: { audit: "name", label: "lease.pool" },
        from: { audit: "day", label: "lease.pool.from" },
        to: { audit: "day", label: "lease.pool.to" },
        black: { audit: "number", label: "lease.pool.black" },
        color: { audit: "number", label: "lease.pool.color" },
      },
    },
  },
  earlierPrices: {
    keepsEmpty: true,
    key: { audit: "day" },
    identify: ({ until }) => [until, until],
    each: { label: "lease.earlier", fields: { ...prices, until: "internal" } },
  },
  invoices: {
    key: { audit: "day" },
    identify: (each) => [invoiceIdOf(each), `${each.from}..${each.to}`],
    each: { fields: invoice },
  },
  version: "internal",
} as const satisfies FieldTable<Lease>;

export const leaseRecords: RecordTable<LeaseRecords> = {
  "/q/lease/": {
    effects: "none",
    audit: {
      acts: ["lease set", "lease removed", "invoice checked", "invoice removed"],
      fields: leaseFields,
    },
    isKept: true,
    // Invoices still come after a machine has gone back.
    references: { fields: { printer: "kept" } },
    texts: { lessor: "label", machine: "label", reference: "label" },
  },
};
