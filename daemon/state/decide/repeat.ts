// Answers a repeated command whose idempotency record was trimmed, from its ledger rows and without executing
// it again.
import { defined } from "../../domain/defined.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "../../domain/ledger.ts";
import { type Money, money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";

/**
 * Returns the ledger rows that a command id wrote. An idempotency record is trimmed only once they are there.
 * A `reversalIdPrefix` matches several commands.
 */
export type EarlierRows = (id: CommandId) => readonly Row[];

/**
 * Returns a fingerprint that tells a repeat from a different command with the same id. It ignores the sender,
 * attempt, converters and receipt position.
 */
export const fingerprintOf = (command: object): string =>
  JSON.stringify({ ...command, by: undefined, attempt: undefined, engines: undefined, after: undefined });

/**
 * Rebuilds a command's outcome from its rows, or returns undefined if there are none and it is new. Commands
 * that write no row keep their idempotency record.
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

interface MovementAnswer {
  readonly balance: Money;
  readonly receipt?: string;
  readonly amount?: Money;
}

/**
 * Says whether a row has the given kind and the command's user and reason. `amount` is the expected change of
 * the user's balance; leave it out if it depended on the state.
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
