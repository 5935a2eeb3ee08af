// Routes for leases and their invoices.
import { z } from "zod";
import { invoiceDoubts, invoiceVerdicts } from "../../domain/printers/invoice-check.ts";
import {
  a3Rules,
  clickKinds,
  leasePeriods,
  leaseStages,
  maxRent,
  maxRevisions,
} from "../../domain/printers/lease.ts";
import { money } from "../../domain/money/money.ts";
import { defineRoutes, note, usualSafeguards } from "../../http/route.ts";
import { done, maxTextLength, moneyOut, version } from "../../http/schemas/shapes.ts";

const params = z.object({
  printer: z
    .string()
    .regex(/^(copier:)?[^\s:/]{1,63}$/)
    .meta(note("a printer's name, or copier:NAME", "le nom d'une imprimante, ou copier:NOM")),
});
const invoiceParams = params.extend({ invoice: z.string().max(32) });

/** A year that was typed with two digits is a mistake. */
const day = z.iso.date().refine((date) => date.startsWith("20"));
const label = z.string().trim().max(maxTextLength);
/** SNMP's counters end at 2³². */
const clicks = z
  .int()
  .min(0)
  .max(2 ** 32);
const price = (max: number) => z.int().min(0).max(max).transform(money);
const beforeVat = note(
  "before VAT, in ten-thousandths of the currency unit",
  "hors taxes, en dix-millièmes de l'unité monétaire",
);
const perThousand = price(100_000_000).meta(
  note(
    "1,000 clicks before VAT, in ten-thousandths: 38500 is 0.00385 a click",
    "1 000 clics hors taxes, en dix-millièmes : 38500 vaut 0,00385 le clic",
  ),
);

const earlierPrices = z.strictObject({
  until: day,
  rent: price(maxRent).meta(beforeVat),
  rentPeriod: z.enum(leasePeriods),
  blackPerThousand: perThousand,
  colorPerThousand: perThousand,
});

const termsChange = z.strictObject({
  lessor: label.exactOptional(),
  reference: label.exactOptional(),
  /** The lessor's number of the device, where invoices do not give its serial number. */
  machine: label.exactOptional(),
  starts: day.exactOptional(),
  ends: day.exactOptional(),
  noticeMonths: z.int().min(0).max(24).exactOptional(),
  /** Ends the reminder on the home page, until `ends` changes. */
  endSettled: z.boolean().exactOptional(),
  rent: price(maxRent).meta(beforeVat).exactOptional(),
  rentPeriod: z.enum(leasePeriods).exactOptional(),
  blackIncluded: clicks.exactOptional(),
  colorIncluded: clicks.exactOptional(),
  includedPeriod: z.enum(leasePeriods).exactOptional(),
  blackPerThousand: perThousand.exactOptional(),
  colorPerThousand: perThousand.exactOptional(),
  a3: z.enum(a3Rules).exactOptional(),
  /** The price of 500 sheets. */
  ream: price(100_000_000).meta(beforeVat).exactOptional(),
  vat: z
    .int()
    .min(0)
    .max(1000)
    .meta(note("VAT that is not recovered, in permille", "TVA non récupérée, en pour mille"))
    .exactOptional(),
  pricesFrom: day
    .meta(
      note(
        "the first day of the given rent and click prices; without it, they correct the latest ones",
        "le premier jour du loyer et des prix indiqués ; sinon, ils corrigent les plus récents",
      ),
    )
    .exactOptional(),
  /** The prices before each revision, the oldest first. Replaces the whole list. */
  earlierPrices: z.array(earlierPrices).max(maxRevisions).exactOptional(),
  version: version.exactOptional(),
});

const terms = z.object({
  lessor: z.string(),
  reference: z.string(),
  machine: z.string(),
  starts: z.iso.date(),
  ends: z.iso.date(),
  noticeMonths: z.int(),
  endSettled: z.boolean(),
  rent: moneyOut,
  rentPeriod: z.enum(leasePeriods),
  blackIncluded: z.int(),
  colorIncluded: z.int(),
  includedPeriod: z.enum(leasePeriods),
  blackPerThousand: moneyOut,
  colorPerThousand: moneyOut,
  a3: z.enum(a3Rules),
  ream: moneyOut,
  vat: z.int(),
  earlierPrices: z
    .array(earlierPrices.extend({ rent: moneyOut, blackPerThousand: moneyOut, colorPerThousand: moneyOut }))
    .exactOptional(),
});

