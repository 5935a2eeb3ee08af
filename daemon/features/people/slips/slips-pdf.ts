// Renders slips as a PDF to cut up, eight per page. Each class begins on a new page. Pages are drawn one by one,
// because pdfmake holds a whole document in memory, and thousands of slips do not fit.
import PDFDocument from "pdfkit";
import { fitLogo, type Letterhead } from "../../../domain/boxes/establishment.ts";
import { dateOf } from "../../../runtime/clock.ts";
import { accent, faint, ink } from "../../../runtime/pdf.ts";
import { mainFont, PdfFonts } from "../../../runtime/pdf-fonts.ts";
import { typeset } from "../../../runtime/pdf-text.ts";
import { drawQrPicture } from "../../../runtime/qr-picture.ts";
import { type Language, say } from "../../../words/index.ts";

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
  /** The address of the portal. */
  readonly page: string;
  readonly language: Language;
}

const columns = 2;
const slipsPerPage = 8;
/** All lengths are in points. */
const grid = { left: 24, top: 52, width: 273.5, height: 190, padding: 14 };
const innerWidth = grid.width - 2 * grid.padding;
const qrWidth = 84;
const logoHeight = 30;
const grey = "#475569";

interface LineStyle {
  readonly size: number;
  readonly color?: string;
  readonly isBold?: true;
  /** Set for text that differs on each slip, whose shapes are not worth keeping. */
  readonly isPersonal?: true;
  readonly width?: number;
}

const valueStyle: LineStyle = { size: 13, isBold: true, isPersonal: true };

/** Yields the file page by page. */
export async function* renderSlipsPdf(sheets: SlipSheets): AsyncGenerator<Uint8Array> {
  const { slips, language } = sheets;
  const pages = new SlipPages(sheets);
  for (const [department, members] of Map.groupBy(slips, (slip) => slip.department)) {
    const heading = [department, say(language, "slips.count", { n: members.length })]
      .filter(Boolean)
      .join(" · ");
    for (const [i, slip] of members.entries()) {
      if (i % slipsPerPage === 0) {
        pages.addPage(heading);
        yield pages.takeOutput();
      }
      pages.drawSlip(slip, i % slipsPerPage);
    }
  }
  yield* pages.finish();
}

class SlipPages {
  readonly #sheets: SlipSheets;
  readonly #pdf: PDFDocument;
  readonly #fonts = new PdfFonts();
  /** The logo as a data URL. PDFKit embeds a picture that is named by a string only once. */
  readonly #logoUrl: string;

  constructor(sheets: SlipSheets) {
    this.#sheets = sheets;
    this.#logoUrl = `data:image/png;base64,${sheets.letterhead.logo?.png ?? ""}`;
    const info = { Title: sheets.title, CreationDate: dateOf(0) };
    this.#pdf = new PDFDocument({ size: "A4", margin: 0, autoFirstPage: false, font: null, info });
  }

  addPage(heading: string): void {
    this.#pdf.addPage();
    this.#write(heading, grid.left, grid.top - 10, { size: 12, isBold: true, width: columns * grid.width });
  }

  drawSlip(
    { name, login, department, namesake, password, link, code, lastDay: day, language }: PrintedSlip,
    place: number,
  ): void {
    const { letterhead, page } = this.#sheets;
    const left = grid.left + (place % columns) * grid.width;
    const top = grid.top + Math.floor(place / columns) * grid.height;
    const x = left + grid.padding;
    this.#pdf.rect(left, top, grid.width, grid.height).lineWidth(0.5).dash(3).stroke(faint);
    const logo = letterhead.logo && fitLogo(letterhead.logo, qrWidth, logoHeight);
    if (logo) this.#pdf.image(this.#logoUrl, x + innerWidth - logo.width, top + 12, { width: logo.width });
    const width = innerWidth - (logo ? logo.width + 8 : 0);
    this.#write(name, x, top + 25, { ...valueStyle, width });
    const origin = [department, namesake, letterhead.name].filter(Boolean).join(" · ");
    this.#write(origin, x, top + 39, { size: 8, color: accent, width });
    const values = { login, password, code };
    for (const [i, label] of (["login", "password", "code"] as const).entries()) {
      const value = values[label];
      if (value === undefined) continue;
      const y = top + 58 + 30 * i;
      this.#write(say(language, `slips.paper.${label}`), x, y, { size: 8, color: grey });
      this.#write(value, x, y + 14, { ...valueStyle, width: innerWidth - qrWidth - 10 });
    }
    this.#pdf.image(drawQrPicture(link), x + innerWidth - qrWidth, top + 51, { width: qrWidth });
    this.#write(say(language, "slips.paper.how"), x, top + 147, { size: 8 });
    this.#write(page, x, top + 158, { size: 9, isBold: true });
    this.#write(say(language, "slips.paper.until", { day }), x, top + 170, { size: 8, color: grey });
    if (code !== undefined)
      this.#write(say(language, "slips.paper.code.use"), x, top + 180, { size: 8, color: grey });
  }

  /** Returns the bytes that were written since the last call. */
  takeOutput(): Uint8Array {
    const chunks: Buffer[] = [];
    for (let chunk = this.#pdf.read(); chunk !== null; chunk = this.#pdf.read()) chunks.push(chunk);
    return Buffer.concat(chunks);
  }

  finish(): AsyncIterable<Uint8Array> {
    this.#pdf.end();
    return this.#pdf;
  }

  /** Writes one line with its baseline at `y`, smaller if it would be too wide. */
  #write(
    text: string,
    x: number,
    y: number,
    { size, color = ink, isBold, isPersonal, width = innerWidth }: LineStyle,
  ): void {
    const set = typeset(this.#fonts, text.replaceAll(/\s+/g, " "));
    const pieces = typeof set === "string" ? [{ text: set, font: mainFont }] : set;
    const options = {
      lineBreak: false,
      baseline: "alphabetic",
      ...(isPersonal ? { features: [] } : {}),
    } as const;
    const select = (font = mainFont): PDFDocument => {
      const [file = "", name] = [this.#fonts.files[font]?.[isBold ? "bold" : "normal"]].flat();
      return this.#pdf.font(file, name);
    };
    const widths = pieces.map((piece) =>
      select(piece.font).fontSize(size).widthOfString(piece.text, options),
    );
    const scale = Math.min(1, width / widths.reduce((sum, each) => sum + each, 0));
    let pen = x;
    this.#pdf.fillColor(color).fontSize(size * scale);
    for (const [i, piece] of pieces.entries()) {
      select(piece.font).text(piece.text, pen, y, options);
      pen += (widths[i] ?? 0) * scale;
    }
  }
}
