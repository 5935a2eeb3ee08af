// Runs Debian's conformance suites against a whole box whose printer can do what good printers can: the number of each suite's tests it
// passes. The bound is the most that CUPS's own printer, the reference ippserver or cupsd passed (measured once: each of them takes
// minutes).
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fixture } from "../fixtures/make.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { furnish, hallConfig, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { mendedAttributesSuite, runSuite, type SuiteOptions } from "../setup/ipptool.ts";
import type { Figure } from "./figure.ts";

interface Suite {
  readonly name: string;
  readonly version: NonNullable<SuiteOptions["version"]>;
  /** The most any peer passes. */
  readonly peers: number;
}

const suites: readonly Suite[] = [
  { name: "ipp-1.1", version: "1.1", peers: 40 },
  { name: "ipp-2.0", version: "2.0", peers: 43 },
  { name: "ipp-2.1", version: "2.1", peers: 43 },
  { name: "ipp-2.2", version: "2.2", peers: 40 },
  { name: "ipp-everywhere", version: "2.0", peers: 146 },
  { name: "get-printer-attributes-suite", version: "2.0", peers: 6 },
];

/** Some of its hundreds of jobs are printed while the next one comes. */
const withinMs = 10 * 60_000;
const media = ["iso_a4_210x297mm", "na_letter_8.5x11in", "na_index-4x6_4x6in"] as const;

export async function benches(): Promise<Figure[]> {
  // Documents stay, so that they can be printed again, which ipp-2.1 asks for.
  const box = await startBoxProcess({ config: `${hallConfig}\nspool:\n  keepPrintedHours: 1\n` });
  const letter = await serveLetter();
  const printer = await startFakePrinter({ media, pageMs: 10 });
  try {
    await furnish(box, printer.uri);
    // Jobs go on by themselves, as at the peers: a held one would never end.
    await box.client.call("PUT /api/v1/queues/{queue}", {
      params: { queue: "school" as never },
      body: { mode: "tracked", printers: ["hall" as never], makeDefault: true },
    });
    const figures: Figure[] = [];
    for (const suite of suites) figures.push(await figureOf(box.ready.ipp, suite, letter.uri));
    return figures;
  } finally {
    await box.kill();
    await printer.close();
    letter.close();
    await removeDirectory(box.data);
  }
}

/** Serves the document that Print-URI and Send-URI name. */
async function serveLetter(): Promise<{ readonly uri: string; close(): void }> {
  const bytes = await readFile((await fixture("onepage-a4.pdf")).path);
  const server = createServer((_request, response) => void response.end(bytes));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  return { uri: `http://localhost:${port}/letter.pdf`, close: () => void server.close() };
}

/** Switched on by hand: ipp-1.1 looks for an attribute "print-quality" that no printer has, and never says what HIGH stands for. */
const qualities = { OPTIONAL_DRAFT_QUALITY: "1", OPTIONAL_NORMAL_QUALITY: "1", OPTIONAL_HIGH_QUALITY: "1" };

async function figureOf(uri: string, { name, version, peers }: Suite, letter: string): Promise<Figure> {
  // One of its tests cannot be passed as shipped (`test/setup/ipptool.ts`).
  const file = name === "get-printer-attributes-suite" ? await mendedAttributesSuite() : `${name}.test`;
  const { pass, failed, skip } = await runSuite(uri, file, {
    version,
    withinMs,
    define: { ...qualities, "document-uri": letter },
  });
  const fails = failed.length === 0 ? "0 FAIL" : `${failed.length} FAIL (${failed.join("; ")})`;
  return {
    name: `ipptool ${name}`,
    value: pass,
    unit: "PASS",
    bound: peers,
    ratio: pass / peers,
    note: `${fails}, ${skip} SKIP; bound: the most any peer passes`,
  };
}
