// Decides for each amount in a list of people whether it is due, booked already, or refused. Payments and gifts
// are booked once for each list, and opening balances once for each person and product.
import type { Accounting } from "../../accounting.ts";
import { ErasedPeople } from "../../books/erased-people.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import { maxMovementAmount } from "../../domain/money/movement.ts";
import { sumBy } from "../../domain/sum.ts";
import { inTurns } from "../../runtime/event-loop.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import {
  type BookedCredit,
  type BookedEntry,
  type BookedList,
  type Booking,
  computeFileKey,
  entryKeyOf,
  findBookedList,
  findCurrentBooking,
} from "./booked-lists.ts";
import { type CreditChoice, canBook, isBookedPerList } from "./credit-choice.ts";
import { type CreditSums, completeSums } from "./credit-sums.ts";
import { creditProducts } from "./import-fields.ts";
import type { ListedAmount } from "./listed-amounts.ts";
import type { ImportPlan, RefusedRow, RowProblem } from "./user-import-plan.ts";

export interface CreditPlanDeps extends BookedCredit {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
}

export interface CreditSource extends CreditChoice {
  /** The print-management product that exported the list. */
  readonly from: string;
}

export interface CreditRow {
  readonly row: number;
  readonly login: string;
  readonly amount: number;
  /** Undefined for somebody who has no account yet. */
  readonly user: UserId | undefined;
}

type BookedRow = CreditRow & Pick<Booking, "at">;

export interface CreditPlan {
  readonly sums: CreditSums;
  readonly due: readonly CreditRow[];
  readonly already: readonly BookedRow[];
  readonly overlap: BookedList["overlap"];
  /** The people whose balances are added up. */
  readonly logins: readonly string[];
  readonly commandIdOf: (user: UserId, amount: number) => CommandId;
}

/** Plans the credit, and returns the plan of the people with every row named whose amount is left out. */
export async function planCredit(
  deps: CreditPlanDeps,
  { plan, amounts }: { readonly plan: ImportPlan; readonly amounts: readonly ListedAmount[] },
  source: CreditSource,
): Promise<{ readonly plan: ImportPlan; readonly credit: CreditPlan }> {
  await deps.caughtUp();
  const { rows, refused } = await sortAmounts(deps, plan, amounts, source);
  const list = await findBookedList(deps, computeFileKey(deps.secrets.mac, amounts, source.again), {
    keys: new Set(rows.flatMap(({ user, amount }) => (user ? entryKeyOf(user, amount) : []))),
    isOpen: (id) => isOpenAccount(deps, id),
  });
  const earlier = new Map([
    ...(source.again === undefined ? await matchOpeningBalances(deps, rows) : []),
    ...(await matchEntries(deps, rows, list)),
  ]);
  const isPerList = isBookedPerList(source);
  const due: CreditRow[] = [];
  const already: BookedRow[] = [];
  for await (const each of inTurns(rows)) {
    const { row, login: what, amount } = each;
    const booking = earlier.get(row) ?? (isPerList ? undefined : findOpening(deps, each, source.from));
    if (!booking) due.push(each);
    else if (booking.amount === amount) already.push({ ...each, at: booking.at });
    else refused.set(row, { row, why: "other-opening", what });
  }
  // A list that is sent again does not bring back somebody who has been closed or erased since.
  const staying = new Set(due.map(({ login }) => login));
  const gone = already.filter(({ user, login }) => !user && !staying.has(login));
  for (const { row, login } of gone) refused.set(row, { row, why: "credit-account-gone", what: login });
  const goneLogins = new Set(gone.map(({ login }) => login));
  const logins = rows.map(({ login }) => login);
  const sums = completeSums({
    listed: sumBy(amounts, ({ amount = 0 }) => amount),
    unreadable: amounts.filter(({ amount }) => amount === undefined).length,
    booked: sumBy(due, ({ amount }) => amount),
    already: sumBy(already, ({ amount }) => amount),
    before: await sumBalances(deps, logins),
  });
  const commandIdOf = (user: UserId, amount: number): CommandId => {
    const prefix = isPerList
      ? `${list.prefix}.${entryKeyOf(user, amount)}`
      : openingPrefix(source.from, user);
    return findCurrentBooking(deps, prefix).id;
  };
  return {
    plan: {
      ...plan,
      added: plan.added.filter(({ login }) => !goneLogins.has(login)),
      refused: [...refused.values()].sort((a, b) => a.row - b.row),
    },
    credit: { sums, due, already, logins, commandIdOf, overlap: list.overlap },
  };
}

