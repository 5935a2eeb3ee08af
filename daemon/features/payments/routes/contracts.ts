// API routes for the contracts with payment providers.

import { z } from "zod";
import { type ContractName, namePattern } from "#domain/ids.ts";
import { trialResults } from "#domain/money/contract-trial.ts";
import { testSteps } from "#domain/money/learnt-statuses.ts";
import { paymentModes } from "#domain/money/payment.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { amount, done, login, moneyOut, version } from "#http/schemas/shapes.ts";

export const contractName = z
  .string()
  .regex(namePattern)
  .transform((value) => value as ContractName);
export const params = z.object({ contract: contractName });

const contractView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    provider: z.string(),
    site: z.string().exactOptional(),
    mode: z.enum(paymentModes),
    fields: z.record(z.string(), z.string()),
    secrets: z
      .array(z.string())
      .describe("Names of the secrets that are set. Their values are never returned."),
    amounts: z.array(moneyOut),
    offered: z.boolean(),
    notification: z
      .string()
      .exactOptional()
      .describe(
        "The URL to which the payment provider should send notifications; it must be entered in the provider's settings. Absent if the boxes have no public host name. The boxes then poll the provider instead.",
      ),
    back: z
      .string()
      .exactOptional()
      .describe("The URL to which the payment provider sends the payer's browser back after the checkout."),
    problem: z.string().exactOptional().describe("The provider's last error message."),
    testPayment: z
      .object({
        amount: moneyOut,
        next: z.enum(testSteps).exactOptional(),
        page: z.string().exactOptional(),
        paidStatus: z.string().exactOptional(),
      })
      .exactOptional()
      .describe(
        "Present if the provider's statuses must be learnt. While there is a `next` step, nobody is offered the contract.",
      ),
    version,
  })
  .meta({ id: "PaymentContract" });
export type PaymentContractView = z.output<typeof contractView>;

const providerView = z
  .object({
    name: z.string(),
    title: z.string(),
    least: moneyOut.describe("The smallest payment."),
    registersAddress: z
      .boolean()
      .describe("True if the notification URL must be entered in the provider's dashboard."),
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

const trialView = z.object({
  known: z.string(),
  checks: z
    .array(z.object({ name: z.string(), result: z.enum(trialResults), text: z.string() }))
    .describe("Results of the test: failures first, then what was verified, then what could not be."),
});
export type ContractTrialView = z.infer<typeof trialView>;

const fieldTexts = z.record(z.string().max(64), z.string().trim().max(1_000));
const maxAmounts = 8;

export const contractRoutes = defineRoutes("books", {
  "GET /api/v1/payment-contracts": {
    summary: {
      en: "The payment contracts, and the supported payment providers",
      fr: "Les contrats avec des prestataires de paiement, et les prestataires connus",
    },
    permission: "settings.change",
    answer: z.object({ contracts: z.array(contractView), providers: z.array(providerView) }),
  },
  "PUT /api/v1/payment-contracts/{contract}": {
    summary: {
      en: "Add or change a payment contract. Omitted fields are kept",
      fr: "Ajouter ou modifier un contrat de paiement. Les champs omis sont conservés",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      provider: z.string().max(64).exactOptional(),
      title: z.string().trim().max(64).exactOptional(),
      site: z.string().trim().max(200).exactOptional(),
      fields: fieldTexts
        .exactOptional()
        .describe(
          "The fields of the provider's form, including secrets. An empty secret keeps its stored value.",
        ),
      amounts: z.array(amount).max(maxAmounts).exactOptional(),
      offered: z.boolean().exactOptional(),
      version: version.exactOptional(),
    }),
    answer: contractView,
  },
  "DELETE /api/v1/payment-contracts/{contract}": {
    summary: { en: "Remove a payment contract", fr: "Supprimer un contrat de paiement" },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "POST /api/v1/payment-contracts/{contract}/trial": {
    summary: {
      en: "Test a payment contract by creating, reading and closing a checkout, and list what could not be tested",
      fr: "Essayer un contrat sans payer : créer une page, la relire, la fermer, et dire ce qui reste à vérifier",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    answer: trialView,
  },
  "POST /api/v1/payment-contracts/{contract}/test-payment": {
    summary: {
      en: "Take a step of the real payment from which an IZLY contract learns the status that means paid",
      fr: "Avancer d'une étape le paiement réel qui apprend à un contrat IZLY le statut d'un paiement réussi",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      step: z
        .enum(testSteps)
        .describe(
          "`start` forgets what was learnt and orders a page to cancel. `canceled` orders a page to pay. `debited` confirms that the payer's account shows that debit.",
        ),
      login: login.exactOptional().describe("With `start`: who gets the credit. By default the caller."),
    }),
    answer: contractView,
  },
});
