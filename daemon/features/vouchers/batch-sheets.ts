// Prints the cards of a batch as a PDF file.
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { shownCode } from "../../domain/voucher.ts";
import type { FileAnswer } from "../../http/handler.ts";
import type { Language } from "../../words/index.ts";
import { codesOf } from "./codes.ts";
import type { VouchersContext } from "./service.ts";
import { voucherSheets } from "./voucher-sheets-file.ts";

/** Refuses an imported batch: the box cannot derive its codes. */
export async function printBatch(
  deps: VouchersContext,
  name: string,
  language: Language,
): Promise<FileAnswer | Refusal> {
  const batch = deps.accounting.query({ name: "voucher-batch", batch: name });
  if (!batch || batch.imported || batch.amount === undefined)
    return refuse("no-such-thing", { kind: "vouchers", name });
  const { id, title, amount, count, endsAt } = batch;
  const codes = codesOf(deps.secrets, id, count).map(shownCode);
  const site = deps.config.box.name;
  const { http, https = http } = deps.addresses();
  const order = {
    codes,
    title,
    amount,
    site,
    language,
    currency: deps.currency,
    zone: deps.zone,
    page: https,
    ...defined({ endsAt }),
  };
  return {
    name: `${title.replaceAll(/[^\p{L}\p{N}]+/gu, "-")}.pdf`,
    type: "application/pdf",
    body: await voucherSheets(order),
  };
}
