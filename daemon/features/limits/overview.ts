// Converts the overview of groups, and the people who are exceptions to it, to the form that the API returns.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { GroupCard } from "../../domain/group-overview.ts";
import { pricesAt } from "../../domain/price.ts";
import { toBudgetName } from "../../domain/purse.ts";
import { finishInTurns, mapInTurns } from "../../runtime/event-loop.ts";
import { toPayerView } from "./payer-setup.ts";
import type { ExceptionsQuery, ExceptionsView, OverviewView } from "./routes/overview.ts";
import { toQuotaView, toRightsRow, toRulesView } from "./views.ts";
import { describeBudgets } from "../../http/budget-standings.ts";

const maxDisagreements = 10;

export async function showOverview(core: Core, signal: AbortSignal): Promise<OverviewView> {
  const { accounting, clock } = core;
  const overview = await finishInTurns(accounting.query({ name: "group-overview" }), signal);
  const cards = await mapInTurns(overview.cards, (card) => toCardView(core, card));
  const printers = accounting.query({ name: "printers" });
  const shownRules = new Set(cards.flatMap(({ rules }) => rules));
  const shownPrices = new Set(
    [...printers, ...cards.flatMap(({ shares }) => shares)].map(({ price }) => price),
  );
  return {
    cards,
    rules: toRulesView({ accounting }, accounting.query({ name: "rules" })).rules.filter(({ id }) =>
      shownRules.has(id),
    ),
    prices: accounting
      .query({ name: "prices" })
      .filter(({ name }) => shownPrices.has(name))
      .map((profile) => {
        const { name, mono, color, groups, version = 1 } = pricesAt(profile, clock.now());
        return { name, mono, color, groups: { ...groups }, version };
      }),
    printers: printers.map(({ name, title = name, groups = [] }) => ({ name, title, groups: [...groups] })),
    budgets: await listBudgetChoices(core),
  };
}

const listBudgetChoices = (core: Core): Promise<OverviewView["budgets"]> =>
  finishInTurns(
    describeBudgets(
      core,
      core.accounting.query({ name: "budgets" }),
      ({ budget, title, manager, warnBelow }) => ({
        ...budget.owner,
        title,
        purse: toBudgetName(budget.owner),
        unlimited: budget.unlimited ?? false,
        warns: manager !== undefined && warnBelow > 0,
        version: budget.version ?? 0,
      }),
    ),
  );

export async function listExceptions(
  core: Core,
  { search = "", limit }: ExceptionsQuery,
): Promise<ExceptionsView> {
  const { people, total } = core.accounting.query({ name: "limit-exceptions", search, limit });
  return {
    people: people.map(({ user: { login, name }, quota, payer }) => ({
      login,
      name,
      ...defined({ quota: quota && toQuotaView(core, quota), payer: payer && toPayerView(core, payer) }),
    })),
    total,
    budgets: await listBudgetChoices(core),
  };
}

function toCardView(core: Core, card: GroupCard): OverviewView["cards"][number] {
  const { name, title, depth, people, quota, payer, rights, rightsRow = name, shares, disagreements } = card;
  return {
    name,
    title,
    depth,
    people,
    openPrinters: card.openPrinters,
    parents: [...card.parents],
    purses: [...card.purses],
    rules: [...card.rules],
    shares: Array.from(shares ?? [], ([price, permille]) => ({ price, permille })),
    disagreements: disagreements.slice(0, maxDisagreements).map(({ loser: _loser, ...rest }) => rest),
    disagreementCount: disagreements.length,
    ...defined({
      quota: quota && toQuotaView(core, quota),
      payer: payer && toPayerView(core, payer),
      rights: rights && toRightsRow(rightsRow, rights),
      obstacle: card.obstacle,
    }),
  };
}
