// Undoes what an operator booked on an account by mistake, so that it leaves the takings and the VAT too.

import { listStoredActionIds } from "#books/personal-data/personal-fields.ts";
import type { Core } from "#core.ts";
import { type Actor, callerNameOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  type RowId,
  requestCommandId,
  rowId,
  takeBackCommandId,
  type UserId,
  undoIdOf,
  userAccount,
} from "#domain/ids.ts";
import { isMoneyRow, type MoneyRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { canTakeBack, findUndoneRows, isCorrectedSince, mirrorRow } from "#domain/money/take-back.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { type ActRequest, applyToEach } from "#http/bulk-actions.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { TopUpReversal } from "./routes/top-ups.ts";

/** Takes back what the caller's own request with this idempotency key booked for the users, or one row. */
export async function takeBackTopUps(
  core: Core,
  { key, row, users, reason }: TopUpReversal,
  { by, language }: Omit<ActRequest, "id">,
): Promise<(BulkResultView & { spent?: number }) | Refusal> {
  const { accounting } = core;
  const nameOf = (id: UserId): string => accounting.query({ name: "user", id })?.name ?? id;
  if (row !== undefined) {
    const [user, ...others] = users as UserId[];
    if (user === undefined || others.length > 0) return notFound("receipt", row);
    const outcome = await takeBackRow(core, { by, user, reason }, row as RowId);
    // A refusal is the whole answer, so that the request can wait for a password or a second administrator.
    return isRefusal(outcome) ? outcome : { done: [user], failed: [], ...defined({ spent: outcome.spent }) };
  }
  if (key === undefined) return badInput("key", "key");
  const request = requestCommandId(callerNameOf(by), key);
  let spent = 0;
  const takeBack = async (user: UserId, payment: CommandId): Promise<Refusal | undefined> => {
    const reversal = { by, id: undoIdOf(payment), user, reason };
    const paid = listStoredActionIds(payment)
      .map((stored) => core.books.entry(rowId(stored, 0))?.row)
      .find((each) => each !== undefined);
    const outcome =
      paid && isMoneyRow(paid) && paid.till
        ? await takeBackRow(core, { by, user, reason }, paid.id)
        : await accounting.execute({ name: "take-back-top-up", payment, ...reversal });
    if (isRefusal(outcome)) return outcome;
    spent += outcome.spent ?? 0;
    return undefined;
  };
  // A bulk action has one command for each user. A request for one user is itself the command.
  const act = async (user: UserId): Promise<Refusal | undefined> => {
    const refusal = await takeBack(user, `${request}.${user}` as CommandId);
    return refusal?.refused === "no-such-thing" ? takeBack(user, request) : refusal;
  };
  const result = await applyToEach(core, language, users as UserId[], act, nameOf);
  return spent > 0 ? { ...result, spent } : result;
}

async function takeBackRow(
  core: Core,
  { user, ...common }: { readonly by: Actor; readonly user: UserId; readonly reason: string },
  row: RowId,
): Promise<{ readonly balance: Money; readonly spent?: Money } | Refusal> {
  const id = takeBackCommandId(row);
  const rows = await readRowsSince(core, user, row);
  const booked = rows.find((each) => each.id === row && each.user === user);
  if (booked?.till && canTakeBack(booked, { isLast: false, isClosed: false }))
    return core.accounting.execute({
      name: "take-back",
      ...common,
      id,
      till: booked.till.name,
      payment: row,
    });
  // The command itself answers a repeat of this request.
  const undo = findUndoneRows(rows).get(row);
  if (undo && undo.id !== rowId(id, 0)) return refuse("cannot-undo", { undone: 1 });
  // What a correction took would count as spent, and come back with that correction's own undo.
  if (booked && !undo && isCorrectedSince(booked, rows) && lacksFreeCredit(core, booked))
    return refuse("cannot-undo", { corrected: 1 });
  const after = booked && rows.find((each) => each.user === user)?.legs[0]?.n;
  return core.accounting.execute({
    name: "take-back-top-up",
    ...common,
    id,
    user,
    row,
    ...defined({ after }),
  });
}

function lacksFreeCredit({ accounting }: Core, row: MoneyRow): boolean {
  const holder = accounting.query({ name: "user", id: row.user })?.joinedTo ?? row.user;
  const held = accounting.query({ name: "user-credit", user: holder });
  return held !== undefined && mirrorRow(row, held).spentFree > 0;
}

const rowsPerRead = 200;

/** Reads a person's statement, newest first, at least as far back as this row. */
async function readRowsSince({ accounting, books }: Core, user: UserId, row: RowId): Promise<MoneyRow[]> {
  const heir = accounting.query({ name: "user", id: user })?.joinedTo;
  const joined = heir ? [heir] : [];
  const rows: MoneyRow[] = [];
  for (; ; await yieldToEventLoop()) {
    const before = rows.at(-1)?.id;
    const page = books.statement(userAccount(user), { limit: rowsPerRead, joined, ...defined({ before }) });
    rows.push(...page);
    if (page.length < rowsPerRead || page.some(({ id }) => id === row)) return rows;
  }
}
