// Tests a PDF on printers that do not take one: converted, and charged as it comes out.
import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { enumeration, integer, keyword } from "../../daemon/ipp-protocol/build.ts";
import type { Attribute } from "../../daemon/ipp-protocol/message.ts";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { sniff } from "../../daemon/printing/documents/sniff.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { grainyPdf } from "../fixtures/pdf-documents.ts";
import { type RasterPageToWrite, urfFile } from "../fixtures/raster-bytes.ts";
import { needs } from "../setup/tools.ts";
import { printJob, until } from "./box-process.ts";
import { again, hall, heldJobs, ownHall, person, pricedJobs, printed, release } from "./hall.ts";

test("a PDF is printed in grey by a printer of PWG raster that cannot be told so, and in colour by one of Apple raster", {
  skip: needs("gs"),
}, async (t) => {
  const { box, printer } = await hall(t, {
    printer: { formats: ["image/pwg-raster"], omits: ["print-color-mode-supported"] },
  });
  const phones = await startFakePrinter({ formats: ["image/urf"] });
  t.after(() => phones.close());
  const { client } = box;
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "phones" },
    body: { uri: phones.uri },
  });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall", "phones"] },
  });

  await printJob(box.ready.ipp, testDocument("Grey"), "amelie", "Grey", [
    keyword("print-color-mode", "monochrome"),
  ]);
  await pricedJobs(box, 1);
  await release(box);
  const [grey] = await printed(box);
  assert.deepEqual([grey?.impressions, grey?.charged], [3, 1500]);
  const [raster = Buffer.alloc(0)] = printer.documents;
  assert.deepEqual([sniff(raster), printer.paper.length], ["image/pwg-raster", 3]);
  assert.equal(raster.readUInt32BE(4 + 388), 8, "bits a pixel: there is no colour in it");

  const number = await printJob(box.ready.ipp, testDocument("Colour"), "amelie", "Colour");
  await pricedJobs(box, 1);
  await client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: String(number) },
    body: { printer: "phones" },
    once: "colour-to-phones",
  });
  const colour = (await printed(box, 2)).find(({ title }) => title === "Colour");
  assert.deepEqual(
    [colour?.impressions, colour?.charged, phones.documents.map(sniff)],
    [3, 3000, ["image/urf"]],
  );
  assert.equal((await person(box)).balance, 50_000 - 1500 - 3000);
});

test("an inkjet that prints a raster once puts out every copy that is charged", {
  skip: needs("gs"),
}, async (t) => {
  const urf = ["CP1", "RS75", "W8", "SRGB24", "DM3"] as const;
  const { box, printer } = await hall(t, {
    printer: { formats: ["image/urf", "image/jpeg"], urf, finishings: [3, 4] },
  });
  const calibrated = await box.client.call("POST /api/v1/printers/{printer}/calibration", {
    params: { printer: "hall" },
  });
  assert.deepEqual([calibrated.evidence?.perCopy, calibrated.singleCopies], [false, true]);
  let count = 0;
  /** Prints three copies, and returns the sides of each job at the printer. */
  const print = async (document: Uint8Array, format: string, ...template: Attribute[]): Promise<number[]> => {
    const before = printer.jobs.length;
    const title = `Job ${++count}`;
    const number = await printJob(
      box.ready.ipp,
      document,
      "amelie",
      title,
      [integer("copies", 3), keyword("print-color-mode", "monochrome"), ...template],
      format,
    );
    await pricedJobs(box, 1);
    await box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: String(number) },
      body: { printer: "hall" },
      once: `copies-${count}`,
    });
    const row = (await printed(box, count)).find((each) => each.title === title);
    const sides = printer.jobs.slice(before).map(({ out }) => out);
    assert.deepEqual(
      [row?.charged, row?.verified, row?.review],
      [500 * sides.reduce((sum, each) => sum + each), true, undefined],
      title,
    );
    return sides;
  };
  const page = (gray: number): RasterPageToWrite => ({
    width: 207,
    height: 292,
    dpi: 25,
    kind: "sgray",
    pixel: () => [gray],
  });
  const drawn = (...grays: number[]): Buffer => urfFile(grays.map(page));
  assert.deepEqual(await print(testDocument("a"), "application/pdf"), [9]);
  assert.deepEqual(
    await print(testDocument("b"), "application/pdf", keyword("sides", "two-sided-long-edge")),
    [3, 3, 3],
    "each on its own sheets",
  );
  assert.deepEqual(
    await print(drawn(10, 20), "image/urf", enumeration("finishings", 4)),
    [2, 2, 2],
    "each with its own staple",
  );
  assert.deepEqual(await print(drawn(30, 40), "image/urf"), [6], "from a phone");
  assert.deepEqual(
    await print(drawn(50, 60, 50, 60, 50, 60), "image/urf"),
    [6],
    "a Mac has drawn the copies already",
  );
});

/** The Ghostscript that works for a process, whatever confines it. */
async function ghostscriptOf(box: number): Promise<number | undefined> {
  const parents = new Map<number, number>();
  const engines: number[] = [];
  for (const name of await readdir("/proc")) {
    const stat = /^\d+$/.test(name) ? await readFile(`/proc/${name}/stat`, "latin1").catch(() => "") : "";
    const [, pid, program, parent] = /^(\d+) \((.*)\) \S (\d+)/s.exec(stat) ?? [];
    parents.set(Number(pid), Number(parent));
    if (program === "gs") engines.push(Number(pid));
  }
  const isOfBox = (pid: number | undefined): boolean =>
    pid !== undefined && (pid === box || isOfBox(parents.get(pid)));
  return engines.find(isOfBox);
}

test("a box killed while a document is made for its printer leaves nothing behind, charges nobody, and prints it when asked again", {
  skip: needs("gs"),
}, async (t) => {
  const { box, printer } = await ownHall(t, { printer: { formats: ["image/pwg-raster"] } });
  await printJob(box.ready.ipp, await grainyPdf(1));
  await pricedJobs(box, 1);
  await release(box);
  const engine = await until("Ghostscript", () => ghostscriptOf(box.pid));
  process.kill(engine, "SIGSTOP"); // or it might be done before the box is gone
  await box.kill();
  await until("its end", async () =>
    /\) [^Z]/.test(await readFile(`/proc/${engine}/stat`, "latin1").catch(() => "")) ? undefined : true,
  );
  await writeFile(join(box.data, "made-0123456789abcdef"), ""); // as a kill leaves it within the call that takes its name away

  const next = await again(t, box.data);
  assert.deepEqual(
    (await readdir(box.data)).filter((name) => name.startsWith("made-")),
    [],
  );
  await until("what was set aside to be free", async () =>
    (await person(next)).reserved === 0 ? true : undefined,
  );
  assert.deepEqual(
    [(await person(next)).balance, (await heldJobs(next)).length, printer.documents.length],
    [50_000, 1, 0],
  );
  await release(next);
  const [row] = await printed(next);
  assert.deepEqual([row?.impressions, row?.charged, printer.paper.length], [1, 500, 1]);
  assert.equal((await person(next)).balance, 49_500);
});