const period = { from: z.iso.date(), to: z.iso.date() };
const bothClicks = z.object({ black: z.int(), color: z.int() });
const bothPrices = z.object({ black: moneyOut, color: moneyOut });

const figures = z.object({
  /** The invoices of the last twelve billed months that are `over`, or else those that are `above`. */
  overbilled: z
    .object({ verdict: z.enum(["over", "above"]), count: z.int(), amount: moneyOut })
    .exactOptional(),
  /** The known days of the last twelve months. Absent while there is none. */
  cost: z
    .object({
      ...period,
      /** `total`: the device tells only its total, which is split as its jobs are. `jobs`: it has no readings. */
      basis: z.enum(["counters", "total", "jobs"]),
      /** Set if a reset or a changed board hides some pages. */
      hasBreak: z.boolean(),
      clicks: bothClicks,
      total: moneyOut,
      perPage: bothPrices.exactOptional(),
      /** The figure of the costs report for the same days. Absent for an operator who is limited to sites. */
      charged: moneyOut.exactOptional(),
    })
    .exactOptional(),
  /** The current period of included pages. */
  use: z
    .object({
      ...period,
      since: z.iso.date(),
      used: bothClicks,
      forecast: bothClicks.extend({ extra: moneyOut }).exactOptional(),
    })
    .exactOptional(),
});
export type LeaseFigures = z.output<typeof figures>;

export const leaseEnd = z.object({
  printer: z.string(),
  title: z.string(),
  stage: z.enum(leaseStages),
  ends: z.iso.date(),
  /** The last day for giving notice. */
  noticeBy: z.iso.date(),
});
export type LeaseEnd = z.output<typeof leaseEnd>;

const lease = z
  .object({
    ...leaseEnd.shape,
    version: z.int(),
    terms,
    /** Only `black` for a printer without colour. */
    kinds: z.array(z.enum(clickKinds)),
    /** What people are charged for one A4 side with its sheet. */
    prices: bothPrices.exactOptional(),
    ...figures.shape,
  })
  .meta({ id: "Lease" });
export type LeaseView = z.output<typeof lease>;

/** Either the clicks, or both indexes, or all three. */
const typedCounter = z.strictObject({
  clicks: clicks.exactOptional(),
  oldIndex: clicks.exactOptional(),
  newIndex: clicks.exactOptional(),
});
export type TypedCounter = z.output<typeof typedCounter>;

const invoice = z.strictObject({
  number: z.string().trim().min(1).max(64).exactOptional(),
  from: day,
  to: day,
  black: typedCounter.exactOptional(),
  color: typedCounter.exactOptional(),
  blackPerThousand: perThousand.exactOptional(),
  colorPerThousand: perThousand.exactOptional(),
  rent: price(maxRent).meta(beforeVat).exactOptional(),
  /** The days of the rent, if the invoice gives them. */
  rentFrom: day.exactOptional(),
  rentTo: day.exactOptional(),
});
export type TypedInvoice = z.output<typeof invoice>;

const invoiceOut = invoice.extend({
  blackPerThousand: moneyOut.exactOptional(),
  colorPerThousand: moneyOut.exactOptional(),
  rent: moneyOut.exactOptional(),
});

const draft = z
  .object({
    invoice: invoiceOut.extend({ from: z.iso.date().exactOptional(), to: z.iso.date().exactOptional() }),
    /** The file's lines from which the figures come. */
    sources: z.array(z.string()),
    /** A sentence for each thing that was not understood or not taken. */
    problems: z.array(z.string()),
  })
  .meta({ id: "InvoiceDraft" });
export type InvoiceDraft = z.output<typeof draft>;

