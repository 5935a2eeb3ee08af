// Routes of price profiles.

import { z } from "zod";
import type { CopierPrices } from "#domain/jobs/charges/price.ts";
import type { LargeFormatPrices } from "#domain/jobs/charges/size-price.ts";
import {
  largeFormatMeasures,
  listTariffKeys,
  maxSizeFactor,
  type PricedSize,
  pricedSizes,
} from "#domain/jobs/charges/size-price.ts";
import type { Money } from "#domain/money/money.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  amount,
  done,
  groupName,
  maxSettingsBodyBytes,
  moneyOut,
  priceName,
  sharedMark,
  version,
} from "#http/schemas/shapes.ts";
import { finishPrices, paperTypePrices } from "./print-options.ts";

const forEachSize = <T>(factor: T) =>
  Object.fromEntries(pricedSizes.map((size) => [size, factor])) as Record<PricedSize, T>;
/**
 * The price factor of a paper size cannot be 0. To make pages free, set the price itself to 0, which is
 * visible in price lists.
 */
const sizesIn = z
  .strictObject(forEachSize(z.int().min(1).max(maxSizeFactor).nullable().exactOptional()))
  .describe("Permille of the price of A4; null removes a factor.");
const sizesOut = z
  .object(forEachSize(z.int().min(0).exactOptional()))
  .describe("Permille of the price of A4.");
const buildTariffSchema = <T extends z.ZodType>(price: T) =>
  z
    .partialRecord(z.enum(pricedSizes.flatMap(listTariffKeys)), price)
    .describe(
      "Prices of one side that come before the factors, such as `a3.color` or `a4.mono.duplex`; null removes one.",
    );
const buildLargeFormatSchema = <T extends z.ZodType>(price: T) =>
  z
    .strictObject({
      by: z.enum(largeFormatMeasures).describe("Whether the prices are by area or by length."),
      mono: price,
      color: price,
    } satisfies ShapeOf<LargeFormatPrices>)
    .describe(
      "Prices of a square metre, or of a metre of the longer side, for pages above A3 whose size has no factor.",
    );
const largeFormatOut = buildLargeFormatSchema(moneyOut);

/** Typed as `Money`, so that the importer cannot put a plain number in a listed price. */
const listedAmount = moneyOut as z.ZodType as z.ZodType<Money, number>;
/** A price profile as it is read from a row of a price list. */
export const listedPrice = z.object({
  name: z.string(),
  mono: listedAmount,
  color: listedAmount,
  // Absent if the list has no A3 price.
  a3: z.int().exactOptional().describe("Permille of the price of A4."),
  sizes: sizesOut.exactOptional(),
  tariff: buildTariffSchema(listedAmount.nullable()).exactOptional(),
  largeFormat: buildLargeFormatSchema(listedAmount).exactOptional(),
  sheet: listedAmount.exactOptional(),
  vat: z.int().exactOptional().describe("VAT in the prices, in permille."),
});
export type ListedPriceView = z.output<typeof listedPrice>;

/** Price factors by user group. A group with 0 pays nothing. */
const groups = z.record(groupName, z.int().min(0).max(100_000)).describe("Permille of the price, by group.");
const vat = z
  .int()
  .min(0)
  .max(1000)
  .describe(
    "VAT included in the prices, in permille of the net amount (200 is 20 %). With 0, receipts show no VAT.",
  );
const buildCopierPricesSchema = <T extends z.ZodType>(price: T) => {
  const each = price.exactOptional();
  return z.object({ mono: each, color: each, scan: each, fax: each } satisfies ShapeOf<CopierPrices>);
};
const buildAmountSchemas = <T extends z.ZodType>(price: T) => ({
  sheet: price.describe("Price per sheet of paper."),
  finishing: price.describe("Price per copy that is stapled, punched or both."),
});
const pricesOut = {
  mono: moneyOut,
  color: moneyOut,
  sizes: sizesOut,
  tariff: buildTariffSchema(moneyOut).exactOptional(),
  largeFormat: largeFormatOut.exactOptional(),
  duplex: z.int().describe("Price of each side of a two-sided sheet, in permille of the one-sided price."),
  ...buildAmountSchemas(moneyOut),
  finishes: finishPrices(moneyOut),
  paperTypes: paperTypePrices(moneyOut),
  copier: buildCopierPricesSchema(moneyOut).describe(
    "Prices at copiers, where they differ from the prices of prints.",
  ),
  groups,
  vat,
};
const day = z.iso.date();
export const priceView = z
  .object({
    name: z.string(),
    shared: sharedMark,
    ...pricesOut,
    version,
    next: z
      .object({ day, ...pricesOut })
      .exactOptional()
      .describe("Scheduled prices, which apply from the start of `day` in the box's time zone."),
  })
  .meta({ id: "Price" });
