// Compares a list of shared accounts with the departments or activities that are here. Pure.
import type { Span } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import { plain } from "../../../domain/plain.ts";
import type { Quota } from "../../../domain/quota.ts";
import type { UnitView } from "../../../domain/unit.ts";
import type { User } from "../../../domain/user.ts";
import type { ProfileChange, UnitStep } from "./import-records.ts";
import type { CreditSums } from "./opening-credit.ts";
import type {
  AccountList,
  AccountProblem,
  AccountRemark,
  AccountUnit,
  SharedAccount,
} from "./shared-accounts.ts";

export interface AccountStep extends UnitStep, Pick<SharedAccount, "row" | "title" | "comment" | "closed"> {}

/** A person who joins. */
export interface MemberStep extends ProfileChange {
  readonly row: number;
  readonly login: string;
}

export interface AccountPlan {
  readonly units: readonly AccountStep[];
  readonly members: readonly MemberStep[];
  readonly unlimited: number;
  readonly refused: readonly AccountRemark[];
  readonly credit: CreditSums;
}

export interface AccountsHere {
  readonly kind: AccountUnit;
  readonly span: Span;
  readonly zone: string;
  readonly units: readonly UnitView[];
  /** Quotas by the name of their owner. */
  readonly quotas: ReadonlyMap<string, Quota>;
  byLogin(login: string): User | undefined;
  /** Empty where no account is open to groups. */
  readonly everybody: readonly User[];
}

/** Limit of the API, too. */
const mostActivities = 50;
/** People named in one remark. */
const mostNamed = 5;

export function planAccounts({ accounts, refused }: AccountList, here: AccountsHere): AccountPlan {
  const known = new Map(here.units.map(({ unit }) => [plain(unit.name), unit]));
  const units = accounts.map((account): AccountStep => {
    const unit = known.get(plain(account.name));
    const name = unit?.name ?? account.name;
    const { row, title, comment, closed } = account;
    const quota = budgetOf(account, name, here);
    return {
      row,
      kind: here.kind,
      name,
      closed,
      isNew: unit === undefined,
      ...defined({ title, comment, quota }),
    };
  });
  const remarks = [...refused, ...keptBudgets(accounts, units, here)];
  const members = joining(accounts, units, here, (remark) => remarks.push(remark));
  const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
  const before = sum(units.map(({ name }) => here.quotas.get(name)?.limits.amount ?? 0));
  const given = sum(units.map(({ quota }) => quota?.after.limits.amount ?? 0));
  const limited = accounts.filter((account) => account.limited);
  return {
    units,
    members,
    refused: remarks.toSorted((a, b) => a.row - b.row),
    unlimited: accounts.length - limited.length,
    credit: { listed: sum(limited.map(({ credit }) => credit)), before, after: before + given },
  };
}

/** The rest of an account is a budget once: one that is here stays, since people have printed for it. */
function budgetOf(
  { limited, credit }: SharedAccount,
  name: string,
  { kind, span, zone, quotas }: AccountsHere,
): UnitStep["quota"] {
  const before = quotas.get(name);
  if (!limited || before?.limits.amount !== undefined) return undefined;
  const limits = { ...before?.limits, amount: Math.max(0, credit) };
  const after: Quota = {
    owner: { kind, name },
    limits,
    span: before?.span ?? span,
    zone,
    now: true,
    ...defined({ sheets: before?.sheets }),
  };
  return { after, ...defined({ before }) };
}

const keptBudgets = (
  accounts: readonly SharedAccount[],
  units: readonly AccountStep[],
  { quotas }: AccountsHere,
): AccountRemark[] =>
  accounts.flatMap(({ row, limited, credit }, i) => {
    const name = units[i]?.name ?? "";
    const amount = quotas.get(name)?.limits.amount;
    return !limited || amount === undefined || amount === Math.max(0, credit)
      ? []
      : [{ row, why: "kept-budget" as const, what: name }];
  });

/** Everybody whom the list or their groups make a member, once, with all that they join. */
function joining(
  accounts: readonly SharedAccount[],
  units: readonly AccountStep[],
  here: AccountsHere,
  remark: (remark: AccountRemark) => void,
): MemberStep[] {
  const peopleIn = groupsOf(here.everybody);
  const found = new Map<
    User["id"],
    { readonly user: User; readonly row: number; readonly names: string[] }
  >();
  for (const [i, { row, closed, logins, groups, isForAll }] of accounts.entries()) {
    const name = units[i]?.name;
    if (closed || name === undefined) continue;
    const left: Partial<Record<AccountProblem, string[]>> = {};
    const leave = (why: AccountProblem, login: string): void => void (left[why] ??= []).push(login);
    const listed = logins.flatMap((login) => here.byLogin(login) ?? []);
    for (const login of logins) if (!here.byLogin(login)) leave("unknown-people", login);
    for (const user of [
      ...listed,
      ...(isForAll ? here.everybody : groups.flatMap((group) => peopleIn.get(group) ?? [])),
    ]) {
      const step = found.get(user.id) ?? { user, row, names: [] };
      const why = refusesMember(here.kind, [...ownOf(here.kind, user), ...step.names], name);
      if (why === "member") continue;
      if (why) leave(why, user.login);
      else found.set(user.id, { ...step, names: [...step.names, name] });
    }
    for (const [why, who] of Object.entries(left))
      remark({ row, why: why as AccountProblem, what: namesOf(who) });
  }
  return [...found.values()].map((step) => memberStep(here.kind, step));
}

function groupsOf(people: readonly User[]): ReadonlyMap<string, readonly User[]> {
  const found = new Map<string, User[]>();
  for (const user of people)
    for (const group of new Set(user.groups?.map(plain))) {
      const members = found.get(group);
      if (members) members.push(user);
      else found.set(group, [user]);
    }
  return found;
}

const ownOf = (kind: AccountUnit, { department, activities = [] }: User): readonly string[] =>
  kind === "activity" ? activities : department === undefined ? [] : [department];

/** `own`: departments or activities that the person has, or is about to join. */
function refusesMember(
  kind: AccountUnit,
  own: readonly string[],
  name: string,
): "member" | "other-department" | "too-many" | undefined {
  if (own.includes(name)) return "member";
  if (kind === "department") return own.length > 0 ? "other-department" : undefined;
  return own.length >= mostActivities ? "too-many" : undefined;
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

const namesOf = (who: readonly string[]): string =>
  `${who.slice(0, mostNamed).join(", ")}${who.length > mostNamed ? "…" : ""}`;
