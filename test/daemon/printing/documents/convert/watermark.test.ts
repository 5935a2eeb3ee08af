// Tests what a printer receives of a job with a watermark, by poppler's reading of it and by its pixels.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, type TestContext, test } from "node:test";
import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { producibleFormats, type TargetFormat } from "#domain/jobs/conversion-plan.ts";
import { asBooklet, type PackedFacts, packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { type Watermark, watermarkNumberOf } from "#domain/jobs/watermark.ts";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { isRefusal } from "#domain/refusal.ts";
import { group, integer } from "#ipp-protocol/build.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import { deliverAsPdf } from "#printing/documents/convert/convert-at-release.ts";
import { withConversion } from "#printing/documents/convert/convert-before-delivery.ts";
import { writePdf } from "#printing/documents/convert/write-pdf.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { readAnnouncedCapabilities } from "#printing/printers/drivers/ipp/ipp-messages.ts";
import { systemClock } from "#runtime/clock.ts";
import { renderPcl5, renderPclXl } from "#test/daemon/printing/convert/pcl-renderer.ts";
import { buildPrintOrder } from "#test/daemon/printing/printers/drivers/driver-fixture.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import type { Pixels } from "#test/fixtures/blocks.ts";
import { fixture } from "#test/fixtures/make.ts";
import { urfFile } from "#test/fixtures/raster-bytes.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import { asSingleChunk, renderPages } from "./assert-blocks.ts";
import { createTestConversion, decodeRasterPage } from "./conversion-fixture.ts";

const skip = needs("gs") || needs("pdftotext");
const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

const id = "0193f2a1-7c40-7abc-8def-0123456789ab" as JobId;
const number = watermarkNumberOf(id);
const footer = new RegExp(`Amélie Roux .*2025.* Hall ${number}`);
const a4 = "iso_a4_210x297mm";

interface Print {
  readonly ticket?: Partial<Ticket>;
  readonly printer?: Partial<Capabilities>;
  readonly facts?: Partial<PackedFacts>;
  readonly name?: string;
  readonly watermark?: Watermark;
}

const formatOf = (bytes: Uint8Array) => sniffFormat(bytes) ?? assert.fail("an unknown format");

async function inspect(bytes: Uint8Array): Promise<PackedFacts> {
  const facts = await inspection.inspect(formatOf(bytes), () => asSingleChunk(bytes), bytes.length);
  assert.ok(!isRefusal(facts), JSON.stringify(facts));
  return packFacts(facts);
}

let printCount = 0;

/** Returns what the printer receives. A sweep also leaves it in `quoin-pictures`. */
async function print(t: TestContext, bytes: Uint8Array, options: Print = {}): Promise<Buffer> {
  const { name = "Amélie Roux", watermark = {} } = options;
  const query = answerQueries({
    engines: () => ["rasters", "ghostscript", "watermarks"],
    user: () => partial({ name }),
    printer: () =>
      partial({
        name: "hall" as PrinterName,
        title: "Hall",
        evidence: undefined,
        capabilities: { ...defaultCapabilities, media: [a4], ...options.printer },
      }),
  });
  let received: Buffer = Buffer.alloc(0);
  const deliver = withConversion(
    {
      accounting: { query },
      conversion: await createTestConversion(t),
      toPdf: inspection.toPdf,
      site: { language: "en" },
      zone: "UTC",
    },
    async (order) => {
      received = await buffer(order.document());
      return { source: "ipp", final: "completed", sent: true };
    },
  );
  const reservation = partial<Reservation>({
    printer: "hall" as PrinterName,
    ticket: { ...plainTicket, ...options.ticket },
    facts: { ...(await inspect(bytes)), ...options.facts },
    quote: partial({ ruled: partial({ watermark }) }),
    by: partial({ kind: "user" }),
    at: Date.UTC(2025, 2, 4, 10, 30),
  });
  const { signal } = new AbortController();
  await deliverAsPdf(deliver, inspection.toPdf)(
    {
      ...buildPrintOrder(1),
      format: formatOf(bytes),
      bytes: bytes.length,
      document: () => asSingleChunk(bytes),
    },
    partial({ id, sender: partial({ user: "u" as UserId }) }),
    reservation,
    { progress: () => undefined, signal, left: signal },
  );
  if (isSweep) {
    mkdirSync(screenshotFolder, { recursive: true });
    writeFileSync(
      join(screenshotFolder, `watermark-${++printCount}.${formatOf(received).split(/[/.]/).at(-1)}`),
      received,
    );
  }
  return received;
}

/** Builds a PDF of A4 pages, each from further entries of its dictionary and its content. */
const buildPdf = (...pages: readonly (readonly [entries: string, content?: string])[]): Buffer =>
  Buffer.concat([
    ...writePdf([
      "<</Type/Catalog/Pages 2 0 R>>",
      `<</Type/Pages/MediaBox[0 0 595 842]/Count ${pages.length}/Kids[${pages.map((_, i) => `${3 + 2 * i} 0 R`).join(" ")}]>>`,
      ...pages.flatMap(([entries, content = ""], i) => [
        `<</Type/Page/Parent 2 0 R/Resources<<>>/Contents ${4 + 2 * i} 0 R${entries}>>`,
        { about: "", bytes: Buffer.from(content) },
      ]),
    ]),
  ]);

const readPages = (pdf: Buffer): string[] =>
  execFileSync(toolPath("pdftotext") as string, ["-cropbox", "-raw", "-", "-"], {
    input: pdf,
    encoding: "utf8",
  })
    .split("\f")
    .slice(0, -1)
    .map((page) => page.replaceAll(/\s+/g, " ").trim());

function assertStamped(pdf: Buffer, sides: number): void {
  const pages = readPages(pdf);
  assert.equal(pages.length, sides);
  for (const page of pages) assert.match(page, footer);
}

/** Returns the distances in pixels from each edge to the nearest pixel that differs from `background`. */
function measureMargins({ width, height, rgb }: Pixels, background = 255) {
  const margins = { left: width, right: width, top: height, bottom: height };
  for (let i = 0; i < width * height; i++) {
    if (Math.abs((rgb[3 * i] ?? 0) - background) < 32) continue;
    margins.left = Math.min(margins.left, i % width);
    margins.right = Math.min(margins.right, width - 1 - (i % width));
    margins.top = Math.min(margins.top, Math.floor(i / width));
    margins.bottom = Math.min(margins.bottom, height - 1 - Math.floor(i / width));
  }
  return margins;
}

/** `renderPages` draws one pixel for two points, so the usual margin is nine pixels. */
function assertAtFoot(page: Pixels, margin = 9, background = 255): void {
  const found = measureMargins(page, background);
  assert.ok(Math.min(...Object.values(found)) >= margin - 1, JSON.stringify(found));
  assert.ok(found.bottom <= margin + 3 && page.height - found.top <= margin + 20, JSON.stringify(found));
}

const oddPages = buildPdf(
  [""],
  ["/Rotate 90"],
  ["/Rotate 180"],
  ["/Rotate -90"],
  ["/CropBox[100 200 400 700]/Rotate 90", "0 0 90 190 re f"],
  ["/MediaBox[-100 -100 1091 742]/TrimBox[0 0 500 500]"],
  ["/MediaBox[0 0 200 120]"],
  ["/MediaBox[0 0 297.5 421]/UserUnit 2"],
);

test("the watermark is at the foot of every page, whatever its rotation, crop box and size", {
  skip,
}, async (t) => {
  const pdf = await print(t, oddPages);
  assertStamped(pdf, 8);
  assert.equal((await inspect(pdf)).pages, (await inspect(oddPages)).pages, "sizes and colour");
  for (const page of await renderPages(pdf, "gs")) assertAtFoot(page);
});

test("pages that are fitted to the paper get a watermark of full size, inside the printer's margin", {
  skip,
}, async (t) => {
  const groups = [group(tags.printer, [integer("media-bottom-margin-supported", 0, 1270, 99_999)])];
  const { margin = 0 } = readAnnouncedCapabilities({ groups } as Partial<Message> as Message, 1);
  const pdf = await print(t, oddPages, { ticket: { media: a4 }, printer: { margin } });
  assertStamped(pdf, 8);
  for (const page of await renderPages(pdf)) {
    const { left, right, top, bottom } = measureMargins(page);
    const nearest = Math.min(left, right, top, bottom);
    const length = Math.max(page.width - left - right, page.height - top - bottom);
    assert.ok(nearest >= 18 && nearest <= 21 && length > 120 && length < 150, `${nearest}, ${length}`);
  }
});

test("a black page, an annotation or an unfinished clip does not hide the watermark", { skip }, async (t) => {
  const cover = "/Annots[<</Type/Annot/Subtype/Square/F 4/Rect[-9 -9 604 851]/IC[0]/C[0]>>]";
  const black = "0 0 595 842 re f";
  const pdf = await print(
    t,
    buildPdf([cover, black], ["", `${black} Q Q 0 0 1 1 re W n 3 Tr q q 9 0 0 9 0 0 cm`]),
  );
  assertStamped(pdf, 2);
  for (const page of await renderPages(pdf, "gs")) assertAtFoot(page, 9, 0);
});

test("each side gets one watermark with n-up, booklets, page ranges and copies", {
  skip,
}, async (t) => {
  const five = buildPdf(...Array(5).fill(["", "0.8 g 60 60 475 722 re f"]));
  const cases: readonly (readonly [Print, number])[] = [
    [{ ticket: { numberUp: 4 }, printer: { numberUp: [1, 4] } }, 2],
    [{ ticket: { pageRanges: [[4, 5]], copies: 2 }, printer: { copies: 1, pageRanges: true } }, 4],
    [{ ticket: asBooklet(plainTicket) }, 4],
    [{ ticket: { numberUp: 16, color: "monochrome" } }, 1],
  ];
  for (const [options, sides] of isSweep ? cases : cases.slice(0, 2))
    assertStamped(await print(t, five, options), sides);
});

test("a 2-up side gets its watermark below both pages, along the long edge", { skip }, async (t) => {
  const pdf = await print(t, buildPdf(["", "60 60 475 722 re f"], [""]), { ticket: { numberUp: 2 } });
  const words = execFileSync("pdftotext", ["-bbox", "-", "-"], { input: pdf }).toString();
  assert.ok(Number(/xMin="([\d.]+)".*>Roux</.exec(words)?.[1]) > 550, words);
  const [{ width, height, rgb } = assert.fail("no page")] = await renderPages(pdf, "gs");
  const inLowerHalf = Math.floor(height * 0.75) * width + Math.floor(width / 2);
  assert.equal(rgb[inLowerHalf * 3], 0, "the first page lies where it does without a watermark");
});

test("a blank back side added by a driver gets no watermark", { skip }, async (t) => {
  const page = ["", "99 99 9 9 re f"] as const;
  const pdf = await print(t, buildPdf(page, [""], page, [""]), {
    ticket: { sides: "two-sided-long-edge" },
    facts: { driver: { blankBackEvery: 2 } },
  });
  assert.deepEqual(
    readPages(pdf).map((text) => footer.test(text) || text),
    [true, "", true, ""],
  );
});

test("watermarks show names in any script, with special characters escaped", { skip }, async (t) => {
  const words = ["Nguyễn", "Дмитрий", "王小明", "김민준", "கமல", "(a\\b)Tj"];
  const watermark = { message: "محمد שרה", diagonal: true } as const;
  const [text = ""] = readPages(await print(t, buildPdf([""]), { name: words.join(" "), watermark }));
  for (const word of [...words, number, ...watermark.message])
    assert.ok(text.includes(word), `${word} in ${text}`);
});

test("nothing is printed if the page is too small for the watermark or no font can show it", {
  skip,
}, async (t) => {
  const failure = { code: "watermark-failed" };
  await assert.rejects(print(t, buildPdf([""], ["/MediaBox[0 0 60 40]"])), failure);
  await assert.rejects(print(t, buildPdf([""]), { name: "\u{11f12}\u{11f13}" }), failure);
});

const incoming = [
  "gray.urf",
  "color.pwg",
  "black.pwg",
  "duplex.pwg",
  "document-a4.ps",
  "driver.ps",
  "gray.jpg",
  "color.png",
  "fax.tiff",
  "phone.heic",
  "utf8.txt",
  "letter.rtf",
  "preview.docx",
  "annotated.pdf",
  "form.pdf",
  "owner-aes256.pdf",
  "broken-xref.pdf",
  "lying-low.pdf",
  "cmyk-black.pdf",
];
for (const name of isSweep ? incoming : incoming.slice(0, 1))
  test(`${name} gets a watermark on every page, and keeps the sizes and colours that were priced`, {
    skip,
  }, async (t) => {
    const bytes = readFileSync((await fixture(name)).path);
    const { pages } = await inspect(bytes);
    const pdf = await print(t, bytes, { watermark: { diagonal: true } });
    assertStamped(pdf, pages.length);
    assert.equal((await inspect(pdf)).pages, pages);
  });

const renderers: Readonly<Record<TargetFormat, (sent: Buffer) => Pixels | Promise<Pixels | undefined>>> = {
  "application/pdf": async (sent) => (await renderPages(sent))[0],
  "application/PCLm": async (sent) => (await renderPages(sent))[0],
  "application/postscript": async (sent) => (await renderPages(sent, "gs"))[0],
  "image/pwg-raster": (sent) => decodeRasterPage(sent, 0),
  "image/urf": (sent) => decodeRasterPage(sent, 0),
  "application/vnd.hp-PCL": renderPcl5,
  "application/vnd.hp-PCLXL": renderPclXl,
};
const variants = [
  [0, "auto"],
  [90, "auto"],
  [0, "monochrome"],
  [90, "monochrome"],
] as const;
for (const format of isSweep ? producibleFormats : (["image/pwg-raster"] as const))
  test(`a ${format} printer gets the watermark without any colour being added`, { skip }, async (t) => {
    for (const [rotation, color] of isSweep ? variants : variants.slice(0, 1)) {
      const ticket = format.startsWith("image/") ? {} : { color };
      const sent = await print(t, buildPdf([`/Rotate ${rotation}`]), {
        ticket,
        printer: { formats: [format] },
      });
      const page = await renderers[format](sent);
      assert.ok(page);
      const margins = Object.values(measureMargins(page));
      const nearestMm = (Math.min(...margins) * 297) / Math.max(page.width, page.height);
      // Pages are shrunk for colour PCL 5.
      const max = format === "application/vnd.hp-PCL" ? 18 : 9;
      assert.ok(nearestMm > 6 && nearestMm < max, `${nearestMm} mm from the edge`);
      assert.ok(
        page.rgb.every((value, i) => value === page.rgb[i - (i % 3)]),
        "every pixel is grey",
      );
    }
  });

if (isSweep)
  test("a watermarked raster stays a raster, with its image and all copies", {
    skip,
  }, async (t) => {
    const page = { width: 1240, height: 1754, dpi: 150, kind: "srgb", pixel: () => [0, 0, 200] } as const;
    const sent = await print(t, urfFile([page, page]), {
      ticket: { copies: 2, sides: "two-sided-long-edge" },
      facts: { sidesInside: "two-sided-long-edge" },
      printer: { formats: ["image/urf"], urfDpi: [150], backs: { "image/urf": "rotated" } },
    });
    assert.equal((await inspect(sent)).pages, "AAAA");
    for (const side of [0, 1, 2, 3]) {
      const { width, height, rgb } = decodeRasterPage(sent, side);
      const readRow = (y: number) => rgb.subarray((y * width + 9) * 3, ((y + 1) * width - 9) * 3);
      assert.deepEqual(new Set(readRow(800)), new Set([0, 200]), "the picture is unchanged");
      assert.ok(readRow(side % 2 === 0 ? height - 50 : 50).includes(255), "the strip turns with the back");
    }
  });
