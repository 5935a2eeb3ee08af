// Tests stapling and punching between clients and printers: a queue offers whatever one of its printers
// supports.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  collection,
  collectionsOf,
  enumeration,
  groupOf,
  integer,
  keyword,
  numberOf,
  numbersOf,
  textOf,
  textsOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { fullCapabilities } from "../ipp/full-capabilities.ts";
import { jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "../ipp/ipp-client.ts";

async function queueWith(
  context: { after(end: () => Promise<void>): void },
  finishings?: { staple?: number; punch?: number },
) {
  const service = new MemoryService();
  service.addQueue("pull", {}, { ...fullCapabilities, ...(finishings ? { finishings } : {}) });
  service.addUser("ann");
  const port = await startIppServer(service, {}, context);
  const send = async (...numbers: [number, ...number[]]) => {
    const response = await sendIpp(port, {
      code: operations.printJob,
      document: pdf,
      job: [enumeration("finishings", ...numbers)],
    });
    return {
      ...response,
      id: jobIdOf(response),
      finishing: service.jobs.get(jobIdOf(response))?.job.ticket.finishing,
    };
  };
  const supported = async () => {
    const { message } = await sendIpp(port, { code: operations.getPrinterAttributes });
    return numbersOf(groupOf(message, tags.printer), "finishings-supported");
  };
  return { service, port, send, supported };
}

test("a queue advertises its printers' finishings, and a job keeps those requested", async (context) => {
  const { service, port, send, supported } = await queueWith(context, { staple: 28, punch: 5 });
  assert.deepEqual(await supported(), [3, 4, 5, 28]);
  const both = await send(5, 4);
  assert.deepEqual([both.status, both.finishing, both.unsupported], [statuses.ok, "staple-punch", []]);
  const reported = await sendIpp(port, {
    code: operations.getJobAttributes,
    operation: [integer("job-id", both.id)],
  });
  assert.deepEqual(numbersOf(groupOf(reported.message, tags.job), "finishings"), [4, 5]);
  const loose = {
    code: operations.setJobAttributes,
    operation: [integer("job-id", both.id)],
    job: [enumeration("finishings", 3)],
  };
  assert.deepEqual(
    [(await sendIpp(port, loose)).status, service.jobs.get(both.id)?.job.ticket.finishing],
    [statuses.ok, "none"],
  );
});

test("a staple in an unsupported corner becomes a plain staple, and the client is told", async (context) => {
  const { send } = await queueWith(context, { staple: 4 });
  const corner = await send(20);
  assert.deepEqual(
    [corner.status, corner.finishing, corner.unsupported],
    [statuses.okIgnoredOrSubstituted, "staple", ["finishings"]],
  );
});

test("finishings are also advertised and accepted as collections, as in IPP Everywhere", async (context) => {
  const { service, port } = await queueWith(context, { staple: 28, punch: 5 });
  const names = [
    "finishings-col-database",
    "finishings-col-ready",
    "finishings-col-default",
    "document-password-supported",
  ] as const;
  const { message } = await sendIpp(port, {
    code: operations.getPrinterAttributes,
    operation: [
      keyword("requested-attributes", "finishing-template-supported", "finishings-col-supported", ...names),
    ],
  });
  const reported = groupOf(message, tags.printer);
  const offered = ["none", "staple", "punch", "staple-dual-left"];
  const templates = (name: string) =>
    collectionsOf(reported, name).map((each) => textOf(each, "finishing-template"));
  assert.deepEqual(textsOf(reported, "finishing-template-supported"), offered);
  assert.deepEqual(names.map(templates), [offered, offered, ["none"], []]);
  assert.deepEqual(
    [textsOf(reported, "finishings-col-supported"), numberOf(reported, "document-password-supported")],
    [["finishing-template"], 0],
  );
  const send = async (...wanted: [string, ...string[]]) => {
    const [first, ...more] = wanted.map((name) => [keyword("finishing-template", name)]);
    const job = [collection("finishings-col", first ?? [], ...more)];
    const response = await sendIpp(port, { code: operations.printJob, document: pdf, job });
    return [service.jobs.get(jobIdOf(response))?.job.ticket.finishing, response.unsupported];
  };
  assert.deepEqual(await send("punch", "staple"), ["staple-punch", []]);
  assert.deepEqual(await send("none"), ["none", []]);
  assert.deepEqual(await send("fold-gate"), [undefined, ["finishings-col"]]);
});

test("a finishing that no printer of the queue supports is reported and ignored", async (context) => {
  const { send, supported } = await queueWith(context);
  assert.deepEqual(await supported(), [3]);
  for (const numbers of [[4], [20], [3, 4], [7]] as [number, ...number[]][]) {
    const { status, finishing, unsupported } = await send(...numbers);
    assert.deepEqual(
      [status, finishing, unsupported],
      [statuses.okIgnoredOrSubstituted, undefined, ["finishings"]],
      `${numbers}`,
    );
  }
  assert.equal((await send(3)).status, statuses.ok);
});
