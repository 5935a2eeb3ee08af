// Tests trays, paper types, output bins, finishes and queue defaults over IPP: advertised, read from a job,
// changed, and reported when unsupported.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Queue } from "#domain/printers/printing.ts";
import {
  boolean,
  collection,
  collectionsOf,
  enumeration,
  groupOf,
  integer,
  keyword,
  nameValue,
  numbersOf,
  textOf,
  textsOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { fullCapabilities } from "./full-capabilities.ts";
import { jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "./ipp-client.ts";

const a4 = "iso_a4_210x297mm";
const letterhead = "stationery-letterhead";
const finisher: Capabilities = {
  ...fullCapabilities,
  trays: ["tray-1", "tray-2"],
  paperTypes: ["stationery", letterhead, "cardstock", "Papier crème"],
  outputBins: ["stacker-1"],
  finishes: ["staple-top-left", "staple-dual-left", "punch-dual-left", "fold-half"],
  orientations: ["portrait", "landscape"],
  scalings: ["fit", "none"],
  collations: ["collated", "uncollated"],
  loaded: [{ tray: "tray-2", media: a4, paperType: letterhead }],
};
const uncollated = keyword("multiple-document-handling", "separate-documents-uncollated-copies");
const mediaCol = (...members: Attribute[]): Attribute => collection("media-col", members);

async function startQueue(t: TestContext, queue: Partial<Queue> = {}) {
  const service = new MemoryService();
  service.addQueue("pull", queue, finisher);
  service.addUser("ann");
  const port = await startIppServer(service, {}, t);
  const ticketOf = (id: number) => service.jobs.get(id)?.job.ticket;
  const print = async (...job: Attribute[]) => {
    const response = await sendIpp(port, { code: operations.printJob, document: pdf, job });
    const ignored = groupOf(response.message, tags.unsupported)?.attributes ?? [];
    return { id: jobIdOf(response), ticket: ticketOf(jobIdOf(response)), ignored };
  };
  const describe = async () =>
    groupOf((await sendIpp(port, { code: operations.getPrinterAttributes })).message, tags.printer);
  return { service, port, print, describe, ticketOf };
}

const paperOf = (members: readonly Attribute[]) => [
  textOf(members, "media-source"),
  textOf(members, "media-type"),
];

test("a queue announces its printers' options, and the special paper that is loaded", async (t) => {
  const printer = await (await startQueue(t)).describe();
  assert.deepEqual(textsOf(printer, "media-source-supported"), ["auto", "tray-1", "tray-2"]);
  assert.deepEqual(textsOf(printer, "media-type-supported"), [
    "stationery",
    letterhead,
    "cardstock",
    "Papier crème",
  ]);
  assert.deepEqual(textsOf(printer, "output-bin-supported"), ["auto", "stacker-1"]);
  assert.deepEqual(numbersOf(printer, "finishings-supported"), [3, 4, 5, 20, 28, 74, 93]);
  assert.deepEqual(numbersOf(printer, "orientation-requested-supported"), [3, 4]);
  assert.deepEqual(textsOf(printer, "print-scaling-supported"), ["auto", "fit", "none"]);
  assert.deepEqual(collectionsOf(printer, "media-col-ready").map(paperOf), [
    ["auto", "stationery"],
    ["tray-2", letterhead],
  ]);
});

test("an IPP job stores and reports each print option, and Set-Job-Attributes can change or delete each", async (t) => {
  const { port, print, ticketOf } = await startQueue(t);
  const { id, ticket, ignored } = await print(
    mediaCol(keyword("media-source", "tray-2"), nameValue("media-type", "Papier crème")),
    enumeration("finishings", 74, 93),
    keyword("output-bin", "stacker-1"),
    enumeration("orientation-requested", 4),
    keyword("print-scaling", "none"),
    uncollated,
  );
  const kept = {
    ...plainTicket,
    outputBin: "stacker-1",
    orientation: "landscape",
    scaling: "none",
    uncollated: true,
  };
  const paper = { tray: "tray-2", paperType: "Papier crème" };
  assert.deepEqual(
    [ticket, ignored],
    [{ ...kept, ...paper, finishing: "punch", finishes: ["punch-dual-left", "fold-half"] }, []],
  );
  const operation = [integer("job-id", id)];
  const job = groupOf(
    (await sendIpp(port, { code: operations.getJobAttributes, operation })).message,
    tags.job,
  );
  assert.deepEqual(collectionsOf(job, "media-col").map(paperOf), [["tray-2", "Papier crème"]]);
  assert.deepEqual([numbersOf(job, "finishings"), textOf(job, "output-bin")], [[74, 93], "stacker-1"]);

  const deletion = { name: "media-col", values: [{ tag: tags.deleteAttribute, value: new Uint8Array(0) }] };
  await sendIpp(port, {
    code: operations.setJobAttributes,
    operation,
    job: [deletion, enumeration("finishings", 3)],
  });
  assert.deepEqual(ticketOf(id), { ...kept, finishing: "none" });
  const refused = await sendIpp(port, {
    code: operations.setJobAttributes,
    operation,
    job: [keyword("output-bin", "mailbox-9")],
  });
  assert.deepEqual(
    [refused.status, refused.unsupported],
    [statuses.attributesOrValuesNotSupported, ["output-bin"]],
  );
});

test("an IPP job loses only the option values that no printer supports, and the response lists them as ignored", async (t) => {
  const { port, print } = await startQueue(t);
  const tray9 = keyword("media-source", "tray-9");
  const { ticket, ignored } = await print(
    mediaCol(tray9, keyword("media-type", "cardstock")),
    enumeration("finishings", 20, 28, 100),
  );
  assert.deepEqual(ticket, {
    ...plainTicket,
    paperType: "cardstock",
    finishing: "staple",
    finishes: ["staple-top-left"],
  });
  assert.deepEqual(ignored, [mediaCol(tray9), enumeration("finishings", 28, 100)]);
  const stapled = await print(uncollated, enumeration("finishings", 4));
  assert.deepEqual(
    [stapled.ticket, stapled.ignored],
    [{ ...plainTicket, finishing: "staple" }, [uncollated]],
  );
  const strict = {
    code: operations.printJob,
    document: pdf,
    operation: [boolean("ipp-attribute-fidelity", true)],
    job: [mediaCol(tray9)],
  };
  assert.equal((await sendIpp(port, strict)).status, statuses.attributesOrValuesNotSupported);
});

test("a queue's default options are advertised and applied, unless the client chooses others", async (t) => {
  const options = { tray: "tray-2", paperType: letterhead, staple: "staple-top-left" };
  const { print, describe } = await startQueue(t, {
    defaults: { color: "monochrome", sides: "two-sided-long-edge", options },
  });
  const printer = await describe();
  assert.deepEqual(
    [textOf(printer, "print-color-mode-default"), textOf(printer, "sides-default")],
    ["monochrome", "two-sided-long-edge"],
  );
  assert.deepEqual(collectionsOf(printer, "media-col-default").map(paperOf), [["tray-2", letterhead]]);
  assert.deepEqual(numbersOf(printer, "finishings-default"), [20]);
  const { ticket } = await print();
  assert.deepEqual(
    [ticket?.color, ticket?.sides, ticket?.tray, ticket?.finishing],
    ["monochrome", "two-sided-long-edge", "tray-2", "staple"],
  );
  const plain = await print(
    keyword("print-color-mode", "color"),
    keyword("sides", "one-sided"),
    mediaCol(keyword("media-type", "stationery")),
    enumeration("finishings", 3),
  );
  assert.deepEqual(
    plain.ticket,
    { ...plainTicket, finishing: "none" },
    "plain paper does not come from the tray with letterhead",
  );
});
