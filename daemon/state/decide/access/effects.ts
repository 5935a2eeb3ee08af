// Reads from the change of a record what it gives: money, access, or control of the site.
import { gainsRole, gainsSignInMeans } from "#domain/access/account-control.ts";
import { type Actor, isUser } from "#domain/access/actor.ts";
import { isKeyExpired, makerOf } from "#domain/access/api-key.ts";
import { isLooserApprovalRule } from "#domain/access/approval.ts";
import type { Effect } from "#domain/access/safeguards.ts";
import { nobody, type UserId } from "#domain/ids.ts";
import type { ListedBudget } from "#domain/limits/budget.ts";
import { budgetAccount, budgetOwnerOf } from "#domain/limits/purse.ts";
import { type GrantPlans, yearlyAmount } from "#domain/money/grant-plan.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { findMovement, movements } from "#domain/money/movement.ts";
import { entryOf, subtractGroups } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { loosensBound } from "#state/fields/field-facts.ts";
import { budgetFields } from "#state/fields/limits.ts";
import { budgetOf, findListedBudget } from "#state/money/budgets.ts";
import { findPlanOfMember } from "#state/money/grant-plans.ts";
import { measureNestingGifts } from "#state/money/nesting-gifts.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys, type Prefix, type Records } from "#state/storage/keys.ts";
import type { RecordChange } from "#state/storage/record-table.ts";
import { readTable } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { changesFactor } from "./account-control.ts";

export type EffectReader<R> = (change: RecordChange<R>, view: View, by: Actor) => readonly Effect[];
type Reader<P extends Prefix> = EffectReader<Records[P]>;

const access: Effect = { givesAccess: true };
const when = (applies: unknown, effect: Effect): Effect[] => (applies ? [effect] : []);

/** Whether a record is new, or differs in a field that is not among `ignored`. */
function differs({ before, after }: RecordChange<object>, ignored: readonly string[]): boolean {
  const text = (record: object = {}): string =>
    JSON.stringify(
      Object.entries(record)
        .filter(([field]) => !ignored.includes(field))
        .sort(),
    );
  return after !== undefined && text(before) !== text(after);
}

export const readUser: Reader<"/q/user/"> = ({ before, after }, view) => {
  if (!after || after.closed) return [];
  const user = after.id;
  const yearlyGrant = (person: User | undefined): number =>
    yearlyAmount(findPlanOfMember(view, person), calendarOf(view));
  const given =
    Math.max(0, (after.overdraft ?? 0) - (before?.overdraft ?? 0)) +
    Math.max(0, yearlyGrant(after) - yearlyGrant(before));
  const joinsUnlimited = after.optionalActivities?.some(
    (name) => !before?.activities?.includes(name) && budgetOf(view, { kind: "activity", name })?.unlimited,
  );
  return [
    ...when(gainsRole(before, after, view.at, "administrator"), { givesControl: true, user }),
    ...when(gainsRole(before, after, view.at) || (before && opensAccount(before, after)), access),
    // The cards of the account that was joined now open this one.
    ...when(after.joinedFrom?.length !== before?.joinedFrom?.length, access),
    // Scans and links go to this address, whoever typed it.
    ...when(before && (before.email ?? "") !== (after.email ?? ""), access),
    ...when(joinsUnlimited || (!after.limited && (before?.limited ?? true)), { unlimited: true, user }),
    ...when(given > 0, { given, user }),
  ];
};

/**
 * Whether a change lets somebody new sign in to an account. The password that a guest gets on arrival does
 * not count, since the account is new; turning a user into a guest therefore does.
 */
function opensAccount(before: User, after: User): boolean {
  if (before.kind !== "guest") return after.kind === "guest" || gainsSignInMeans(before, after);
  const isArriving = before.password === undefined && !before.roles?.length && before.version === undefined;
  return gainsSignInMeans(
    isArriving && after.password ? { ...before, password: after.password } : before,
    after,
  );
}

/**
 * A department's manager sees its people and their money, if they have the role of a department's head. A
 * group's new parent or department can give money. One member is counted; the route counts them all.
 */
export const readUnit: Reader<"/q/unit/"> = ({ before, after }, view) => {
  const manager =
    after?.kind === "department" && after.manager !== before?.manager ? after.manager : undefined;
  const gifts = after?.kind === "group" ? measureNestingGifts(view, before, after) : undefined;
  const given = Math.max(gifts?.toMembers ?? 0, gifts?.toDepartment ?? 0);
  return [
    ...when(manager && view.get(keys.user(manager))?.roles?.includes("department-head"), access),
    ...when(given > 0, { given }),
    ...when(gifts?.unlimited, { unlimited: true, subject: after?.name ?? "" }),
  ];
};

