// Says why a row of a list or an entry of a directory was refused. Pure.
import type { Refusal } from "../../domain/refusal.ts";
import type { RowProblem } from "./user-import-plan.ts";

/** Whether a command was refused because whoever caused it lacks a right. */
export const lacksRight = ({ refused }: Refusal): boolean => refused === "account-authorization-failed";

/** Returns the reason to show for a refused command: the missing right, or else `otherwise`. */
export function rowProblemOf(refusal: Refusal, otherwise: RowProblem): RowProblem {
  if (!lacksRight(refusal)) return otherwise;
  const reason = (["above", "groups", "scans"] as const).find((each) => refusal.with?.[each] !== undefined);
  return reason ? `no-right-${reason}` : "no-right";
}

/** Returns the reason to show for an amount whose booking was refused. */
export function creditProblemOf(refusal: Refusal): RowProblem {
  if (lacksRight(refusal)) return "no-right-credit";
  return refusal.refused === "account-limit-reached" ? "credit-refused" : "credit-not-now";
}