const verdict = z.enum(invoiceVerdicts);
const check = z
  .object({
    id: z.string(),
    invoice: invoiceOut,
    verdict,
    /** The verdict in words. */
    title: z.string(),
    /** What was provably billed too much, before VAT. */
    amount: moneyOut,
    counters: z.array(
      z.object({
        kind: z.enum([...clickKinds, "total"]),
        billed: z.int(),
        /** The least and the most that the device made. `most` is absent if the readings set no bound. */
        least: z.int(),
        most: z.int().exactOptional(),
        verdict,
        excess: z.int(),
        included: z.int(),
        amount: moneyOut,
        /** The same without what is allowed for A3 sides and unread hours, if that changes them. */
        onCounter: z
          .object({ least: z.int(), most: z.int().exactOptional(), excess: z.int(), amount: moneyOut })
          .exactOptional(),
        sentence: z.string(),
      }),
    ),
    /** The rent and the prices of 1,000 clicks, where the invoice gives them. */
    prices: z.array(
      z.object({
        kind: z.enum([...clickKinds, "rent"]),
        billed: moneyOut,
        /** 0 if the lease does not say. */
        agreed: moneyOut,
        days: z.object(period).exactOptional(),
        rentPeriod: z.enum(leasePeriods).exactOptional(),
        verdict,
        doubt: z.enum(["no-term", "rent-days", "outside", "revised"]).exactOptional(),
        amount: moneyOut,
        sentence: z.string(),
      }),
    ),
    doubts: z.array(z.enum(invoiceDoubts)),
    /** The difference and the doubts as sentences. */
    notes: z.array(z.string()),
    /** What the operator can do next. The PDF leaves it out. */
    advice: z.array(z.string()),
  })
  .meta({ id: "InvoiceCheck" });
export type InvoiceCheckView = z.output<typeof check>;

const common = {
  who: "operator",
  ...usualSafeguards,
} as const;
const reading = { ...common, permission: "prices.see" } as const;
const changing = { ...common, permission: "prices.change" } as const;

export const routes = defineRoutes("printers", {
  "GET /api/v1/leases": {
    summary: {
      en: "The leases, each with the true cost of a page",
      fr: "Les contrats de location, avec le coût réel d'une page",
    },
    ...reading,
    query: z.strictObject({ printer: params.shape.printer.exactOptional() }),
    answer: z.object({ leases: z.array(lease) }),
  },
  "GET /api/v1/leases/{printer}": {
    summary: { en: "A device's lease", fr: "Le contrat d'un appareil" },
    ...reading,
    params,
    answer: lease,
  },
  "PUT /api/v1/leases/{printer}": {
    summary: {
      en: "Set a device's lease. Omitted fields are kept; a new lease needs `starts` and `ends`",
      fr: "Enregistrer le contrat d'un appareil. Les champs omis sont conservés ; un nouveau contrat exige `starts` et `ends`",
    },
    ...changing,
    params,
    body: termsChange,
    answer: lease,
  },
  "DELETE /api/v1/leases/{printer}": {
    summary: { en: "Remove a lease with its invoices", fr: "Supprimer un contrat et ses factures" },
    ...changing,
    params,
    answer: done,
  },
  "GET /api/v1/leases/{printer}/invoices": {
    summary: {
      en: "A lease's invoices, each compared with the meter readings",
      fr: "Les factures d'un contrat, comparées aux relevés",
    },
    ...reading,
    params,
    answer: z.object({ invoices: z.array(check) }),
  },
  "POST /api/v1/leases/{printer}/invoices": {
    summary: {
      en: "Check an invoice and keep its figures. It replaces one of the same period",
      fr: "Vérifier une facture et garder ses chiffres. Elle remplace celle de la même période",
    },
    ...changing,
    params,
    body: invoice,
    answer: check,
  },
  "POST /api/v1/leases/{printer}/invoices/preview": {
    summary: {
      en: "Read the figures of an invoice in PDF, Factur-X, CII, UBL, CSV or XLSX. Changes nothing",
      fr: "Lire les chiffres d'une facture en PDF, Factur-X, CII, UBL, CSV ou XLSX. Ne change rien",
    },
    ...changing,
    params,
    document: ["application/octet-stream"],
    answer: draft,
  },
  "GET /api/v1/leases/{printer}/invoices/{invoice}/file": {
    summary: {
      en: "The check of an invoice with its readings, as a PDF for the lessor",
      fr: "La vérification d'une facture et ses relevés, en PDF pour le loueur",
    },
    ...reading,
    params: invoiceParams,
    answer: z.any(),
    file: true,
  },
  "DELETE /api/v1/leases/{printer}/invoices/{invoice}": {
    summary: { en: "Remove an invoice's figures", fr: "Supprimer les chiffres d'une facture" },
    ...changing,
    params: invoiceParams,
    answer: done,
  },
});
