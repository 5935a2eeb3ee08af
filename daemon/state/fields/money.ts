// The fields of prices, tills, payment contracts and the bookkeeper's settings. `field-table.ts` explains the
// entries.
import {
  amountFacts,
  forEachAmount,
  neutralPrices,
  type PriceProfile,
  type Prices,
} from "#domain/jobs/charges/price.ts";
import { type AccountNumbers, accountRoles, type BookkeepingSettings } from "#domain/money/bookkeeping.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import { showMoney } from "#domain/money/money.ts";
import type { PaymentContract } from "#domain/money/payment.ts";
import type { Till } from "#domain/money/till.ts";
import type { VatRule } from "#domain/money/vat.ts";
import { hasFact } from "./field-facts.ts";
import { type FieldTable, title, unless, within } from "./field-table.ts";

const unlessNeutral = (permille: number | undefined) => (permille === 1_000 ? undefined : permille);

const prices = {
  mono: { audit: "money", storedAs: "mono" },
  color: { audit: "money", storedAs: "color" },
  ...forEachAmount(
    (name) => ({ ...amountFacts[name], audit: "money", storedAs: name, read: unless(0) }) as const,
  ),
  duplex: { audit: "permille", storedAs: "duplex", read: unlessNeutral },
  sizes: [
    { audit: "permille", storedAs: "a3", read: ({ a3 }) => unlessNeutral(a3) },
    { audit: "permille", storedAs: "a5", read: ({ a5 }) => unlessNeutral(a5) },
    {
      audit: "name",
      storedAs: "sizeFactors",
      read: (sizes) =>
        Object.entries(sizes)
          .filter(([size]) => size !== "a3" && size !== "a5")
          .map(([size, permille]) => `${size.toUpperCase()} × ${permille / 1000}`),
    },
  ],
  tariff: {
    audit: "name",
    storedAs: "tariff",
    read: (tariff) => Object.entries(tariff).map(([key, price]) => `${key} ${showMoney(price)}`),
  },
  largeFormat: {
    fields: {
      by: { audit: "word", words: "admin.price.large", label: "admin.price.large" },
      mono: [
        { audit: "money", storedAs: "areaMono", read: (price, { by }) => by === "area" && price },
        { audit: "money", storedAs: "lengthMono", read: (price, { by }) => by === "length" && price },
      ],
      color: [
        { audit: "money", storedAs: "areaColor", read: (price, { by }) => by === "area" && price },
        { audit: "money", storedAs: "lengthColor", read: (price, { by }) => by === "length" && price },
      ],
    },
  },
  vat: { audit: "permille", storedAs: "vat", read: unless(0) },
  finishes: {
    key: { audit: "word", words: "option.name" },
    each: { audit: "money", label: "admin.price.finishes" },
  },
  paperTypes: {
    key: { audit: "word", words: "option.paperType" },
    each: { audit: "money", label: "admin.price.paper-types" },
  },
  copier: {
    fields: {
      mono: { audit: "money", label: "copier.price.copy" },
      color: { audit: "money", label: "copier.price.copy-color" },
      scan: { audit: "money", label: "copier.price.scan" },
      fax: { audit: "money", label: "copier.price.fax" },
    },
  },
  groups: { each: { audit: "permille", label: "rule.percent" } },
} as const satisfies FieldTable<Prices>;

/** Whether a change sets a price that the previous release lacks. A form also sends those that stay neutral. */
export const setsNewPrice = (change: object): boolean =>
  Object.entries(change).some(
    ([field, value]) =>
      hasFact(prices, field, "isNew") &&
      JSON.stringify(value) !== JSON.stringify(neutralPrices[field as keyof typeof neutralPrices]),
  );

export const priceProfileFields = {
  name: "internal",
  ...prices,
  next: [
    { audit: "time", storedAs: "nextFrom", read: ({ from }) => from },
    { audit: "money", storedAs: "nextMono", read: ({ mono }) => mono },
    { audit: "money", storedAs: "nextColor", read: ({ color }) => color },
    // The three fields above are not shown again.
    { label: "audit.label.next-prices", fields: { ...prices, from: [], mono: [], color: [] } },
  ],
  within,
  version: "internal",
} as const satisfies FieldTable<PriceProfile>;

export const grantPlanFields = {
  group: "internal",
  amount: { audit: "money", storedAs: "amount" },
  span: { audit: "word", storedAs: "span" },
  adds: { audit: "switch", label: "grant.adds" },
  zone: "internal",
} as const satisfies FieldTable<GrantPlan>;

export const tillFields = {
  name: "internal",
  title,
  box: { audit: "box", label: "devices.column.box" },
  mostHeld: { audit: "money", storedAs: "mostHeld" },
  mostADay: { audit: "money", storedAs: "mostADay" },
  paysOut: { audit: "switch", storedAs: "paysOut" },
  automatic: { audit: "switch", label: "audit.label.automatic-till" },
  within,
  zone: "internal",
  version: "internal",
} as const satisfies FieldTable<Till>;

export const contractFields = {
  name: "internal",
  title,
  provider: { audit: "name", label: "contracts.provider" },
  site: { audit: "name", label: "audit.field.site" },
  mode: { audit: "word", words: "contracts.mode", label: "admin.printer.spool" },
  fields: { each: { audit: "text", label: "printer.tab.settings" } },
  amounts: {
    keepsEmpty: true,
    audit: "money",
    label: "contracts.amounts",
    read: (amounts) => amounts.map(String),
  },
  offered: { audit: "switch", label: "contracts.offered" },
  statuses: {
    fields: {
      waiting: "internal",
      unpaid: { audit: "name", label: "contracts.statuses.unpaid" },
      paid: { audit: "name", label: "contracts.statuses.paid" },
      test: "internal",
    },
  },
  changedAt: "internal",
  version: "internal",
} as const satisfies FieldTable<PaymentContract>;

export const vatFields = {
  permille: { audit: "permille", storedAs: "vat" },
  due: { audit: "word", storedAs: "vatDue" },
  earlier: "internal",
  version: "internal",
} as const satisfies FieldTable<VatRule>;

export const bookkeepingFields = {
  journalCode: { audit: "name", storedAs: "journalCode" },
  language: { audit: "language", storedAs: "journalLanguage" },
  firstMonth: { audit: "number", storedAs: "firstMonth" },
  siren: { audit: "name", storedAs: "siren" },
  accounts: accountRoles.map(
    (role) =>
      ({
        audit: "account",
        storedAs: "journalAccount",
        read: (accounts: AccountNumbers) => `${role} ${accounts[role]}`,
      }) as const,
  ),
} as const satisfies FieldTable<BookkeepingSettings>;
