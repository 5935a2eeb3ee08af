// A second printer beside the hall's, and a document that jams there.

import type { TestContext } from "node:test";
import { keyword } from "#ipp-protocol/build.ts";
import type { Attribute } from "#ipp-protocol/message.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { printJob, type TestBox, until } from "./box-process.ts";
import { fetchHeldJobs, type Hall } from "./hall.ts";

/** Adds the printer `library`, at 0.02 a side instead of the hall's 0.05. It has no terminal. */
export async function addLibrary(
  t: TestContext,
  { client }: TestBox,
  options: FakePrinterOptions = {},
): Promise<FakePrinter> {
  const library = await startFakePrinter(options);
  t.after(() => library.close());
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "library" },
    body: { mono: 200, color: 2000 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "library" },
    body: { uri: library.uri, price: "library" },
  });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall", "library"] },
  });
  return library;
}

export const twoSided = keyword("sides", "two-sided-long-edge");

export const buildThesis = (pages: number): Uint8Array =>
  writeSimplePdf(Array.from({ length: pages }, (_, n) => `BT /F 40 Tf 72 700 Td (Page ${n + 1}) Tj ET`));

/** Sends a black document, and returns its job's id once it has a price. */
export async function sendThesis(
  box: TestBox,
  pages: number,
  template: readonly Attribute[] = [],
): Promise<string> {
  const number = await printJob(box.ready.ipp, buildThesis(pages), "amelie", "Thesis", template);
  return until(
    "the price",
    async () =>
      (await fetchHeldJobs(box)).find((job) => job.number === number && job.price !== undefined)?.id,
  );
}

/** Releases a job at the library, and waits until the box knows that it has jammed. */
export async function jamAtLibrary({ box, printer }: Hall, job: string, sides: number): Promise<void> {
  printer.jam(sides);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job },
    body: { printer: "library" },
    once: `release-${job}`,
  });
  await untilEqual(
    "the jam",
    async () => {
      const { state } = await box.client.call("GET /api/v1/jobs/{job}", { params: { job }, query: {} });
      return state;
    },
    "processing-stopped",
  );
}

export const pagesOn = ({ paper }: FakePrinter): number[] => paper.flatMap(({ pages }) => pages);
