// Regular grants of groups, set by administrators.
import type { GrantPlan, GrantPlans } from "../../domain/grant-plan.ts";
import { userAccount, type UserId } from "../../domain/ids.ts";
import { plain } from "../../domain/plain.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { accountNow } from "./grants.ts";

export interface GrantPlanCommands {
  /** Books regular grants, and ends of grants, of people for whom they are due. */
  "book-grants": { input: { users: readonly UserId[] }; answer: { done: true } };
  /** Sets the regular grant of a group's people. Without a plan: nothing any more. */
  "set-grant-plan": { input: { group: string; plan?: Omit<GrantPlan, "group"> }; answer: GrantPlans };
}

export const grantPlanCommands: CommandTable<GrantPlanCommands> = {
  "book-grants": {
    decide: bookGrants,
    level: 2,
    observer: "voter",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "set-grant-plan": {
    decide: setGrantPlan,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof GrantPlanCommands> = CommandOf<GrantPlanCommands, N>;

const mostPlans = 200;
/** Each writes an account and up to three rows: 512 operations fit into a transaction. */
const mostBooked = 100;

/** Books the grants that are due or have ended for these users, a limited number at a time. */
function bookGrants({ users }: Command<"book-grants">, view: View): { done: true } | Refusal {
  if (users.length > mostBooked)
    return refuse("bad-input", { field: "users", detail: "too-many", n: mostBooked });
  for (const id of users) {
    const user = view.get(keys.user(id));
    const account = view.get(keys.account(userAccount(id)));
    if (user && account) accountNow(view, user, account);
  }
  return { done: true };
}

/** Sets what the people of a group are given each period. Without an amount the plan ends; what was given stays until its own end. */
function setGrantPlan(command: Command<"set-grant-plan">, view: View): GrantPlans | Refusal {
  const { group, plan } = command;
  const { [plain(group)]: _before, ...others } = view.get(keys.grantPlans) ?? {};
  if (plan && Object.keys(others).length >= mostPlans)
    return refuse("bad-input", { field: "group", detail: "too-many", n: mostPlans });
  if (plan && plan.amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  const plans: GrantPlans = plan ? { ...others, [plain(group)]: { group, ...plan } } : others;
  view.put(keys.grantPlans, plans);
  audit(
    view,
    command,
    plan ? "regular grant set" : "regular grant removed",
    group,
    plan && `${plan.amount} each ${plan.span}`,
  );
  return plans;
}
