// Tests conversions with a real Ghostscript, checking the output with the inspection code.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createReadStream } from "node:fs";
import { readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test } from "node:test";
import { degrees, grayscale, PDFDocument } from "@cantoo/pdf-lib";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFacts, DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import {
  convertFixture,
  createTestConversion,
  plainConversion,
  readConverted,
  whiteLinesAtTop,
} from "./conversion-fixture.ts";

const skip = needs("gs");
const colorPattern = ({ pages }: DocumentFacts): string =>
  pages.map(({ color }) => (color ? "c" : "m")).join("");

test("a PDF converts to each printer format with the right side count and colour mode", {
  skip,
}, async (t) => {
  const conversion = await createTestConversion(t);
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  t.after(() => inspection.close());
  const look = async (
    format: DocumentFormat,
    making: Partial<ConversionSpec>,
    name = "document-a4.pdf",
  ): Promise<DocumentFacts> => {
    const bytes = await readConverted(await convertFixture(conversion, name, making));
    const found = await inspection.inspect(
      format,
      async function* () {
        yield bytes;
      },
      bytes.length,
    );
    assert.ok(!isRefusal(found), JSON.stringify(found));
    return found;
  };
  const pwg = await look("image/pwg-raster", { sides: "two-sided-short-edge" });
  assert.deepEqual([colorPattern(pwg), pwg.sidesInside], ["mcmm", "two-sided-short-edge"]);
  assert.equal(
    colorPattern(
      await look("image/urf", { target: "image/urf", pageRanges: [[2, 3]], copies: 2, impressions: 4 }),
    ),
    "cmcm",
  );
  assert.equal(colorPattern(await look("image/urf", { target: "image/urf", gray: true })), "mmmm");
  assert.equal(
    colorPattern(
      await look("application/pdf", { target: "application/pdf", gray: true, isStrictlyGray: true }),
    ),
    "mmmm",
  );
  assert.equal(
    colorPattern(
      await look("application/pdf", { target: "application/PCLm", pageRanges: [[1, 2]], impressions: 2 }),
    ),
    "mc",
  );
  const twoUp = {
    layout: { numberUp: 2, pages: 3 },
    pageRanges: [[2, 4]] as const,
    copies: 2,
    impressions: 4,
  };
  assert.equal(
    colorPattern(await look("image/pwg-raster", twoUp)),
    "cmcm",
    "page 4 stands alone on its side in each copy",
  );
  const booklet = { layout: { numberUp: 2, pages: 4, order: [0, 1, 2, 3] }, impressions: 2 };
  assert.equal(colorPattern(await look("image/pwg-raster", booklet)), "mc", "an empty half takes its place");
  const onA4 = await look("image/pwg-raster", {}, "mixed-a3-a4.pdf");
  assert.deepEqual(
    [...new Set(onA4.pages.map(({ size }) => size))],
    ["a4"],
    "A3 across and A5 are laid on the sheet asked for",
  );
  const own = { sheet: undefined } as unknown as Partial<ConversionSpec>;
  const asTheyAre = await look("image/pwg-raster", own, "mixed-a3-a4.pdf");
  assert.deepEqual(
    asTheyAre.pages.map(({ size }) => size),
    ["a4", "a3", "a5", "a4"],
  );
});

test("n-up slides run left to right and top to bottom in either sheet orientation", { skip }, async (t) => {
  const conversion = await createTestConversion(t);
  /** Returns the first page's distance from the top of a portrait sheet, in tenths of its height. */
  const firstOf = async (numberUp: number): Promise<number> => {
    const making = {
      layout: { numberUp, pages: 4, across: true },
      impressions: 4 / numberUp,
      dpi: 75,
    } as const;
    return Math.floor(
      (10 * whiteLinesAtTop(await readConverted(await convertFixture(conversion, "slides.pdf", making)), 0)) /
        877,
    );
  };
  assert.deepEqual(
    [await firstOf(2), await firstOf(4)],
    [0, 5],
    "above the second; and at the left of it, with the sheet turned",
  );
});

test("conversion does not rotate a page to match its text direction", { skip }, async (t) => {
  const conversion = await createTestConversion(t);
  const convert = async (pdf: Uint8Array, spec: Partial<ConversionSpec>): Promise<Buffer> =>
    readConverted(
      await conversion.make(
        { ...plainConversion, dpi: 75, impressions: 1, ...spec },
        { document: () => Readable.from([pdf]) },
        t.signal,
      ),
    );
  const pdf = await PDFDocument.create();
  const page = pdf.addPage();
  page.drawRectangle({ x: 20, y: 780, width: 200, height: 40, color: grayscale(0) });
  page.drawText("The answers, upside down", { x: 450, y: 400, rotate: degrees(180) });
  const original = await pdf.save();
  const rasters = [
    await convert(original, { layout: { numberUp: 4, pages: 1 } }),
    await convert(
      await convert(original, { target: "application/pdf", gray: true, isStrictlyGray: true }),
      {},
    ),
  ];
  assert.deepEqual(
    rasters.map((raster) => whiteLinesAtTop(raster, 0) < 40),
    [true, true],
    "the bar stays at the top",
  );
});

test("output in older printer languages starts with the right header", { skip }, async (t) => {
  const conversion = await createTestConversion(t);
  const start = async (making: Partial<ConversionSpec>): Promise<string> =>
    (
      await readConverted(
        await convertFixture(conversion, "onepage-color.pdf", { impressions: 1, ...making }),
      )
    ).toString("latin1", 0, 400);
  assert.match(
    await start({ target: "application/vnd.hp-PCLXL" }),
    /ENTER LANGUAGE = PCLXL\s+\) HP-PCL XL;1;1/,
  );
  assert.match(await start({ target: "application/postscript" }), /^%!PS-Adobe-3\.0/);
  assert.match(await start({ target: "application/vnd.hp-PCL", gray: true }), /^\x1bE\x1b&l.*\x1b\*r/s);
  assert.match(await start({ target: "application/vnd.hp-PCL" }), /^\x1bE.*\x1b&l/s);
});

