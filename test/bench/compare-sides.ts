// Converts PDFs from a folder for a raster, a PDF and a PostScript printer, and compares what each would print with
// another reader's picture. `npm run bench:sides -- FOLDER [--seed TEXT] [--keep FOLDER]`; --keep saves the pictures
// that differ. A page alone is compared with poppler's picture of the original. Several on a side are compared with
// poppler's picture of the PDF that the box has laid out.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { Readable } from "node:stream";
import { parseArgs } from "node:util";
import type { ConversionSpec, TargetFormat } from "#domain/jobs/conversion-plan.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createConversion } from "#printing/documents/convert/conversion.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import {
  decodeRasterPage,
  readConverted,
} from "#test/daemon/printing/documents/convert/conversion-fixture.ts";
import type { Pixels } from "#test/fixtures/blocks.ts";

const { values, positionals } = parseArgs({
  options: { seed: { type: "string", default: "1" }, keep: { type: "string" } },
  allowPositionals: true,
});
const [folder = "."] = positionals;

const dpi = 72;
/** Readers smooth text differently, so the pictures are compared in this many cells each way. */
const cells = 24;
/** The most by which a cell's mean red, green or blue may differ. */
const tolerance = 24;

const inspection = createInspection({ clock: systemClock, log: console });
const conversion = createConversion({
  directory: tmpdir(),
  keepFreeBytes: 0,
  clock: systemClock,
  random: systemRandom,
  inspection,
});

function drawWith(program: string, args: readonly string[], input: Buffer): Pixels {
  const { stdout } = spawnSync(program, args, { input, maxBuffer: 1e9 });
  const [header = "", width, height] =
    /^P6\s(?:#.*\n)?(\d+) (\d+)\s255\s/.exec(stdout.toString("latin1", 0, 99)) ?? [];
  return { width: Number(width ?? 0), height: Number(height ?? 0), rgb: stdout.subarray(header.length) };
}

const drawPdf = (pdf: Buffer, page = 1): Pixels =>
  drawWith("pdftoppm", ["-q", "-cropbox", "-r", `${dpi}`, "-f", `${page}`, "-l", `${page}`], pdf);

const drawPostScript = (file: Buffer): Pixels =>
  drawWith(
    "gs",
    ["-q", `-r${dpi}`, "-dTextAlphaBits=4", "-dGraphicsAlphaBits=4", "-sDEVICE=ppmraw", "-o-", "-"],
    file,
  );

function averageCells({ width, height, rgb }: Pixels): Float64Array {
  const means = new Float64Array(cells * cells * 3);
  for (let at = 0; at < width * height * 3; at++) {
    const [x, y] = [Math.floor(at / 3) % width, Math.floor(at / 3 / width)];
    const cell = Math.floor((y * cells) / height) * cells + Math.floor((x * cells) / width);
    (means[cell * 3 + (at % 3)] as number) += ((255 - (rgb[at] ?? 0)) * cells ** 2) / (width * height);
  }
  return means;
}

function measureDifference(first: Pixels, second: Pixels): number {
  const other = averageCells(second);
  return Math.max(...averageCells(first).map((mean, i) => Math.abs(mean - (other[i] ?? 0))));
}

/** Chooses a page, and for every second file a layout that begins with it. */
function chooseOptions(name: string, pages: number, across: boolean): Partial<ConversionSpec> {
  const dice = createHash("sha256").update(`${values.seed} ${name}`).digest();
  const first = 1 + (dice.readUInt16BE(0) % pages);
  const numberUp = [1, 1, 1, 2, 4, 6][dice.readUInt8(2) % 6] ?? 1;
  const last = Math.min(pages, first + numberUp - 1);
  const layout = { numberUp, pages: last - first + 1, ...(across ? { across } : {}) };
  return { pageRanges: [[first, last]], ...(numberUp > 1 ? { layout, sheet: [595, 842] } : {}) };
}

/** Returns what differs, or why the file was refused. */
async function compareFile(path: string): Promise<string[]> {
  const original = readFileSync(path);
  const document = () => Readable.from([original]);
  const facts = await inspection.inspect("application/pdf", document, original.length);
  if (isRefusal(facts)) return [facts.refused];
  const options = chooseOptions(basename(path), facts.pages.length, facts.across === true);
  const convert = async (target: TargetFormat): Promise<Buffer> => {
    const plain = {
      gray: false,
      copies: 1,
      sides: "one-sided",
      back: "normal",
      dpi,
      impressions: 1,
    } as const;
    const { signal } = new AbortController();
    return readConverted(await conversion.make({ ...plain, ...options, target }, { document }, signal));
  };
  const pdf = drawPdf(await convert("application/pdf"));
  const judge = options.layout ? pdf : drawPdf(original, options.pageRanges?.[0]?.[0]);
  const raster = decodeRasterPage(await convert("image/pwg-raster"), 0);
  const printed = { pdf, raster, postscript: drawPostScript(await convert("application/postscript")) };
  const differing = Object.entries(printed).filter(([, side]) => measureDifference(side, judge) > tolerance);
  if (values.keep && differing.length > 0)
    for (const [name, { rgb, width, height }] of [["judge", judge] as const, ...differing])
      writeFileSync(join(values.keep, `${basename(path)}-${name}.png`), encodePng(rgb, width, height, 3));
  return differing.map(([name, side]) => `${name} differs by ${Math.round(measureDifference(side, judge))}`);
}

if (values.keep) mkdirSync(values.keep, { recursive: true });
const paths = globSync(join(folder, "**/*.pdf")).sort();
let alike = 0;
for (const path of paths) {
  const findings = await compareFile(path).catch((error: unknown) => [String(error)]);
  if (findings.length === 0) alike += 1;
  else console.log(`${path}: ${findings.join(", ")}`);
}
console.log(`${alike} of ${paths.length} files print alike everywhere`);
await inspection.close();