/** Adds up the balances of people, each of whom counts once. */
export async function sumBalances(
  { accounting }: Pick<CreditPlanDeps, "accounting">,
  logins: readonly string[],
): Promise<number> {
  const counted = new Set<UserId>();
  let sum = 0;
  for await (const login of inTurns(logins)) {
    const user = accounting.query({ name: "user-by-login", login })?.id;
    if (!user || counted.has(user)) continue;
    counted.add(user);
    sum += accounting.query({ name: "user-credit", user })?.balance ?? 0;
  }
  return sum;
}

/**
 * Sorts the amounts into those that can be booked and those that cannot. One person may have several payments or
 * gifts, but not two equal ones: exports repeat a person's row, for example for each parent.
 */
async function sortAmounts(
  { accounting }: CreditPlanDeps,
  plan: ImportPlan,
  amounts: readonly ListedAmount[],
  source: CreditSource,
): Promise<{ readonly rows: readonly CreditRow[]; readonly refused: Map<number, RefusedRow> }> {
  const accepted = [...plan.added, ...plan.changed.map(({ to }) => to), ...plan.same];
  const people = new Map(accepted.map((person) => [person.row, person]));
  const refused = new Map(plan.refused.map((problem) => [problem.row, problem]));
  const isPerList = isBookedPerList(source);
  const rows = new Map<string, CreditRow>();
  for await (const { row, amount, repeats = row } of inTurns(amounts)) {
    const person = people.get(isPerList ? repeats : row);
    if (!person) continue;
    const { login, isOff } = person;
    const refuseRow = (why: RowProblem, what = login): void => void refused.set(row, { row, why, what });
    if (isOff) refuseRow("credit-of-leaver");
    if (isOff || amount === undefined) continue;
    const user = accounting.query({ name: "user-by-login", login })?.id;
    const key = entryKeyOf(user ?? login, isPerList ? amount : 0);
    const twin = rows.get(key);
    if (twin) refuseRow(isPerList ? "same-amount" : "same-person", String(twin.row));
    else if (!canBook({ origin: source.creditAs }, amount)) refuseRow("debt-not-carried");
    else if (Math.abs(amount) > maxMovementAmount) refuseRow("credit-too-large");
    else {
      if (repeats !== row) refused.delete(row);
      rows.set(key, { row, login, amount, user });
    }
  }
  return { rows: [...rows.values()], refused };
}

/** An account beyond the reach of a site's administrator counts as open, although they cannot see it. */
function isOpenAccount({ accounting }: CreditPlanDeps, id: UserId): boolean {
  const user = accounting.query({ name: "user", id });
  return user ? !user.closed : !accounting.query({ name: "is-in-scope", user: id });
}

/**
 * Finds the rows that a list has booked. A row may lead to another account than it did then, because its person was
 * erased or renamed, or a namesake was chosen. It is then matched with a booking of its amount that no row claims.
 * Unless the very same file was sent before, that booking's account must have had the row's login.
 */
