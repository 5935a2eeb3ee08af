// Routes for leases and their invoices.
import { z } from "zod";
import { money } from "#domain/money/money.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { unusedSentences } from "#http/schemas/list-files.ts";
import type { ShapeOf, ShapeWith } from "#http/schemas/shape-of.ts";
import { done, maxTextLength, moneyOut, version } from "#http/schemas/shapes.ts";
import type { CheckedCounter } from "./rules/click-verdicts.ts";
import { type CheckedPrice, priceDoubts } from "./rules/invoice-prices.ts";
import {
  a3Rules,
  type BilledCounter,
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
} from "./rules/lease.ts";

const params = z.object({
  printer: z
    .string()
    .regex(/^(copier:)?[^\s:/]{1,63}$/)
    .describe("A printer's name, or copier:NAME."),
});
const invoiceParams = params.extend({ invoice: z.string().max(32) });

/** A year that was typed with two digits is a mistake. */
const day = z.iso.date().refine((date) => date.startsWith("20"));
const label = z.string().trim().max(maxTextLength);
const a3Rule = z
  .enum(a3Rules)
  .describe(
    "The clicks of one A3 side. `two`: the lessor adds the second. `two-in-counter`: the device counts it twice.",
  );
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
const beforeVat = { unit: "Before VAT, in ten-thousandths of the currency unit." };
const perThousand = price(100_000_000).describe(
  "1,000 clicks before VAT, in ten-thousandths: 38500 is 0.00385 a click.",
);

const earlierPrices = z.strictObject({
  until: day,
  rent: price(maxRent).meta(beforeVat),
  rentPeriod: z.enum(leasePeriods),
  blackPerThousand: perThousand,
  colorPerThousand: perThousand,
});

const poolMember = z
  .strictObject({
    device: params.shape.printer,
    from: day.exactOptional(),
    to: day.exactOptional(),
    black: clicks
      .exactOptional()
      .describe("Its part of the included pages or of the minimum, which the lease lacks on the other days."),
    color: clicks.exactOptional(),
  })
  .describe("A machine of a pool, with its first and last day if it joined later or left earlier.");
const minimum = clicks.describe("Clicks owed in each `includedPeriod` even if unused.");

const termsChange = z.strictObject({
  lessor: label.exactOptional(),
  reference: label.exactOptional(),
  machine: label
    .exactOptional()
    .describe("The lessor's number of the device, where invoices do not give its serial number."),
  starts: day.exactOptional(),
  ends: day.exactOptional(),
  noticeMonths: z.int().min(0).max(24).exactOptional(),
  endSettled: z
    .boolean()
    .exactOptional()
    .describe("Ends the reminder on the home page, until `ends` changes."),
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
    .describe("The other machines, whose counters are added.")
    .exactOptional(),
  blackPerThousand: perThousand.exactOptional(),
  colorPerThousand: perThousand.exactOptional(),
  readingDays: z
    .int()
    .min(0)
    .max(maxReadingShiftDays)
    .describe("How many days early or late the lessor may read the counters.")
    .exactOptional(),
  trueUpMonths: z
    .int()
    .min(0)
    .max(24)
    .describe("The months between true-ups, until which the lessor may be ahead.")
    .exactOptional(),
  a3: a3Rule.exactOptional(),
  ream: price(100_000_000).meta(beforeVat).exactOptional().describe("The price of 500 sheets."),
  vat: z.int().min(0).max(1000).describe("VAT that is not recovered, in permille.").exactOptional(),
  pricesFrom: day
    .describe("The first day of the given rent and click prices; without it, they correct the latest ones.")
    .exactOptional(),
  earlierPrices: z
    .array(earlierPrices)
    .max(maxRevisions)
    .exactOptional()
    .describe("The prices before each revision, the oldest first. Replaces the whole list."),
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
  readingDays: z
    .int()
    .exactOptional()
    .describe("How many days early or late the lessor may read the counters."),
  trueUpMonths: z
    .int()
    .exactOptional()
    .describe("The months between true-ups, until which the lessor may be ahead."),
  a3: a3Rule,
  ream: moneyOut.describe("The price of 500 sheets."),
  vat: z.int().describe("VAT that is not recovered, in permille."),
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
      billed: z.int().describe("Net of credit notes."),
      least: z
        .int()
        .describe(
          "What the machines counted on the invoices' days. `most` is absent if the readings set no bound.",
        ),
      most: z.int().exactOptional(),
      unused: z.int().describe("The clicks that are due though nobody made them."),
      provisional: z
        .int()
        .describe("Of `billed`, the estimates and advances that no real reading has settled yet."),
      excess: z.int(),
    }),
  ),
  rent: z
    .object({ billed: moneyOut, due: moneyOut })
    .describe("The rent billed, net of credit notes, and the lease's for the same days."),
  missing: z
    .array(z.object(period))
    .describe("The days up to the last invoice for which no clicks were entered."),
  amount: moneyOut.describe("All that is provably billed too much and not yet credited, before VAT."),
});

