// Reads and saves who pays. Everything is an ordinary price, quota, payer, gift or right, which the
// console's other pages show and change. Each request can be repeated after a failure.
import { queryOptions } from "@tanstack/react-query";
import { callApi, newIdempotencyKey } from "#shared/api.ts";
import { maximumOf } from "#shared/limits.ts";
import { derivedKey } from "#shared/queries.ts";
import { includesGroup } from "#words/index.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { fetchAllPages } from "../parts/lists/paging.ts";
import { saveUnit } from "../parts/unit-kinds.ts";
import { ofDepartments, planAdmission, planWithdrawal } from "../who-may-what/cards/budget-plan.ts";
import { type Budget, everybody } from "../who-may-what/cards/overview.ts";
import { saveBudgets, saveGift } from "../who-may-what/cards/payer-requests.ts";
import { type PrinterFunction, tickAt } from "../who-may-what/ticks.ts";
import { keptFieldsOf } from "./quota-change.ts";

type Payers = readonly { readonly kind: string; readonly name: string; readonly pays: string }[];

/** Returns the payer of the first of these groups that has one. */
export const findPayer = (payers: Payers, ...groups: readonly string[]): string | undefined =>
  payers.find(({ kind, name }) => kind === "group" && includesGroup(groups, name))?.pays;

async function fetchSchool() {
  const [
    groups,
    { prices },
    { quotas },
    { payers },
    { rights },
    { plans },
    { budgets },
    activities,
    { tills },
  ] = await Promise.all([
    callApi("GET /api/v1/first-run/school"),
    callApi("GET /api/v1/prices"),
    callApi("GET /api/v1/quotas"),
    callApi("GET /api/v1/payers"),
    callApi("GET /api/v1/rights"),
    callApi("GET /api/v1/grants"),
    callApi("GET /api/v1/budgets"),
    callApi("GET /api/v1/activities", { query: { limit: 1 } }),
    callApi("GET /api/v1/tills"),
  ]);
  const ofPupils = [groups.pupils.group, ...groups.pupils.groups];
  const isOfPupils = (group: string): boolean => includesGroup(ofPupils, group);
  const ofStaff = budgets.filter(({ kind }) => kind === "department");
  const paysNobody = ofStaff.length > 0 && ofStaff.every((each) => each.groups?.length === 0);
  const withoutColor = rights.flatMap(({ group, never }) =>
    never?.all.includes("print-color") ? [group] : [],
  );
  return {
    ...groups,
    price: prices.find(({ name }) => name === defaultPriceName),
    offers: quotas.filter(({ kind, name, offered }) => kind === "group" && offered && isOfPupils(name)),
    gifts: plans.filter(({ group }) => isOfPupils(group)),
    payers,
    projects: { n: activities.total, groups: activities.activityGroups ?? [] },
    pupilPayer: findPayer(payers, ...ofPupils),
    // Where the staff is no group, only the budgets tell who pays.
    staffPayer:
      findPayer(payers, groups.staff.group, ...groups.staff.groups) ??
      (paysNobody && groups.staff.groups.length === 0 ? "credit" : undefined),
    hasTill: tills.length > 0,
    staffPrinters: [
      ...new Set(
        rights
          .filter(({ group }) => isOfPupils(group))
          .flatMap(({ printers }) => Object.keys(printers).filter((name) => printers[name]?.print === false)),
      ),
    ].toSorted(),
    pupilsWithoutColor: withoutColor.filter(isOfPupils),
    hasClassesWithoutColor: includesGroup(withoutColor, groups.noColor.group),
  };
}

export type School = Awaited<ReturnType<typeof fetchSchool>>;

/**
 * This query is refetched after the administrator's own actions but not on the box's change events, because
 * an import causes hundreds of those.
 */
export const schoolQuery = queryOptions({
  queryKey: derivedKey("GET /api/v1/school"),
  queryFn: fetchSchool,
  gcTime: 0,
  meta: { isCostly: () => true },
});

type Span = School["gifts"][number]["span"];

/** An amount or a number is NaN while the typed text is none. */
export interface PayingPlan {
  readonly pupils: "offered" | "prepaid" | "mixed" | "class";
  readonly pages: number;
  readonly color: number;
  readonly span: Span;
  /** The credit that pupils are given in each `giftSpan`, or 0. */
  readonly gift: number;
  readonly giftSpan: Span;
  readonly colorBan: "none" | "all" | "classes";
  readonly noColorClasses: string[];
  /** The printers that pupils may not use, sorted. */
  readonly staffPrinters: string[];
  readonly takesCash: boolean;
  /** With `projects` the establishment pays, and each print names the activity to which it is billed. */
  readonly staff: "department" | "establishment" | "credit" | "projects";
  readonly monoPrice: number;
  readonly colorPrice: number;
}

/** The groups that get each side's settings. A side without any gets none. The staff may be `everybody`. */
export type PayingGroups = Readonly<Record<"pupils" | "staff", readonly string[]>>;

export const offersPages = (way: PayingPlan["pupils"]): boolean => way === "offered" || way === "mixed";

