// Answers a command that is repeated after its receipt was trimmed: from the rows that it left in the ledger, without doing it again.
import { defined } from "../../domain/defined.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "../../domain/ledger.ts";
import { type Money, money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";

/** The rows that the command of this id left in the ledger. A receipt is trimmed only once they are there. `reversalsOf` finds several acts. */
export type EarlierRows = (id: CommandId) => readonly Row[];

/** Recognises a repeated command among others under the same id, whatever its sender, its attempt, and its box's converters. */
export const fingerprintOf = (command: object): string =>
  JSON.stringify({ ...command, by: undefined, attempt: undefined, engines: undefined, after: undefined });

/** Answers a command from its rows. undefined: the ledger has none, so it is new. Commands that leave no row keep their receipt. */
export function answerOfPast(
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