const figures = z.object({
  account: account
    .exactOptional()
    .describe("The running account of all kept invoices. Absent while there is none."),
  overbilled: z
    .object({ verdict: z.enum(["over", "above"]), count: z.int(), amount: moneyOut })
    .exactOptional()
    .describe(
      "The invoices of the last twelve billed months that are `over`, or else those that are `above`.",
    ),
  cost: z
    .object({
      ...period,
      basis: z
        .enum(["counters", "total", "jobs"])
        .describe(
          "`total`: the device tells only its total, which is split as its jobs are. `jobs`: it has no readings.",
        ),
      hasBreak: z.boolean().describe("Set if a reset or a changed board hides some pages."),
      clicks: bothClicks,
      total: moneyOut,
      perPage: bothPrices.exactOptional(),
      year: z
        .object({
          ...period,
          clicks: bothClicks,
          total: moneyOut,
          perPage: bothPrices.exactOptional(),
          totalWithSummer: moneyOut
            .exactOptional()
            .describe(
              "Set while July and August are assumed idle: the total if they are like the other months.",
            ),
        })
        .exactOptional()
        .describe("What twelve months from the same day are expected to cost, while fewer are known."),
      unread: z
        .array(z.string())
        .exactOptional()
        .describe("The titles of a pool's machines whose pages are unknown on some of these days."),
      charged: moneyOut
        .exactOptional()
        .describe(
          "The figure of the costs report for the same days. Absent for an operator who is limited to sites.",
        ),
    })
    .exactOptional()
    .describe("The known days of the last twelve months. Absent while there is none."),
  use: z
    .object({
      ...period,
      since: z.iso.date(),
      used: bothClicks,
      forecast: bothClicks.extend({ extra: moneyOut }).exactOptional(),
    })
    .exactOptional()
    .describe("The current period of included pages."),
});
export type LeaseFigures = z.output<typeof figures>;

const leaseEnd = z.object({
  printer: z.string(),
  title: z.string(),
  stage: z.enum(leaseStages),
  ends: z.iso.date(),
  noticeBy: z.iso.date().describe("The last day for giving notice."),
});
export type LeaseEnd = z.output<typeof leaseEnd>;

/** A task of the inbox: a lease whose notice is due soon, or that has ended. */
export const leaseTask = z.object({ kind: z.literal("lease"), ...leaseEnd.shape });

const lease = z
  .object({
    ...leaseEnd.shape,
    version: z.int(),
    terms,
    machines: z.array(z.string()).exactOptional().describe("The titles of its machines, if it has several."),
    kinds: z.array(z.enum(clickKinds)).describe("Only `black` for a printer without colour."),
    prices: bothPrices.exactOptional().describe("What people are charged for one A4 side with its sheet."),
    ...figures.shape,
  })
  .meta({ id: "Lease" });
export type LeaseView = z.output<typeof lease>;

const typedCounter = z
  .strictObject({
    clicks: signedClicks
      .describe("With the included ones; negative if a true-up gives clicks back.")
      .exactOptional(),
    charged: signedClicks.describe("The clicks charged for beyond the included ones.").exactOptional(),
    oldIndex: clicks.exactOptional(),
    newIndex: clicks.exactOptional(),
  } satisfies ShapeOf<BilledCounter>)
  .describe("Either the clicks, or both indexes, or all three. For a pool, the sums of its machines.");