/** Says whether anybody pays from a credit of their own, which must be topped up. */
export const usesCredit = ({ pupils, staff }: PayingPlan, groups: PayingGroups): boolean =>
  staff === "credit" || (groups.pupils.length > 0 && (pupils === "prepaid" || pupils === "mixed"));

/**
 * Bans a group of pupils from printing and copying at the `kept` printers, and lifts the ban at those that are no
 * longer kept. The ban is a `never`, because a yes or a no would exempt the group from the rights set for everybody.
 */
export async function saveStaffPrinters(school: School, group: string, kept: string[]): Promise<void> {
  const { rights } = await callApi("GET /api/v1/rights");
  const row = rights.find((each) => includesGroup([each.group], group));
  for (const printer of new Set([...school.staffPrinters, ...kept])) {
    const tickOf = (name: PrinterFunction) => row && tickAt(row, name, { printer });
    const isClosed = tickOf("print") === "never" || tickOf("print") === false;
    if (isClosed === kept.includes(printer)) continue;
    const [from, to] = isClosed ? (["never", null] as const) : ([undefined, "never"] as const);
    // A yes or a no for copies was set by hand, and stays.
    const copies = (["copy", "copy-color"] as const).filter((name) => tickOf(name) === from);
    const ticks = Object.fromEntries(["print", ...copies].map((name) => [name, to]));
    await callApi("PUT /api/v1/rights/{group}", {
      params: { group: row?.group ?? group },
      body: { ticks, printer, liftsNever: true },
    });
  }
}

async function setPayer(name: string, pays: Exclude<PayingPlan["staff"], "projects">): Promise<void> {
  await saveUnit("group", name, {});
  await callApi("PUT /api/v1/payers/{kind}/{name}", { params: { kind: "group", name }, body: { pays } });
}

async function setColorBan(group: string, isBanned: boolean): Promise<void> {
  const right = isBanned ? "never" : null;
  await saveUnit("group", group, {});
  await callApi("PUT /api/v1/rights/{group}", {
    params: { group },
    body: { ticks: { "print-color": right, "copy-color": right }, liftsNever: true },
  });
}

/**
 * Saves what differs from the plan that was `shown`, so that what was set on a group's card stays. A group without a
 * payer gets everything.
 */
export async function savePayingPlan(
  school: School,
  shown: PayingPlan,
  plan: PayingPlan,
  groups: PayingGroups,
): Promise<void> {
  const isChanged: ChangeTest = (...fields) => fields.some((field) => `${plan[field]}` !== `${shown[field]}`);
  if (!school.price || isChanged("monoPrice", "colorPrice"))
    await callApi("PUT /api/v1/prices/{price}", {
      params: { price: defaultPriceName },
      body: {
        mono: plan.monoPrice,
        color: plan.colorPrice,
        ...(school.price ? {} : { sizes: { a3: 2_000 } }),
      },
    });
  const hasProjects = plan.staff === "projects";
  const staff = hasProjects && groups.staff.includes(everybody) ? [await gatherStaff(school)] : groups.staff;
  for (const group of staff)
    if (group === everybody) await payForEverybody(plan.staff === "department");
    else if (isChanged("staff") || !findPayer(school.payers, group))
      await setPayer(group, plan.staff === "projects" ? "establishment" : plan.staff);
  if (hasProjects && isChanged("staff")) await joinStaff(staff);
  // Without any project, no document could ever print.
  if (isChanged("staff") && (hasProjects || shown.staff === "projects"))
    await callApi("PUT /api/v1/establishment", {
      body: {
        activityGroups: hasProjects ? [...staff] : [],
        needsActivity: hasProjects && school.projects.n > 0,
      },
    });
  for (const group of groups.pupils) {
    const isNew = !findPayer(school.payers, group);
    await savePupilTerms(school, plan, group, isNew ? () => true : isChanged);
    // The payer comes last, so that the group is still new if a request has failed.
    if (isNew || (plan.pupils === "class") !== (shown.pupils === "class"))
      await setPayer(group, plan.pupils === "class" ? "department" : "credit");
  }
  await alignBudgets([...staff, ...groups.pupils]);
  if (groups.pupils.length === 0) return;
  const bansClasses = plan.colorBan === "classes";
  if (isChanged("colorBan") && bansClasses !== school.hasClassesWithoutColor)
    await setColorBan(school.noColor.group, bansClasses);
  if (bansClasses) await saveNoColorClasses(school, school.pupils.departments, plan.noColorClasses);
}

/** The establishment pays only for a group. So the people of an office, as if a list had brought them, become its staff. */
async function gatherStaff({ staff: { group } }: School): Promise<string> {
  await saveUnit("group", group, { audience: "staff" });
  const limit = maximumOf("GET /api/v1/users", "limit");
  const pages = await fetchAllPages((after?: string) =>
    callApi("GET /api/v1/users", { query: { limit, ...(after && { after }) } }),
  );
  for (const { users } of pages) {
    const body = {
      users: users.flatMap(({ id, guest, roles }) => (guest || roles.length > 0 ? [] : id)),
      what: { act: "join", kind: "group", unit: group } as const,
    };
    if (body.users.length > 0) await callApi("POST /api/v1/users/acts", { body, key: newIdempotencyKey() });
  }
  return group;
}

