// Builds random sites: nested groups, departments, activities, budgets, payers, quotas, grants, rights, prices and rules.
import type { PriceName, PrinterName, UserId } from "#domain/ids.ts";
import type { Ticks } from "#domain/limits/access-right.ts";
import type { RuleAction, RuleCondition } from "#domain/limits/print-rule.ts";
import { type BudgetOwner, type PayerSetting, toBudgetName } from "#domain/limits/purse.ts";
import type { Quota, QuotaOwner } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import type { Pick } from "../picker.ts";
import { amelie, operator as by, createSchool } from "../school.ts";
import type { World } from "../world.ts";
import { allocate, setBudget, setPayer } from "./budget-fixtures.ts";
import { setQuota } from "./counted-jobs.ts";
import { addPerson, addPrinter } from "./peopled-sites.ts";

export interface RandomSite {
  readonly world: World;
  readonly people: readonly UserId[];
  readonly printers: readonly PrinterName[];
}

const groups = ["all", "year", "class", "club", "staff"];
export const budgetOwners: readonly BudgetOwner[] = [
  { kind: "department", name: "arts" },
  { kind: "department", name: "maths" },
  { kind: "activity", name: "play" },
  { kind: "activity", name: "trip" },
];

export function setRandomQuota({ world, people }: RandomSite, pick: Pick): void {
  const ofGroup = { kind: "group", name: pick(...groups) } as const;
  const owner = pick<QuotaOwner>(ofGroup, ofGroup, ofGroup, pick(...budgetOwners), {
    kind: "user",
    name: pick(...people),
  });
  const limits = pick(
    { pages: 2 },
    { pages: 5 },
    { pages: 4, color: 1 },
    { color: 2 },
    { amount: pick(300, 2_200) },
    { pages: 0 },
  );
  const offer = pick<Partial<Quota>>(
    {},
    { offered: { beyond: "refuse" } },
    { offered: { beyond: "credit" } },
  );
  setQuota(world, owner, limits, {
    ...offer,
    ...pick<Partial<Quota>>({}, {}, { now: true }, { span: "week" }),
  });
}

function setRandomPayers({ world, people }: RandomSite, pick: Pick): void {
  const budgets = budgetOwners.filter(() => pick(true, false));
  for (const owner of budgets) {
    const share = { amount: money(1_000), span: "month", zone: "UTC" } as const;
    const kept =
      owner.kind === "department" &&
      pick({}, { groups: ["staff"] }, { groups: [pick(...groups).toUpperCase()] });
    setBudget(world, owner, { pays: pick(true, true, false), ...pick({}, {}, { share }), ...kept });
    allocate(world, owner, pick(100, 1_100, 900_000));
    if (pick(true, false, false))
      world.execute({
        name: "set-budget-member",
        by,
        owner,
        member: pick(...people),
        isMember: pick(true, false),
      });
  }
  for (let n = pick(0, 0, 1, 2, 3); n > 0; n--) {
    const pays = pick<PayerSetting["pays"]>(
      "credit",
      "establishment",
      "department",
      ...budgets.map(toBudgetName),
    );
    const kind = pick("group", "group", "user");
    const isOnly = pays !== "credit" && pick(true, false);
    setPayer(
      world,
      { kind, name: pick(...(kind === "user" ? people : groups)) },
      { pays, ...(isOnly && { forbidsCredit: true }) },
    );
  }
  // A faculty's usual mixture: some people of a department prepay, and its budget pays for others.
  if (pick(true, false, false)) {
    setPayer(world, { kind: "group", name: "staff" }, { pays: "department" });
    setPayer(world, { kind: "group", name: pick("year", "club") }, { pays: "credit" });
  }
  if (pick(true, false, false))
    world.must({
      name: "set-grant-plan",
      by,
      group: pick(...groups),
      plan: { amount: money(pick(200, 900)), span: "month", zone: "UTC" },
    });
}

function setRandomRightsAndRules({ world, people, printers }: RandomSite, pick: Pick): void {
  for (let n = pick(0, 1, 2, 4); n > 0; n--) {
    const ticks: Ticks = {
      [pick("print", "print-color", "free")]: pick<Ticks["print"]>(true, true, false, "never"),
    };
    const place = pick({}, {}, { printer: pick(...printers) }, { printerGroup: "upstairs" });
    world.execute({ name: "set-right", by, group: pick("*", ...groups), ticks, ...place });
  }
  const rules = Array.from({ length: pick(0, 0, 1, 2) }, (_, n) => {
    const action = pick<RuleAction>(
      { do: "refuse" },
      { do: "black" },
      { do: "price", permille: pick(0, 0, 500) },
      { do: "activity", activity: "play" },
      { do: "redirect", printer: pick(...printers) },
    );
    const who = pick<RuleCondition>(
      {},
      { groups: [pick(...groups)] },
      { departments: ["arts"] },
      { logins: [pick(...people)] },
    );
    // Pages name one payer for all printers.
    const where = action.do === "activity" ? {} : { printers: [pick(...printers)] };
    return { id: `r${n}`, action, when: { ...who, ...pick<RuleCondition>({}, {}, { color: true }, where) } };
  });
  world.must({ name: "set-rules", by, zone: "UTC", rules });
}

export function createRandomSite(pick: Pick): RandomSite {
  const world = createSchool(money(0));
  for (const [name, mono] of [
    ["default", 500],
    ["dear", 800],
  ] as const) {
    const shares = pick({}, {}, { [pick(...groups)]: pick(0, 500, 2000), [pick(...groups)]: 500 });
    world.must({
      name: "set-price",
      by,
      profile: { name: name as PriceName, mono: money(mono), color: money(2_000), sizes: {}, groups: shares },
    });
  }
  const printers = ["hall", "lab", "attic"]
    .slice(0, pick(1, 2, 3))
    .map((name) =>
      addPrinter(world, name, pick({}, {}, { price: "dear" as PriceName }, { groups: ["upstairs"] })),
    );
  for (const [n, name] of groups.entries()) {
    const parents = groups.slice(0, n).filter(() => pick(true, false, false));
    world.must({
      name: "set-unit",
      by,
      unit: { kind: "group", name, parents, ...(name === "class" && { department: "arts" }) },
    });
  }
  const drawUnits = () => ({
    groups: [...new Set([pick(...groups), pick(...groups)])].slice(pick(0, 1)),
    activities: pick<string[]>([], [], [], ["play"], ["trip"], ["play", "trip"]),
    ...pick({}, { department: "arts" }, { department: "maths" }),
  });
  // People with the same units, or nearly, show whether one person's answer is wrongly given to another.
  const common = drawUnits();
  const people = ["ann", "bob", "eve", "max"].map((login) =>
    addPerson(
      world,
      login,
      {
        ...common,
        ...pick<Partial<typeof common>>(
          {},
          { groups: drawUnits().groups },
          { groups: drawUnits().groups },
          drawUnits(),
        ),
      },
      pick(0, 0, 300, 600, 900_000),
    ),
  );
  const site = { world, printers, people: [amelie, ...people] };
  setRandomPayers(site, pick);
  for (let n = pick(0, 1, 2, 4); n > 0; n--) setRandomQuota(site, pick);
  setRandomRightsAndRules(site, pick);
  return site;
}
