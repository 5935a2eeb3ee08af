// Plans the import of shared accounts by comparing them with the existing departments or activities. Pure.
import { defined } from "#domain/defined.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import type { Unit, UnitView } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { sumBy } from "#domain/sum.ts";
import { type CreditSums, completeSums } from "../credit/credit-sums.ts";
import type { ProfileChange, UnitPart, UnitStep } from "../undo-records.ts";
import { matchAccounts } from "./account-matching.ts";
import { type ExistingMoney, type MoneyPlan, planMoney } from "./account-money.ts";
import type {
  AccountList,
  AccountProblem,
  AccountRemark,
  AccountUnit,
  SharedAccount,
} from "./shared-accounts.ts";

export interface AccountStep extends UnitStep, MoneyPlan {
  /** 0 for an activity that is closed because no row has it. */
  readonly row: number;
  /** The fields to set. Absent if the record stays as it is. */
  readonly fields?: UnitPart & Pick<Unit, "comment">;
}

/** A user who joins a department or activity. */
export interface MemberStep extends ProfileChange {
  readonly row: number;
  readonly login: string;
}

export interface AccountPlan {
  readonly units: readonly AccountStep[];
  readonly members: readonly MemberStep[];
  readonly unlimited: number;
  /** The open activities whose codes the list lacks. */
  readonly missing: readonly Unit[];
  /** The closed activities that the list has, without a status. */
  readonly returning: readonly Unit[];
  readonly refused: readonly AccountRemark[];
  readonly credit: CreditSums;
}

export interface ExistingAccounts extends ExistingMoney {
  readonly units: readonly UnitView[];
  readonly closesMissing?: boolean | undefined;
  readonly reopensReturning?: boolean | undefined;
  byLogin(login: string): User | undefined;
  /** All users. Left empty unless one of the imported shared accounts is open to groups or to everyone. */
  readonly everybody: readonly User[];
  /** Lists all groups of a user, the inherited ones too. */
  readonly groupsOf: (user: User) => readonly string[];
}

/** The most activities per user; the API has the same limit. */
const maxActivities = 50;
/** The most logins listed in one remark about a row of the imported file. */
const maxListedLogins = 5;

export function* planAccounts(list: AccountList, existing: ExistingAccounts): LongWork<AccountPlan> {
  const { accounts, refused, amounts } = list;
  const { kind } = existing;
  const { matches, missing } = yield* matchAccounts(list, existing.units);
  const kept: AccountRemark[] = [];
  const returning: Unit[] = [];
  const units = yield* mapInSteps(matches, ({ account, unit, name }): AccountStep => {
    const { row, code, client, comment, closed } = account;
    const title = account.title === name ? undefined : account.title;
    const step = { row, kind, name, isNew: !unit, ...planMoney(account, name, existing) };
    if (!unit)
      return { ...step, fields: defined({ title, code, client, comment, closed: closed || undefined }) };
    // An old export that is imported again neither reopens what was closed here, nor closes a department.
    const follows = code !== undefined || (kind === "activity" && closed);
    if (!follows && closed === !unit.closed)
      kept.push({ row, why: closed ? "kept-open" : "kept-closed", what: name });
    const isReturning = kind === "activity" && unit.closed && closed === undefined && !account.isPaused;
    if (isReturning) returning.push(unit);
    // Without a code, another name is another account. A code keeps the spelling that it has here.
    const listed = {
      title: code && account.title,
      code: unit.code ?? code,
      client,
      closed: follows ? closed : undefined,
      ...(isReturning && existing.reopensReturning ? { closed: false } : {}),
    };
    return { ...step, ...planChange(unit, defined(listed)) };
  });
  const closing = (existing.closesMissing ? missing : []).map((unit): AccountStep => {
    const step = { row: 0, kind, name: unit.name, isNew: false, already: 0, before: 0, added: 0 };
    return { ...step, ...planChange(unit, { closed: true }) };
  });
  const remarks = [
    ...refused,
    ...kept,
    ...units.flatMap(({ row, name, remark }) => (remark ? [{ row, why: remark, what: name }] : [])),
  ];
  const members = yield* planMemberships(accounts, units, existing, (remark) => remarks.push(remark));
  const sum = (field: "already" | "before" | "added"): number => sumBy(units, (unit) => unit[field]);
  return {
    units: [...units, ...closing],
    members,
    missing,
    returning,
    refused: remarks.toSorted((a, b) => a.row - b.row),
    unlimited: accounts.filter(({ limited, code, hasMoney }) => !limited && (hasMoney || !code)).length,
    credit: completeSums({
      listed: sumBy(amounts, (amount = 0) => amount),
      unreadable: amounts.filter((amount) => amount === undefined).length,
      booked: sum("added"),
      already: sum("already"),
      before: sum("before"),
    }),
  };
}

