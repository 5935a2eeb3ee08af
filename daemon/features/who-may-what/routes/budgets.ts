// API routes for the budgets of departments and activities.
import { z } from "zod";
import { spans } from "#domain/calendar.ts";
import { refillWays } from "#domain/limits/budget.ts";
import { budgetProspects } from "#domain/limits/budget-outlook.ts";
import { budgetKinds } from "#domain/limits/purse.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalPageView, pageQuery } from "#http/schemas/lists.ts";
import {
  amount,
  done,
  moneyOut,
  purse,
  queryBoolean,
  stopped,
  text,
  typedLogin,
  version,
} from "#http/schemas/shapes.ts";
import type { BudgetTerm } from "#state/fields/limits.ts";
import { quotaLine } from "./quotas.ts";

export type { BudgetTerm };

const kind = z.enum(budgetKinds);
export const budgetParams = z.object({ kind, name: text });
const way = z
  .enum(refillWays)
  .describe(
    "`add`: the amount is added each period, up to `ceiling`. `fill-up`: the balance is raised to the amount.",
  );
const span = z.enum(spans);
const budgetGroups = z
  .array(text)
  .max(100)
  .describe("The groups of its department that a budget pays for. `null` stands for everybody there.");

const lastDay = z.iso.date().describe("The last day on which a budget pays. `null` removes it.");

const refill = z.strictObject({ way, amount, ceiling: amount.exactOptional(), span });
/** What differs between budgets that are opened together. `manager` is the login of the head. */
const ownTerms = { refill: refill.exactOptional(), manager: typedLogin.exactOptional() };
/** As many as one transaction holds. */
const maxOpenedTogether = 50;

export const budgetView = z
  .object({
    kind,
    name: z.string(),
    title: z.string(),
    purse: purse.describe("How jobs and payers name this budget."),
    balance: moneyOut,
    reserved: moneyOut.describe("Set aside for prints under way and for accepted orders."),
    lent: moneyOut.describe("Set aside for other boxes, which can spend it while cut off from the cluster."),
    spendable: moneyOut,
    pays: z.boolean().describe("True if it pays for its members wherever nothing else is set or chosen."),
    groups: z
      .array(z.string())
      .exactOptional()
      .describe("The groups of its department that it pays for. Absent if it pays for everybody there."),
    unlimited: z.boolean().describe("True if it goes on paying when it is empty."),
    code: z.string().exactOptional().describe("Its accounting code."),
    refill: z
      .object({
        way,
        amount: moneyOut,
        ceiling: moneyOut.exactOptional(),
        span,
        next: z.iso.date().exactOptional(),
      })
      .exactOptional(),
    share: z
      .object({ amount: moneyOut, span })
      .exactOptional()
      .describe("The most that one member may spend in a period. Its head is not bound."),
    lastDay: lastDay.exactOptional(),
    stopped,
    warnBelow: moneyOut.describe("The balance below which its head is warned."),
    manager: z.string().exactOptional().describe("The login of its head."),
    managerName: z.string().exactOptional(),
    outlook: z
      .object({ spent: moneyOut, prospect: z.enum(budgetProspects), runsOut: z.iso.date().exactOptional() })
      .exactOptional()
      .describe(
        "With the parameter `outlook`: what the budget has spent in the establishment's year, and whether it will last.",
      ),
    version,
  })
  .meta({ id: "Budget" });
export type BudgetView = z.output<typeof budgetView>;

const convertibleQuota = z.object({
  kind,
  name: z.string(),
  title: z.string(),
  limit: moneyOut,
  left: moneyOut,
  span,
});
export type ConvertibleQuotaView = z.output<typeof convertibleQuota>;

const unbudgeted = z
  .object({
    departments: z.array(
      z.object({
        name: z.string(),
        title: z.string(),
        people: z.int(),
        managerName: z.string().exactOptional(),
      }),
    ),
    withoutDepartment: z.int(),
  })
  .describe("The departments without a budget, and the number of people without a department.");
