// Routes for leases and their invoices.
import { z } from "zod";
import { money } from "#domain/money/money.ts";
import { priceDoubts } from "#domain/printers/invoice-prices.ts";
import {
  a3Rules,
  clickKinds,
  invoiceDoubts,
  invoiceKinds,
  invoiceVerdicts,
  leasePeriods,
  leaseStages,
  maxPoolSize,
  maxReadingShiftDays,
  maxRent,
  maxRevisions,
} from "#domain/printers/lease.ts";
import { defineRoutes, note, usualSafeguards } from "#http/route.ts";
import { unusedSentences } from "#http/schemas/list-files.ts";
import { done, maxTextLength, moneyOut, version } from "#http/schemas/shapes.ts";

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
const signedClicks = z
  .int()
  .min(-(2 ** 32))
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

/** A machine of a pool, with its first and last day if it joined later or left earlier. */
const poolMember = z.strictObject({
  device: params.shape.printer,
  from: day.exactOptional(),
  to: day.exactOptional(),
  /** Its part of the included pages or of the minimum, which the lease lacks on the other days. */
  black: clicks.exactOptional(),
  color: clicks.exactOptional(),
});
const minimum = clicks.meta(
  note(
    "clicks owed in each `includedPeriod` even if unused",
    "clics dus par `includedPeriod`, même non utilisés",
  ),
);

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
  blackMinimum: minimum.exactOptional(),
  colorMinimum: minimum.exactOptional(),
  includedPeriod: z.enum(leasePeriods).exactOptional(),
  pool: z
    .array(poolMember)
    .max(maxPoolSize)
    .meta(
      note(
        "the other machines, whose counters are added",
        "les autres appareils, dont les compteurs s'ajoutent",
      ),
    )
    .exactOptional(),
  blackPerThousand: perThousand.exactOptional(),
  colorPerThousand: perThousand.exactOptional(),
  readingDays: z
    .int()
    .min(0)
    .max(maxReadingShiftDays)
    .meta(
      note(
        "how many days early or late the lessor may read the counters",
        "l'avance ou le retard, en jours, admis pour les relevés du loueur",
      ),
    )
    .exactOptional(),
  trueUpMonths: z
    .int()
    .min(0)
    .max(24)
    .meta(
      note(
        "the months between true-ups, until which the lessor may be ahead",
        "les mois entre deux régularisations, d'ici lesquelles le loueur peut être en avance",
      ),
    )
    .exactOptional(),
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
  blackMinimum: z.int().exactOptional(),
  colorMinimum: z.int().exactOptional(),
  includedPeriod: z.enum(leasePeriods),
  pool: z.array(poolMember).exactOptional(),
  blackPerThousand: moneyOut,
  colorPerThousand: moneyOut,
  readingDays: z.int().exactOptional(),
  trueUpMonths: z.int().exactOptional(),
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

const counterKind = z.enum([...clickKinds, "total"]);

const account = z.object({
  counters: z.array(
    z.object({
      kind: counterKind,
      ...period,
      /** Net of credit notes. */
      billed: z.int(),
      /** What the machines counted on the invoices' days. `most` is absent if the readings set no bound. */
      least: z.int(),
      most: z.int().exactOptional(),
      /** The clicks that are due though nobody made them. */
      unused: z.int(),
      /** Of `billed`, the estimates and advances that no real reading has settled yet. */
      provisional: z.int(),
      excess: z.int(),
    }),
  ),
  /** The rent billed, net of credit notes, and the lease's for the same days. */
  rent: z.object({ billed: moneyOut, due: moneyOut }),
  /** The days up to the last invoice for which no clicks were entered. */
  missing: z.array(z.object(period)),
  /** All that is provably billed too much and not yet credited, before VAT. */
  amount: moneyOut,
});

