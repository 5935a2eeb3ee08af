// Runs one page through the document pipeline, without printing or recording it: inspects it, converts it for
// a printer, and inspects the result.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Conversion } from "./convert/conversion.ts";
import type { Inspection } from "./inspect/inspector-pool.ts";
import { writeSimplePdf } from "./plain-pdf.ts";

/** The text is red, so finding colour on the page proves that fonts were found and rendered. */
const content = "1 0 0 rg BT /F 144 Tf 72 600 Td (Quoin) Tj ET";

/** A low resolution, because the test must finish within an update's trial period even on the slowest box. */
const testConversion: ConversionSpec = {
  target: "image/pwg-raster",
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  sheet: [595, 842],
  dpi: 75,
  impressions: 1,
};

/** Throws if the test page cannot be inspected or converted. */
export async function runDocumentSelfTest(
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
  const pdf = writeSimplePdf([content]);
  async function* document(): AsyncIterable<Uint8Array> {
    yield pdf;
  }
  await expectPage("application/pdf", document, pdf.length);
  const converted = await conversion.make(testConversion, { document }, new AbortController().signal);
  try {
    await expectPage(testConversion.target, () => converted.read(), await converted.measure());
  } finally {
    await converted.close();
  }
}