async function matchEntries(
  { accounting, findBooking }: CreditPlanDeps,
  rows: readonly CreditRow[],
  { entries, isRepeat }: BookedList,
): Promise<ReadonlyMap<number, Booking>> {
  const unclaimed = new Map(entries.map((entry) => [entryKeyOf(entry.user, entry.amount), entry]));
  const found = new Map<number, Booking>();
  const claim = (row: number, entry: BookedEntry | undefined): void => {
    const booking = entry && findBooking(entry.id);
    if (!booking) return;
    found.set(row, booking);
    unclaimed.delete(entryKeyOf(entry.user, entry.amount));
  };
  for await (const { row, user, amount } of inTurns(rows))
    claim(row, user && unclaimed.get(entryKeyOf(user, amount)));
  const listUnclaimed = (): BookedEntry[] =>
    [...unclaimed.values()].filter(({ user }) => accounting.query({ name: "is-in-scope", user }));
  const takeByLogin = indexByFormerLogin(accounting, listUnclaimed());
  for await (const each of inTurns(rows)) if (!found.has(each.row)) claim(each.row, takeByLogin(each));
  if (!isRepeat) return found;
  const byAmount = Map.groupBy(listUnclaimed(), ({ amount }) => amount);
  // People without an account come first, because the removed are among them.
  for await (const { row, amount } of inTurns([...rows.filter(({ user }) => !user), ...rows]))
    if (!found.has(row)) claim(row, byAmount.get(amount)?.pop());
  return found;
}

/** Returns a function that takes an entry of a row's amount, if a closed or erased account had the row's login. */
function indexByFormerLogin(
  accounting: CreditPlanDeps["accounting"],
  entries: readonly BookedEntry[],
): (row: CreditRow) => BookedEntry | undefined {
  const users = new Set(entries.map(({ user }) => user));
  const erasures = accounting.query({ name: "erasures" }).filter(({ user }) => users.has(user));
  const erased = new ErasedPeople(erasures.map((each) => ({ ...each, marks: { ...each.marks, since: 0 } })));
  // The login of an erased account is empty.
  const byLogin = Map.groupBy(entries, ({ user: id, amount }) =>
    entryKeyOf(accounting.query({ name: "user", id })?.login ?? "", amount),
  );
  return ({ login, amount }) =>
    byLogin.get(entryKeyOf(login, amount))?.pop() ??
    (erased.isLogin(login, 0) ? byLogin.get(entryKeyOf("", amount))?.pop() : undefined);
}

/**
 * Recognises a list of opening balances that is sent again as payments, or as another product's: most of its
 * people have an opening balance, and each of those equals the listed amount.
 *
 * Earlier releases booked payments and gifts as opening balances too, and skipped whoever had one. Different
 * balances therefore do not count if most of the equal ones are payments or gifts that were booked after them.
 */
async function matchOpeningBalances(
  deps: CreditPlanDeps,
  rows: readonly CreditRow[],
): Promise<ReadonlyMap<number, Booking>> {
  const found = new Map<number, Booking>();
  let skipped = 0;
  let lastSkippedAt = 0;
  for await (const each of inTurns(rows)) {
    const openings = creditProducts.flatMap((from) => findOpening(deps, each, from) ?? []);
    const equal = openings.find(({ amount }) => amount === each.amount);
    if (equal) found.set(each.row, equal);
    else if (openings.length > 0) {
      skipped++;
      lastSkippedAt = Math.max(lastSkippedAt, ...openings.map(({ at }) => at));
    }
  }
  const repeated = [...found.values()].filter(
    ({ at, isNewMoney }) => skipped === 0 || (isNewMoney && at > lastSkippedAt),
  );
  return 2 * repeated.length > rows.length - skipped ? found : new Map();
}

const openingPrefix = (from: string, user: UserId): string => `opening.${from}.${user}`;

/** Finds a person's opening balance. That of a closed account with their login counts only if it is equal. */
function findOpening(deps: CreditPlanDeps, row: CreditRow, from: string): Booking | undefined {
  const findFor = (user: UserId): Booking | undefined =>
    findCurrentBooking(deps, openingPrefix(from, user)).booking;
  if (row.user) return findFor(row.user);
  return deps.accounting
    .query({ name: "closed-users", login: row.login })
    .map(({ id }) => findFor(id))
    .find((booking) => booking?.amount === row.amount);
}