const figures = z.object({
  /** The running account of all kept invoices. Absent while there is none. */
  account: account.exactOptional(),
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
      /** What twelve months from the same day are expected to cost, while fewer are known. */
      year: z
        .object({
          ...period,
          clicks: bothClicks,
          total: moneyOut,
          perPage: bothPrices.exactOptional(),
          /** Set while July and August are assumed idle: the total if they are like the other months. */
          totalWithSummer: moneyOut.exactOptional(),
        })
        .exactOptional(),
      /** The titles of a pool's machines whose pages are unknown on some of these days. */
      unread: z.array(z.string()).exactOptional(),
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
    /** The titles of its machines, if it has several. */
    machines: z.array(z.string()).exactOptional(),
    /** Only `black` for a printer without colour. */
    kinds: z.array(z.enum(clickKinds)),
    /** What people are charged for one A4 side with its sheet. */
    prices: bothPrices.exactOptional(),
    ...figures.shape,
  })
  .meta({ id: "Lease" });
export type LeaseView = z.output<typeof lease>;

/** Either the clicks, or both indexes, or all three. For a pool, the sums of its machines. */
const typedCounter = z.strictObject({
  clicks: signedClicks
    .meta(
      note(
        "with the included ones; negative if a true-up gives clicks back",
        "forfait compris ; négatif si une régularisation rend des clics",
      ),
    )
    .exactOptional(),
  charged: signedClicks
    .meta(note("the clicks charged for beyond the included ones", "les clics facturés au-delà du forfait"))
    .exactOptional(),
  oldIndex: clicks.exactOptional(),
  newIndex: clicks.exactOptional(),
});
export type TypedCounter = z.output<typeof typedCounter>;

const invoice = z.strictObject({
  kind: z
    .enum(invoiceKinds)
    .meta(
      note(
        "omit it for a real reading. A credit note has the days of the invoice that it corrects",
        "à omettre pour un relevé réel. Un avoir porte les dates de la facture qu'il corrige",
      ),
    )
    .exactOptional(),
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
  /** What a credit note gives back besides its clicks and its rent. */
  refund: price(maxRent).meta(beforeVat).exactOptional(),
});
export type TypedInvoice = z.output<typeof invoice>;

const invoiceOut = invoice.extend({
  blackPerThousand: moneyOut.exactOptional(),
  colorPerThousand: moneyOut.exactOptional(),
  rent: moneyOut.exactOptional(),
  refund: moneyOut.exactOptional(),
});

const draft = z
  .object({
    invoice: invoiceOut.extend({ from: z.iso.date().exactOptional(), to: z.iso.date().exactOptional() }),
    /** The file's lines from which the figures come. */
    sources: z.array(z.string()),
    /** A sentence for each thing that was not understood or not taken. */
    problems: z.array(z.string()),
    unused: unusedSentences.exactOptional(),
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
    /** What was provably billed too much and is not yet credited, before VAT. */
    amount: moneyOut,
    counters: z.array(
      z.object({
        kind: counterKind,
        billed: z.int(),
        /** The least and the most that the device made. `most` is absent if the readings set no bound. */
        least: z.int(),
        most: z.int().exactOptional(),
        verdict,
        excess: z.int(),
        /** Of the excess, the clicks that an earlier invoice has billed. */
        twice: z.int(),
        /** The clicks that credit notes gave back. */
        credited: z.int(),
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
        doubt: z.enum(priceDoubts).exactOptional(),
        /** Of `amount`, the rent of days that earlier invoices have billed. */
        twice: moneyOut.exactOptional(),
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
const changing = { ...common, permission: "local.change" } as const;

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
      en: "A lease's invoices, each judged by the running account",
      fr: "Les factures d'un contrat, vérifiées sur le cumul",
    },
    ...reading,
    params,
    answer: z.object({ invoices: z.array(check) }),
  },
  "POST /api/v1/leases/{printer}/invoices": {
    summary: {
      en: "Check and keep an invoice or a credit note. It replaces one of the same period and number, or a disputed one that it lowers",
      fr: "Vérifier et garder une facture ou un avoir. Remplace la pièce de même période et numéro, ou une facture contestée revue à la baisse",
    },
    ...changing,
    params,
    body: invoice,
    answer: check,
  },
  "POST /api/v1/leases/{printer}/invoices/preview": {
    summary: {
      en: "Read the figures of an invoice in PDF, Factur-X, CII, UBL, CSV, XLSX or ODS. Changes nothing",
      fr: "Lire les chiffres d'une facture en PDF, Factur-X, CII, UBL, CSV, XLSX ou ODS. Ne change rien",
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
