// Corrects an earlier count of a till, from what the ledger says of it.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { RowId, TillName } from "#domain/ids.ts";
import type { TillRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { type Amounts, areAmountsZero, payForms, type TillState } from "#domain/money/till.ts";
import { planRecount, readCount, usualLeftOf } from "#domain/money/till-recount.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";

export interface RightCount {
  /** The row of the count that was wrong. */
  readonly corrects: RowId;
  readonly counted: Amounts;
  readonly left: Money | undefined;
  readonly reason: string;
}

const rowsPerRead = 500;

/** Books nothing if the count already has these amounts, so that a repeated request is harmless. */
export async function correctCount(
  core: Core,
  till: TillName,
  { corrects, counted, left: saidLeft, reason }: RightCount,
  by: Actor,
): Promise<TillState | Refusal> {
  const { state, till: place } = core.accounting.query({ name: "till", till }) ?? {};
  if (!state) return notFound("till", till);
  await core.catchUp();
  const rows = await readRowsSince(core, till, corrects);
  const count = rows.find(({ id }) => id === corrects);
  // The ledger does not say what stayed in the drawer of a till's former box.
  if (count?.till.act !== "counted" || count.box !== place?.box) return badInput("corrects", "no-count");
  const booked = readCount(count, rows, core.books.tillHeldBefore(till, corrects));
  const left = saidLeft ?? usualLeftOf(booked, counted);
  if (left < 0 || payForms.some((form) => counted[form] < 0))
    return badInput("counted", "too-small", { n: 0 });
  if (left > counted.cash) return badInput("left", "most-money", { total: counted.cash });
  const recount = planRecount(booked, { counted, left }, rows.slice(rows.indexOf(count) + 1));
  if (areAmountsZero(recount.counted) && recount.left === 0) return state;
  const command = { by, till, count: count.till.line, lines: state.lines, recount, reason };
  return core.accounting.execute({ name: "correct-till-count", ...command });
}

/** Reads a till's lines without a payer, oldest first. They begin no later than the session of the row `count`. */
async function readRowsSince({ books }: Core, till: TillName, count: RowId): Promise<TillRow[]> {
  const rows: TillRow[] = [];
  let first = 0;
  for (let before: RowId | undefined; ; await yieldToEventLoop()) {
    const page = books.tillRows(till, { closings: false, limit: rowsPerRead, ...defined({ before }) });
    rows.push(...page.filter((row) => row.kind === "till"));
    first = page.find(({ id }) => id === count)?.till?.session?.first ?? first;
    const last = page.at(-1);
    if (page.length < rowsPerRead || (last?.till?.line ?? 0) <= first) return rows.reverse();
    before = last?.id;
  }
}
