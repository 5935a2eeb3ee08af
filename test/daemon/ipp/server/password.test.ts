// Tests a PIN that comes with a job (PWG 5100.11): accepted in clear or as its hash, announced as it is accepted, and never lost on the
// way.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import {
  attribute,
  find,
  groupOf,
  keyword,
  numberOf,
  textsOf,
} from "../../../../daemon/ipp-protocol/build.ts";
import { operations, statuses } from "../../../../daemon/ipp-protocol/codes.ts";
import { tags } from "../../../../daemon/ipp-protocol/message.ts";
import { ask, door, jobId, MemoryService, pdf } from "../exchange.ts";

const hash = createHash("sha256").update("2468").digest();

test("in digits or as their SHA-256 it is one PIN; what cannot be kept refuses the job, so that it does not come out before everybody", async (context) => {
  const service = new MemoryService();
  service.addQueue("main");
  service.addQueue("counted", { mode: "tracked" });
  const port = await door(service, {}, context);
  const print = (octets: Uint8Array, how?: string, printer = "/ipp/print/main") =>
    ask(port, {
      code: operations.printJob,
      document: pdf,
      printer,
      operation: [
        attribute("job-password", tags.octetString, octets),
        ...(how === undefined ? [] : [keyword("job-password-encryption", how)]),
      ],
    });
  for (const heard of [
    await print(Buffer.from("2468")),
    await print(Buffer.from("2468"), "none"),
    await print(hash, "sha2-256"),
  ]) {
    assert.equal(heard.status, statuses.ok);
    assert.equal(service.jobs.get(jobId(heard))?.job.pin, hash.toString("hex"));
  }
  const before = service.jobs.size;
  for (const [octets, how, queue] of [
    [Buffer.from("2468"), "md5"],
    [Buffer.from("2468"), "sha2-256"],
    [Buffer.alloc(17, 0x31), "none"],
    [Buffer.alloc(0), "none"],
    [Buffer.from("2468"), "none", "/ipp/print/counted"],
  ] as const) {
    const heard = await print(octets, how, queue);
    assert.deepEqual(
      [heard.status, heard.unsupported],
      [statuses.attributesOrValuesNotSupported, ["job-password", "job-password-encryption"]],
    );
    const told = find(groupOf(heard.message, tags.unsupported), "job-password")?.values[0]?.tag;
    assert.equal(told, tags.unsupportedValue, "the PIN stands in no answer");
  }
  assert.equal(service.jobs.size, before);
  const told = async (printer: string) => {
    const { message } = await ask(port, { code: operations.getPrinterAttributes, printer });
    const found = groupOf(message, tags.printer);
    return [numberOf(found, "job-password-supported"), textsOf(found, "job-password-encryption-supported")];
  };
  assert.deepEqual(await told("/ipp/print/main"), [16, ["none", "sha2-256"]]);
  assert.deepEqual(await told("/ipp/print/counted"), [0, ["none"]]);
});
