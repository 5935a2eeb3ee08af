// Payments on the web: contracts with providers, payments with their state, and the comparison with a provider's statement.
import { z } from "zod";
import { trialResults } from "../../domain/contract-trial.ts";
import { type ContractName, namePattern } from "../../domain/ids.ts";
import { differenceKinds, paymentModes, paymentStates } from "../../domain/payment.ts";
import { paymentFindingKinds } from "../../domain/payment-finding.ts";
import { refusedRow } from "../../http/schemas/list-files.ts";
import { defineRoutes } from "../../http/route.ts";
import { amount, count, done, login, moneyOut, text, time, version } from "../../http/schemas/shapes.ts";

const contractName = z
  .string()
  .regex(namePattern)
  .transform((value) => value as ContractName);
const params = z.object({ contract: contractName });
/** Our id of a payment, or the provider's. */
const paymentName = z.string().trim().min(1).max(255);
/** The router limits the length of a path's parts. */
const ofPayment = z.object({ payment: z.string() });

const contractView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    provider: z.string(),
    site: z.string().exactOptional(),
    mode: z.enum(paymentModes),
    fields: z.record(z.string(), z.string()),
    /** Names of the secrets that are set, which are never told. */
    secrets: z.array(z.string()),
    amounts: z.array(moneyOut),
    offered: z.boolean(),
    /** Address for notifications, to be entered at the provider; absent: the boxes have no public name, and ask instead. */
    notification: z.string().exactOptional(),
    /** Address to which the provider sends people back. */
    back: z.string().exactOptional(),
    /** The provider's words when it last failed. */
    problem: z.string().exactOptional(),
    version,
  })
  .meta({ id: "PaymentContract" });
export type PaymentContractView = z.output<typeof contractView>;

const providerView = z
  .object({
    name: z.string(),
    title: z.string(),
    least: moneyOut,
    /** Says that the address for notifications has to be entered there. */
    registersAddress: z.boolean(),
    fields: z.array(
      z.object({
        name: z.string(),
        label: z.string(),
        secret: z.boolean(),
        optional: z.boolean(),
        options: z.array(z.object({ value: z.string(), label: z.string() })),
      }),
    ),
  })
  .meta({ id: "PaymentProvider" });
export type PaymentProviderView = z.output<typeof providerView>;

const payment = {
  id: z.string(),
  at: time,
  amount: moneyOut,
  state: z.enum(paymentStates),
  /** The provider's own name, for people. */
  provider: z.string(),
  /** A trial, which moves no money. */
  trial: z.boolean(),
  reversed: moneyOut.exactOptional(),
};

const trialView = z.object({
  known: z.string(),
  /** Faults first, then what is proven, then what is not. */
  checks: z.array(z.object({ name: z.string(), result: z.enum(trialResults), text: z.string() })),
});
export type ContractTrialView = z.infer<typeof trialView>;

const paymentView = z
  .object({
    ...payment,
    contract: z.string(),
    login: z.string(),
    name: z.string(),
    /** Provider's own id. */
    reference: z.string().exactOptional(),
    doubt: z.string().exactOptional(),
    /** Amount that the provider reports, where it is another. */
    reported: moneyOut.exactOptional(),
  })
  .meta({ id: "Payment" });
export type PaymentView = z.output<typeof paymentView>;

/** `page`: of the provider, while it can still be paid there. */
const myPaymentView = z
  .object({ ...payment, page: z.string().exactOptional(), receipt: z.string().exactOptional() })
  .meta({ id: "MyPayment" });
export type MyPaymentView = z.output<typeof myPaymentView>;

const findingView = z
  .object({
    id: z.string(),
    kind: z.enum(paymentFindingKinds),
    at: time,
    contract: z.string(),
    /** Id under which a credit is booked. */
    payment: z.string(),
    /** Provider's own id. */
    reference: z.string().exactOptional(),
    /** The payer, where they are known and still have an account. */
    login: z.string().exactOptional(),
    /** Amount that was paid, where it is known. */
    amount: moneyOut.exactOptional(),
    reversed: moneyOut.exactOptional(),
    doubt: z.string().exactOptional(),
    /** The provider's words, or an amount in a foreign currency. */
    detail: z.string().exactOptional(),
    /** Says that it can be settled with credit for a person. */
    creditable: z.boolean(),
  })
  .meta({ id: "PaymentFinding" });