export type TypedCounter = z.output<typeof typedCounter>;

const invoice = z.strictObject({
  kind: z
    .enum(invoiceKinds)
    .describe("Omit it for a real reading. A credit note has the days of the invoice that it corrects.")
    .exactOptional(),
  number: z.string().trim().min(1).max(64).exactOptional(),
  from: day,
  to: day,
  black: typedCounter.exactOptional(),
  color: typedCounter.exactOptional(),
  blackPerThousand: perThousand.exactOptional(),
  colorPerThousand: perThousand.exactOptional(),
  rent: price(maxRent).meta(beforeVat).exactOptional(),
  rentFrom: day.exactOptional().describe("The days of the rent, if the invoice gives them."),
  rentTo: day.exactOptional(),
  refund: price(maxRent)
    .meta(beforeVat)
    .exactOptional()
    .describe("What a credit note gives back besides its clicks and its rent."),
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
    sources: z.array(z.string()).describe("The file's lines from which the figures come."),
    problems: z.array(z.string()).describe("A sentence for each thing that was not understood or not taken."),
    unused: unusedSentences.exactOptional(),
  })
  .meta({ id: "InvoiceDraft" });
export type InvoiceDraft = z.output<typeof draft>;

const verdict = z
  .enum(invoiceVerdicts)
  .describe(
    "`above`: more is billed than counted, which only A3 sides or unread pages can explain. `unproven`: the readings cannot tell.",
  );
const check = z
  .object({
    id: z.string(),
    invoice: invoiceOut,
    verdict,
    title: z.string().describe("The verdict in words."),
    unchecked: z
      .array(z.enum(clickKinds))
      .exactOptional()
      .describe("The clicks that the device made and that were not entered. The verdict leaves them out."),
    amount: moneyOut.describe("What was provably billed too much and is not yet credited, before VAT."),
    counters: z.array(
      z.object({
        kind: counterKind,
        billed: z.int(),
        least: z
          .int()
          .describe(
            "The least and the most that the device made. `most` is absent if the readings set no bound.",
          ),
        most: z.int().exactOptional(),
        verdict,
        excess: z.int(),
        twice: z.int().describe("Of the excess, the clicks that an earlier invoice has billed."),
        credited: z.int().describe("The clicks that credit notes gave back."),
        included: z.int(),
        amount: moneyOut,
        onCounter: z
          .object({ least: z.int(), most: z.int().exactOptional(), excess: z.int(), amount: moneyOut })
          .exactOptional()
          .describe(
            "The same figures without the tolerance for A3 sides and unread hours, if that changes them.",
          ),
        sentence: z.string(),
      } satisfies ShapeWith<keyof CheckedCounter>),
    ),
    prices: z
      .array(
        z.object({
          kind: z.enum([...clickKinds, "rent"]),
          billed: moneyOut,
          agreed: moneyOut.describe("0 if the lease does not say."),
          days: z.object(period).exactOptional(),
          rentPeriod: z.enum(leasePeriods).exactOptional(),
          verdict,
          doubt: z.enum(priceDoubts).exactOptional(),
          twice: moneyOut
            .exactOptional()
            .describe("Of `amount`, the rent of days that earlier invoices have billed."),
          amount: moneyOut,
          sentence: z.string(),
        } satisfies ShapeWith<keyof CheckedPrice>),
      )
      .describe("The rent and the prices of 1,000 clicks, where the invoice gives them."),
    doubts: z.array(z.enum(invoiceDoubts)),
    notes: z.array(z.string()).describe("The difference and the doubts as sentences."),
    advice: z.array(z.string()).describe("What the operator can do next. The PDF leaves it out."),
  })
  .meta({ id: "InvoiceCheck" });
export type InvoiceCheckView = z.output<typeof check>;

const reading = { ...usualSafeguards, permission: "prices.see" } as const;
const changing = { ...usualSafeguards, permission: "local.change" } as const;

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
    rehearsable: true,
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
    rehearsable: true,
    params: invoiceParams,
    answer: done,
  },
});
