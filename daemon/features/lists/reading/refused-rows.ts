// Says why a row of a list or an entry of a directory was refused. Pure.
import type { Refusal } from "#domain/refusal.ts";
import type { CreditRow } from "../credit/credit-plan.ts";
import type { RefusedRow, RowProblem } from "../user-import-plan.ts";

/** Whether a command was refused because whoever caused it lacks a right. */
export const lacksRight = ({ refused }: Refusal): boolean => refused === "account-authorization-failed";

/** Returns the reason to show for a refused command: the missing right, or else `otherwise`. */
export function rowProblemOf(refusal: Refusal, otherwise: RowProblem): RowProblem {
  if (!lacksRight(refusal)) return otherwise;
  const reason = (["above", "groups", "scans"] as const).find((each) => refusal.with?.[each] !== undefined);
  return reason ? `no-right-${reason}` : "no-right";
}

/** Refuses a row for its command's refusal. Unless a right is missing or the reason is `known`, that is quoted. */
export function toRefusedRow(row: number, what: string, refusal: Refusal, known?: RowProblem): RefusedRow {
  const why = rowProblemOf(refusal, known ?? "not-now");
  return { row, why, what, ...(known || lacksRight(refusal) ? {} : { refusal }) };
}

/** Refuses a row whose amount could not be booked. */
export function toRefusedCredit({ row, login, amount, before }: CreditRow, refusal: Refusal): RefusedRow {
  if (lacksRight(refusal)) return { row, why: "no-right-credit", what: login };
  if (refusal.refused === "command-conflict") return { row, why: "credit-not-now", what: login };
  const isDebit = refusal.refused === "account-limit-reached" && amount < 0;
  return toRefusedRow(
    row,
    login,
    refusal,
    isDebit ? (before ? "credit-spent" : "credit-refused") : undefined,
  );
}
