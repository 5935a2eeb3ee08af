// Takes one page the way of a job, without paper or a record: inspected, converted for a printer, and the result inspected.
import type { ConversionOrder } from "../../domain/conversion.ts";
import type { DocumentFormat } from "../../domain/document.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Conversion } from "./convert/conversion.ts";
import type { Inspection } from "./inspect/inspection.ts";
import { plainPdf } from "./plain-pdf.ts";

/** Red text, so that colour shows that fonts are found and drawn. */
const content = "1 0 0 rg BT /F 144 Tf 72 600 Td (Quoin) Tj ET";

/** Coarse: the test has to end within the trial of an update on the slowest box. */
const raster: ConversionOrder = {
  target: "image/pwg-raster",
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  sheet: [595, 842],
  dpi: 75,
  impressions: 1,
};

/** Throws what kept the page from being inspected or converted. */
export async function selfTest(
  inspection: Pick<Inspection, "inspect">,
  conversion: Pick<Conversion, "make">,
): Promise<void> {
  const expectPage = async (
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    bytes: number,
  ): Promise<void> => {
    const facts = await inspection.inspect(format, open, bytes);
    if (isRefusal(facts)) throw new Error(`the test page as ${format} was refused: ${facts.refused}`);
    if (facts.pages.length !== 1 || !facts.pages[0]?.color)
      throw new Error(`the test page as ${format} is not one page in colour`);
  };
  const pdf = plainPdf([content]);
  async function* document(): AsyncIterable<Uint8Array> {
    yield pdf;
  }
  await expectPage("application/pdf", document, pdf.length);
  const made = await conversion.make(raster, { document }, new AbortController().signal);
  try {
    await expectPage(raster.target, () => made.read(), made.bytes);
  } finally {
    await made.close();
  }
}
