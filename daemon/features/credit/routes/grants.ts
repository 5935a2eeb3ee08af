// API routes for grants: free credit that expires, given once to a person or each period to a group's
// members.
import { z } from "zod";
import { spans } from "#domain/calendar.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { amount, done, groupName, moneyOut, text, typedLogin, usableAmount } from "#http/schemas/shapes.ts";

/** The API fields that break a person's credit down into own money, debt and free credit (grants). */
export const creditParts = {
  credit: moneyOut.describe(
    "The balance less what running prints reserve, and never negative. The same at every box.",
  ),
  usable: usableAmount,
  own: moneyOut.describe("The user's own money, which they paid in and get back when they leave."),
  debt: moneyOut.exactOptional().describe("What the user owes, regardless of any grants; absent if nothing."),
  reservedAtCopier: moneyOut
    .exactOptional()
    .describe("What sessions at copiers have reserved of the credit. Absent if nothing."),
  grants: z
    .array(z.object({ amount: moneyOut, until: z.iso.date() }))
    .describe("The unspent amount of each grant, with the last day on which it can be spent."),
  nextGrant: z
    .object({ amount: moneyOut, day: z.iso.date() })
    .exactOptional()
    .describe("The user's next recurring free credit: its amount and the day on which it is due."),
};

/** The last day of offered credit, in a request. */
export const lastDay = z.iso
  .date()
  .exactOptional()
  .describe("Last day on which offered credit can be spent; absent: the end of the year.");

const plan = z
  .object({
    group: z.string(),
    amount: moneyOut,
    span: z.enum(spans),
    adds: z.boolean().describe("True if unspent grants accumulate until the school year ends."),
    next: z.iso.date().describe("Day of the next grant."),
  })
  .meta({ id: "GrantPlan" });
export type GrantPlanView = z.output<typeof plan>;

const plans = z.object({ plans: z.array(plan) });
const group = z.object({ group: groupName });

export const grantRoutes = defineRoutes("people", {
  "POST /api/v1/users/{login}/grants": {
    summary: {
      en: "Give a user free credit, which expires, is spent first and is never paid out",
      fr: "Offrir à une personne un crédit qui expire, sert en premier et n'est jamais reversé",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    params: z.object({ login: typedLogin }),
    body: z.strictObject({
      amount,
      until: lastDay,
      reason: text,
    }),
    answer: z.object({ balance: moneyOut, until: z.iso.date() }),
  },
  "GET /api/v1/grants": {
    summary: {
      en: "The groups' recurring grants of credit",
      fr: "Le crédit offert régulièrement aux groupes",
    },
    permission: "local.change",
    answer: plans,
  },
  "PUT /api/v1/grants/{group}": {
    summary: {
      en: "Set a recurring grant of credit for each member of a group",
      fr: "Offrir régulièrement du crédit à chaque membre d'un groupe",
    },
    permission: "local.change",
    reauthentication: "never",
    approval: "when-large",
    repeat: "runs-again",
    params: group,
    body: z.strictObject({
      amount,
      span: z.enum(spans).default("month"),
      adds: z
        .boolean()
        .default(false)
        .describe("True if unspent grants accumulate until the school year ends."),
    }),
    answer: plans,
  },
  "DELETE /api/v1/grants/{group}": {
    summary: { en: "Stop a group's recurring grant", fr: "Ne plus offrir de crédit à un groupe" },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: group,
    answer: done,
  },
});
