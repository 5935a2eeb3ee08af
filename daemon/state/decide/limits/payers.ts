// Decides the command that sets who pays for a group or a person.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import {
  budgetOwnerOf,
  type OwnedPayerSetting,
  type PayerOwner,
  type PayerSetting,
  toBudgetName,
} from "#domain/limits/purse.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { withoutEdited } from "#state/fields/field-facts.ts";
import { payerFields } from "#state/fields/limits.ts";
import { budgetOf, isPayerRemoved } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import { readTable, setTableEntry } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface PayerCommands {
  /** Sets who pays for a user, or for each person of a group. Without `setting`, removes what was set. */
  "set-payer": {
    input: { owner: PayerOwner; setting?: Omit<PayerSetting, "version"> } & SeenVersion;
    answer: { setting?: OwnedPayerSetting };
  };
}

export const payerCommands: CommandTable<PayerCommands> = {
  "set-payer": { decide: setPayer, ...usualRules.operator("local.change") },
};

function setPayer(command: CommandOf<PayerCommands>, view: View): { setting?: OwnedPayerSetting } | Refusal {
  const { owner } = command;
  const user = owner.kind === "user" ? view.get(keys.user(owner.name as UserId)) : undefined;
  if (owner.kind === "user" && !user) return notFound("user", owner.name);
  const group = foldForSearch(owner.name);
  const before = user ? view.get(keys.payer(user.id)) : readTable(view, "group-payers").get(group);
  const name = user?.login ?? owner.name;
  const shown = before && !isPayerRemoved(view, before) ? before : undefined;
  if (isStale(command, shown)) return refuse("changed-meanwhile", { kind: owner.kind, name });
  const named = budgetOwnerOf(command.setting?.pays);
  const budget = budgetOf(view, named);
  if (named && !budget) return notFound("budget", named.name);
  if (!command.setting && !before) return {};
  const { generation: _generation, ...kept } = withoutEdited(before, payerFields);
  const { forbidsCredit, ...asked } = command.setting ?? {};
  const setting = command.setting && {
    ...kept,
    ...asked,
    owner,
    pays: budget ? toBudgetName(budget.owner) : command.setting.pays,
    ...defined({ generation: budget?.generation }),
    ...(forbidsCredit && command.setting.pays !== "credit" ? { forbidsCredit: true as const } : {}),
    version: nextVersion(before),
  };
  if (user && setting) view.put(keys.payer(user.id), setting);
  else if (user) view.delete(keys.payer(user.id));
  else setTableEntry(view, "group-payers", group, setting);
  appendAuditRow(view, command, setting ? "payer set" : "payer removed", name);
  return setting ? { setting } : {};
}
