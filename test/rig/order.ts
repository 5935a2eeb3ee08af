// Checks two ordering rules. First: if one balance change was acknowledged before another was requested, it
// comes first among the account's ledger rows. Second: a box never shows a balance older than one that the
// same box has already acknowledged.
import { isMoneyRow, type Row } from "../../daemon/domain/money/ledger.ts";
import type { SiteFacts } from "./final-state.ts";
import type { BalanceReading, History, Movement } from "./history.ts";

interface OrderedRow {
  readonly n: number;
  readonly amount: number;
  readonly balance: number;
  /** Name of the box that made the row. */
  readonly box: string | undefined;
  /** Time at which the top-up, adjustment or print request behind this ledger row began; −∞ if unknown. */
  readonly beganAt: number;
  readonly movement: Movement | undefined;
}

export function* orderViolations(
  history: History,
  { boxes }: SiteFacts,
  rows: readonly Row[],
): Generator<string> {
  const accounts = accountsOf(history, new Map(boxes.map(({ id, name }) => [id, name])), rows);
  for (const placed of accounts.values()) yield* inOrder(placed);
  for (const [login, looks] of Map.groupBy(history.looks, (look) => look.login)) {
    const placed = accounts.get(login) ?? [];
    const answered = new AnsweredRows(placed);
    for (const look of looks) yield* current(look, placed, answered);
  }
}

/** Returns each user's ledger rows, in the order in which they were booked to the user's account. */
function accountsOf(
  history: History,
  nameOf: ReadonlyMap<string, string>,
  rows: readonly Row[],
): ReadonlyMap<string, readonly OrderedRow[]> {
  const byId = new Map(history.movements.map((movement) => [movement.id, movement]));
  const releasedAt = new Map(history.releases.toReversed().map(({ id, beganAt }) => [id, beganAt]));
  const titles = new Map(
    rows.flatMap((row) => (row.kind === "job" ? [[row.job as string, row.title] as const] : [])),
  );
  const accounts = new Map<string, OrderedRow[]>();
  for (const row of rows) {
    if (!isMoneyRow(row)) continue;
    const leg = row.legs.find(({ n }) => n !== undefined);
    if (leg?.n === undefined) continue;
    const movement = byId.get(row.reason ?? "");
    const placed = accounts.get(row.login) ?? [];
    accounts.set(row.login, placed);
    placed.push({
      n: leg.n,
      amount: leg.amount,
      balance: leg.balance ?? Number.NaN,
      box: nameOf.get(row.box),
      beganAt:
        movement?.beganAt ?? releasedAt.get(titles.get(row.job ?? "") ?? "") ?? Number.NEGATIVE_INFINITY,
      movement,
    });
  }
  for (const placed of accounts.values()) placed.sort((a, b) => a.n - b.n);
  return accounts;
}

function* inOrder(placed: readonly OrderedRow[]): Generator<string> {
  let earliestEnd: Movement | undefined;
  for (const { movement } of placed.toReversed()) {
    if (!movement) continue;
    if (earliestEnd && earliestEnd.endedAt < movement.beganAt)
      yield `${movement.id} began ${formatMs(movement.beganAt - earliestEnd.endedAt)} after ${earliestEnd.id} was answered and should come after it in ${movement.login}'s account; it comes before`;
    // Top-ups and adjustments that a disconnected box accepted reach the ledger only after it reconnects, so
    // they may come late.
    const isLate = movement.reported.length > 0 && movement.reported.every(({ alone }) => alone);
    if (!isLate && movement.endedAt < (earliestEnd?.endedAt ?? Number.POSITIVE_INFINITY))
      earliestEnd = movement;
  }
}

function* current(
  { login, balance, boxes, beganAt, endedAt, alone }: BalanceReading,
  placed: readonly OrderedRow[],
  answered: AnsweredRows,
): Generator<string> {
  if (alone) return;
  const at = boxes[0] ?? "";
  const min = answered.before(at, beganAt);
  const begun = placed.slice(Math.max(0, min - 1)).filter((one) => one.n >= min && one.beganAt <= endedAt);
  const seen = [...(min === 0 ? [0] : []), ...begun.map((one) => one.balance)];
  if (seen.includes(balance) || possibleBalances(at, seen, begun).has(balance)) return;
  yield `${login} was shown ${balance} at ${at}; after row ${min} of the account, answered there before, it should be one of ${seen.slice(-5).join(", ")}`;
}

/**
 * Returns every balance that it would be correct for a box to show. Part of a user's credit can be set aside
 * for one box (its allowance). The box first writes charges and payments on that allowance to its local
 * journal, even while it is connected to the cluster. So its displayed balance includes them before they
 * reach the ledger, where they can end up after rows from other boxes. The test rig cannot see which charges
 * went through the journal, so it allows for that with every charge.
 */
function possibleBalances(
  box: string,
  seen: readonly number[],
  begun: readonly OrderedRow[],
): ReadonlySet<number> {
  const shown = new Set<number>();
  for (const [i, balance] of seen.entries()) {
    const behind = begun.slice(i + begun.length - seen.length + 1);
    let sums = new Set([balance]);
    const isItsOwn = (one: OrderedRow): boolean =>
      one.movement
        ? one.movement.reported.some((answer) => answer.alone && answer.box === box)
        : one.box === box;
    for (const { amount } of behind.filter(isItsOwn))
      sums = new Set([...sums, ...[...sums].map((sum) => sum + amount)]);
    for (const sum of sums) shown.add(sum);
  }
  return shown;
}

/**
 * Maximum time for which a box may still show the old balance after it has confirmed a change (see
 * `daemon/accounting.ts`).
 */
const copyLagsMs = 2_000;

/** Tracks, for one account and each moment, the newest ledger row that each box had acknowledged. */
class AnsweredRows {
  readonly #byBox = new Map<string, { readonly endedAt: number; readonly n: number }[]>();

  constructor(placed: readonly OrderedRow[]) {
    const inTime = placed.toSorted((a, b) => (a.movement?.endedAt ?? 0) - (b.movement?.endedAt ?? 0));
    for (const { n, movement } of inTime) {
      if (!movement) continue;
      const { beganAt, endedAt, reported } = movement;
      for (const box of new Set(
        reported.filter(({ at, alone }) => !alone && at - beganAt < copyLagsMs).map((answer) => answer.box),
      )) {
        const answers = this.#byBox.get(box) ?? [];
        this.#byBox.set(box, answers);
        answers.push({ endedAt, n: Math.max(n, answers.at(-1)?.n ?? 0) });
      }
    }
  }

  /** Returns the number of the newest row that the box acknowledged before `time`, or 0. */
  before(box: string, time: number): number {
    const answers = this.#byBox.get(box) ?? [];
    let from = 0;
    let to = answers.length;
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((answers[middle]?.endedAt ?? 0) < time) from = middle + 1;
      else to = middle;
    }
    return answers[from - 1]?.n ?? 0;
  }
}

const formatMs = (duration: number): string => `${Math.round(duration)} ms`;
