// Measures the time from sending an office document until it is priced. LibreOffice generates the documents,
// and the box reads them with LibreOffice too.
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { findProgram, findSandbox } from "../../daemon/runtime/sandbox.ts";
import {
  type BoxProcess,
  furnishBox,
  newDirectory,
  printJob,
  removeDirectory,
  startBoxProcess,
} from "../e2e/box-process.ts";
import { type Figure, figureAtMost } from "./figure.ts";
import { roomyConfig } from "./print-job.ts";

/** Target duration. */
const targetSeconds = 10;

const page = `<draw:page><draw:frame svg:width="20cm" svg:height="5cm"><draw:text-box><text:p>A page</text:p></draw:text-box></draw:frame></draw:page>`;
const namespaceOf = (name: string): string => `urn:oasis:names:tc:opendocument:xmlns:${name}:1.0`;
const slides = `<?xml version="1.0" encoding="UTF-8"?><office:document xmlns:office="${namespaceOf("office")}" xmlns:draw="${namespaceOf("drawing")}" xmlns:text="${namespaceOf("text")}"
  xmlns:svg="${namespaceOf("svg-compatible")}" office:version="1.3" office:mimetype="application/vnd.oasis.opendocument.presentation">
  <office:body><office:presentation>${page}${page}</office:presentation></office:body></office:document>`;

/** Source file (name and content) from which LibreOffice generates each format. */
const sources = {
  docx: ["letter.txt", "A letter\n"],
  odt: ["letter.txt", "A letter\n"],
  xlsx: ["table.csv", "a,b\n1,2\n"],
  pptx: ["slides.fodp", slides],
} as const;

export async function runBenchmarks(): Promise<Figure[]> {
  const soffice = await findProgram("soffice");
  if (soffice === undefined || (await findSandbox()).bubblewrap === undefined) {
    console.error("left out: no LibreOffice, or no bubblewrap, on this machine");
    return [];
  }
  const folder = await newDirectory();
  const box = await startBoxProcess({ config: roomyConfig });
  try {
    await furnishBox(box, `folder:${folder}`);
    const figures: Figure[] = [];
    for (const [kind, [name, text]] of Object.entries(sources)) {
      await writeFile(join(folder, name), text);
      const profile = `-env:UserInstallation=file://${join(folder, "profile")}`;
      await promisify(execFile)(soffice, [
        "--headless",
        profile,
        "--convert-to",
        kind,
        "--outdir",
        folder,
        join(folder, name),
      ]);
      const document = await readFile(join(folder, name.replace(/\w+$/, kind)));
      figures.push(
        figureAtMost(
          `a document in ${kind}, sent → priced`,
          await secondsToPrice(box, document),
          "s",
          targetSeconds,
          "at most",
        ),
      );
    }
    return figures;
  } finally {
    await box.stop();
    await Promise.all([folder, box.data].map(removeDirectory));
  }
}

async function secondsToPrice({ ready, client }: BoxProcess, document: Uint8Array): Promise<number> {
  const start = systemClock.monotonic();
  const number = await printJob(ready.ipp, document, "amelie", "office", [], "application/octet-stream");
  for (;;) {
    const { jobs } = await client.call("GET /api/v1/jobs", { query: { held: true } });
    const job = jobs.find((one) => one.number === number);
    if (job?.impressions !== undefined && job.price !== undefined)
      return (systemClock.monotonic() - start) / 1000;
    if (job?.problem !== undefined) throw new Error(`no price: ${JSON.stringify(job)}`);
    await systemClock.sleep(50);
  }
}
