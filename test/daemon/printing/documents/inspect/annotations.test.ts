// Tests PDF annotations, form fields and layers. What is priced must be what another reader finds in the PDF that a
// printer gets.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, type TestContext, test } from "node:test";
import { PDFDocument, PDFHexString } from "@cantoo/pdf-lib";
import type { JobId, PrinterName } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { type DocumentFacts, type DocumentFormat, packFacts, plainTicket } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import { withConversion } from "#printing/documents/convert/convert-before-delivery.ts";
import { ColorSurvey } from "#printing/documents/inspect/color-survey.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { createInspection, type Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import {
  buildPrintOrder,
  createRecordingWatcher,
} from "#test/daemon/printing/printers/drivers/driver-fixture.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { markupDocuments, markupPdf } from "#test/fixtures/pdf-markup.ts";
import { needs } from "#test/setup/tools.ts";
import { reflowSentences } from "#words/printing/size-change.ts";
import { createTestConversion, plainConversion, readConverted } from "../convert/conversion-fixture.ts";
import { quietLog } from "./inspection-fixture.ts";

const skip = needs("pdftoppm");
const pdfium = createInspection({ clock: systemClock, log: quietLog });
after(() => pdfium.close());

const streamOf = (bytes: Uint8Array) =>
  async function* (): AsyncGenerator<Uint8Array> {
    yield bytes;
  };

async function inspect(
  inspection: Inspection,
  bytes: Uint8Array,
  format: DocumentFormat = "application/pdf",
): Promise<DocumentFacts> {
  const facts = await inspection.inspect(format, streamOf(bytes), bytes.length);
  assert.ok(!isRefusal(facts), JSON.stringify(facts));
  return facts;
}

/** Returns, for each page, whether poppler finds colour in what a printer of PDF gets. */
async function printColors(t: TestContext, original: Uint8Array, pages: number): Promise<boolean[]> {
  const { sheet: _, ...ownSizes } = plainConversion;
  const spec = { ...ownSizes, target: "application/pdf", impressions: pages } as const;
  const conversion = await createTestConversion(t);
  const input = await readConverted(await conversion.make(spec, { document: streamOf(original) }, t.signal));
  const pictures = execFileSync("pdftoppm", ["-q", "-r", "50"], { input, maxBuffer: 1e8 });
  return Array.from({ length: pages }, (_, i) => {
    const picture = pictures.subarray((i * pictures.length) / pages, ((i + 1) * pictures.length) / pages);
    const [header = "", width] = /^P6\s(\d+) \d+\s255\s/.exec(picture.toString("latin1", 0, 32)) ?? [];
    const survey = new ColorSurvey(inspectDefaults, Number(width));
    return survey.addPixels(picture.subarray(header.length), Number(width)).hasColor();
  });
}

/** Pages whose colour follows from the PDF standard, independently of the engines. */
const expected: Readonly<Record<string, Readonly<Record<string, boolean>>>> = {
  annotations: {
    "flags 4, link": false, // a browser draws no border around a link,
    "flags 0, link": false,
    "flags 6, link": false,
    "flags 36, stamp": true,
    "Link, black": false,
    "Link, red without width": false,
    "Highlight, red": true,
    "link beside the page": false,
    "black state chosen": false,
  },
  fields: {
    "text, black": false,
    "text, red letters": true,
    "blank, red letters": false,
    "button, not printed": false,
  },
  layers: {
    "form in on ": true,
    "form in off ": false,
    "stamp in off ": false,
    "drawing in on /Print << /PrintState /OFF >>": false,
    "drawing in off /Print << /PrintState /ON >>": true,
  },
};

for (const [name, document] of Object.entries(markupDocuments))
  test(`exactly the pages that print in colour are priced so: ${name}`, {
    skip,
  }, async (t) => {
    const bytes = markupPdf(document);
    const titles = Object.keys(document.pages);
    const { pages, needsCorrection } = await inspect(pdfium, bytes);
    assert.equal(needsCorrection, true);
    const printed = await printColors(t, bytes, titles.length);
    const differing = titles.filter((_, i) => pages[i]?.color !== printed[i]);
    assert.deepEqual(differing, []);
    for (const [title, color] of Object.entries(expected[name] ?? {}))
      assert.equal(printed[titles.indexOf(title)], color, title);
  });

