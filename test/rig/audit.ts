// Audits the boxes after all faults have been repaired, comparing them with the recorded requests and the
// printed paper. It computes its own sums instead of trusting the product's. Each violation states what was
// expected and what was found.
import { isMoneyRow, type Leg, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { type BoxFacts, rowsOf, type SiteFacts } from "./final-state.ts";
import type { History, Movement } from "./history.ts";
import { orderViolations } from "./order.ts";
import { printViolations } from "./prints.ts";

/** Narrows the audit for a run that lasts longer than a quota's period, and moves money in other ways too. */
export interface AuditScope {
  /** When the period of the department's quota began. */
  readonly quotaSince?: number;
  /** Selects the money rows that the caller audits itself. This audit still checks that they add up. */
  readonly isAuditedElsewhere?: (row: Row) => boolean;
}

export function* findViolations(
  history: History,
  found: SiteFacts,
  { quotaSince = 0, isAuditedElsewhere = () => false }: AuditScope = {},
): Generator<string> {
  const [first] = found.boxes;
  if (!first) return;
  yield* replicaViolations(found.boxes);
  for (const box of found.boxes) yield* sumViolations(box);
  const rows = rowsOf(first);
  yield* quotaViolations(
    found,
    rows.filter(({ at }) => at >= quotaSince),
  );
  yield* movementViolations(
    history.movements,
    rows.filter((row) => !isAuditedElsewhere(row)),
  );
  yield* orderViolations(history, found, rows);
  yield* printViolations(history, found, rows);
}

/** Checks that the department's quota counts each printed side once, whichever box printed it. */
function* quotaViolations({ boxes }: SiteFacts, rows: readonly Row[]): Generator<string> {
  const printed = rows.reduce((sum, row) => sum + (row.kind === "job" ? row.impressions : 0), 0);
  for (const { name, counted } of boxes)
    if (counted !== undefined && counted !== printed)
      yield `${name}: the quota should have counted ${printed} sides; it counted ${counted}`;
}

/**
 * Checks that all boxes have byte-identical ledgers and the same users and jobs, and that each passes its own
 * verification.
 */
function* replicaViolations([first, ...others]: readonly BoxFacts[]): Generator<string> {
  if (!first) return;
  for (const box of [first, ...others]) {
    const { ok, sentence } = box.verification;
    if (!ok) yield `${box.name}: its own verification should hold; it says: ${sentence}`;
    for (const { login, reserved } of box.credits)
      if (reserved !== 0)
        yield `${box.name}: nothing of ${login} should be reserved once all has ended; ${reserved} is`;
    for (const { title, state } of box.jobs)
      if (state !== "pending-held")
        yield `${box.name}: job ${title} should wait or have ended; it is ${state}`;
  }
  for (const box of others) {
    if (box.dump !== first.dump)
      yield `${box.name}: its books should be those of ${first.name} to the byte; ${firstDifference(first.dump, box.dump)}`;
    if (JSON.stringify(box.credits) !== JSON.stringify(first.credits))
      yield `${box.name}: everybody's credit should be as at ${first.name}; ${JSON.stringify(first.credits)} there, ${JSON.stringify(box.credits)} here`;
    if (JSON.stringify(box.jobs) !== JSON.stringify(first.jobs))
      yield `${box.name}: the waiting jobs should be those of ${first.name}`;
  }
}

function firstDifference(a: string, b: string): string {
  const left = a.split("\n");
  const right = b.split("\n");
  const at = left.findIndex((line, i) => line !== right[i]);
  const row = at < 0 ? left.length : at;
  return `${left.length} and ${right.length} rows, row ${row + 1} is ${left[row] ?? "missing"} there and ${right[row] ?? "missing"} here`;
}

/**
 * Checks that the amounts in each ledger row sum to zero per currency. Also checks that each account's rows
 * are numbered consecutively, with correct running balances that are never negative.
 */
function* sumViolations(box: BoxFacts): Generator<string> {
  const places = new Map<string, { n: number; balance: number; login: string }>();
  const ids = new Set<string>();
  for (const row of rowsOf(box)) {
    if (ids.has(row.id))
      yield `${box.name}: row ${row.id} should stand in the books once; it stands there again`;
    ids.add(row.id);
    if (!isMoneyRow(row)) continue;
    yield* balanced(box, row);
    for (const leg of row.legs) {
      if (leg.n === undefined) continue;
      const before = places.get(leg.account) ?? { n: 0, balance: 0, login: row.login };
      yield* follows(box, row, leg, before);
      places.set(leg.account, { n: leg.n, balance: leg.balance ?? Number.NaN, login: row.login });
    }
  }
  const balances = new Map([...places.values()].map(({ login, balance }) => [login, balance]));
  for (const { login, balance } of box.credits) {
    const rows = balances.get(login) ?? 0;
    if (balance !== rows)
      yield `${box.name}: ${login} should stand at the sum of their rows, ${rows}; shown is ${balance}`;
  }
}

function* balanced(box: BoxFacts, row: MoneyRow): Generator<string> {
  const totals = new Map<string, number>();
  for (const { currency, amount } of row.legs) totals.set(currency, (totals.get(currency) ?? 0) + amount);
  for (const [currency, total] of totals)
    if (total !== 0) yield `${box.name}: row ${row.id} should sum to 0 in ${currency}; it sums to ${total}`;
}

function* follows(
  box: BoxFacts,
  row: MoneyRow,
  leg: Leg,
  before: { readonly n: number; readonly balance: number },
): Generator<string> {
  const where = `${box.name}: row ${row.id} of ${row.login}`;
  if (leg.n !== before.n + 1) yield `${where} should have number ${before.n + 1}; it has ${leg.n}`;
  const balance = before.balance + leg.amount;
  if (leg.balance !== balance) yield `${where} should leave ${balance}; it says ${leg.balance}`;
  if ((leg.balance ?? 0) < 0) yield `${where} should leave nothing below 0; it leaves ${leg.balance}`;
}

/**
 * Result of comparing the ledger with the manual money movements (such as top-ups) that the boxes
 * acknowledged.
 */
export interface MoneyAudit {
  readonly acknowledged: number;
  readonly lost: number;
  readonly twice: number;
}

export function auditMovements({ movements }: History, { boxes: [first] }: SiteFacts): MoneyAudit {
  const byReason = reasonsIn(first ? rowsOf(first) : []);
  const times = movements
    .filter(({ outcome }) => outcome === "done")
    .map(({ id }) => byReason.get(id)?.length ?? 0);
  return {
    acknowledged: times.length,
    lost: times.filter((n) => n === 0).length,
    twice: times.filter((n) => n > 1).length,
  };
}

function reasonsIn(rows: readonly Row[]): Map<string, MoneyRow[]> {
  const byReason = new Map<string, MoneyRow[]>();
  for (const row of rows.filter(isMoneyRow)) {
    if (row.reason === undefined) continue;
    byReason.set(row.reason, [...(byReason.get(row.reason) ?? []), row]);
  }
  return byReason;
}

/**
 * Checks manual balance changes, such as top-ups, against the ledger. A change that a box acknowledged must
 * appear exactly once, and as the box reported it. A refused change must not appear. A change with an unknown
 * outcome must not appear more than once.
 */
function* movementViolations(movements: readonly Movement[], rows: readonly Row[]): Generator<string> {
  const byReason = reasonsIn(rows);
  for (const movement of movements) {
    const { id, kind, login, amount, outcome, reported } = movement;
    const found = byReason.get(id) ?? [];
    byReason.delete(id);
    const expected = { done: "once", refused: "never", unknown: "at most once" }[outcome];
    const isRight = { done: found.length === 1, refused: found.length === 0, unknown: found.length <= 1 }[
      outcome
    ];
    const what = `${id} (${kind} of ${amount} for ${login}, ${outcome}, asked at ${movement.boxes.join(", ")})`;
    if (!isRight)
      yield `${what} should stand in the books ${expected}; it stands there ${found.length} times`;
    const [row] = found;
    const leg = row?.legs.find(({ n }) => n !== undefined);
    if (!row || !leg) continue;
    if (row.kind !== kind || row.login !== login || leg.amount !== amount)
      yield `${what} should stand there as asked; it is a ${row.kind} of ${leg.amount} for ${row.login}`;
    for (const { box, balance, alone } of reported)
      if (!alone && balance !== leg.balance)
        yield `${what} should have been told to leave ${leg.balance}; ${box} told ${balance}`;
  }
  for (const [reason, [row]] of byReason)
    yield `row ${row?.id} (${reason}) should be something that was asked for; it was not`;
}
