// Tests jobs that are to be printed at a later time (RFC 8011 §5.2.2).
import assert from "node:assert/strict";
import { test } from "node:test";
import { groupOf, keyword, textOf, textsOf } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { integerValue, jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "./ipp-client.ts";

test("an IPP client can schedule a job for the night or weekend, which only a direct-print queue advertises", async (context) => {
  const service = new MemoryService();
  service.addQueue("main");
  service.addQueue("desk", { mode: "direct" });
  const port = await startIppServer(service, {}, context);
  const offered = async (printer: string) => {
    const { message } = await sendIpp(port, { code: operations.getPrinterAttributes, printer });
    return textsOf(groupOf(message, tags.printer), "job-hold-until-supported");
  };
  assert.deepEqual(await offered("/ipp/print/main"), ["no-hold", "indefinite"]);
  assert.deepEqual((await offered("/ipp/print/desk")).slice(2), [
    "day-time",
    "evening",
    "night",
    "second-shift",
    "third-shift",
    "weekend",
  ]);
  const sent = await sendIpp(port, {
    code: operations.printJob,
    document: pdf,
    printer: "/ipp/print/desk",
    job: [keyword("job-hold-until", "night")],
  });
  const number = jobIdOf(sent);
  const id = integerValue("job-id", number);
  const now = () => service.jobs.get(number);
  const change = (code: number, until?: string) =>
    sendIpp(port, {
      code,
      printer: "/ipp/print/desk",
      operation: [id, ...(until ? [keyword("job-hold-until", until)] : [])],
    });
  assert.deepEqual([sent.status, now()?.state, now()?.job.holdUntil], [statuses.ok, "pending-held", "night"]);
  const response = await sendIpp(port, {
    code: operations.getJobAttributes,
    printer: "/ipp/print/desk",
    operation: [id],
  });
  assert.equal(textOf(response.jobs[0], "job-hold-until"), "night");
  await change(operations.holdJob, "weekend");
  assert.deepEqual([now()?.job.holdUntil, now()?.job.heldByClient], ["weekend", false]);
  await change(operations.holdJob);
  assert.deepEqual([now()?.job.holdUntil, now()?.job.heldByClient], [undefined, true]);
  await change(operations.releaseJob);
  assert.equal(now()?.state, "completed");
});