/** Counts one member of each group, because a decision cannot list them. The route counts them all. */
export const readGrantPlans: EffectReader<GrantPlans> = ({ after = {} }, view) => {
  // A plan that is new on this page may have moved from another page, so compare with the whole stored table.
  const before = readTable(view.earlier, "grant-plans");
  const calendar = calendarOf(view);
  return Object.entries(after).flatMap(([group, plan]) =>
    when(yearlyAmount(plan, calendar) > yearlyAmount(before.get(group), calendar), {
      given: yearlyAmount(plan, calendar),
    }),
  );
};

/** The plan for a cut counts like one person's overdraft. */
export const readCutPlan: Reader<"/q/cut-plan"> = ({ before, after }) => {
  const given = after?.each ?? 0;
  return when(given > (before?.each ?? 0), { given });
};

/** A refill counts with what it can give in a year. */
export const readBudget: Reader<"/q/budget/"> = ({ before, after }, view) => {
  if (!after) return [];
  const subject = after.owner.name;
  const reachOf = ({ refill }: Pick<typeof after, "refill"> = {}): number =>
    refill?.ceiling ?? Number.POSITIVE_INFINITY;
  const given = yearlyAmount(after.refill, calendarOf(view));
  const paysForMore =
    before?.groups !== undefined && (!after.groups || subtractGroups(after.groups, before.groups).length > 0);
  const isLooser = loosensBound(budgetFields, before, after);
  return [
    ...when(after.unlimited && (!before?.unlimited || paysForMore || isLooser), {
      unlimited: true,
      subject,
    }),
    ...when(
      given > yearlyAmount(before?.refill, calendarOf(view)) ||
        (given > 0 && (reachOf(after) > reachOf(before) || isLooser)),
      {
        given,
        subject,
      },
    ),
  ];
};

/** A member of a budget without limit prints without credit. Undoing a removal makes a member, too. */
export const readBudgetMember: Reader<"/q/budget-member/"> = ({ before, after }, view) => {
  const { user } = (after ?? before)!;
  const listUnlimited = (listed: readonly ListedBudget[] = []): string[] =>
    listed.filter((each) => findListedBudget(view, each)?.unlimited).map(budgetAccount);
  const hasMore = (some?: readonly ListedBudget[], others?: readonly ListedBudget[]): boolean =>
    listUnlimited(some).some((account) => !listUnlimited(others).includes(account));
  const isUnlimited = hasMore(after?.joined, before?.joined) || hasMore(before?.left, after?.left);
  return when(isUnlimited && !view.get(keys.user(user))?.closed, { unlimited: true, user });
};

export const readPayer: Reader<"/q/payer/"> = ({ before, after }) =>
  when(after?.pays === "establishment" && before?.pays !== "establishment", {
    unlimited: true,
    user: after?.owner.name as UserId,
  });

export const readGroupPayers: Reader<"/q/page/group-payers/"> = ({ after = {} }, view) => {
  const before = readTable(view.earlier, "group-payers");
  return Object.entries(after).flatMap(([group, { pays, owner }]) =>
    when(pays === "establishment" && before.get(group)?.pays !== pays, {
      unlimited: true,
      subject: owner.name,
    }),
  );
};

export const readApiKeys: Reader<"/q/api-keys"> = ({ before = {}, after = {} }, { at }) =>
  Object.values(after).flatMap((key) => {
    const former = entryOf(before, key.name);
    const begins = !former || (isKeyExpired(former, at) && !isKeyExpired(key, at));
    const hasNewMaker = key.by !== former?.by || (former.makers && makerOf(key) !== makerOf(former));
    const isTakenOver = key.by !== "" && (hasNewMaker || key.orphaned !== former?.orphaned) && !key.orphaned;
    return [
      ...when(begins && key.scopes.includes("administrator"), { givesControl: true, subject: key.name }),
      ...when(begins || isTakenOver, access),
    ];
  });

export const readApprovalRule: Reader<"/q/approval-rule"> = ({ before = {}, after = {} }) =>
  when(isLooserApprovalRule(before, after), { givesControl: true });

export const readApprovals: Reader<"/q/large-acts"> = ({ before = {}, after = {} }) =>
  when(
    Object.values(after).some(({ id, state }) => state === "approved" && before[id]?.state !== state),
    access,
  );

