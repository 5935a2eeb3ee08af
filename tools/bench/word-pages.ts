// Draws Word files from a folder and compares their pages here with the number that each states.
// `npm run bench:word -- FOLDER [--seed TEXT] [--count N] [--keep FOLDER]`; --keep saves the PDFs.
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { parseArgs } from "node:util";
import { isRefusal } from "#domain/refusal.ts";
import { openOfficeFile } from "#printing/documents/convert/office/office-file.ts";
import { readStatedPages } from "#printing/documents/convert/office/stated-pages.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { reflowSentences } from "#words/printing/size-change.ts";

const { values, positionals } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "100" },
    keep: { type: "string" },
  },
  allowPositionals: true,
});
const [folder = "."] = positionals;

/** Returns nothing for a file that states no number of pages, or that names another program than Word. */
function readWordFile(name: string) {
  const bytes = readFileSync(join(folder, name));
  const file = openOfficeFile(bytes);
  const isWords =
    /\.doc$/i.test(name) || /Application>Microsoft[^<]*Word/.test(file.parts.read("docProps/app.xml"));
  const stated = isWords ? readStatedPages(file) : undefined;
  const lot = createHash("sha256").update(values.seed).update(bytes).digest("hex");
  return stated === undefined ? [] : [[lot, { name, stated }] as const];
}

const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
  /\.docx?$/i.test(name),
);
const files = new Map(names.flatMap(readWordFile));
const drawn = [...files].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, Number(values.count));

const inspection = createInspection({ clock: systemClock, log: { warn: console.error } });
const totals = { same: 0, told: 0, untold: 0, refused: 0, replacedFont: 0 };
for (const [, { name, stated }] of drawn) {
  const bytes = readFileSync(join(folder, name));
  // LibreOffice tells the generations of Word apart by itself.
  const made = await inspection.toPdf("application/msword", () => Readable.from([bytes]), bytes.length);
  if (isRefusal(made)) {
    totals.refused++;
    console.log(`${name}: ${made.refused}`);
    continue;
  }
  const { pages, reflow } = made.facts;
  totals[pages.length === stated ? "same" : reflow?.pages ? "told" : "untold"]++;
  if (reflow?.replacedFont) totals.replacedFont++;
  console.log(`${name}: ${pages.length} of ${stated} pages. ${reflowSentences("en", reflow).join(" ")}`);
  if (values.keep !== undefined) {
    mkdirSync(values.keep, { recursive: true });
    writeFileSync(join(values.keep, `${name.replaceAll("/", "_")}.pdf`), made.pdf.slice(0, made.pdf.length));
  }
  made.pdf.close();
}
await inspection.close();
console.log(
  `Of ${drawn.length} drawn from ${files.size}: ${totals.same} get the stated number, ${totals.told} another with ` +
    `the notice, ${totals.untold} another without it, ${totals.refused} are refused. ` +
    `${totals.replacedFont} have the notice of a replaced font.`,
);
process.exitCode = totals.untold > 0 ? 1 : 0;
