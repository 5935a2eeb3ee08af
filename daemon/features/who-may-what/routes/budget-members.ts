// API routes for a budget's members and what they spent: for operators, and for the budget's head.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { chosenDays, moneyOut, shareStanding, time, typedLogin } from "#http/schemas/shapes.ts";
import { budgetParams, budgetView } from "./budgets.ts";

const memberParams = budgetParams.extend({ login: typedLogin });
const personName = z
  .string()
  .exactOptional()
  .describe("Absent if the person was erased, or is outside the caller's sites and departments.");

const useQuery = z.strictObject({
  ...chosenDays,
  search: z
    .string()
    .max(100)
    .exactOptional()
    .describe("Lists only the members whose name or login contains each word."),
});

const budgetUse = z
  .object({
    members: z.array(z.object({ login: z.string(), name: z.string(), share: shareStanding.exactOptional() })),
    hasMoreMembers: z.boolean().describe("True if there are too many members to list them all."),
    since: z.iso
      .date()
      .describe(
        "The first day. By default that of the current period of refills, or else of the school year.",
      ),
    until: z.iso.date().describe("The last day, by default today."),
    spenders: z
      .array(z.object({ name: personName, amount: moneyOut }))
      .describe("Each person's charges less refunds, from `since` to `until`."),
    movements: z
      .array(
        z.object({
          id: z.string(),
          at: time,
          kind: z.enum(["charge", "refund", "allocation"]),
          name: personName,
          amount: moneyOut,
        }),
      )
      .describe("The last changes of the balance, newest first."),
  })
  .meta({ id: "BudgetUse" });
export type BudgetUseView = z.output<typeof budgetUse>;

const changedMember = z.object({ done: z.literal(true), userName: z.string().exactOptional() });

export const budgetMemberRoutes = defineRoutes("me", {
  "GET /api/v1/budgets/{kind}/{name}/use": {
    summary: {
      en: "A budget's members, who spent what, and its last movements",
      fr: "Les membres d'un budget, les dépenses de chacun et ses derniers mouvements",
    },
    subject: "books",
    permission: "money.see",
    params: budgetParams,
    query: useQuery,
    answer: budgetUse,
  },
  "PUT /api/v1/budgets/{kind}/{name}/members/{login}": {
    summary: { en: "Add a member who may charge a budget", fr: "Ajouter un membre à un budget" },
    subject: "books",
    permission: "local.change",
    ...usualSafeguards,
    params: memberParams,
    answer: changedMember,
  },
  "DELETE /api/v1/budgets/{kind}/{name}/members/{login}": {
    summary: {
      en: "Remove a member from a budget. They leave its activity, but not its department",
      fr: "Retirer un membre d'un budget. Il quitte son activité, mais pas son département",
    },
    subject: "books",
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: memberParams,
    answer: changedMember,
  },
  "GET /api/v1/me/budgets": {
    summary: { en: "The budgets that I manage", fr: "Les budgets dont je suis responsable" },
    who: "person",
    isForHeads: true,
    answer: z.object({ budgets: z.array(budgetView) }),
  },
  "GET /api/v1/me/budgets/{kind}/{name}/use": {
    summary: {
      en: "The members of my budget, who spent what, and its last movements",
      fr: "Les membres de mon budget, les dépenses de chacun et ses derniers mouvements",
    },
    who: "person",
    isForHeads: true,
    params: budgetParams,
    query: useQuery,
    answer: budgetUse,
  },
  "PUT /api/v1/me/budgets/{kind}/{name}/members/{login}": {
    summary: { en: "Add a member who may charge my budget", fr: "Ajouter un membre à mon budget" },
    who: "person",
    isForHeads: true,
    ...usualSafeguards,
    params: memberParams,
    answer: changedMember,
  },
  "DELETE /api/v1/me/budgets/{kind}/{name}/members/{login}": {
    summary: { en: "Remove a member from my budget", fr: "Retirer un membre de mon budget" },
    who: "person",
    isForHeads: true,
    ...usualSafeguards,
    params: memberParams,
    answer: changedMember,
  },
});