/** Revoking a token gives nothing. */
export const readSource: Reader<"/q/source/"> = (change) =>
  change.after &&
  change.after.kind !== "list" &&
  differs(change, ["title", "paused", "version", ...(change.after.token ? [] : ["token"])])
    ? [{ ...access, source: change.after.name, subject: change.after.name }]
    : [];

/** Whoever runs a sign-in service that is offered can sign in as any administrator. */
export const readProvider: Reader<"/q/provider/"> = (change) =>
  change.after?.offered && differs(change, ["title", "version", "metadataRead"])
    ? [{ givesControl: true, subject: change.after.name }]
    : when(differs(change, ["title", "version", "metadataRead", "offered"]), access);

export const readFactor: Reader<"/q/factor/"> = (change, view) =>
  when(changesFactor(change) && !view.get(keys.user((change.before ?? change.after)!.user))?.closed, access);

/** A personal address prints in its owner's name, so making one for somebody else is like setting a password. */
export const readQueueToken: Reader<"/q/token/"> = ({ before, after }, view, by) =>
  when(!before && after && !isUser(by, view.get(keys.user(after.user))), access);

/** The secret of a copier's panel opens the session of any card. */
export const readCopier: Reader<"/q/copier/"> = ({ before, after }) =>
  when(after?.panel && after.panel.secretHash !== before?.panel?.secretHash, access);

/** A box that joins receives the whole state and the site's keys. */
export const readJoinToken: Reader<"/q/join/"> = ({ before, after }) => when(!before && after, access);

/** For records that say where backups go or whose payments are believed. */
export const readSecretSetup: EffectReader<object> = (change) => when(differs(change, ["version"]), access);

/** Of what a contract learns, only the status that means "paid" can give money. */
export const readContract: Reader<"/q/contract/"> = (change) => {
  const paid = change.after?.statuses?.paid;
  const learnsPaid = paid !== undefined && paid !== change.before?.statuses?.paid;
  return when(learnsPaid || differs(change, ["version", "statuses"]), access);
};

/** Sign-in links lead to the public address, and the networks and the port say who reaches the box. */
export const readEstablishment: Reader<"/q/establishment"> = ({ before, after }, view) => [
  ...when(
    after?.publicAddress !== before?.publicAddress ||
      after?.outsidePrintPort !== before?.outsidePrintPort ||
      JSON.stringify(after?.networks) !== JSON.stringify(before?.networks),
    access,
  ),
  ...when(after?.chargesNothing && !before?.chargesNothing, { unlimited: true }),
  // Whoever may choose every activity may spend the budgets of them all.
  ...when(
    after?.activityGroups?.some((group) => !before?.activityGroups?.includes(group)) &&
      (view.get(keys.activityBudgetCount) ?? 0) > 0,
    { unlimited: true },
  ),
];

export const readBackupPlan: Reader<"/q/nightly-backup"> = ({ before, after }) =>
  when(after && after.version !== before?.version, access);

/** An undo needs the re-authentication that its act needed. */
export const readKeptAct: Reader<"/q/kept-act/"> = ({ after }) =>
  when(after?.needsProof && (after.state === "undone" || after.undoneSteps !== undefined), access);

/** A visitor's voucher for their remaining credit gives nothing. */
export const readVoucher: Reader<"/q/voucher/"> = ({ before, after }, _view, by) =>
  when(!before && after && by.kind === "operator", { given: after?.amount ?? 0 });

/** Leaves out the rows that the box adds on the way, such as regular grants that were due. */
export const readRow: Reader<"/k/row/"> = ({ after: row }, _view, by) => {
  if (!row || !isMoneyRow(row) || row.by.kind !== by.kind) return [];
  // A voucher was judged when its batch was made, however it is booked.
  if (row.voucher !== undefined) return [];
  const [own, other] = row.legs;
  const movement = findMovement(row.kind, other?.account ?? "");
  const nature = movement === undefined ? "gift" : movements[movement].nature;
  const moved = own?.amount ?? 0;
  // An operator, not a printer, decides on a charge that clears suspense or corrects an old row.
  const isChargedLater = row.kind === "charge" && row.corrects !== undefined && row.movedFrom === undefined;
  // Nothing shows that the money of a pay-out that is taken back has returned.
  const mayGive = nature === "gift" || movement === "pay-out";
  return when(nature !== "proven" || isChargedLater, {
    moved,
    given: mayGive ? Math.max(0, moved) : 0,
    ...(row.user === nobody ? { subject: budgetOwnerOf(row.purse)?.name ?? "" } : { user: row.user }),
  });
};
