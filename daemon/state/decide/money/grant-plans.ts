// Decides the groups' regular grant plans, and books the grants that are due.

import type { UserId } from "#domain/ids.ts";
import type { GrantPlan, GrantPlans } from "#domain/money/grant-plan.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable, setTableEntry } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { bookGrantsOf } from "./grant-booking.ts";

export interface GrantPlanCommands {
  /** Books the regular grants and grant expiries that are due for these users. */
  "book-grants": { input: { users: readonly UserId[] }; answer: Done };
  /** Sets the regular grant for a group's members, or stops it if `plan` is absent. */
  "set-grant-plan": { input: { group: string; plan?: Omit<GrantPlan, "group"> }; answer: GrantPlans };
}

export const grantPlanCommands: CommandTable<GrantPlanCommands> = {
  // It books only what is due anyway, so a stolen box gains nothing by it.
  "book-grants": { decide: bookGrants, ...usualRules.anyBox("none") },
  "set-grant-plan": { decide: setGrantPlan, ...usualRules.operator("local.change") },
};

type Command<N extends keyof GrantPlanCommands> = CommandOf<GrantPlanCommands, N>;

/**
 * Maximum number of users in one "book-grants" command. For each user the command writes an account and up to
 * three ledger rows, and a transaction allows 512 operations.
 */
const maxUsersPerCommand = 100;

function bookGrants({ users }: Command<"book-grants">, view: View): Done | Refusal {
  if (users.length > maxUsersPerCommand) return badInput("users", "too-many", { n: maxUsersPerCommand });
  for (const id of users) bookGrantsOf(view, view.get(keys.user(id)));
  return done;
}

/** Money that was already granted stays until it expires. */
function setGrantPlan(command: Command<"set-grant-plan">, view: View): GrantPlans | Refusal {
  const { group, plan } = command;
  if (plan && plan.amount <= 0) return badInput("amount", "positive");
  setTableEntry(view, "grant-plans", foldForSearch(group), plan && { group, ...plan });
  appendAuditRow(
    view,
    command,
    plan ? "regular grant set" : "regular grant removed",
    group,
    plan && `${plan.amount} each ${plan.span}`,
  );
  return Object.fromEntries(readTable(view, "grant-plans").entries());
}