function planChange(unit: Unit, listed: UnitPart): Pick<AccountStep, "fields" | "change"> {
  const { name, title = "", code = "", client = "", closed = false } = unit;
  const stored: Readonly<Record<string, string | boolean>> = { title, code, client, closed };
  const changed = Object.entries(listed).filter(
    ([field, value]) => value !== (field === "title" ? title || name : stored[field]),
  );
  if (changed.length === 0) return {};
  const after: UnitPart = Object.fromEntries(changed);
  const before = Object.fromEntries(changed.map(([field]) => [field, stored[field]])) as UnitPart;
  return { fields: after, change: { before, after } };
}

/**
 * Works out which users join which imported shared accounts, by login or by group. Returns one change per
 * user.
 */
function* planMemberships(
  accounts: readonly SharedAccount[],
  units: readonly AccountStep[],
  existing: ExistingAccounts,
  remark: (remark: AccountRemark) => void,
): LongWork<MemberStep[]> {
  const peopleIn = yield* indexUsersByGroup(existing);
  const found = new Map<
    User["id"],
    { readonly user: User; readonly row: number; readonly names: string[] }
  >();
  for (const [i, { row, closed, logins, groups, isForAll }] of accounts.entries()) {
    const name = units[i]?.name;
    if (closed || name === undefined) continue;
    const skipped: Partial<Record<AccountProblem, string[]>> = {};
    const skip = (problem: AccountProblem, login: string): void => void (skipped[problem] ??= []).push(login);
    const listed = logins.flatMap((login) => existing.byLogin(login) ?? []);
    for (const login of logins) if (!existing.byLogin(login)) skip("unknown-people", login);
    for (const user of [
      ...listed,
      ...(isForAll ? existing.everybody : groups.flatMap((group) => peopleIn.get(group) ?? [])),
    ]) {
      yield;
      const step = found.get(user.id) ?? { user, row, names: [] };
      const problem = findMembershipProblem(
        existing.kind,
        [...membershipsOf(existing.kind, user), ...step.names],
        name,
      );
      if (problem === "member") continue;
      if (problem) skip(problem, user.login);
      else found.set(user.id, { ...step, names: [...step.names, name] });
    }
    for (const [problem, skippedLogins] of Object.entries(skipped))
      remark({ row, why: problem as AccountProblem, what: formatLogins(skippedLogins) });
    yield;
  }
  return yield* mapInSteps(found.values(), (step) => memberStep(existing.kind, step));
}

function* indexUsersByGroup({
  everybody,
  groupsOf,
}: ExistingAccounts): LongWork<ReadonlyMap<string, readonly User[]>> {
  const found = new Map<string, User[]>();
  for (const user of everybody) {
    yield;
    for (const group of groupsOf(user).map(foldForSearch)) {
      const members = found.get(group);
      if (members) members.push(user);
      else found.set(group, [user]);
    }
  }
  return found;
}

const membershipsOf = (kind: AccountUnit, { department, activities = [] }: User): readonly string[] =>
  kind === "activity" ? activities : department === undefined ? [] : [department];

/**
 * Returns the reason, if any, why a user cannot join the department or activity `name`. `own` lists the
 * departments or activities that the user already belongs to or is about to join.
 */
function findMembershipProblem(
  kind: AccountUnit,
  own: readonly string[],
  name: string,
): "member" | "other-department" | "too-many" | undefined {
  if (own.includes(name)) return "member";
  if (kind === "department") return own.length > 0 ? "other-department" : undefined;
  return own.length >= maxActivities ? "too-many" : undefined;
}

function memberStep(
  kind: AccountUnit,
  { user, row, names }: { readonly user: User; readonly row: number; readonly names: string[] },
) {
  const { id, login, activities = [] } = user;
  const change =
    kind === "department"
      ? { before: {}, after: defined({ department: names[0] }) }
      : { before: { activities }, after: { activities: [...activities, ...names] } };
  return { user: id, row, login, ...change };
}

const formatLogins = (logins: readonly string[]): string =>
  `${logins.slice(0, maxListedLogins).join(", ")}${logins.length > maxListedLogins ? "…" : ""}`;
