// Rule of VAT: it is due with each print, or with each payment. In the second case charges name none, so that nothing is counted twice.
import type { MoneyRow } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { vatGivenBack, vatIn, type VatRule } from "../../domain/vat.ts";
import { money } from "../../domain/money.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { audit } from "./users.ts";
import { isStale, nextVersion } from "./versions.ts";

/** Sets the rate of VAT, and whether it is due with prints or with payments. */
export function setVat(command: Command<"set-vat">, view: View): VatRule | Refusal {
  const before = view.get(keys.vat);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const rule: VatRule = { ...before, ...command.vat, version: nextVersion(before) };
  view.put(keys.vat, rule);
  audit(view, command, "VAT rule set", rule.due, `${rule.permille / 10} %`);
  return rule;
}

/** VAT in a payment, or in one that goes back. */
export function vatPaid(view: View, amount: Money): Pick<MoneyRow, "vat"> {
  const { due, permille = 0 } = view.get(keys.vat) ?? {};
  if (due !== "payment" || permille === 0) return {};
  return { vat: amount < 0 ? vatGivenBack(money(0 - amount), permille) : vatIn(amount, permille) };
}
