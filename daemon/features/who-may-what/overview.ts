// Converts the overview of groups, and the people who are exceptions to it, to the form that the API returns.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { pricesAt } from "#domain/jobs/charges/price.ts";
import type { PrinterFunction } from "#domain/limits/access-right.ts";
import { findAlikeCards } from "#domain/limits/alike-groups.ts";
import { createToldBelowTest, type GroupCard } from "#domain/limits/group-overview.ts";
import { countPeople, countPeopleBy, type Members, tallyDetails } from "#domain/limits/group-tally.ts";
import { budgetOwnerOf, toBudgetName } from "#domain/limits/purse.ts";
import { containsText, foldForSearch } from "#domain/search-text.ts";
import { describeBudgets } from "#http/budget-standings.ts";
import { markIfShared } from "#http/operator-scope.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import { toPayerView } from "./payer-setup.ts";
import { withVisiblePrinters } from "./rights-row.ts";
import type { ExceptionsQuery, ExceptionsView, OverviewQuery, OverviewView } from "./routes/overview.ts";
import { listLoginsInRule, toQuotaView, toRightsRow, toRulesView } from "./views.ts";

const maxDisagreements = 10;
const maxNamedMembers = 200;
const compareTitles = (a: string, b: string): number => a.localeCompare(b, "fr", { numeric: true });

type Outline = NonNullable<OverviewView["outline"]>;

function listDisputes(all: readonly GroupCard[], shown: readonly GroupCard[]): Outline["disputes"] {
  const rightsOf = new Map(shown.map(({ name }) => [name, new Set<PrinterFunction>()]));
  for (const { name, disagreements } of all)
    for (const { function: right, winner } of disagreements.slice(0, maxDisagreements)) {
      if (right === undefined) continue;
      rightsOf.get(name)?.add(right);
      rightsOf.get(winner)?.add(right);
    }
  return [...rightsOf].flatMap(([group, rights]) => [...rights].map((right) => ({ group, function: right })));
}

const hasWarning = ({ obstacle = "unpaid", disagreements, losses, people }: GroupCard): boolean =>
  obstacle !== "unpaid" ||
  disagreements.length > 0 ||
  losses.some(({ members }) => countPeople(members) === people);

/** Leaves out the cards that say nothing, except the included one and those under which another is listed. */
function foldPlainCards(all: readonly GroupCard[], included: string): GroupCard[] {
  const needed = new Set([included]);
  const isKept = ({ name, parents: [parent], isPlain }: GroupCard): boolean => {
    if (isPlain && !needed.has(foldForSearch(name))) return false;
    if (parent !== undefined) needed.add(foldForSearch(parent));
    return true;
  };
  return all.toReversed().filter(isKept).reverse();
}

/** Keeps the cards that the request asks for, and the last one, which is everybody's. */
function selectCards(
  core: Core,
  all: readonly GroupCard[],
  query: OverviewQuery,
): { selected: readonly GroupCard[]; outline?: Outline; alike?: ReturnType<typeof findAlikeCards> } {
  if (Object.keys(query).length === 0) return { selected: all };
  const wanted = foldForSearch(query.search?.trim() ?? "");
  const included = foldForSearch(query.include ?? "");
  const groups = all.slice(0, -1);
  const warned = groups.filter(hasWarning);
  const matching = (query.warned ? warned : groups).filter(({ name, title }) =>
    containsText(foldForSearch(`${title} ${name}`), wanted),
  );
  const differing = query.plain === false ? foldPlainCards(matching, included) : matching;
  const alike = findAlikeCards(
    query.alike === false ? differing : [],
    ({ name }) => foldForSearch(name) === included,
  );
  const repeated = new Set([...alike.values()].flat());
  const found = differing.filter((card) => !repeated.has(card));
  const kept = new Set([...found.slice(0, query.limit), all.at(-1)]);
  const selected = all.filter((card) => kept.has(card) || foldForSearch(card.name) === included);
  return {
    selected,
    alike,
    outline: {
      groups: all.map(({ name, title, openPrinters, rules, payer, prepays }) => ({
        name,
        title,
        openPrinters,
        rules: [...rules],
        ...defined({ payer: payer && toPayerView(core, payer) }),
        prepays,
      })),
      found: found.length,
      folded: matching.length - differing.length,
      warned: warned.length,
      disputes: listDisputes(all, selected),
    },
  };
}