test("PCL 5 output requests the chosen duplex mode, and back sides start no new sheet", {
  skip,
}, async (t) => {
  const conversion = await createTestConversion(t);
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  t.after(() => inspection.close());
  for (const gray of [true, false]) {
    for (const sides of ["one-sided", "two-sided-long-edge", "two-sided-short-edge"] as const) {
      const bytes = await readConverted(
        await convertFixture(conversion, "document-a4.pdf", {
          target: "application/vnd.hp-PCL",
          gray,
          sides,
        }),
      );
      const found = await inspection.inspect(
        "application/vnd.hp-PCL",
        () => Readable.from([bytes]),
        bytes.length,
      );
      assert.ok(!isRefusal(found), JSON.stringify(found));
      assert.deepEqual([found.pages.length, found.sidesInside], [4, sides]);
      const [, ...pages] = bytes.toString("latin1").split("\f");
      if (sides !== "one-sided") assert.doesNotMatch(pages[0] ?? "", /^\x1bE|\x1b&l26/, "the second page");
    }
  }
});

test("in a converted duplex document, back sides are oriented as the printer requires", {
  skip,
}, async (t) => {
  const conversion = await createTestConversion(t);
  /** Returns how many raster lines lower the text starts on the second side than on the first. */
  const lower = async (back: ConversionSpec["back"]): Promise<number> => {
    const making = {
      back,
      sides: "two-sided-long-edge",
      dpi: 75,
      pageRanges: [[3, 4]],
      impressions: 2,
    } as const;
    const bytes = await readConverted(await convertFixture(conversion, "document-a4.pdf", making));
    return whiteLinesAtTop(bytes, 1) - whiteLinesAtTop(bytes, 0);
  };
  assert.equal(await lower("normal"), 0);
  assert.ok((await lower("rotated")) > 10, "its margin at the bottom is the wider one");
});

test("only the visible part of a cropped page is printed", { skip }, async (t) => {
  const conversion = await createTestConversion(t);
  const whiteAbove = async (name: string, page: number, making: Partial<ConversionSpec>): Promise<number> =>
    Math.round(
      (10 *
        whiteLinesAtTop(
          await readConverted(await convertFixture(conversion, name, { dpi: 75, ...making })),
          page,
        )) /
        877,
    );
  assert.equal(await whiteAbove("middle.pdf", 0, { impressions: 1 }), 9);
});

test("a page of another size is scaled to the paper, keeping its proportions", {
  skip,
}, async (t) => {
  const conversion = await createTestConversion(t);
  const gs = (...args: string[]) =>
    spawnSync("gs", ["-q", "-dSAFER", "-dBATCH", "-dNOPAUSE", ...args], { encoding: "latin1" });
  for (const [width, height] of [
    [612, 792],
    [420, 595],
    [1191, 1684],
    [540, 960],
  ] as const) {
    const path = join(conversion.directory, "framed.pdf");
    gs(
      "-sDEVICE=pdfwrite",
      "-o",
      path,
      "-c",
      `<</PageSize[${width} ${height}]>>setpagedevice 0 0 ${width} ${height} rectstroke showpage`,
    );
    const making: ConversionSpec = { ...plainConversion, target: "application/pdf", impressions: 1 };
    const made = await readConverted(
      await conversion.make(making, { document: () => createReadStream(path) }, new AbortController().signal),
    );
    await writeFile(path, made);
    const [, box = ""] = /%%HiResBoundingBox: (.*)/.exec(gs("-sDEVICE=bbox", path).stderr) ?? [];
    const [left = 0, bottom = 0, right = 0, top = 0] = box.split(" ").map(Number);
    assert.ok(left > -2 && bottom > -2 && right < 597 && top < 844, `${width} × ${height} lies at ${box}`);
    assert.ok(
      Math.abs((top - bottom) / (right - left) - height / width) < 0.02,
      `${width} × ${height} is cut or stretched: ${box}`,
    );
    await rm(path);
  }
});

test("a failed conversion reports an error and leaves no file", { skip }, async (t) => {
  const hurried: Clock = { ...systemClock, after: (_, act) => systemClock.after(30, act) };
  const failed = (error: unknown): boolean => isFault(error, "engine-failed");
  const conversion = await createTestConversion(t);
  await assert.rejects(
    convertFixture(conversion, "document-a4.pdf", { impressions: 3 }),
    /were not made: document-damaged/,
  );
  await assert.rejects(convertFixture(conversion, "not-a.pdf", {}), failed);
  await assert.rejects(convertFixture(conversion, "self-referring.pdf", {}), failed);
  const inspection = createInspection({ clock: hurried, log: quietLog });
  t.after(() => inspection.close());
  const slow = await createTestConversion(t, { inspection });
  await assert.rejects(convertFixture(slow, "mixed-100.pdf", { impressions: 100, dpi: 600 }), failed);
  const stop = new AbortController();
  const stopped = convertFixture(conversion, "mixed-100.pdf", { impressions: 100, dpi: 600 }, stop.signal);
  stop.abort(new Error("the person left"));
  await assert.rejects(stopped, /the person left/);
  assert.deepEqual([await readdir(conversion.directory), await readdir(slow.directory)], [[], []]);
});
