// Saves the terms of budgets, allocates money to them, and shows them as the API does.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId } from "#domain/ids.ts";
import type { BudgetStanding } from "#domain/limits/budget.ts";
import { type BudgetOwner, isSameBudget, toBudgetName } from "#domain/limits/purse.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { sumBy } from "#domain/sum.ts";
import { completeView } from "#http/complete-view.ts";
import { withUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import type { Command } from "#state/commands.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { budgetFields } from "#state/fields/limits.ts";
import { say } from "#words/index.ts";
import type { BudgetView, budgetRoutes, UnbudgetedView } from "./routes/budgets.ts";

export function toBudgetView({ accounting }: Core, standing: BudgetStanding): Omit<BudgetView, "outlook"> {
  const { budget, manager, nextRefill, ...figures } = standing;
  const { owner, pays = false, unlimited = false, refill, version = 0 } = budget;
  const head = manager && accounting.query({ name: "user", id: manager });
  return completeView({
    ...owner,
    ...budget,
    ...figures,
    purse: toBudgetName(owner),
    pays,
    unlimited,
    version,
    manager: head?.login,
    managerName: head?.name,
    refill: refill && { ...refill, ...defined({ next: nextRefill }) },
  });
}

export function showBudget(core: Core, owner: BudgetOwner): BudgetView | Refusal {
  const standing = core.accounting.query({ name: "budget", owner });
  return standing ? toBudgetView(core, standing) : notFound("budget", owner.name);
}

/** Finds a department or an activity, whatever capitals and accents were typed. */
function findOwner({ accounting }: Core, typed: BudgetOwner): BudgetOwner | undefined {
  const { kind } = typed;
  if (accounting.query({ name: "unit", kind, unit: typed.name })) return { kind, name: typed.name };
  const owners = accounting.query({ name: "units", kind }).map(({ unit: { name } }) => ({ kind, name }));
  return owners.find((owner) => isSameBudget(owner, typed));
}

type BudgetTerms = Call<(typeof budgetRoutes)["PATCH /api/v1/budgets/{kind}/{name}"]>["body"];

/** Opens a budget or changes its terms. Its department or activity may get its people later. */
export async function saveBudget(
  core: Core,
  typed: BudgetOwner,
  { version, manager, others, ...terms }: BudgetTerms,
  by: Actor,
): Promise<BudgetView | Refusal> {
  if (namesNewField(budgetFields, terms) && !core.accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  const outcome =
    others || manager
      ? await openTogether(
          core,
          typed.kind,
          [{ name: typed.name, ...defined({ manager }) }, ...(others ?? [])],
          terms,
          by,
        )
      : await core.accounting.execute({
          name: "set-budget",
          by,
          owner: findOwner(core, typed) ?? typed,
          change: toChange(core, terms),
          ...defined({ version }),
        });
  return isRefusal(outcome) ? outcome : showBudget(core, typed);
}

type NewBudget = Command<"open-budgets">["budgets"][number];
type SharedTerms = Omit<BudgetTerms, "version" | "manager" | "others">;

const toChange = ({ zone }: Core, { refill, share, ...terms }: SharedTerms): NewBudget["change"] => ({
  ...terms,
  ...(share === undefined ? {} : { share: share && { ...share, zone } }),
  ...(refill === undefined ? {} : { refill: refill && { ...refill, zone } }),
});

async function openTogether(
  core: Core,
  kind: BudgetOwner["kind"],
  rows: NonNullable<BudgetTerms["others"]>,
  terms: SharedTerms,
  by: Actor,
) {
  const budgets: NewBudget[] = [];
  for (const { name, manager: login, ...own } of rows) {
    const manager = login === undefined ? undefined : withUser(core, login, ({ id }) => id);
    if (isRefusal(manager)) return manager;
    const owner = findOwner(core, { kind, name }) ?? { kind, name };
    budgets.push({ owner, change: toChange(core, { ...terms, ...own }), ...defined({ manager }) });
  }
  return core.accounting.execute({ name: "open-budgets", by, budgets });
}

/** Lists the departments that could get a budget, and counts the members of some groups in each. */
export async function listUnbudgeted({ accounting }: Core, names: string): Promise<UnbudgetedView> {
  const groups = names === "*" ? undefined : names.split("\n");
  const counts = await finishInTurns(accounting.query({ name: "headcount", groups }));
  const taken = new Set(
    accounting
      .query({ name: "budgets" })
      .flatMap(({ owner }) => (owner.kind === "department" ? [foldForSearch(owner.name)] : [])),
  );
  // Departments whose names differ only in capitals or accents have one budget.
  const open = accounting
    .query({ name: "units", kind: "department" })
    .map(({ unit }) => unit)
    .filter(({ name, closed }) => !closed && !taken.has(foldForSearch(name)));
  const departments = [...Map.groupBy(open, ({ name }) => foldForSearch(name)).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ name, title = name, manager }) => ({
      name,
      title,
      people: sumBy(alike, (each) => counts.get(each.name) ?? 0),
      ...defined({ managerName: manager && accounting.query({ name: "user", id: manager })?.name }),
    })),
  );
  return { departments, withoutDepartment: counts.get("") ?? 0 };
}

interface Allocation {
  readonly id: CommandId;
  readonly by: Actor;
  readonly amount: Money;
  readonly reason: string;
}

/** Allocates money. A name that is neither a budget nor a department or activity is taken for a typing mistake. */
export async function allocate(
  core: Core,
  typed: BudgetOwner,
  allocation: Allocation,
): Promise<{ balance: Money } | Refusal> {
  const owner =
    core.accounting.query({ name: "budget", owner: typed })?.budget.owner ?? findOwner(core, typed);
  if (!owner) return notFound("budget", typed.name);
  return core.accounting.execute({ name: "allocate-budget", owner, ...allocation });
}

/** Replaces the quota of money of a department or an activity by a budget that pays. */
export async function convertQuota(
  core: Core,
  typed: BudgetOwner,
  request: Pick<Allocation, "id" | "by">,
): Promise<BudgetView | Refusal> {
  const owner = findOwner(core, typed) ?? typed;
  const reason = say(core.config.language, "budget.reason.quota");
  const outcome = await core.accounting.execute({ name: "convert-quota", owner, reason, ...request });
  return isRefusal(outcome) ? outcome : showBudget(core, owner);
}
