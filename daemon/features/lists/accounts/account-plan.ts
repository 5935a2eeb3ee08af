// Plans the import of shared accounts by comparing them with the existing departments or activities. Pure.
import { defined } from "#domain/defined.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import type { Unit, UnitView } from "#domain/people/organisational-unit.ts";
import { sumBy } from "#domain/sum.ts";
import { type CreditSums, completeSums, isRunningTotal, sumListed } from "../credit/credit-sums.ts";
import type { UnitPart, UnitStep } from "../undo-records.ts";
import { matchAccounts } from "./account-matching.ts";
import { AccountMembers, type ExistingPeople, type MemberStep } from "./account-members.ts";
import { type ExistingMoney, type MoneyPlan, planMoney } from "./account-money.ts";
import type { AccountList, AccountRemark } from "./shared-accounts.ts";

export interface AccountStep extends UnitStep, MoneyPlan {
  /** 0 for an activity that is closed because no row has it. */
  readonly row: number;
  /** The fields to set. Absent if the record stays as it is. */
  readonly fields?: UnitPart & Pick<Unit, "comment">;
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

export interface ExistingAccounts extends ExistingMoney, ExistingPeople {
  readonly units: readonly UnitView[];
  readonly closesMissing?: boolean | undefined;
  readonly reopensReturning?: boolean | undefined;
}

export function* planAccounts(list: AccountList, existing: ExistingAccounts): LongWork<AccountPlan> {
  const { accounts, refused, amounts, isExport } = list;
  const { kind } = existing;
  const { matches, missing } = yield* matchAccounts(list, existing.units);
  const kept: AccountRemark[] = [];
  const returning: Unit[] = [];
  const people = yield* AccountMembers.index(existing);
  const units = yield* mapInSteps(matches, ({ account, unit, name }): AccountStep => {
    const { row, code, client, comment, closed } = account;
    const title = account.title === name ? undefined : account.title;
    const money = planMoney(account, name, existing, people.hasStrangers(account, name));
    const step = { row, kind, name, isNew: !unit, ...money };
    if (!unit)
      return { ...step, fields: defined({ title, code, client, comment, closed: closed || undefined }) };
    // An old export that is imported again neither reopens what was closed here, nor closes a department.
    const follows = (code !== undefined && !isExport) || (kind === "activity" && closed);
    if (!follows && closed === !unit.closed)
      kept.push({ row, why: closed ? "kept-open" : "kept-closed", what: name });
    const isReturning = kind === "activity" && unit.closed && closed === undefined && !account.isPaused;
    if (isReturning) returning.push(unit);
    // Without a code, another name is another account. A code keeps the spelling that it has here.
    const listed = {
      title: code && !isExport ? account.title : undefined,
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
  const { members, joined } = yield* people.plan(accounts, units, (remark) => remarks.push(remark));
  const totals = accounts.filter(({ credit, limited }) => isRunningTotal(credit, limited));
  const sum = (field: "already" | "before" | "added"): number => sumBy(units, (unit) => unit[field]);
  return {
    units: [...units.map((step) => ({ ...step, ...defined({ joined: joined.get(step.row) }) })), ...closing],
    members,
    missing,
    returning,
    refused: remarks.toSorted((a, b) => a.row - b.row),
    unlimited: accounts.filter(({ limited, code, hasMoney }) => !limited && (hasMoney || !code)).length,
    credit: completeSums({
      ...sumListed(
        amounts,
        sumBy(totals, ({ credit }) => credit),
      ),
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
