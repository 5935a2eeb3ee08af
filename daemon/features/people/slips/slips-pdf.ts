// Renders slips as a PDF to cut up, eight per page. Each class begins on a new page.
import { fitLogo, type Letterhead } from "#domain/boxes/establishment.ts";
import { drawing } from "#runtime/paper/blocks.ts";
import { type PaperFile, renderCards } from "#runtime/paper/pages.ts";
import { accent, grey, type Paper, type Place, type TextStyle } from "#runtime/paper/paper.ts";
import { type Language, say } from "#words/index.ts";

export interface PrintedSlip {
  readonly name: string;
  readonly login: string;
  /** The class. Empty if the person has none. */
  readonly department: string;
  /** A note that distinguishes the person from others of the same name in the class. */
  readonly namesake?: string;
  readonly password: string;
  readonly link: string;
  readonly code?: string;
  /** The last day on which the slip is valid to its end. */
  readonly lastDay: string;
  readonly language: Language;
}

export interface SlipSheets {
  readonly title: string;
  readonly slips: readonly PrintedSlip[];
  readonly letterhead: Letterhead;
  /** The short address at which a person adds their device. */
  readonly page: string;
  readonly language: Language;
}

/** All lengths are in points. */
const slipHeight = 190;
const qrWidth = 84;
const logoHeight = 30;
const valueStyle: TextStyle = { size: 13, isBold: true, isUnique: true };
const noteStyle: TextStyle = { size: 8, color: grey };

export function renderSlipsPdf(sheets: SlipSheets): PaperFile {
  const { title, slips, language } = sheets;
  const groups = Array.from(
    Map.groupBy(slips, (slip) => slip.department),
    ([department, cards]) => ({
      heading: [department, say(language, "slips.count", { n: cards.length })].filter(Boolean).join(" · "),
      cards,
    }),
  );
  return renderCards(
    { title, language },
    {
      groups,
      top: 52,
      perRow: 2,
      minHeight: slipHeight,
      padding: 14,
      layOut: (slip) => drawing(slipHeight, (paper, place) => drawSlip(paper, place, slip, sheets)),
    },
  );
}

function drawSlip(
  paper: Paper,
  { x, y, width }: Place,
  slip: PrintedSlip,
  { letterhead, page }: SlipSheets,
): void {
  const { name, department, namesake, link, code, lastDay: day, language } = slip;
  const lineAt = (baseline: number, keptFree = 0): Place => ({ x, y: y + baseline, width: width - keptFree });
  const { logo } = letterhead;
  const logoWidth = logo ? fitLogo(logo, qrWidth, logoHeight).width : 0;
  if (logo) paper.drawLogo(logo, x + width - logoWidth, y + 12, logoWidth);
  const logoRoom = logo ? logoWidth + 8 : 0;
  paper.write(name, lineAt(25, logoRoom), valueStyle);
  const origin = [department, namesake, letterhead.name].filter(Boolean).join(" · ");
  paper.write(origin, lineAt(39, logoRoom), { size: 8, color: accent });
  for (const [i, label] of (["login", "password", "code"] as const).entries()) {
    const value = slip[label];
    if (value === undefined) continue;
    paper.write(say(language, `slips.paper.${label}`), lineAt(58 + 30 * i), noteStyle);
    paper.write(value, lineAt(72 + 30 * i, qrWidth + 10), valueStyle);
  }
  paper.drawQrCode(link, x + width - qrWidth, y + 51, qrWidth);
  paper.write(say(language, "slips.paper.how"), lineAt(147), { size: 8 });
  paper.write(page, lineAt(158), { size: 9, isBold: true });
  paper.write(say(language, "slips.paper.until", { day }), lineAt(170), noteStyle);
  if (code !== undefined) paper.write(say(language, "slips.paper.code.use"), lineAt(180), noteStyle);
}