export async function showOverview(
  core: Core,
  query: OverviewQuery,
  signal: AbortSignal,
): Promise<OverviewView> {
  const { accounting, clock } = core;
  const overview = await finishInTurns(accounting.query({ name: "group-overview" }), signal);
  const { selected, outline, alike } = selectCards(core, overview.cards, query);
  const isToldBelow = createToldBelowTest(overview.cards);
  const cards = await mapInTurns(selected, (card) => ({
    ...toCardView(core, card, isToldBelow, foldForSearch(card.name) === foldForSearch(query.include ?? "")),
    ...defined({
      alike: alike
        ?.get(card)
        ?.map(({ title }) => title)
        .sort(compareTitles),
    }),
  }));
  const printers = accounting.query({ name: "printers" });
  const shownRules = new Set(cards.flatMap(({ rules }) => rules));
  const shownPrices = new Set([
    ...printers.map(({ price }) => price),
    ...overview.cards.flatMap(({ shares }) => Array.from(shares ?? [], ([price]) => price)),
  ]);
  return {
    cards,
    ...defined({ outline }),
    rules: toRulesView({ accounting }, accounting.query({ name: "rules" })).rules.filter(
      (rule) => shownRules.has(rule.id) && !namesStranger(core, rule),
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

/** Whether a rule names a person whom a limited operator may not see. */
const namesStranger = ({ scope, accounting }: Core, rule: OverviewView["rules"][number]): boolean =>
  scope !== undefined &&
  listLoginsInRule(rule).some((login) => !accounting.query({ name: "user-by-login", login }));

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
        ...defined({
          groups: budget.groups && [...budget.groups],
          share: budget.share && { amount: budget.share.amount, span: budget.share.span },
        }),
        warns: manager !== undefined && warnBelow > 0,
        version: budget.version ?? 0,
      }),
    ),
  );

export async function listExceptions(
  core: Core,
  { search = "", limit, budgets = true }: ExceptionsQuery,
): Promise<ExceptionsView> {
  const { people, total } = core.accounting.query({ name: "limit-exceptions", search, limit });
  return {
    people: people.map(({ user: { login, name }, quota, payer }) => ({
      login,
      name,
      ...defined({ quota: quota && toQuotaView(core, quota), payer: payer && toPayerView(core, payer) }),
    })),
    total,
    budgets: budgets ? await listBudgetChoices(core) : [],
  };
}

function nameMembers({ accounting }: Core, all: readonly Members[]): { login: string; name: string }[] {
  const first = all
    .values()
    .flatMap(({ people }) => people)
    .take(maxNamedMembers);
  return [...first]
    .flatMap(({ id }) => accounting.query({ name: "user", id }) ?? [])
    .map(({ login, name }) => ({ login, name }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Counts a card's people by department, and by the budgets that they can use. */
function countUsers({ members }: GroupCard) {
  const departments = countPeopleBy(members, ({ department }) => (department ? [department] : []));
  const budgets = countPeopleBy(members, ({ outcome: { purse, others } }) =>
    budgetOwnerOf(purse) ? [purse, ...others] : others,
  );
  return {
    departments: Array.from(departments, ([name, people]) => ({ name, people })),
    budgetUsers: Array.from(budgets, ([purse, people]) => ({ purse, people })),
  };
}

function toCardView(
  core: Core,
  card: GroupCard,
  isToldBelow: ReturnType<typeof createToldBelowTest>,
  namesMembers: boolean,
): OverviewView["cards"][number] {
  const count = (members: readonly Members[]) => ({
    people: countPeople(members),
    ...(namesMembers ? { members: nameMembers(core, members) } : {}),
  });
  const { name, title, depth, people, quota, payer, rights, rightsRow = name, shares, disagreements } = card;
  const { gift } = card;
  const untold = card.exceptions.filter((each) => !isToldBelow(card, each));
  return {
    name,
    title,
    depth,
    people,
    ...markIfShared(core, { kind: "group", name }),
    openPrinters: card.openPrinters,
    parents: [...card.parents],
    purses: [...card.purses],
    ...countUsers(card),
    rules: [...card.rules],
    shares: Array.from(shares ?? [], ([price, permille]) => ({ price, permille })),
    disagreements: disagreements.slice(0, maxDisagreements),
    disagreementCount: disagreements.length,
    ...defined({
      quota: quota && toQuotaView(core, quota),
      payer: payer && toPayerView(core, payer),
      gift: gift && { group: gift.group, amount: gift.amount, span: gift.span, adds: gift.adds ?? false },
      rights: rights && toRightsRow(rightsRow, withVisiblePrinters(core, rights)),
    }),
    ...(card.obstacle === "unpaid" ? { isUnpaid: true } : defined({ obstacle: card.obstacle })),
    terms: card.terms,
    details: [...card.details],
    permitted: [...card.permitted],
    forbidden: [...card.forbidden],
    prepays: card.prepays,
    inherits: [...card.inherits],
    caveats: card.inheritsCaveats ? [] : [...card.caveats],
    exceptions: card.exceptions.map((exception) => {
      const { members, ...said } = exception;
      const details = said.about === "payer" ? tallyDetails(members) : [];
      return { ...said, ...count(members), details, isToldBelow: !untold.includes(exception) };
    }),
    excepted: countPeople([...new Set(untold.flatMap(({ members }) => members))]),
    losses: card.losses.map(({ about, by, isPartial = false, members, function: right, price, winner }) => ({
      about,
      by,
      isPartial,
      ...count(members),
      ...defined({ function: right, price, winner }),
    })),
  };
}