test("a highlight prints on the text that it marks, although its rectangle lies beside the page", async () => {
  const document = await PDFDocument.create();
  const area = { Rect: [700, 700, 850, 720], QuadPoints: [20, 80, 120, 80, 20, 20, 120, 20] };
  const highlight = document.context.obj({ Subtype: "Highlight", F: 4, C: [1, 1, 0], ...area });
  document.addPage().node.addAnnot(document.context.register(highlight));
  assert.equal((await inspect(pdfium, await document.save())).pages[0]?.color, true);
});

test("red text in a PDF annotation is detected in an encrypted document too", async () => {
  for (const useObjectStreams of [true, false]) {
    const document = await PDFDocument.create();
    document.encrypt({ ownerPassword: "owner", userPassword: "" });
    for (const color of ["0 g", "1 0 0 rg"]) {
      const ref = document.context.nextRef();
      const plain = Buffer.from(`/Helv 12 Tf ${color}`);
      // Encrypt this value explicitly, because pdf-lib encrypts only streams.
      const stored = useObjectStreams
        ? plain
        : document.context.security?.getEncryptFn(ref.objectNumber, 0)(plain);
      const DA = PDFHexString.of(Buffer.from(stored ?? []).toString("hex"));
      document.context.assign(
        ref,
        document.context.obj({ Subtype: "FreeText", F: 4, Rect: [20, 20, 120, 80], DA }),
      );
      document.addPage().node.addAnnot(ref);
    }
    const { pages } = await inspect(pdfium, await document.save({ useObjectStreams }));
    assert.deepEqual(
      pages.map(({ color }) => color),
      [false, true],
    );
  }
});

test("a hidden PDF layer is not printed on a raster printer", { skip }, async (t) => {
  const { layers } = markupDocuments;
  assert.ok(layers);
  const pages = Object.fromEntries(
    Object.entries(layers.pages).filter(([title]) => /^form in (on|off) $/.test(title)),
  );
  const bytes = markupPdf({ ...layers, pages });
  const facts = packFacts(await inspect(pdfium, bytes));
  const capabilities = {
    makeModel: "",
    color: true,
    duplex: false,
    copies: 1,
    media: [],
    askedAt: 1,
    formats: ["image/pwg-raster"],
  };
  const ask = answerQueries({
    engines: () => ["rasters"],
    printer: () => partial({ evidence: undefined, capabilities }),
  });
  const raster: Uint8Array[] = [];
  const parts = {
    accounting: { query: ask },
    conversion: await createTestConversion(t),
    toPdf: pdfium.toPdf,
    site: { language: "en" },
    zone: "UTC",
  } as const;
  const deliver = withConversion(parts, async (order) => {
    for await (const piece of order.document()) raster.push(piece);
    return { source: "ipp", final: "completed", impressions: 2, sent: true };
  });
  const order = {
    ...buildPrintOrder(2),
    format: "application/pdf" as const,
    bytes: bytes.length,
    document: streamOf(bytes),
  };
  const reservation = {
    quote: partial<Reservation["quote"]>({ ruled: undefined }),
    ticket: plainTicket,
    facts,
    printer: "hall" as PrinterName,
  };
  await deliver(order, partial({ id: "j" as JobId }), partial(reservation), {
    ...createRecordingWatcher(),
    left: new AbortController().signal,
  });
  const printed = await inspect(pdfium, Buffer.concat(raster), "image/pwg-raster");
  assert.deepEqual(
    printed.pages.map(({ color }) => color),
    [true, false],
  );
});

test("markup that shows on a screen but does not print raises a notice, and no other annotation does", async () => {
  const noticeOf = async (entries: string) => {
    const pages = { only: { annotation: `/Rect [20 20 120 80] ${entries}` } };
    return reflowSentences("en", (await inspect(pdfium, markupPdf({ catalog: "", pages }))).reflow);
  };
  for (const kind of ["Highlight", "Ink", "Text", "FreeText /F 16", "Square"])
    assert.deepEqual(
      await noticeOf(`/Subtype /${kind}`),
      ["Some highlights or notes in this PDF won't print."],
      kind,
    );
  for (const kind of [
    "Highlight /F 4",
    "Highlight /F 2",
    "Highlight /F 32",
    "Highlight /CA 0",
    "Square /F 64 /Border [0 0 0]",
    "Link",
    "Popup",
    "Widget",
  ])
    assert.deepEqual(await noticeOf(`/Subtype /${kind}`), [], kind);
});
