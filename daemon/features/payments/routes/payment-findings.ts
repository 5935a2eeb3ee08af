// API routes that list and settle payment findings: online payments that need an administrator's decision.
import { z } from "zod";
import { paymentFindingKinds } from "#domain/money/payment-finding.ts";
import { defineRoutes } from "#http/route.ts";
import { amount, count, login, moneyOut, text, time } from "#http/schemas/shapes.ts";

const findingView = z
  .object({
    id: z.string(),
    kind: z.enum(paymentFindingKinds),
    at: time,
    contract: z.string(),
    payment: z
      .string()
      .describe(
        "The payment id under which the money would be booked if an administrator credits it to a user.",
      ),
    reference: z.string().exactOptional().describe("The provider's id for the payment."),
    login: z.string().exactOptional().describe("The payer, where they are known and still have an account."),
    userName: z.string().exactOptional().describe("The name of the person with this login."),
    amount: moneyOut.exactOptional().describe("Amount that was paid, where it is known."),
    reversed: moneyOut.exactOptional().describe("What was refunded or charged back."),
    doubt: z.string().exactOptional(),
    detail: z
      .string()
      .exactOptional()
      .describe("The provider's message, or an amount in a foreign currency."),
    learnable: z.boolean().exactOptional().describe("True if the settlement may have `unpaid`."),
    creditable: z
      .boolean()
      .describe("True if an administrator can resolve this payment problem by crediting a user."),
  })
  .meta({ id: "PaymentFinding" });
export type PaymentFindingView = z.output<typeof findingView>;

export const paymentFindingRoutes = defineRoutes("books", {
  "GET /api/v1/payment-findings": {
    summary: {
      en: "Payment notifications that could not be booked, oldest first",
      fr: "Les avis des prestataires qui n'ont pas pu être comptabilisés, les plus anciens d'abord",
    },
    permission: "ledger.verify",
    query: z.strictObject({ limit: count(2_000).default(200) }),
    answer: z.object({ findings: z.array(findingView), total: z.int() }),
  },
  "POST /api/v1/payment-findings/{finding}/settlement": {
    summary: {
      en: "Resolve an unbooked payment: credit it to `login`, or without `login` mark it as handled",
      fr: "Traiter un paiement à vérifier : le créditer à `login`, ou sans `login` le marquer comme traité",
    },
    permission: "settings.change",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "runs-again",
    params: z.object({ finding: z.string().regex(/^\w{1,64}\.[a-z]{1,32}$/) }),
    body: z.strictObject({
      login: login.exactOptional(),
      amount: amount
        .exactOptional()
        .describe(
          "Amount to credit. Required if the finding states no amount, and otherwise at most that amount.",
        ),
      unpaid: z
        .boolean()
        .exactOptional()
        .describe("For an unknown status: from now on it means that nothing was paid."),
      reason: text,
    }),
    answer: z.object({ balance: moneyOut.exactOptional() }),
  },
});
