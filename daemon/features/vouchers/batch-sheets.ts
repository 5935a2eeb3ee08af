// Renders a batch of vouchers as a PDF of cards.
import { defined } from "#domain/defined.ts";
import { formatVoucherCode } from "#domain/money/voucher-code.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import type { FileAnswer } from "#http/handler.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { makeFileInThread } from "#runtime/file-threads/runner.ts";
import type { Language } from "#words/index.ts";
import { deriveVoucherCodes } from "./code-derivation.ts";
import type { VouchersContext } from "./service.ts";
import type { VoucherSheetRequest } from "./vouchers-pdf.ts";

/**
 * Renders a batch of vouchers as a PDF. The codes are not stored, so they are derived again for printing. An
 * imported batch is refused, because the box cannot derive codes that it did not generate.
 */
export async function printBatch(
  context: VouchersContext,
  name: string,
  language: Language,
): Promise<FileAnswer | Refusal> {
  const batch = context.accounting.query({ name: "voucher-batch", batch: name });
  if (!batch || batch.imported || batch.amount === undefined) return notFound("vouchers", name);
  const { id, title, amount, count, endsAt } = batch;
  const codes = await mapInTurns(await deriveVoucherCodes(context.secrets, id, count), formatVoucherCode);
  const letterhead = context.accounting.query({ name: "letterhead" }) ?? { name: context.config.box.name };
  const order: VoucherSheetRequest = {
    codes,
    title,
    amount,
    letterhead,
    language,
    currency: context.currency,
    zone: context.zone,
    page: boxOrigin(context, "site"),
    ...defined({ endsAt }),
  };
  return {
    name: `${title.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, "-")}.pdf`,
    type: "application/pdf",
    body: await makeFileInThread(new URL("./voucher-sheets-thread.ts", import.meta.url), order),
  };
}
