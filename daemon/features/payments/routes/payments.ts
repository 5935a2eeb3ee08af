// API routes that list online payments with their state, and compare them with a provider's statement.
import { z } from "zod";
import { differenceKinds, paymentStates } from "../../../domain/money/payment.ts";
import { defineRoutes } from "../../../http/route.ts";
import { refusedRow } from "../../../http/schemas/list-files.ts";
import { amount, count, done, moneyOut, text, time } from "../../../http/schemas/shapes.ts";
import { contractName, params } from "./contracts.ts";

/** Our id of a payment, or the provider's. */
const paymentName = z.string().trim().min(1).max(255);
/** No length check is needed, because the router limits the length of path segments. */
const paymentParams = z.object({ payment: z.string() });

const payment = {
  id: z.string(),
  at: time,
  amount: moneyOut,
  state: z.enum(paymentStates),
  /** The provider's display name. */
  provider: z.string(),
  /** True for a test payment, which moves no money. */
  trial: z.boolean(),
  reversed: moneyOut.exactOptional(),
};

const paymentView = z
  .object({
    ...payment,
    contract: z.string(),
    login: z.string(),
    name: z.string(),
    /** The provider's id for the payment. */
    reference: z.string().exactOptional(),
    doubt: z.string().exactOptional(),
    /** The amount that the provider reports, if it differs from `amount`. */
    reported: moneyOut.exactOptional(),
  })
  .meta({ id: "Payment" });
export type PaymentView = z.output<typeof paymentView>;

/** `page` is the provider's checkout page, while the payment can still be made there. */
const myPaymentView = z
  .object({ ...payment, page: z.string().exactOptional(), receipt: z.string().exactOptional() })
  .meta({ id: "MyPayment" });
export type MyPaymentView = z.output<typeof myPaymentView>;

const differenceView = z
  .object({
    kind: z.enum(differenceKinds),
    payment: z.string(),
    login: z.string().exactOptional(),
    userName: z.string().exactOptional(),
    here: moneyOut.exactOptional(),
    there: moneyOut.exactOptional(),
  })
  .meta({ id: "PaymentDifference" });
export type PaymentDifferenceView = z.output<typeof differenceView>;

const comparison = z.object({
  lines: z.int(),
  /** Sum of the statement's lines, less their refunds. */
  total: moneyOut,
  differences: z.array(differenceView),
  /** Rows of the statement file that could not be parsed. Their payments appear in `differences`. */
  refused: z.array(refusedRow),
  /** Number of rows in the provider's statement file that contain none of our payment ids. */
  others: z.int(),
  inCents: z.boolean(),
});
export type StatementComparison = z.output<typeof comparison>;

export const paymentRoutes = defineRoutes({
  "GET /api/v1/payments": {
    summary: {
      en: "Payments on the web, newest first: credited ones for as long as the ledger is kept, others for some weeks",
      fr: "Les paiements en ligne, les plus récents d'abord : ceux qui sont crédités sans limite de durée, les autres quelques semaines",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      state: z.enum(paymentStates).exactOptional(),
      /** Only the payment with this id: ours, or the provider's. */
      search: paymentName.exactOptional(),
      /** For paging: the `next` value returned with the previous page of results. */
      after: paymentName.exactOptional(),
      limit: count(1_000).default(200),
    }),
    answer: z.object({ payments: z.array(paymentView), total: z.int(), next: z.string().exactOptional() }),
  },
  "GET /api/v1/payments/{payment}": {
    summary: {
      en: "One payment of any age, by our id or the provider's",
      fr: "Un paiement de toute date, par notre référence ou celle du prestataire",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: paymentParams,
    answer: paymentView,
  },
  "POST /api/v1/payments/{payment}/question": {
    summary: {
      en: "Ask the provider again what became of a payment",
      fr: "Redemander au prestataire ce qu'est devenu un paiement",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: paymentParams,
    answer: paymentView,
  },
  "POST /api/v1/payments/{payment}/reversal": {
    summary: {
      en: "Take back credit that the provider took back: what is spent already is owed. `total`: of this payment in all",
      fr: "Reprendre le crédit que le prestataire a repris : ce qui est déjà dépensé reste dû. `total` : de ce paiement, en tout",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: paymentParams,
    body: z.strictObject({ total: amount, reason: text }),
    answer: z.object({ balance: moneyOut }),
  },
  "POST /api/v1/payment-contracts/{contract}/statement": {
    summary: {
      en: "Compare a provider's statement with the payments here. The body is the file, CSV or XLSX",
      fr: "Comparer le relevé d'un prestataire aux paiements d'ici. Le corps est le fichier, CSV ou XLSX",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    document: ["text/csv", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"],
    answer: comparison,
  },
  "GET /api/v1/me/payments": {
    summary: {
      en: "How I can pay on the web, and what I paid lately",
      fr: "Comment je peux payer en ligne, et ce que j'ai payé récemment",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      ways: z.array(
        z.object({
          contract: z.string(),
          title: z.string(),
          least: moneyOut,
          amounts: z.array(moneyOut),
          /** True for a contract in test mode, which moves no money and is shown only to administrators. */
          trial: z.boolean(),
        }),
      ),
      payments: z.array(myPaymentView),
      /** True if the site has coin machines. */
      coins: z.boolean(),
      /** True if the user may transfer credit to others. */
      transfers: z.boolean(),
    }),
  },
  "POST /api/v1/me/payments": {
    summary: {
      en: "Begin a payment on the web: `page` is where I pay",
      fr: "Commencer un paiement en ligne : `page` est l'adresse où payer",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ contract: contractName, amount }),
    answer: z.object({ payment: z.string(), page: z.string() }),
  },
  "POST /api/v1/me/payments/return": {
    summary: {
      en: "I am back from the provider's page: it is asked at once, and every three seconds for a minute",
      fr: "Je reviens de la page du prestataire : il est interrogé aussitôt, puis toutes les trois secondes pendant une minute",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: done,
  },
});
