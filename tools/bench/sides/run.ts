// Prints one side of each PDF and office file in a folder, with a kind of printer and options drawn at random.
// Compares what the printer gets with the judges' pictures and with the preview. docs/tried.md says how.
// `npm run bench:sides -- FOLDER [--seed TEXT] [--keep FOLDER]`
//
// Of the public files of that page, these differ:
// - An ODT file; a PPT file: LibreOffice's printing cuts off a landscape page, and shrinks a slide. The box prints
//   both whole.
// - An XLSB file: LibreOffice adds a page of comments, which the sheet's page setup does not ask for.
// - A PDF whose annotations have no stored appearance: Each reader makes up its own borders and icons. Like Chromium,
//   the box leaves out a drawing whose rectangle is wrong.
// - Three PDFs, slightly: the weight of a diagram's lines in PostScript, the substitute for a Courier that is not
//   embedded, and the tint of a CMYK photograph.
import { createHash } from "node:crypto";
import { globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { ConversionSpec, TargetFormat } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFacts } from "#domain/jobs/document.ts";
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import { isRaster } from "#domain/printers/raster.ts";
import { isRefusal } from "#domain/refusal.ts";
import { listSides, type Side } from "#printing/documents/convert/sides/imposition.ts";
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";
import { decodeRasterPage } from "#test/daemon/printing/documents/convert/conversion-fixture.ts";
import type { Pixels } from "#test/fixtures/blocks.ts";
import { drawWithGhostscript, drawWithPoppler, listPageSizes, printWithLibreOffice } from "./judges.ts";
import { convertForPrinter, drawPreview, inspection, type PricedPdf, priceFile } from "./our-sides.ts";
import { composeSide, type DrawPage, measureDifference, toGray, trim, turnLeft } from "./pictures.ts";

const { values, positionals } = parseArgs({
  options: { seed: { type: "string", default: "1" }, keep: { type: "string" } },
  allowPositionals: true,
});
const [folder = "."] = positionals;
using temporary = mkdtempDisposableSync(join(tmpdir(), "quoin-sides-"));
const kept = resolve(values.keep ?? temporary.path);

/** A side that differs at the first resolution is drawn again at the second, where smoothing counts for less. */
const [roughDpi, fineDpi] = [120, 300];
/** Pictures are compared in a grid. This is the largest difference allowed in a cell's mean red, green or blue. */
const tolerance = 16;

/** From the mildest to the worst. A file counts under its worst finding. */
const kinds = ["alike", "smoothing", "judges disagree", "announced", "refused", "different"] as const;
type Finding = readonly [kind: (typeof kinds)[number], detail: string];

const targets: readonly TargetFormat[] = [
  "image/pwg-raster",
  "image/urf",
  "application/pdf",
  "application/postscript",
];
const sheets: readonly (PaperSize | undefined)[] = [[595, 842], [612, 792], undefined];

function chooseOptions(name: string, { pages, across }: DocumentFacts): ConversionSpec {
  const dice = createHash("sha256").update(`${values.seed} ${name}`).digest();
  const first = 1 + (dice.readUInt16BE(0) % pages.length);
  const numberUp = [1, 1, 1, 2, 4, 6][dice.readUInt8(2) % 6] ?? 1;
  const order = Array.from({ length: Math.min(numberUp, pages.length - first + 1) }, (_, i) => first + i);
  if (dice.readUInt8(3) % 4 === 0) order.reverse();
  const sheet = sheets[dice.readUInt8(4) % (numberUp > 1 ? 2 : 3)];
  return {
    ...({ copies: 1, sides: "one-sided", back: "normal", dpi: fineDpi, impressions: 1 } as const),
    target: targets[dice.readUInt8(5) % targets.length] as TargetFormat,
    pageRanges: [[first, first + order.length - 1]],
    ...(dice.readUInt8(6) % 6 === 0 ? { gray: true, isStrictlyGray: true } : { gray: false }),
    ...(sheet && { sheet }),
    ...(numberUp > 1 && { layout: { numberUp, pages: order.length, order, ...(across && { across }) } }),
  };
}

function keepPictures(name: string, pictures: Readonly<Record<string, Pixels>>): void {
  for (const [label, { rgb, width, height }] of Object.entries(pictures))
    writeFileSync(join(kept, `${name}-${label}.png`), encodePng(rgb, width, height, 3));
}

async function drawPrinted(file: PricedPdf, spec: ConversionSpec, side: Side, dpi: number): Promise<Pixels> {
  if (isRaster(spec.target)) return decodeRasterPage(await convertForPrinter(file, { ...spec, dpi }), 0);
  const sent = await convertForPrinter(file, spec);
  return spec.target === "application/pdf"
    ? drawWithPoppler(sent, 1, Math.round((Math.max(...side.size) * dpi) / 72))
    : drawWithGhostscript(sent, dpi);
}

