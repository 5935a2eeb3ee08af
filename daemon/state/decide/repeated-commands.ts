// Answers a repeated command whose stored result (its idempotency record) has already been deleted. The
// answer is rebuilt from the command's ledger rows, without executing the command again.
import { defined } from "#domain/defined.ts";
import { type CommandId, executedCommandId, type UserId } from "#domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "../storage/keys.ts";
import type { View } from "../storage/transaction-view.ts";

/**
 * Returns a fingerprint of a command's content, used to tell a repeat from a different command with the same
 * id. A repeat can differ in the fields that are left out here.
 */
export const fingerprintOf = (command: object): string =>
  JSON.stringify({
    ...command,
    by: undefined,
    attempt: undefined,
    engines: undefined,
    recalled: undefined,
    after: undefined,
    onlyHere: undefined,
  });

/**
 * Rebuilds a repeated command's outcome from its ledger rows. Returns undefined if there are no rows, which
 * means that the command is new or wrote none; `isRecordedAsExecuted` tells which.
 */
export function rebuildOutcome(
  rows: readonly Row[],
  isSameRequest: (row: MoneyRow) => boolean,
): MovementAnswer | Refusal | undefined {
  const [row] = rows;
  if (row === undefined) return undefined;
  if (!isMoneyRow(row) || !isSameRequest(row)) return refuse("command-conflict");
  return {
    balance: money(row.legs[0]?.balance ?? 0),
    ...defined({ receipt: row.till?.receipt }),
    ...(row.voucher === undefined ? {} : { amount: money(row.legs[0]?.amount ?? 0) }),
  };
}

/** Says whether the ledger remembers a command that wrote no row of its own. Its outcome is no longer known. */
export const isRecordedAsExecuted = (view: View, id: CommandId): boolean =>
  view.past(executedCommandId(id)).length > 0;

/** Says whether the ledger shows in either way that a command was executed. */
export const isInLedger = (view: View, id: CommandId): boolean =>
  view.past(id).length > 0 || isRecordedAsExecuted(view, id);

interface MovementAnswer {
  readonly balance: Money;
  readonly receipt?: string;
  readonly amount?: Money;
}

/**
 * Says whether a ledger row has the given kind, and the same user and reason as the command. `amount` is the
 * expected change of the user's balance. Leave it out if the amount depended on the state.
 */
export function isSameMovement(
  { user, reason }: { readonly user: UserId; readonly reason: string },
  row: MoneyRow,
  kind: MoneyRow["kind"],
  amount?: number,
): boolean {
  return (
    kind === row.kind &&
    (amount === undefined || amount === row.legs[0]?.amount) &&
    user === row.user &&
    (reason === row.reason || row.deleted?.["reason"] !== undefined)
  );
}

export const storeIdempotencyRecord = (view: View, id: CommandId, command: object, outcome: unknown): void =>
  view.put(keys.receipt(id), { fingerprint: fingerprintOf(command), outcome, at: view.at });