export type PriceView = z.output<typeof priceView>;

export const priceRoutes = defineRoutes("prices", {
  "GET /api/v1/prices": {
    summary: { en: "Every price profile", fr: "Tous les profils de prix" },
    permission: "prices.see",
    answer: z.object({ prices: z.array(priceView) }),
  },
  "PUT /api/v1/prices/{price}": {
    summary: {
      en: "Set a price profile. Omitted fields are kept; a new profile needs `mono` and `color`. A size factor of 1000 equals the A4 price",
      fr: "Définir un profil de prix. Les champs omis sont conservés ; un nouveau profil exige `mono` et `color`. Un facteur de format de 1000 vaut le prix de l'A4",
    },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: z.object({ price: priceName }),
    maxBodyBytes: maxSettingsBodyBytes,
    body: z.strictObject({
      mono: amount.exactOptional(),
      color: amount.exactOptional(),
      sizes: sizesIn.default({}),
      tariff: buildTariffSchema(amount.nullable()).exactOptional(),
      largeFormat: buildLargeFormatSchema(amount)
        .nullable()
        .exactOptional()
        .describe(
          "Prices of a square metre, or of a metre of the longer side, for pages above A3 whose size has no factor; null removes them.",
        ),
      duplex: z
        .int()
        .min(1)
        .max(1_000)
        .exactOptional()
        .describe("Price of each side of a two-sided sheet, in permille of the one-sided price."),
      ...buildAmountSchemas(amount.exactOptional()),
      finishes: finishPrices(amount)
        .exactOptional()
        .describe(
          "Prices per copy for each kind of finishing. They replace all the stored finishing prices. Stapling, hole punching and booklets cost the general `finishing` price if they are not listed here.",
        ),
      paperTypes: paperTypePrices(amount)
        .exactOptional()
        .describe("Surcharges per sheet by paper type, such as `cardstock`; replaces all stored ones."),
      copier: buildCopierPricesSchema(amount)
        .strict()
        .exactOptional()
        .describe(
          "Prices for copies, scans and faxes made at copiers. They replace all the stored copier prices. By default a copy costs the same as a print, and scans and faxes are free.",
        ),
      groups: groups
        .exactOptional()
        .describe(
          "Price factors by user group, in permille; replaces all stored ones. A user in several groups gets the lowest factor.",
        ),
      vat: vat.exactOptional(),
      from: z
        .union([day, z.literal("never")])
        .exactOptional()
        .describe(
          "The day from which these prices apply. A past day applies them now, and to no earlier print. `never` applies them now and cancels any scheduled change.",
        ),
      version: version.exactOptional(),
    }),
    answer: priceView,
  },
  "DELETE /api/v1/prices/{price}": {
    summary: {
      en: "Remove a price profile that no printer or copier uses, or replace it with another",
      fr: "Retirer un profil de prix qu'aucune imprimante ni aucun copieur n'utilise, ou le remplacer par un autre",
    },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: z.object({ price: priceName }),
    query: z.object({
      successor: priceName.exactOptional().describe("The profile that its printers and copiers get."),
    }),
    answer: done,
  },
});

/** The columns that an imported list of prices can have. */
export const priceFields = [
  "name",
  "mono",
  "color",
  "a3",
  "a3Color",
  "monoDuplex",
  "colorDuplex",
  "a3Duplex",
  "a3ColorDuplex",
  "a2",
  "a2Color",
  "a1",
  "a1Color",
  "a0",
  "a0Color",
  "area",
  "areaColor",
  "length",
  "lengthColor",
  "sheet",
  "vat",
] as const;
