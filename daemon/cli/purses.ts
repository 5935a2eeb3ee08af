// Reads the argument of a command that says who pays.
import { budgetOwnerOf, type Purse, toBudgetName } from "#domain/limits/purse.ts";
import { usageError } from "./usage-error.ts";

/** Parses `credit`, `establishment`, or a budget such as `department:Physics`. */
export function parsePurse(text: string): Purse {
  const typed = text.trim();
  if (typed === "credit" || typed === "establishment") return typed;
  const owner = budgetOwnerOf(typed);
  if (!owner?.name.trim()) throw usageError("cli.usage.purse", { text });
  return toBudgetName({ ...owner, name: owner.name.trim() });
}
