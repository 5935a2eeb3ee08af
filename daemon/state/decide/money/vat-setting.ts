// Decides the command that sets the VAT rule.

import { type VatRule, vatRuleSet, withEarlierRule } from "#domain/money/vat.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface VatCommands {
  "set-vat": { input: { vat: Pick<VatRule, "due" | "permille"> } & SeenVersion; answer: VatRule };
}

export const vatCommands: CommandTable<VatCommands> = {
  "set-vat": { decide: setVat, ...usualRules.operator("administrator") },
};

/** Sets the rate of VAT, and whether it is due with prints or with payments. */
function setVat(command: CommandOf<VatCommands, "set-vat">, view: View): VatRule | Refusal {
  const before = view.get(keys.vat);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const changed: VatRule = { ...before, ...command.vat, version: nextVersion(before) };
  const rule = withEarlierRule(changed, before, view.today);
  view.put(keys.vat, rule);
  appendAuditRow(view, command, vatRuleSet, rule.due, `${rule.permille / 10} %`);
  return rule;
}
