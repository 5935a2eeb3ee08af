// API routes that list online payments with their state, and compare them with a provider's statement.
import { z } from "zod";
import { differenceKinds, paymentStates } from "#domain/money/payment.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { refusedRow, unusedFields } from "#http/schemas/list-files.ts";
import { amount, count, done, moneyOut, optionalFlag, text, time } from "#http/schemas/shapes.ts";
import { contractName, params } from "./contracts.ts";

/** Quoin's id of a payment, or the provider's. */
const paymentName = z.string().trim().min(1).max(255);
/** No length check is needed, because the router limits the length of path segments. */
const paymentParams = z.object({ payment: z.string() });

const payment = {
  id: z.string(),
  at: time,
  amount: moneyOut,
  state: z.enum(paymentStates),
  provider: z.string().describe("The provider's display name."),
  trial: z.boolean().describe("True for a test payment, which moves no money."),
  reversed: moneyOut.exactOptional().describe("What was refunded or charged back."),
};

const paymentView = z
  .object({
    ...payment,
    contract: z.string(),
    login: z.string(),
    userId: z.string().exactOptional(),
    name: z.string(),
    reference: z.string().exactOptional().describe("The provider's id for the payment."),
    doubt: z.string().exactOptional(),
    reported: moneyOut
      .exactOptional()
      .describe("The amount that the provider reports, if it differs from `amount`."),
  })
  .meta({ id: "Payment" });
export type PaymentView = z.output<typeof paymentView>;

const myPaymentView = z
  .object({
    ...payment,
    page: z.string().exactOptional(),
    receipt: z.string().exactOptional(),
    refundable: moneyOut
      .exactOptional()
      .describe("How much of this payment can go back to the card, if a visitor leaves it unused."),
  })
  .describe("`page` is the provider's checkout page, while the payment can still be made there.")
  .meta({ id: "MyPayment" });
export type MyPaymentView = z.output<typeof myPaymentView>;

const differenceView = z
  .object({
    kind: z
      .enum(differenceKinds)
      .describe(
        "`not-here`: paid at the provider but not credited. `not-there`: credited but missing from the statement.",
      ),
    payment: z.string(),
    login: z.string().exactOptional(),
    userName: z.string().exactOptional(),
    here: moneyOut.exactOptional().describe("The amount that the box has recorded."),
    there: moneyOut.exactOptional().describe("The amount in the provider's statement."),
  })
  .meta({ id: "PaymentDifference" });
export type PaymentDifferenceView = z.output<typeof differenceView>;

const comparison = z.object({
  lines: z.int(),
  total: moneyOut.describe("Sum of the statement's lines, less their refunds."),
  differences: z.array(differenceView),
  refused: z
    .array(refusedRow)
    .describe("Rows of the statement file that could not be parsed. Their payments appear in `differences`."),
  ...unusedFields,
  others: z
    .int()
    .describe("Number of rows in the provider's statement that contain none of Quoin's payment ids."),
  inCents: z.boolean().describe("The file's amounts were read as cents."),
});
export type StatementComparison = z.output<typeof comparison>;

export const paymentRoutes = defineRoutes("books", {
  "GET /api/v1/payments": {
    summary: {
      en: "Online payments, newest first. Credited ones are kept as long as the ledger, others for some weeks",
      fr: "Les paiements en ligne, les plus récents d'abord : ceux qui sont crédités sans limite de durée, les autres quelques semaines",
    },
    permission: "ledger.verify",
    query: z.strictObject({
      state: z.enum(paymentStates).exactOptional(),
      search: paymentName
        .exactOptional()
        .describe("Only the payment with this id: Quoin's, or the provider's."),
      after: paymentName
        .exactOptional()
        .describe("For paging: the `next` value returned with the previous page of results."),
      limit: count(1_000).default(200),
    }),
    answer: z.object({
      payments: z.array(paymentView),
      total: z.int(),
      next: z.string().exactOptional().describe("The cursor for the next page; absent on the last one."),
    }),
  },
  "GET /api/v1/payments/{payment}": {
    summary: {
      en: "One payment of any age, by our id or the provider's",
      fr: "Un paiement de toute date, par notre référence ou celle du prestataire",
    },
    permission: "ledger.verify",
    params: paymentParams,
    answer: paymentView,
  },
  "POST /api/v1/payments/{payment}/question": {
    summary: {
      en: "Refresh a payment's status from its provider",
      fr: "Actualiser l'état d'un paiement auprès du prestataire",
    },
    permission: "ledger.verify",
    ...usualSafeguards,
    params: paymentParams,
    answer: paymentView,
  },
  "POST /api/v1/payments/{payment}/reversal": {
    summary: {
      en: "Record a provider's refund or chargeback. Credit already spent becomes a debt. `total`: the cumulative amount reversed",
      fr: "Enregistrer un remboursement ou un rejet du prestataire. Le crédit déjà dépensé devient une dette. `total` : le montant annulé cumulé",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params: paymentParams,
    body: z.strictObject({ total: amount, reason: text }),
    answer: z.object({ balance: moneyOut }),
  },
  "POST /api/v1/payment-contracts/{contract}/statement": {
    summary: {
      en: "Reconcile a provider's statement, sent as a CSV, XLSX or ODS body, with the recorded payments",
      fr: "Rapprocher le relevé d'un prestataire (corps CSV, XLSX ou ODS) des paiements enregistrés",
    },
    permission: "ledger.verify",
    ...usualSafeguards,
    params,
    document: ["text/csv", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"],
    answer: comparison,
  },
  "GET /api/v1/me/payments": {
    summary: {
      en: "My online payment methods and recent payments",
      fr: "Mes moyens de paiement en ligne et mes paiements récents",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    answer: z.object({
      ways: z.array(
        z.object({
          contract: z.string(),
          title: z.string(),
          least: moneyOut.describe("The smallest payment."),
          amounts: z.array(moneyOut),
          trial: z
            .boolean()
            .describe(
              "True for a contract in test mode, which moves no money and is shown only to administrators.",
            ),
          refunds: optionalFlag.describe(
            "Set if what this visitor leaves of a payment goes back to their card when the visit ends.",
          ),
        }),
      ),
      payments: z.array(myPaymentView),
      coins: z.boolean().describe("True if the site has coin machines."),
      transfers: z.boolean().describe("True if the user may transfer credit to others."),
    }),
  },
  "POST /api/v1/me/payments": {
    summary: {
      en: "Start an online payment. `page`: the checkout URL",
      fr: "Commencer un paiement en ligne : `page` est l'adresse où payer",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    body: z.strictObject({ contract: contractName, amount }),
    answer: z.object({ payment: z.string(), page: z.string() }),
  },
  "POST /api/v1/me/payments/return": {
    summary: {
      en: "Report my return from the checkout. The box polls the provider at once, then every three seconds for a minute",
      fr: "Signaler mon retour de la page de paiement. Le prestataire est interrogé aussitôt, puis toutes les trois secondes pendant une minute",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    answer: done,
  },
});
