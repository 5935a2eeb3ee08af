// Routes of price profiles.
import { z } from "zod";
import { finishPrices, paperTypePrices } from "./print-options.ts";
import { defineRoutes, note } from "../../../http/route.ts";
import { amount, done, groupName, moneyOut, priceName, version } from "../../../http/schemas/shapes.ts";

const sizesOf = (size: z.ZodExactOptional<z.ZodInt>) =>
  z
    .object({ a3: size, a4: size, a5: size, letter: size, other: size })
    .meta(note("permille of the price of A4", "pour mille du prix de l'A4"));
/** A size is never free: a page that costs nothing is a price of 0, which lists show. */
const sizesIn = sizesOf(z.int().min(1).max(100_000).exactOptional());
const sizesOut = sizesOf(z.int().min(0).exactOptional());
/** 0: they pay nothing. */
const groups = z
  .record(groupName, z.int().min(0).max(100_000))
  .meta(note("permille of the price, by group", "pour mille du prix, par groupe"));
/** VAT in the prices, in permille of the net amount: 200 is 20 %. 0: receipts show none. */
const vat = z.int().min(0).max(1000);
const ofCopier = <T extends z.ZodType>(price: T) => {
  const each = price.exactOptional();
  return z.object({ mono: each, color: each, scan: each, fax: each });
};
const pricesOut = {
  mono: moneyOut,
  color: moneyOut,
  sizes: sizesOut,
  duplex: z.int(),
  sheet: moneyOut,
  finishing: moneyOut,
  finishes: finishPrices(moneyOut),
  paperTypes: paperTypePrices(moneyOut),
  /** Prices at copiers, where they are others than those of prints. */
  copier: ofCopier(moneyOut),
  groups,
  vat,
};
const day = z.iso.date();
export const priceView = z
  .object({
    name: z.string(),
    ...pricesOut,
    version,
    /** Prices from the beginning of that day, at the site of the box. */
    next: z.object({ day, ...pricesOut }).exactOptional(),
  })
  .meta({ id: "Price" });
export type PriceView = z.output<typeof priceView>;

export const priceRoutes = defineRoutes({
  "GET /api/v1/prices": {
    summary: { en: "Every price profile", fr: "Tous les profils de prix" },
    subject: "prices",
    who: "operator",
    permission: "prices.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ prices: z.array(priceView) }),
  },
  "PUT /api/v1/prices/{price}": {
    summary: {
      en: "Set a price profile. What is not given stays as it is, only a new one needs mono and color; 1000 makes a size cost what A4 costs",
      fr: "Fixer un profil de prix. Ce qui n'est pas donné reste, seul un nouveau profil demande mono et color ; 1000 fait coûter un format autant que l'A4",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ price: priceName }),
    body: z.strictObject({
      mono: amount.exactOptional(),
      color: amount.exactOptional(),
      sizes: sizesIn.default({}),
      /** Permille of an impression, where a sheet has two. */
      duplex: z.int().min(1).max(1_000).exactOptional(),
      /** Per sheet of paper. */
      sheet: amount.exactOptional(),
      /** Per copy that is stapled, punched or both. */
      finishing: amount.exactOptional(),
      /** All prices per copy by kind of finish. Staples, holes and booklets without one cost `finishing`. */
      finishes: finishPrices(amount).exactOptional(),
      /** All extras per sheet by paper type, such as `cardstock`. */
      paperTypes: paperTypePrices(amount).exactOptional(),
      /** All prices at copiers: without its own a copy costs what a print does, a scan and a fax nothing. */
      copier: ofCopier(amount).exactOptional(),
      /** All groups with their factors: for a user in several of them the cheapest counts. */
      groups: groups.exactOptional(),
      vat: vat.exactOptional(),
      /** Not before that day. `never`: now, and what was to come later does not. */
      from: z.union([day, z.literal("never")]).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: priceView,
  },
  "DELETE /api/v1/prices/{price}": {
    summary: {
      en: "Remove a price profile no printer follows",
      fr: "Retirer un profil de prix qu'aucune imprimante ne suit",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ price: priceName }),
    answer: done,
  },
});

/** The columns that an imported list of prices can have. */
export const priceFields = ["name", "mono", "color", "a3", "a3Color", "sheet", "vat"] as const;
