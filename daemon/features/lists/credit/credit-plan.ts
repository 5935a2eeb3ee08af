// Decides for each amount in a list of people whether it is due, booked already, or refused. Payments and gifts
// are booked once for each list, and opening balances once for each person and product.
import type { Accounting } from "#accounting.ts";
import { ErasedPeople } from "#books/personal-data/erased-people.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { maxMovementAmount } from "#domain/money/movement.ts";
import { listOwnIds, type User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { flatMapInTurns, inTurns } from "#runtime/event-loop.ts";
import { normalizeHeader } from "#runtime/sheets/cells.ts";
import type { ListPlan } from "../list-plan.ts";
import { ownHeads } from "../reading/export-layouts.ts";
import { creditProducts } from "../reading/import-fields.ts";
import type { ImportPlan, RefusedRow, RowProblem } from "../user-import-plan.ts";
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
import { type CreditSums, completeSums, isRunningTotal, sumListed } from "./credit-sums.ts";
import type { ListedAmount } from "./listed-amounts.ts";
import { readNamedList, toListPrefix } from "./named-lists.ts";
import { findSimilarList } from "./similar-lists.ts";

export interface CreditPlanDeps extends BookedCredit {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
  readonly clock: Pick<Clock, "now">;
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
  /** What a named list has booked for the person so far. `amount` is then the difference. */
  readonly before?: number;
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

/** How the amounts of a list compare with what the ledger has. */
interface Comparison extends Pick<CreditPlan, "due" | "already" | "commandIdOf"> {
  readonly booked: number;
  readonly overlap?: BookedList["overlap"];
}

interface SortedAmounts {
  readonly amounts: readonly ListedAmount[];
  readonly rows: readonly CreditRow[];
  /** The comparison adds to these. */
  readonly refused: RefusedRow[];
}

/** Plans the credit, and returns the plan of the people with every row named whose amount is left out. */
export async function planCredit(
  deps: CreditPlanDeps,
  { plan, amounts, columns }: Pick<ListPlan, "plan" | "amounts" | "columns">,
  source: CreditSource,
): Promise<{ readonly plan: ImportPlan; readonly credit: CreditPlan } | Refusal> {
  // A corrected list without a column of amounts would read as 0 for everybody, and take all payments back.
  if (!columns.some(({ field }) => field === "credit")) return badInput("file", "list-no-amounts");
  if (isOwnExport(deps, columns)) return badInput("file", "list-own-export");
  await deps.caughtUp();
  const sorted = { amounts, ...(await sortAmounts(deps, plan, amounts, source)) };
  const compared = await (source.name ? compareByName : compareByContent)(deps, sorted, source);
  if (isRefusal(compared)) return compared;
  const { due, already, booked, commandIdOf, overlap } = await withoutRepeat(deps, sorted, source, compared);
  const { rows, refused } = sorted;
  // A list that is sent again does not bring back somebody who has been closed or erased since.
  const staying = new Set(due.map(({ login }) => login));
  const gone = already.filter(({ user, login }) => !user && !staying.has(login));
  for (const { row, login } of gone) refused.push({ row, why: "credit-account-gone", what: login });
  const notAdded = new Set(
    refused.flatMap(({ why, what }) =>
      why === "credit-account-gone" || why === "credit-similar-list" ? what : [],
    ),
  );
  const logins = [...rows, ...due].map(({ login }) => login);
  const sums = completeSums({
    ...sumListed(
      amounts.map(({ amount }) => amount),
      sorted.runningTotals,
    ),
    booked: totalAmount(due),
    already: booked,
    before: await sumBalances(deps, logins),
  });
  return {
    plan: {
      ...plan,
      added: plan.added.filter(({ login }) => !notAdded.has(login)),
      refused: refused.sort((a, b) => a.row - b.row),
    },
    credit: { sums, due, already, logins, commandIdOf, overlap },
  };
}

/** Whether a list was exported by this very site, whose people have its balances already. */
const isOwnExport = ({ accounting }: CreditPlanDeps, columns: ListPlan["columns"]): boolean =>
  columns.some(
    ({ head, example }) =>
      normalizeHeader(head) === normalizeHeader(ownHeads.id) &&
      isUserId(example) &&
      accounting.query({ name: "user", id: example }) !== undefined,
  );

const isUserId = (cell: string): cell is UserId => /^[\w-]{1,64}$/.test(cell);

/**
 * Lists the rows that would open an account for a payment or a gift, since their login or name may be mistyped. A
 * list that names mostly new people is there to add them.
 */
export function listUnknownPayees({ added, changed, same }: ImportPlan, { due }: CreditPlan): RefusedRow[] {
  const addsPeople = added.length > changed.length + same.length + 1;
  const payees = new Set(due.map(({ login }) => login));
  return added
    .filter(({ login, name }) => payees.has(login) && !(addsPeople && name))
    .map(({ row, login }) => ({ row, why: "credit-no-account", what: login }));
}

/**
 * Books nothing of a list that seems new but mostly repeats another, unless the operator says that it is booked
 * `again`. A row that differs is named, since only they know whether it corrects the other list or adds to it.
 */
async function withoutRepeat(
  deps: CreditPlanDeps,
  { amounts, rows, refused }: SortedAmounts,
  source: CreditSource,
  compared: Comparison,
): Promise<Comparison> {
  if (!isBookedPerList(source) || source.again !== undefined || compared.booked !== 0) return compared;
  const key = computeFileKey(deps.secrets.mac, amounts);
  const similar = await findSimilarList(deps, {
    key,
    rows,
    isGift: source.creditAs === "offered",
    now: deps.clock.now(),
  });
  if (!similar) return compared;
  const already = rows.filter(similar.hasRow).map((row) => ({ ...row, at: similar.at }));
  for (const each of rows)
    if (!similar.hasRow(each)) refused.push({ row: each.row, why: "credit-similar-list", what: each.login });
  return { ...compared, due: [], already, booked: totalAmount(already), overlap: already.length };
}

/** Each person is due the sum of their rows, less what the name has booked for them. */
async function compareByName(
  deps: CreditPlanDeps,
  { amounts, rows, refused }: SortedAmounts,
  { name = "", creditAs }: CreditSource,
): Promise<Comparison | Refusal> {
  const { accounting } = deps;
  const prefix = toListPrefix(deps.secrets.mac, name);
  const list = await readNamedList(deps, prefix);
  const entries: (BookedEntry & Booking & { readonly account: User })[] = [];
  const owners = await groupByKeptAccount(deps, list.keys(), rows);
  for await (const [user, ids] of inTurns(owners)) {
    const bookings = ids.flatMap((id) => list.get(id) ?? []);
    const account = accounting.query({ name: "user", id: user });
    const [amount, last] = [totalAmount(bookings), bookings.findLast((each) => each.amount > 0)];
    if (!account || !last || amount === 0) continue;
    if (Boolean(last.grant) !== (creditAs === "offered")) return badInput("name", "list-other-kind");
    entries.push({ ...last, id: prefix as CommandId, user, amount, account });
  }
  const unclaimed = new Map(entries.map((entry) => [entry.user, entry]));
  const people = [...Map.groupBy(rows, ({ user, login }) => user ?? login).values()];
  const claimed = new Set(rows.map(({ user }) => user));
  const absent = entries.filter(({ user }) => !claimed.has(user));
  const takeByLogin = indexByFormerLogin(accounting, absent, () => 0);
  const due: CreditRow[] = [];
  const already: BookedRow[] = [];
  for await (const own of inTurns(people)) {
    const first = own[0] as CreditRow;
    const former = owners.has(first.user as UserId) ? undefined : takeByLogin(first)?.user;
    const entry = unclaimed.get((former ?? first.user) as UserId);
    const amount = totalAmount(own) - (entry?.amount ?? 0);
    if (entry) unclaimed.delete(entry.user);
    if (entry && (former || amount === 0))
      already.push({ ...first, user: former ? undefined : entry.user, amount: entry.amount, at: entry.at });
    else due.push({ ...first, amount, ...defined({ before: entry?.amount }) });
  }
  // A leaver's row is skipped, but their payment is still in the list.
  const leaverRows = refused.flatMap(({ row, why }) => (why === "formerly-closed" ? row : []));
  for (const { user, amount, account } of unclaimed.values())
    if (!account.erasedAt && !(account.closed && leaverRows.length > 0))
      due.push({ row: 0, login: account.login, user, amount: -amount, before: amount });
  // A refused row may be the payment that seems to be gone: its person's, or anybody's if it names nobody.
  const accepted = new Set([...rows.map(({ row }) => row), ...leaverRows]);
  const doubted = new Set(
    amounts.flatMap(({ row, person: login }) =>
      accepted.has(row) ? [] : [accounting.query({ name: "user-by-login", login })?.id],
    ),
  );
  const { kept = [], sure = [] } = Object.groupBy(due, ({ user, amount }) =>
    amount < 0 && (doubted.has(user) || doubted.has(undefined)) ? "kept" : "sure",
  );
  for (const { row, login } of kept) refused.push({ row, why: "credit-kept", what: login });
  const commandIdOf = (user: UserId) => `${prefix}${user}.${(list.get(user)?.length ?? 0) + 1}` as CommandId;
  const erased = [...unclaimed.values()].filter(({ account }) => account.erasedAt);
  const split = sure.flatMap((row) => splitTakeBack(row, owners.get(row.user as UserId) ?? [], list));
  return { due: split, already, booked: totalAmount(entries) - totalAmount(erased), commandIdOf };
}

/** A joined account counts under the one that stayed, unless a row has its login and leads elsewhere. */
async function groupByKeptAccount(
  { accounting }: CreditPlanDeps,
  ids: Iterable<UserId>,
  rows: readonly CreditRow[],
): Promise<ReadonlyMap<UserId, readonly UserId[]>> {
  const byLogin = new Map(rows.map((row) => [row.login, row]));
  const groups = new Map<UserId, readonly UserId[]>();
  for await (const id of inTurns([...ids])) {
    const { login = "", joinedTo = id } = accounting.query({ name: "user", id }) ?? {};
    const row = byLogin.get(login);
    const kept = row && row.user !== joinedTo ? id : joinedTo;
    groups.set(kept, [...(groups.get(kept) ?? []), id]);
  }
  return groups;
}

/** Money is taken back from the bookings that gave it, and some of those may be a joined account's. */
function splitTakeBack(
  row: CreditRow,
  ids: readonly UserId[],
  list: ReadonlyMap<UserId, readonly Booking[]>,
): CreditRow[] {
  if (row.amount >= 0 || ids.every((id) => id === row.user)) return [row];
  let left = -row.amount;
  return ids.flatMap((user) => {
    const before = totalAmount(list.get(user) ?? []);
    const taken = Math.min(left, before);
    left -= taken;
    return taken > 0 ? [{ ...row, user, amount: -taken, before }] : [];
  });
}

/** Lists the ids under which a row's person may have been booked. */
const listIdsOf = ({ accounting }: CreditPlanDeps, { user: id }: CreditRow): UserId[] =>
  id ? listOwnIds(accounting.query({ name: "user", id }) ?? { id }) : [];

const listEntryKeys = (deps: CreditPlanDeps, row: CreditRow): string[] =>
  listIdsOf(deps, row).map((id) => entryKeyOf(id, row.amount));

/** A list without a name is recognised by its people and amounts. */
async function compareByContent(
  deps: CreditPlanDeps,
  { amounts, rows, refused }: SortedAmounts,
  source: CreditSource,
): Promise<Comparison> {
  const list = await findBookedList(deps, computeFileKey(deps.secrets.mac, amounts, source.again), {
    keys: new Set(await flatMapInTurns(rows, (row) => listEntryKeys(deps, row))),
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
    else refused.push({ row, why: "other-opening", what });
  }
  const commandIdOf = (user: UserId, amount: number): CommandId => {
    const prefix = isPerList
      ? `${list.prefix}.${entryKeyOf(user, amount)}`
      : openingPrefix(source.from, user);
    return findCurrentBooking(deps, prefix).id;
  };
  return { due, already, booked: totalAmount(already), commandIdOf, overlap: list.overlap };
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
 * gifts, but not two equal ones: exports repeat a person's row, for example for each parent. In a named list
 * they count if another cell differs, such as the date.
 */
async function sortAmounts(
  { accounting }: CreditPlanDeps,
  plan: ImportPlan,
  amounts: readonly ListedAmount[],
  source: CreditSource,
): Promise<{
  readonly rows: readonly CreditRow[];
  readonly refused: RefusedRow[];
  readonly runningTotals: number;
}> {
  const accepted = [...plan.added, ...plan.changed.map(({ to }) => to), ...plan.same];
  const people = new Map(accepted.map((person) => [person.row, person]));
  const refused = new Map(plan.refused.map((problem) => [problem.row, problem]));
  const isPerList = isBookedPerList(source);
  const rows = new Map<string, CreditRow>();
  // Quoin's own export has real balances only, never another product's running totals.
  const skipsTotals = !isPerList && source.from !== "quoin";
  let runningTotals = 0;
  for await (const { row, amount, cells, repeats = row } of inTurns(amounts)) {
    const person = people.get(isPerList ? repeats : row);
    if (!person) continue;
    const { login, isOff } = person;
    const refuseRow = (why: RowProblem, what = login): void => void refused.set(row, { row, why, what });
    if (isOff) refuseRow("credit-of-leaver");
    if (isOff || amount === undefined) continue;
    const account = accounting.query({ name: "user-by-login", login });
    const user = account?.id;
    const limited = person.limited ?? account?.limited ?? true;
    const key = entryKeyOf(user ?? login, isPerList ? amount : 0) + (source.name ? cells.join() : "");
    const twin = rows.get(key);
    if (twin) refuseRow(isPerList ? "same-amount" : "same-person", String(twin.row));
    else if (!canBook({ origin: source.creditAs }, amount)) refuseRow("debt-not-carried");
    else if (skipsTotals && isRunningTotal(amount, limited)) runningTotals += amount;
    else if (Math.abs(amount) > maxMovementAmount) refuseRow("credit-too-large");
    else {
      if (repeats !== row) refused.delete(row);
      rows.set(key, { row, login, amount, user });
    }
  }
  return { rows: [...rows.values()], refused: [...refused.values()], runningTotals };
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
  deps: CreditPlanDeps,
  rows: readonly CreditRow[],
  { entries, isRepeat }: BookedList,
): Promise<ReadonlyMap<number, Booking>> {
  const { accounting, findBooking } = deps;
  const unclaimed = new Map(entries.map((entry) => [entryKeyOf(entry.user, entry.amount), entry]));
  const found = new Map<number, Booking>();
  const claim = (row: number, entry: BookedEntry | undefined): void => {
    const booking = entry && findBooking(entry.id);
    if (!booking) return;
    found.set(row, booking);
    unclaimed.delete(entryKeyOf(entry.user, entry.amount));
  };
  for await (const each of inTurns(rows))
    claim(each.row, listEntryKeys(deps, each).flatMap((key) => unclaimed.get(key) ?? [])[0]);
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

/** Returns a function that takes an entry whose account had a row's login, and whose amount has the same key. */
function indexByFormerLogin(
  accounting: CreditPlanDeps["accounting"],
  entries: readonly BookedEntry[],
  keyOf = (amount: number): number => amount,
): (row: CreditRow) => BookedEntry | undefined {
  const users = new Set(entries.map(({ user }) => user));
  const erasures = accounting.query({ name: "erasures" }).filter(({ user }) => users.has(user));
  const erased = new ErasedPeople(erasures.map((each) => ({ ...each, marks: { ...each.marks, since: 0 } })));
  // The login of an erased account is empty.
  const byLogin = Map.groupBy(entries, ({ user: id, amount }) =>
    entryKeyOf(accounting.query({ name: "user", id })?.login ?? "", keyOf(amount)),
  );
  return ({ login, amount }) =>
    byLogin.get(entryKeyOf(login, keyOf(amount)))?.pop() ??
    (erased.isLogin(login, 0) ? byLogin.get(entryKeyOf("", keyOf(amount)))?.pop() : undefined);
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
  const own = listIdsOf(deps, row).flatMap((id) => findFor(id) ?? []);
  if (row.user) return own.find(({ amount }) => amount === row.amount) ?? own[0];
  return deps.accounting
    .query({ name: "closed-users", login: row.login })
    .map(({ id }) => findFor(id))
    .find((booking) => booking?.amount === row.amount);
}