export type UnbudgetedView = z.output<typeof unbudgeted>;

export const budgetRoutes = defineRoutes("books", {
  "GET /api/v1/budgets": {
    summary: {
      en: "All budgets, and the department and activity quotas that are closest to running out",
      fr: "Tous les budgets, et les quotas les plus entamés des départements et des activités",
    },
    permission: "reports.see",
    query: z.object({
      ...pageQuery,
      outlook: queryBoolean.exactOptional(),
      for: z
        .string()
        .max(10_000)
        .exactOptional()
        .describe(
          "Asks for `unbudgeted`, in which it counts the members of these groups, one a line. `*` is everybody.",
        ),
    }),
    answer: z.object({
      ...optionalPageView,
      lines: z.array(quotaLine.extend({ title: z.string() })),
      budgets: z.array(budgetView),
      within: z
        .array(z.string())
        .exactOptional()
        .describe("The titles of the sites and departments to which the caller is limited, if they are."),
      convertible: z.array(convertibleQuota).describe("The quotas of money that can become budgets."),
      unbudgeted: unbudgeted.exactOptional(),
    }),
  },
  "GET /api/v1/budgets/{kind}/{name}": {
    summary: { en: "A budget's balance and terms", fr: "Le solde et les réglages d'un budget" },
    permission: "money.see",
    params: budgetParams,
    answer: budgetView,
  },
  "PATCH /api/v1/budgets/{kind}/{name}": {
    summary: {
      en: "Create one or several budgets, or change the terms of one. Omitted fields are kept",
      fr: "Ouvrir un ou plusieurs budgets, ou changer les réglages de l'un. Ce qui est omis reste tel quel",
    },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: budgetParams,
    body: z.strictObject({
      pays: z
        .boolean()
        .exactOptional()
        .describe("True if it pays for its members wherever nothing else is set or chosen."),
      groups: budgetGroups.nullable().exactOptional(),
      unlimited: z.boolean().exactOptional().describe("True if it goes on paying when it is empty."),
      code: z.string().trim().max(64).exactOptional().describe("An empty value removes the code."),
      refill: refill.nullable().exactOptional().describe("`null` ends the refills."),
      share: z
        .strictObject({ amount, span })
        .nullable()
        .exactOptional()
        .describe("The most that one member may spend in a period. `null` removes that limit."),
      lastDay: lastDay.nullable().exactOptional(),
      warnBelow: amount
        .nullable()
        .exactOptional()
        .describe("0 for no warning. `null` for a tenth of the balance after the last allocation or refill."),
      version: version.exactOptional(),
      manager: ownTerms.manager.describe("The head of a budget that is opened."),
      others: z
        .array(z.strictObject({ name: text, ...ownTerms }))
        .max(maxOpenedTogether - 1)
        .exactOptional()
        .describe(
          "Opens further budgets of this kind on the same terms: all or none. None of them may exist, nor the first.",
        ),
    }),
    answer: budgetView,
  },
  "DELETE /api/v1/budgets/{kind}/{name}": {
    summary: { en: "Remove a budget whose balance is 0", fr: "Supprimer un budget dont le solde est nul" },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params: budgetParams,
    answer: done,
  },
  "POST /api/v1/budgets/{kind}/{name}/from-quota": {
    summary: {
      en: "Convert a money quota into a budget that holds its remaining amount",
      fr: "Remplacer un quota en argent par un budget qui paie, avec ce qu'il en reste",
    },
    permission: "local.change",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params: budgetParams,
    answer: budgetView,
  },
  "POST /api/v1/budgets/{kind}/{name}/allocations": {
    summary: {
      en: "Allocate money to a budget. A negative amount takes an allocation back",
      fr: "Allouer une somme à un budget. Un montant négatif reprend une allocation",
    },
    permission: "money.correct",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params: budgetParams,
    body: z.strictObject({ amount, reason: text }),
    answer: z.object({ balance: moneyOut }),
  },
});
