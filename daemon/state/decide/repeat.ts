// Answers a command that is repeated after its receipt was trimmed: from the rows that it left in the ledger, without doing it again.
import { defined } from "../../domain/defined.ts";
import type { CommandId } from "../../domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { refuse } from "../../domain/refusal.ts";
import type { Command, Outcome } from "../commands.ts";

/** The rows that the command of this id left in the ledger. A receipt is trimmed only once they are there. `reversalsOf` finds several acts. */
export type EarlierRows = (id: CommandId) => readonly Row[];

/** Recognises a repeated command among others under the same id, whatever its sender, its attempt, and its box's converters. */
export const fingerprintOf = (command: Command): string =>
  JSON.stringify({ ...command, by: undefined, attempt: undefined, engines: undefined, after: undefined });

/** Answers a command from its rows. undefined: the ledger has none, so it is new. Commands that leave no row keep their receipt. */
export function answerOfPast(command: Command, rows: readonly Row[]): Outcome | undefined {
  const [row] = rows;
  if (row === undefined) return undefined;
  if (!isMoneyRow(row) || !isSame(command, row)) return refuse("command-conflict");
  return {
    balance: money(row.legs[0]?.balance ?? 0),
    ...defined({ receipt: row.till?.receipt }),
    ...(row.voucher === undefined ? {} : { amount: money(row.legs[0]?.amount ?? 0) }),
  } as Outcome;
}

/** Kind of the row that a command leaves first, and the amount on its user's account; undefined: it depends on what was there. */
function rowOf(command: Command): readonly [MoneyRow["kind"], number | undefined] | undefined {
  switch (command.name) {
    case "top-up":
    case "credit-payment":
      return ["top-up", command.amount];
    case "adjust":
    case "grant-credit":
      return ["adjustment", command.amount];
    case "settle-debt":
      return [command.how === "paid" ? "top-up" : "adjustment", command.amount];
    case "refund":
      return ["refund", command.amount];
    case "pay-out":
    case "take-back-grant":
    case "pay-out-cash":
    case "transfer":
      return ["adjustment", -command.amount];
    case "reverse-payment":
      return ["adjustment", undefined];
    default:
      return undefined;
  }
}

const isSamePages = ({ pages, colorPages }: Command<"refund">, row: MoneyRow): boolean =>
  (pages ?? row.pages) === row.pages && (colorPages ?? row.colorPages) === row.colorPages;

function isSame(command: Command, row: MoneyRow): boolean {
  if (command.name === "take-back") return command.payment === row.corrects;
  if (command.name === "redeem-voucher") return row.voucher !== undefined && command.user === row.user;
  if (command.name === "refund" && !isSamePages(command, row)) return false;
  const [kind, amount] = rowOf(command) ?? [];
  if (kind !== row.kind || !("user" in command) || !("reason" in command)) return false;
  const isAmount = amount === undefined || amount === row.legs[0]?.amount;
  return (
    isAmount &&
    command.user === row.user &&
    (command.reason === row.reason || row.deleted?.["reason"] !== undefined)
  );
}
