// Reads the argument of a command that says who pays.
import { budgetOwnerOf, type Purse, toBudgetName } from "../domain/limits/purse.ts";
import { say } from "../words/index.ts";
import { type Context, UsageError } from "./context.ts";

/** Parses `credit`, `establishment`, or a budget such as `department:Physics`. */
export function parsePurseArgument({ language }: Context, text: string): Purse {
  const typed = text.trim();
  if (typed === "credit" || typed === "establishment") return typed;
  const owner = budgetOwnerOf(typed);
  if (!owner?.name.trim()) throw new UsageError(say(language, "cli.usage.purse", { text }));
  return toBudgetName({ ...owner, name: owner.name.trim() });
}