/** Whoever sets the box up is in no list, and would otherwise be offered no project and pay for their own prints. */
async function joinStaff([group]: readonly string[]): Promise<void> {
  if (group === undefined) return;
  const { login } = await callApi("GET /api/v1/me");
  const { id } = await callApi("GET /api/v1/users/{login}", { params: { login } });
  await callApi("POST /api/v1/users/acts", {
    body: { users: [id], what: { act: "join", kind: "group", unit: group } },
    key: newIdempotencyKey(),
  });
}

type ChangeTest = (...fields: readonly (keyof PayingPlan)[]) => boolean;

async function savePupilTerms(
  school: School,
  { pupils, pages, color, span, gift, giftSpan, colorBan, staffPrinters }: PayingPlan,
  group: string,
  isChanged: ChangeTest,
): Promise<void> {
  const params = { kind: "group", name: group } as const;
  await saveUnit("group", group, {});
  const beyond = pupils === "mixed" ? "credit" : "refuse";
  if (isChanged("pupils", "pages", "color", "span")) {
    const offer = school.offers.find(({ name }) => includesGroup([name], group));
    if (offersPages(pupils))
      await callApi("PUT /api/v1/quotas/{kind}/{name}", {
        params,
        body: { ...keptFieldsOf(offer), pages, color, span, offered: true, beyond, now: true },
      });
    else if (offer) await callApi("DELETE /api/v1/quotas/{kind}/{name}", { params });
  }
  const given = school.gifts.find((each) => includesGroup([each.group], group));
  if (isChanged("gift", "giftSpan")) await saveGift(group, given, { amount: gift, span: giftSpan });
  if (isChanged("colorBan") && (colorBan === "all") !== includesGroup(school.pupilsWithoutColor, group))
    await setColorBan(group, colorBan === "all");
  if (isChanged("staffPrinters")) await saveStaffPrinters(school, group, staffPrinters);
}

/** Opens the departments' budgets to everybody or closes them. One that is kept for some groups stays so. */
async function payForEverybody(pays: boolean): Promise<void> {
  const { budgets } = await callApi("GET /api/v1/limits/exceptions");
  for (const { kind, name, groups } of ofDepartments(budgets))
    if (pays ? groups?.length === 0 : !groups)
      await callApi("PATCH /api/v1/budgets/{kind}/{name}", {
        params: { kind, name },
        body: { groups: pays ? null : [] },
      });
}

/** Has the departments' budgets pay for those of these groups whose payer they are, and not for those who prepay. */
async function alignBudgets(names: readonly string[]): Promise<void> {
  const { cards, budgets } = await callApi("GET /api/v1/limits/overview");
  const changed = new Map<string, readonly string[]>();
  const withChanges = (budget: Budget): Budget => {
    const groups = changed.get(budget.purse);
    return groups ? { ...budget, groups: [...groups] } : budget;
  };
  for (const card of cards) {
    const pays = card.payer?.pays ?? "credit";
    if (!includesGroup(names, card.name) || (pays !== "credit" && pays !== "department")) continue;
    const now = budgets.map(withChanges);
    const plan = pays === "department" ? planAdmission(card, now) : planWithdrawal(card, now, () => []);
    for (const [{ purse }, groups] of plan.groups) changed.set(purse, groups);
  }
  const saved = budgets.filter(({ purse }) => changed.has(purse));
  await saveBudgets(new Map(saved.map((budget) => [budget, changed.get(budget.purse) ?? []])));
}

/** Takes from groups what they had as pupils or staff: payer, gift, offered pages, colour ban and budgets. */
export async function forgetSides(names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const { cards } = await callApi("GET /api/v1/limits/overview");
  for (const { name, payer, gift, quota, rights } of cards) {
    if (!includesGroup(names, name)) continue;
    const params = { kind: "group", name } as const;
    await saveGift(name, gift);
    if (quota?.offered) await callApi("DELETE /api/v1/quotas/{kind}/{name}", { params });
    if (rights?.never?.all.includes("print-color")) await setColorBan(rights.group, false);
    if (payer) await callApi("DELETE /api/v1/payers/{kind}/{name}", { params });
  }
  await alignBudgets(names);
}

/** Of the `offered` classes, puts the `chosen` ones into the group without colour, and takes the others out. */
async function saveNoColorClasses(
  { noColor }: School,
  offered: readonly string[],
  chosen: readonly string[],
): Promise<void> {
  for (const name of offered) {
    if (chosen.includes(name) === noColor.departments.includes(name)) continue;
    const group = await callApi("POST /api/v1/departments/{name}/group", { params: { name } });
    const others = (group.parents ?? []).filter((parent) => !includesGroup([parent], noColor.group));
    await saveUnit("group", group.name, {
      parents: chosen.includes(name) ? [...others, noColor.group] : others,
    });
  }
}
