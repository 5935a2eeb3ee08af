// Renders vouchers as a PDF of cut-out cards, eighteen per page.

import type { Letterhead } from "#domain/boxes/establishment.ts";
import { defined } from "#domain/defined.ts";
import type { Money } from "#domain/money/money.ts";
import { type Block, layOutLetterhead, paragraph, singleLine, space, stack } from "#runtime/paper/blocks.ts";
import { type PaperFile, renderCards } from "#runtime/paper/pages.ts";
import { formatDay, formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";

export interface VoucherSheetRequest {
  readonly codes: readonly string[];
  readonly title: string;
  readonly amount: Money;
  readonly endsAt?: number;
  readonly letterhead: Letterhead;
  /** The URL at which the vouchers are redeemed. */
  readonly page: string;
  readonly language: Language;
  readonly currency: string;
  readonly zone: string;
}

export function renderVouchersPdf(request: VoucherSheetRequest): PaperFile {
  const { codes, title, language } = request;
  return renderCards(
    { title, language },
    {
      groups: [{ cards: codes }],
      top: 30,
      perRow: 3,
      minHeight: 122,
      padding: 12,
      layOut: (code) => layOutVoucher(request, code),
    },
  );
}

function layOutVoucher(
  { title, amount, endsAt, letterhead: { name, logo }, page, language, currency, zone }: VoucherSheetRequest,
  code: string,
): Block {
  const notes = [say(language, "voucher.card.use", { page })];
  if (endsAt !== undefined)
    notes.push(say(language, "voucher.card.until", { day: formatDay(language, endsAt - 1, zone) }));
  return stack([
    space(8),
    layOutLetterhead({ name, ...defined({ logo }) }, 18),
    paragraph(formatMoney(language, amount, currency), { size: 20, isBold: true }),
    paragraph(title),
    space(8),
    singleLine(code, { size: 14, isBold: true, isUnique: true }),
    space(4),
    ...notes.map((note) => paragraph(note, { size: 7 })),
    space(8),
  ]);
}
