// Findings about money: unclaimed coins, online payments, debts and budgets.
import type { Core } from "#core.ts";
import { currentTakings, dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { money } from "#domain/money/money.ts";
import { sumBy } from "#domain/sum.ts";
import { formatMoney } from "#words/format.ts";
import type { Language } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { type FindingFacts, joinNames, maxNamesShown } from "./finding.ts";

/**
 * Reports money that was put into a coin acceptor but cannot be attributed to a user. The problem stays
 * listed until a cashier counts the money.
 */
export function* checkCoins({ accounting }: Core): Iterable<FindingFacts> {
  for (const { till, state } of accounting.query({ name: "tills" }))
    if (state?.unclaimed?.length)
      yield {
        level: "advice",
        code: "coins-unclaimed",
        subject: till.name,
        facts: { name: till.title ?? till.name },
      };
}

/**
 * Reports payments that could not be booked, and providers' notifications that are still queued at this box.
 */
export function* checkPayments({ accounting, payments: online }: DiagnosisContext): Iterable<FindingFacts> {
  const n = accounting.query({ name: "payment-findings" }).length;
  if (n > 0)
    yield { level: "needs", code: "payments-unbooked", facts: { n }, command: "quoin payment findings" };
  const { overdue, isFull } = online.backlog();
  if (isFull) yield { level: "needs", code: "payments-inbox-full" };
  else if (overdue > 0) yield { level: "advice", code: "payments-waiting", facts: { n: overdue } };
}

/** Reports an observer that has less than an hour's share of its daily limit left. Its tills have their own limits. */
export function* checkTakings(
  { accounting, clock, currency }: Core,
  language: Language,
): Iterable<FindingFacts> {
  for (const { id: box, name, role, removed } of accounting.query({ name: "boxes" })) {
    if (role !== "observer" || removed) continue;
    const limits = accounting
      .query({ name: "tills" })
      .flatMap(({ till }) => (till.box === box ? till.mostADay : []));
    const limit = limits.length > 0 ? Math.max(...limits) : dailyTakingsLimit;
    const left = limit - currentTakings(accounting.query({ name: "takings", box }), clock.now());
    if (left >= limit / 24) continue;
    const facts = { name, left: formatMoney(language, money(Math.max(0, left - (left % 100))), currency) };
    yield { level: "advice", code: "takings-limit", subject: name, facts };
  }
}

/** Reports budgets that are open to people who are meant to pay from their credit. */
export const checkOpenBudgets = ({ accounting }: Core): readonly FindingFacts[] =>
  accounting
    .query({ name: "open-budgets" })
    .slice(0, maxNamesShown)
    .map(({ group, people: n, budgets }) => ({
      level: "advice",
      code: "budget-open",
      subject: group,
      facts: {
        n,
        group: accounting.query({ name: "unit-title", kind: "group", unit: group }),
        names: joinNames(budgets),
      },
    }));

export function checkDebts({ accounting, currency }: Core, language: Language): readonly FindingFacts[] {
  const { count: n, total } = accounting.query({ name: "debtors", all: false, limit: 0 });
  return n > 0
    ? [
        {
          level: "advice",
          code: "debts",
          facts: { n, amount: formatMoney(language, total, currency) },
          command: "quoin debt list",
        },
      ]
    : [];
}

/** Leaves out the payments of boxes that came back, which have their own finding until they are decided. */
export async function checkSuspense(
  { books, currency }: Core,
  language: Language,
): Promise<readonly FindingFacts[]> {
  const rows = (await books.suspense([])).filter(({ why }) => why !== "box-returned");
  if (rows.length === 0) return [];
  const amount = formatMoney(language, money(sumBy(rows, (row) => Math.abs(row.amount))), currency);
  return [
    {
      level: "advice",
      code: "suspense",
      facts: { n: rows.length, amount },
      command: "quoin ledger suspense",
    },
  ];
}
