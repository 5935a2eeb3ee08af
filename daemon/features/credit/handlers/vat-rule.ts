// Handlers for the rule that says when VAT is due.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { VatRule } from "../../../domain/money/vat.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { vatRuleRoutes } from "../routes/vat-rule.ts";

export const vatRuleHandlers: Handlers<typeof vatRuleRoutes> = {
  "GET /api/v1/ledger/vat-rule": (core) => toVatRuleView(core.accounting.query({ name: "vat" })),

  "PUT /api/v1/ledger/vat-rule": async (core, { body: { version, ...vat }, by }) => {
    const rule = await core.accounting.execute({ name: "set-vat", by, vat, ...defined({ version }) });
    return isRefusal(rule) ? rule : toVatRuleView(rule);
  },
};

const toVatRuleView = ({ earlier: _earlier, ...rule }: VatRule): Omit<VatRule, "earlier"> => rule;
