// Renders vouchers as a PDF of cut-out cards, eighteen per page.
import type { Content } from "pdfmake";
import { defined } from "../../domain/defined.ts";
import type { Letterhead } from "../../domain/boxes/establishment.ts";
import type { Money } from "../../domain/money/money.ts";
import { dateOf } from "../../runtime/clock.ts";
import { listLetterheadImages, renderLetterhead } from "../../runtime/pdf-letterhead.ts";
import { faint, ink, renderPdf } from "../../runtime/pdf.ts";
import { formatDay, formatMoney } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";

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

const columns = 3;
const cardHeight = 118;

export function renderVouchersPdf(request: VoucherSheetRequest): Promise<Uint8Array> {
  const { codes, title } = request;
  const rows = Array.from({ length: Math.ceil(codes.length / columns) }, (_, i) =>
    Array.from({ length: columns }, (_, j) => renderCard(request, codes[i * columns + j])),
  );
  return renderPdf({
    pageSize: "A4",
    pageMargins: [24, 30, 24, 24],
    defaultStyle: { font: "Roboto", fontSize: 9, color: ink },
    info: { title, creationDate: dateOf(0) },
    images: listLetterheadImages(request.letterhead),
    content: [
      {
        table: {
          widths: Array.from({ length: columns }, () => "*"),
          heights: cardHeight,
          dontBreakRows: true,
          body: rows,
        },
        layout: {
          hLineColor: () => faint,
          vLineColor: () => faint,
          hLineWidth: () => 0.5,
          vLineWidth: () => 0.5,
        },
      },
    ],
  });
}

function renderCard(
  { title, amount, endsAt, letterhead: { name, logo }, page, language, currency, zone }: VoucherSheetRequest,
  code: string | undefined,
): Content {
  if (code === undefined) return { text: "" };
  return {
    stack: [
      renderLetterhead({ name, ...defined({ logo }) }, 18),
      {
        text: formatMoney(language, amount, currency),
        fontSize: 20,
        bold: true,
      },
      { text: title },
      { text: code, fontSize: 14, bold: true, margin: [0, 8, 0, 4] },
      { text: say(language, "voucher.card.use", { page }), fontSize: 7 },
      ...(endsAt === undefined
        ? []
        : [
            {
              text: say(language, "voucher.card.until", { day: formatDay(language, endsAt - 1, zone) }),
              fontSize: 7,
            },
          ]),
    ],
    margin: [8, 6, 8, 6],
  };
}
