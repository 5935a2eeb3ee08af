// Tests real clients' deviations from the IPP specifications, each either observed or read in the client's
// source.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { computeQueueState } from "#ipp/server/queue-state.ts";
import {
  attribute,
  boolean,
  collection,
  collectionsOf,
  groupOf,
  groupsOf,
  integer,
  keyword,
  mime,
  nameValue,
  numberOf,
  textOf,
  textsOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { fullCapabilities } from "./full-capabilities.ts";
import { jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "./ipp-client.ts";

async function startServer(context: { after(end: () => Promise<void>): void }) {
  const service = new MemoryService();
  service.addQueue("main");
  return { service, port: await startIppServer(service, {}, context) };
}

test("Get-Printer-Attributes accepts each advertised document format, also in upper case or with a charset parameter", async (context) => {
  const service = new MemoryService();
  Object.assign(service, { reads: [...service.reads, "application/PCLm"] });
  service.addQueue("pull");
  const port = await startIppServer(service, {}, context);
  const about = async (format?: string) => {
    const operation = format === undefined ? [] : [mime("document-format", format)];
    return sendIpp(port, { code: operations.getPrinterAttributes, operation });
  };
  const announced = textsOf(groupOf((await about()).message, tags.printer), "document-format-supported");
  assert.ok(announced.includes("application/PCLm"));
  for (const format of [...announced, "APPLICATION/pdf; charset=binary"])
    assert.equal((await about(format)).status, statuses.ok, format);
  assert.equal((await about("application/x-other")).status, statuses.documentFormatNotSupported);
});

test("a queue advertises its printers' loaded paper as ready, and their usual paper as default", async (context) => {
  const a4 = "iso_a4_210x297mm";
  const a3 = "iso_a3_297x420mm";
  const letter = "na_letter_8.5x11in";
  const service = new MemoryService();
  const port = await startIppServer(service, {}, context);
  const announced = async (name: string, more: Partial<Capabilities>) => {
    service.addQueue(name, {}, { ...fullCapabilities, media: [a4, a3, letter], ...more });
    const attributes = groupOf(
      (await sendIpp(port, { code: operations.getPrinterAttributes, printer: `/ipp/print/${name}` })).message,
      tags.printer,
    );
    const nameOf = (of: readonly Attribute[]): string | undefined => textOf(of, "media-size-name");
    const columns = ["media-col-default", "media-col-ready"].map((each) =>
      collectionsOf(attributes, each).map(nameOf),
    );
    assert.deepEqual(columns, [textsOf(attributes, "media-default"), textsOf(attributes, "media-ready")]);
    assert.deepEqual(textsOf(attributes, "media-supported"), [a4, a3, letter]);
    return [textOf(attributes, "media-default"), ...textsOf(attributes, "media-ready")];
  };
  assert.deepEqual(await announced("europe", { mediaReady: [a4, a3], mediaDefault: a4 }), [a4, a4, a3]);
  assert.deepEqual(await announced("america", { mediaReady: [letter], mediaDefault: letter }), [
    letter,
    letter,
  ]);
  assert.deepEqual(await announced("half-told", { mediaDefault: letter }), [letter, letter]);
  assert.deepEqual(await announced("silent", {}), [a4, a4]);
});

test("a plotter's roll is the default paper of its own queue, and not of one with an office printer", async (context) => {
  const [a4, a1] = ["iso_a4_210x297mm", "iso_a1_594x841mm"] as const;
  const { service, port } = await startServer(context);
  const addPrinter = (name: string, more: Partial<Capabilities>) =>
    service.addQueue(name, {}, { ...fullCapabilities, ...more }).printers;
  const plotter = addPrinter("plotter", { media: [a4, a1], mediaDefault: a1 });
  const copier = addPrinter("copier", { media: [a4], mediaDefault: a4 });
  const silent = addPrinter("silent", { media: [a4] });
  service.addQueue("both", { printers: [...plotter, ...copier] });
  service.addQueue("untold", { printers: [...silent, ...plotter] });
  const announced = async (name: string) => {
    const request = { code: operations.getPrinterAttributes, printer: `/ipp/print/${name}` };
    const attributes = groupOf((await sendIpp(port, request)).message, tags.printer);
    return [textOf(attributes, "media-default"), ...textsOf(attributes, "media-ready")];
  };
  assert.deepEqual(await announced("plotter"), [a1, a1]);
  assert.deepEqual(await announced("both"), [a4, a4, a1]);
  assert.deepEqual(await announced("untold"), [a4, a4, a1]);
});

test("paper sizes are recognised by common names as well as PWG names", async (context) => {
  const { service, port } = await startServer(context);
  const papers = ["iso_a3_297x420mm", "A3", "iso-a3", "Letter", "na-letter", "A9"].map(async (name) => {
    const response = await sendIpp(port, {
      code: operations.printJob,
      document: pdf,
      job: [keyword("media", name)],
    });
    return service.jobs.get(jobIdOf(response))?.job.ticket.media;
  });
  const a3 = "iso_a3_297x420mm";
  const letter = "na_letter_8.5x11in";
  assert.deepEqual(await Promise.all(papers), [a3, a3, a3, letter, letter, undefined]);
});

test("a job gets the paper size that Android requests in its non-standard media-col attribute", async (context) => {
  const { service, port } = await startServer(context);
  const size = collection("media-size", [keyword("media-size-name", "iso_a3_297x420mm")]);
  const job = [
    collection("media-col", [keyword("media-source", "auto")], [keyword("media-type", "stationery"), size]),
  ];
  const response = await sendIpp(port, { code: operations.printJob, document: pdf, job });
  assert.deepEqual(
    [response.status, service.jobs.get(jobIdOf(response))?.job.ticket.media],
    [statuses.ok, "iso_a3_297x420mm"],
  );
});

test("a queue that holds jobs for release never reports busy, because Android would send nothing to it", () => {
  const service = new MemoryService();
  const states = (["pull", "direct"] as const).map((mode) => {
    const queue = service.addQueue(mode, { mode });
    return computeQueueState(queue, service.conditions(queue), true).state;
  });
  assert.deepEqual(states, ["idle", "processing"]);
});

test("Get-Jobs lists a user's newest job first, so that Android cancels the right one", async (context) => {
  const { port } = await startServer(context);
  const sent = [
    await sendIpp(port, { code: operations.printJob, document: pdf }),
    await sendIpp(port, { code: operations.printJob, document: pdf }),
  ];
  const mine = await sendIpp(port, { code: operations.getJobs, operation: [boolean("my-jobs", true)] });
  assert.deepEqual(
    mine.jobs.map((job) => numberOf(job, "job-id")),
    sent.map(jobIdOf).toReversed(),
  );
});

test("a job that requests colour is stored with automatic colour, unless the client sets ipp-attribute-fidelity", async (context) => {
  const { service, port } = await startServer(context);
  const colorOf = async (...operation: Attribute[]) => {
    const response = await sendIpp(port, {
      code: operations.printJob,
      document: pdf,
      operation,
      job: [keyword("print-color-mode", "color")],
    });
    return service.jobs.get(jobIdOf(response))?.job.ticket.color;
  };
  assert.deepEqual(
    [await colorOf(), await colorOf(boolean("ipp-attribute-fidelity", true))],
    ["auto", "color"],
  );
});

test("1-bit raster is not advertised, because Windows would use it for everything", async (context) => {
  const { port } = await startServer(context);
  const { message } = await sendIpp(port, { code: operations.getPrinterAttributes });
  const types = textsOf(groupOf(message, tags.printer), "pwg-raster-document-type-supported");
  assert.deepEqual(types.slice(0, 2), ["sgray_8", "srgb_8"]);
});

test("a closed queue answers IPP Validate-Job with not-accepting-jobs", async (context) => {
  const { service, port } = await startServer(context);
  service.addQueue("shut", { closed: true });
  const response = await sendIpp(port, { code: operations.validateJob, printer: "/ipp/print/shut" });
  assert.equal(response.status, statuses.notAcceptingJobs);
});

test("a printer's stop reason is also given as a message in the client's language", async (context) => {
  const { service, port } = await startServer(context);
  const [name] = service.addQueue("desk", { mode: "direct" }).printers;
  assert.ok(name);
  service.conditionOf.set(name, { name, state: "stopped", reasons: ["media-jam-error", "printer-stopped"] });
  const { message } = await sendIpp(port, {
    code: operations.getPrinterAttributes,
    printer: "/ipp/print/desk",
    language: "fr",
  });
  assert.equal(textOf(groupOf(message, tags.printer), "printer-state-message"), "bourrage de papier");
});

test("an overlong job title is truncated at a character boundary, and the job is accepted", async (context) => {
  const { service, port } = await startServer(context);
  const title = "Ω📄".repeat(200);
  const response = await sendIpp(port, {
    code: operations.printJob,
    document: pdf,
    operation: [nameValue("job-name", title)],
  });
  assert.equal(response.status, statuses.ok);
  assert.equal(service.jobs.get(jobIdOf(response))?.job.title, `${"Ω📄".repeat(42)}Ω`);
});

test("a resolution that the queue advertises is accepted without a warning", async (context) => {
  const { port } = await startServer(context);
  const at = (x: number): Attribute =>
    attribute("printer-resolution", tags.resolution, { x, y: x, units: 3 });
  const statusFor = async (x: number) =>
    (await sendIpp(port, { code: operations.validateJob, job: [at(x)] })).status;
  assert.deepEqual(
    [await statusFor(300), await statusFor(1234)],
    [statuses.ok, statuses.okIgnoredOrSubstituted],
  );
});

test("Get-Jobs can be paged by offset", async (context) => {
  const { port } = await startServer(context);
  for (let i = 0; i < 5; i++) await sendIpp(port, { code: operations.printJob, document: pdf });
  const piece = async (first: number) =>
    (
      await sendIpp(port, {
        code: operations.getJobs,
        operation: [integer("limit", 2), integer("first-index", first)],
      })
    ).jobs.length;
  assert.deepEqual([await piece(1), await piece(3), await piece(5), await piece(6)], [2, 2, 1, 0]);
});

test("listing many queues yields to other work between them", async (context) => {
  const { service, port } = await startServer(context);
  for (let i = 1; i < 50; i++) service.addQueue(`queue-${i}`);
  const conditions = service.conditions.bind(service);
  const others = new Set<number>();
  let callCount = 0;
  service.conditions = (queue) => {
    callCount++;
    setImmediate(() => others.add(callCount));
    return conditions(queue);
  };
  const { message } = await sendIpp(port, { code: operations.cupsGetPrinters });
  assert.deepEqual([groupsOf(message, tags.printer).length, others.size], [50, 50]);
});
