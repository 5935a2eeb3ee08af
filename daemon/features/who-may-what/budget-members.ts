// Lists a budget's members and what they spent, and adds or removes one: for operators, and for its head.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import { dateAt, type Period } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { nobody, type UserId } from "#domain/ids.ts";
import type { Budget, BudgetStanding } from "#domain/limits/budget.ts";
import {
  type BudgetOwner,
  budgetAccount,
  isSameBudget,
  namesBudget,
  type ShareStanding,
  toBudgetName,
} from "#domain/limits/purse.ts";
import type { LongWork } from "#domain/long-work.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { everyActivity, type UnitKind } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { describeBudgets } from "#http/budget-standings.ts";
import { noSuchUser } from "#http/find-user.ts";
import { findReach } from "#http/operator-scope.ts";
import { userNameOf } from "#http/person-names.ts";
import { completePeriod, toTimeRange } from "#http/report-period.ts";
import { todayOf } from "#upkeep/clock-check.ts";
import { toBudgetView } from "./budget-setup.ts";
import type { BudgetUseView } from "./routes/budget-members.ts";
import type { BudgetView } from "./routes/budgets.ts";

/** How many people of one department, activity or group are listed. */
const maxListed = 500;

export function* listHeadedBudgets(core: Core, head: UserId): LongWork<BudgetView[]> {
  const led = new Set(core.accounting.query({ name: "units-led-by", user: head }).map(budgetAccount));
  const budgets = led.size === 0 ? [] : core.accounting.query({ name: "budgets" });
  const own = budgets.filter(({ owner }) => led.has(budgetAccount(owner)));
  const views = yield* describeBudgets(core, own, (standing) =>
    standing.manager === head ? [toBudgetView(core, standing)] : [],
  );
  return views.flat();
}

const isLedBy = ({ accounting }: Core, { manager, budget }: BudgetStanding, user: UserId): boolean =>
  manager === user &&
  accounting.query({ name: "units-led-by", user }).some((unit) => isSameBudget(unit, budget.owner));

/** With `head`, the budgets of other people are answered like those that do not exist. */
function findBudget(core: Core, owner: BudgetOwner, head: UserId | undefined): BudgetStanding | Refusal {
  const standing = core.accounting.query({ name: "budget", owner });
  return standing && (head === undefined || isLedBy(core, standing, head))
    ? standing
    : notFound("budget", owner.name);
}

const wasAdded = ({ optionalActivities = [] }: User, { kind, name }: BudgetOwner): boolean =>
  kind === "activity" && optionalActivities.includes(name);

/**
 * Returns the check of whose name a head may read: the people of their own department, of the budget's unit, and
 * those whom a role shows them. Anybody else whom they add is shown by login until the budget has paid for them.
 */
function createNameCheck(core: Core, owner: BudgetOwner, id: UserId | undefined): (person: User) => boolean {
  const head = id && core.accounting.query({ name: "user", id });
  if (!head) return () => true;
  const reach = findReach(core, head, "people.see");
  return (person) =>
    person.id === id ||
    isWithinReach(reach, person) ||
    (head.department !== undefined && person.department === head.department) ||
    ((owner.kind === "department" ? [person.department] : (person.activities ?? [])).includes(owner.name) &&
      !wasAdded(person, owner));
}

function listMembers(
  { accounting }: Core,
  { owner, share }: Budget,
  words: readonly string[],
  isKnown: (person: User) => boolean,
): Pick<BudgetUseView, "members" | "hasMoreMembers"> {
  const units: readonly { readonly kind: UnitKind; readonly name: string }[] = [
    owner,
    ...(owner.kind === "activity" ? [{ kind: owner.kind, name: everyActivity }] : []),
    ...accounting
      .query({ name: "payers" })
      .flatMap(({ owner: { kind, name }, ...setting }) =>
        kind === "group" && namesBudget(setting, owner) ? [{ kind, name }] : [],
      ),
  ];
  const pages = units.map((unit) =>
    accounting.query({
      name: "people",
      unit,
      sort: "login",
      down: false,
      words,
      closed: false,
      limit: maxListed,
    }),
  );
  const among = pages.flatMap(({ users }) => users.map(({ id }) => id));
  const ofUnits = new Set(among);
  const shareOf = (user: UserId): ShareStanding | undefined =>
    share && accounting.query({ name: "purse", user, purse: toBudgetName(owner) })?.share;
  return {
    members: accounting
      .query({ name: "budget-members", owner, among })
      .map((person) =>
        (ofUnits.has(person.id) && !wasAdded(person, owner)) || isKnown(person)
          ? person
          : { ...person, name: person.login },
      )
      .filter(({ login, name }) => containsAllWords(foldForSearch(`${name} ${login}`), words))
      .map(({ id, login, name }) => ({ login, name, ...defined({ share: shareOf(id) }) }))
      .toSorted((a, b) => a.name.localeCompare(b.name)),
    hasMoreMembers: pages.some(({ total }) => total > maxListed),
  };
}

export async function showBudgetUse(
  core: Core,
  { search = "", kind, name, ...days }: BudgetOwner & Partial<Period> & { readonly search?: string },
  head?: UserId,
): Promise<BudgetUseView | Refusal> {
  const standing = findBudget(core, { kind, name }, head);
  if (isRefusal(standing)) return standing;
  const { accounting, books } = core;
  const period = completePeriod(
    core,
    days,
    standing.budget.refill?.span ?? "year",
    dateAt(todayOf(core), core.zone),
  );
  if (isRefusal(period)) return period;
  const { spenders, movements } = await books.budgetUse(standing.account, toTimeRange(core, period));
  const nameOf = (id: UserId): { name?: string } => {
    const user = accounting.query({ name: "user", id });
    return defined({ name: user?.name || undefined });
  };
  const isKnown = createNameCheck(core, standing.budget.owner, head);
  const paidFor = new Set(spenders.map(({ user }) => user));
  return {
    ...listMembers(
      core,
      standing.budget,
      splitSearchWords(search),
      (person) => paidFor.has(person.id) || isKnown(person),
    ),
    since: period.from,
    until: period.to,
    spenders: spenders.map(({ user, amount }) => ({ ...nameOf(user), amount })),
    movements: movements.map(({ user, kind, ...movement }) =>
      kind === "charge" || kind === "refund"
        ? { ...movement, kind, ...nameOf(user) }
        : { ...movement, kind: "allocation" },
    ),
  };
}

/** Only the exact login finds a person, so that a head cannot search the people of the site. */
export async function setMember(
  core: Core,
  { login, ...owner }: BudgetOwner & { readonly login: string },
  change: { readonly by: Actor; readonly user?: UserId; readonly isMember: boolean },
): Promise<{ done: true; userName?: string } | Refusal> {
  const standing = findBudget(core, owner, change.user);
  if (isRefusal(standing)) return standing;
  const person = core.accounting.query({ name: "user-by-login", login });
  const isKnown = person !== undefined && createNameCheck(core, standing.budget.owner, change.user)(person);
  // Another spelling, such as an alias, would tell a head the login of a stranger. A login that nobody has is
  // decided like any other, so that its refusals are the same.
  const member = person && (isKnown || person.login === normalizeLogin(login)) ? person.id : nobody;
  const outcome = await core.accounting.execute({ name: "set-budget-member", owner, member, ...change });
  if (isRefusal(outcome)) return outcome.with?.kind === "user" ? noSuchUser(login) : outcome;
  return isKnown && change.isMember ? { ...outcome, ...userNameOf(core, { user: member, login }) } : outcome;
}