export type PaymentFindingView = z.output<typeof findingView>;

const differenceView = z
  .object({
    kind: z.enum(differenceKinds),
    payment: z.string(),
    login: z.string().exactOptional(),
    here: moneyOut.exactOptional(),
    there: moneyOut.exactOptional(),
  })
  .meta({ id: "PaymentDifference" });
export type PaymentDifferenceView = z.output<typeof differenceView>;

const comparison = z.object({
  lines: z.int(),
  /** Sum of those lines, less their refunds. */
  total: moneyOut,
  differences: z.array(differenceView),
  /** Rows that are not understood; each of their payments is a difference. */
  refused: z.array(refusedRow),
  /** Rows that name no payment of this site. */
  others: z.int(),
  inCents: z.boolean(),
});
export type StatementComparison = z.output<typeof comparison>;

const fieldTexts = z.record(z.string().max(64), z.string().trim().max(1_000));
const mostAmounts = 8;

export const routes = defineRoutes({
  "GET /api/v1/payment-contracts": {
    summary: {
      en: "Contracts with providers of payments, and the providers there are",
      fr: "Les contrats avec des prestataires de paiement, et les prestataires connus",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ contracts: z.array(contractView), providers: z.array(providerView) }),
  },
  "PUT /api/v1/payment-contracts/{contract}": {
    summary: {
      en: "Add or change a contract. A field that is not given stays as it is",
      fr: "Ajouter ou modifier un contrat. Un champ absent reste tel quel",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      provider: z.string().max(64).exactOptional(),
      title: z.string().trim().max(64).exactOptional(),
      site: z.string().trim().max(200).exactOptional(),
      /** All fields of the provider's form, secrets too; an empty secret stays as it is. */
      fields: fieldTexts.exactOptional(),
      amounts: z.array(amount).max(mostAmounts).exactOptional(),
      offered: z.boolean().exactOptional(),
      version: version.exactOptional(),
    }),
    answer: contractView,
  },
  "DELETE /api/v1/payment-contracts/{contract}": {
    summary: { en: "Remove a contract", fr: "Supprimer un contrat" },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "POST /api/v1/payment-contracts/{contract}/trial": {
    summary: {
      en: "Try a contract without paying: order a page, read it back, end it, and say what stays unproven",
      fr: "Essayer un contrat sans payer : créer une page, la relire, la fermer, et dire ce qui reste à vérifier",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: trialView,
  },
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
      /** The `next` of the page before. */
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
    params: ofPayment,
    answer: paymentView,
  },
  "GET /api/v1/payment-findings": {
    summary: {
      en: "Reports of providers that could not be booked, oldest first",
      fr: "Les avis des prestataires qui n'ont pas pu être comptabilisés, les plus anciens d'abord",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ limit: count(2_000).default(200) }),
    answer: z.object({ findings: z.array(findingView), total: z.int() }),
  },
  "POST /api/v1/payment-findings/{finding}/settlement": {
    summary: {
      en: "Settle a finding: credit its payment to `login`, or without one mark it as dealt with",
      fr: "Traiter un paiement à vérifier : le créditer à `login`, ou sans `login` le marquer comme traité",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "large-amounts",
    approval: "when-large",
    repeat: "runs-again",
    params: z.object({ finding: z.string().regex(/^\w{1,64}\.[a-z]{1,32}$/) }),
    body: z.strictObject({
      login: login.exactOptional(),
      /** Needed where the finding has no amount; else that amount at most. */
      amount: amount.exactOptional(),
      reason: text,
    }),
    answer: z.object({ balance: moneyOut.exactOptional() }),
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
    params: ofPayment,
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
    params: ofPayment,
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
          /** A trial, which moves no money: only administrators see it. */
          trial: z.boolean(),
        }),
      ),
      payments: z.array(myPaymentView),
      /** Printers take coins. */
      coins: z.boolean(),
      /** I may give credit to others. */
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
