// Closed months: a numbered statement for each budget, and one journal file.
import { z } from "zod";
import { budgetKinds } from "#domain/limits/purse.ts";
import { monthPattern } from "#domain/money/closed-month.ts";
import { reportFormats } from "#domain/reports/report.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { moneyOut, queryBoolean, time } from "#http/schemas/shapes.ts";

const journalFormats = ["csv", "xlsx"] as const;

const month = z.string().regex(monthPattern);

const statementView = z
  .object({
    number: z.string(),
    kind: z.enum(budgetKinds),
    name: z.string(),
    title: z.string(),
    code: z.string().exactOptional().describe("The budget's accounting code when the month was closed."),
    opening: moneyOut.describe(
      "The balance at the start: `opening` + `allocated` − `charged` + `refunded` = `closing`.",
    ),
    allocated: moneyOut.describe("Allocations and refills, less what was taken back."),
    charged: moneyOut.describe("Includes the charges that were moved to the budget."),
    refunded: moneyOut.describe("Includes the charges that were moved to another payer."),
    closing: moneyOut,
    lateRows: z
      .int()
      .describe(
        "The number of its rows that are dated in an earlier month, or that correct a charge of one.",
      ),
  })
  .meta({ id: "BudgetStatement" });
export type BudgetStatementView = z.output<typeof statementView>;

const statementsView = z
  .object({
    months: z.array(month).describe("Every closed month, the latest first."),
    closable: month.exactOptional().describe("The month to close next. Absent until it has ended."),
    awaitedBoxes: z
      .array(z.string())
      .exactOptional()
      .describe("The boxes whose charges of the month `closable` may not be in the ledger yet."),
    unconfirmedTime: time
      .exactOptional()
      .describe("The box's time, if nothing has confirmed its clock. The month may then not have ended."),
    month: month.exactOptional().describe("The month of `statements`. Absent if none is closed."),
    closedAt: time.exactOptional(),
    silentBoxes: z
      .array(z.string())
      .describe(
        "The boxes that had not reported when it was closed. Their charges stand in a later statement.",
      ),
    statements: z.array(statementView),
  })
  .meta({ id: "BudgetStatements" });
export type BudgetStatementsView = z.output<typeof statementsView>;

const list = { query: z.strictObject({ month: month.exactOptional() }), answer: statementsView } as const;
const file = {
  params: z.object({ number: z.string().max(64) }),
  query: z.strictObject({ as: z.enum(reportFormats) }),
  answer: z.any(),
  file: true,
} as const;

export const budgetStatementRoutes = defineRoutes("books", {
  "PUT /api/v1/closed-months/{month}": {
    summary: {
      en: "Close a past month permanently, giving every budget a numbered statement. Repeating the request has no effect",
      fr: "Clôturer un mois écoulé, définitivement : chaque budget reçoit un relevé numéroté. La même demande répétée ne change rien",
    },
    permission: "prices.change",
    ...usualSafeguards,
    params: z.object({ month }),
    query: z.object({
      skipUnused: queryBoolean
        .exactOptional()
        .describe("Gives no statement to a budget with neither a balance nor a movement."),
    }),
    answer: statementsView,
  },
  "GET /api/v1/closed-months/{month}/journal": {
    summary: {
      en: "The journal of a closed month by budget code, with debits and credits: CSV or XLSX",
      fr: "Le journal d'un mois clôturé par code budgétaire, en débits et crédits : CSV ou XLSX",
    },
    permission: "ledger.verify",
    params: z.object({ month }),
    query: z.strictObject({ as: z.enum(journalFormats) }),
    answer: z.any(),
    file: true,
  },
  "GET /api/v1/budget-statements": {
    summary: {
      en: "The budgets' statements of a closed month, by default the latest",
      fr: "Les relevés des budgets pour un mois clôturé, par défaut le dernier",
    },
    permission: "ledger.see",
    ...list,
  },
  "GET /api/v1/budget-statements/{number}/file": {
    summary: {
      en: "A budget's statement with its charges by person: PDF, CSV or XLSX",
      fr: "Le relevé d'un budget avec ses débits par personne : PDF, CSV ou XLSX",
    },
    permission: "ledger.see",
    ...file,
  },
  "GET /api/v1/me/budget-statements": {
    summary: {
      en: "The statements of the budgets that I manage, for a closed month",
      fr: "Les relevés des budgets dont je suis responsable, pour un mois clôturé",
    },
    subject: "me",
    who: "person",
    isForHeads: true,
    ...list,
  },
  "GET /api/v1/me/budget-statements/{number}/file": {
    summary: {
      en: "A statement of a budget that I manage: PDF, CSV or XLSX",
      fr: "Un relevé d'un budget dont je suis responsable : PDF, CSV ou XLSX",
    },
    subject: "me",
    who: "person",
    isForHeads: true,
    ...file,
  },
});
