// Simulated administrators who fund budgets, choose who pays, and move groups into other groups.
import type { Refill } from "#domain/limits/budget.ts";
import type { BudgetOwner, PayerOwner } from "#domain/limits/purse.ts";
import { admin, budgets, classes, euros, groups, purses, years, zone } from "../school.ts";
import type { Site } from "../site.ts";
import { type Action, executeWithRetries, type Scene } from "./action.ts";
import { print } from "./printing.ts";

const nestGroup = (site: Site, name: string, parent: string): Promise<unknown> =>
  site.execute({ name: "set-unit", by: admin, unit: { kind: "group", name, parents: [parent] } });

function pickRefill({ chance }: Site): Refill | null {
  const period = { span: chance.pick(["day", "week", "month"] as const), zone };
  return chance.pick<Refill | null>([
    null,
    { way: "fill-up", amount: euros(3), ...period },
    { way: "add", amount: euros(1), ceiling: euros(4), ...period },
  ]);
}

/** Nests each class in its year and each year in a group, and opens the budgets. */
export async function setUpPayers(site: Site): Promise<void> {
  const { chance } = site;
  for (const [i, year] of years.entries()) {
    await nestGroup(site, year, groups[i] as string);
    await nestGroup(site, classes[i] as string, year);
  }
  for (const owner of budgets) {
    const share = {
      amount: euros(chance.pick([0.5, 1.5])),
      span: chance.pick(["day", "month"] as const),
      zone,
    };
    const change = { pays: chance.is(0.3), refill: pickRefill(site), ...(chance.is(0.4) ? { share } : {}) };
    await site.execute({ name: "set-budget", by: admin, owner, change });
    await site.execute({ name: "allocate-budget", ...allocationOf(site, owner, 2) });
  }
}

const allocationOf = (site: Site, owner: BudgetOwner, amount: number) => ({
  by: admin,
  id: site.nextId("allocation"),
  owner,
  amount: euros(amount),
  reason: "this term",
});

function allocate(scene: Scene): Promise<unknown> {
  const { site } = scene;
  const allocation = allocationOf(site, site.chance.pick(budgets), site.chance.pick([1, 3, -1, -2]));
  return executeWithRetries(scene, { name: "allocate-budget", ...allocation });
}

/** Changes a budget's terms. Only an activity's is ever without limit, so that the others stay bounded. */
function changeBudget({ site }: Scene): Promise<unknown> {
  const owner = site.chance.pick(budgets);
  const change = { pays: site.chance.is(0.5), unlimited: owner.kind === "activity" && site.chance.is(0.3) };
  return site.execute({ name: "set-budget", by: admin, owner, change });
}

export function setPayer({ site, person }: Scene): Promise<unknown> {
  const { chance } = site;
  const owner: PayerOwner = chance.is(0.25)
    ? { kind: "user", name: person.id }
    : { kind: "group", name: chance.pick([...groups, ...years, ...classes]) };
  const pays = chance.pick([...purses, "establishment", "department"] as const);
  const setting = { pays, ...(pays !== "credit" && chance.is(0.3) ? { forbidsCredit: true as const } : {}) };
  return site.execute({ name: "set-payer", by: admin, owner, ...(chance.is(0.7) ? { setting } : {}) });
}

function moveYear({ site }: Scene): Promise<unknown> {
  site.events.count("group moved into another");
  return nestGroup(site, site.chance.pick(years), site.chance.pick(groups));
}

export const payerActions: readonly Action[] = [
  { weight: 3, run: allocate },
  { weight: 2, run: changeBudget },
  { weight: 3, run: setPayer },
  { weight: 1, run: moveYear },
  // Such a job often crosses the end of an offer.
  { weight: 8, run: (scene) => print(scene, { sides: 7, purse: "credit" }) },
  // And such a job is often more than the budget has.
  { weight: 3, run: (scene) => print(scene, { sides: 20, purse: "department:arts" }) },
];