/** Compares the printer's side with poppler's picture, and if they differ, with Ghostscript's too. */
async function comparePrinted(
  name: string,
  file: PricedPdf,
  spec: ConversionSpec,
  side: Side,
  sizes: readonly PaperSize[],
): Promise<Finding[]> {
  const judge = (dpi: number, drawPage: DrawPage): Pixels =>
    spec.gray ? toGray(composeSide(side, dpi, drawPage)) : composeSide(side, dpi, drawPage);
  const byPoppler: DrawPage = (page, dots) => drawWithPoppler(file.pdf, page, dots);
  const byGhostscript: DrawPage = (page, dots) =>
    drawWithGhostscript(file.pdf, (72 * dots) / Math.max(...(sizes[page - 1] ?? [])), page);
  if (
    measureDifference(await drawPrinted(file, spec, side, roughDpi), judge(roughDpi, byPoppler)) <= tolerance
  )
    return [];
  const [ours, poppler] = [await drawPrinted(file, spec, side, fineDpi), judge(fineDpi, byPoppler)];
  const difference = measureDifference(ours, poppler);
  if (difference <= tolerance) return [["smoothing", spec.target]];
  keepPictures(name, { ours, poppler });
  const isBacked = measureDifference(ours, judge(fineDpi, byGhostscript)) <= tolerance;
  return [[isBacked ? "judges disagree" : "different", `${spec.target} by ${difference}`]];
}

/** Compares the preview, which is upright, with a raster of its resolution. */
async function comparePreview(
  name: string,
  file: PricedPdf,
  spec: ConversionSpec,
  side: Side,
): Promise<Finding[]> {
  const upright = await drawPreview(file, spec);
  const preview = side.isTurned ? turnLeft(upright) : upright;
  const dpi = Math.round((72 * preview.height) / side.size[1]);
  const raster = await drawPrinted(file, { ...spec, target: "image/pwg-raster" }, side, dpi);
  const difference = measureDifference(preview, raster);
  if (difference <= tolerance) return [];
  keepPictures(name, { preview, "preview-raster": raster });
  return [["different", `preview by ${difference}`]];
}

/** Compares the count of pages, and the side's pages. LibreOffice shrinks slides, so margins may be left out. */
function compareOffice(path: string, { pdf, facts }: PricedPdf, side: Side): Finding[] {
  const kind = facts.reflow ? "announced" : "different";
  const printed = printWithLibreOffice(path, join(kept, "printed"));
  const count = listPageSizes(printed).length;
  if (count !== facts.pages.length)
    return [[kind, `${facts.pages.length} pages, and LibreOffice prints ${count}`]];
  return side.placements.flatMap(({ page }): Finding[] => {
    const [ours, judge] = [drawWithPoppler(pdf, page, 1400), drawWithPoppler(printed, page, 1400)];
    const difference = Math.min(measureDifference(ours, judge), measureDifference(trim(ours), trim(judge)));
    if (difference <= tolerance) return [];
    keepPictures(`${basename(path)}-${page}`, { ours, libreoffice: judge });
    return [[kind, `page ${page} by ${difference} from LibreOffice's`]];
  });
}

async function compareFile(path: string): Promise<Finding[]> {
  const name = basename(path);
  const original = readFileSync(path);
  const file = await priceFile(original, name);
  if (isRefusal(file)) return [["refused", file.refused]];
  const sizes = listPageSizes(file.pdf);
  if (sizes.length !== file.facts.pages.length)
    return [["different", `poppler counts ${sizes.length} pages`]];
  const spec = chooseOptions(name, file.facts);
  const side = listSides(spec, sizes)[0] as Side;
  return [
    ...(file.pdf === original ? [] : compareOffice(path, file, side)),
    ...(await comparePrinted(name, file, spec, side, sizes)),
    ...(await comparePreview(name, file, spec, side)),
  ];
}

mkdirSync(kept, { recursive: true });
const paths = globSync(join(folder, "**/*.{pdf,doc,docx,rtf,odt,xls,xlsx,xlsb,ods,ppt,pptx,odp}")).sort();
const worst: string[] = [];
for (const path of paths) {
  const findings = await compareFile(path).catch((error: unknown): Finding[] => [
    ["different", String(error)],
  ]);
  worst.push(kinds.findLast((kind) => findings.some(([found]) => found === kind)) ?? "alike");
  if (findings.length > 0)
    console.log(`${basename(path)}: ${findings.map((parts) => parts.join(": ")).join("; ")}`);
}
console.log(
  `${paths.length} files: ${kinds.map((kind) => `${worst.filter((each) => each === kind).length} ${kind}`).join(", ")}`,
);
await inspection.close();
