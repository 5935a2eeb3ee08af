// Tests a PIN sent with a job (PWG 5100.11): it is accepted in clear text or hashed, advertised accordingly,
// and never dropped.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { attribute, findAttribute, groupOf, keyword, numberOf, textsOf } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "../ipp-client.ts";

const hash = createHash("sha256").update("2468").digest();

test("a job PIN is accepted plain or as SHA-256, and a job with an unusable PIN is refused", async (context) => {
  const service = new MemoryService();
  service.addQueue("main");
  service.addQueue("counted", { mode: "tracked" });
  const port = await startIppServer(service, {}, context);
  const print = (octets: Uint8Array, how?: string, printer = "/ipp/print/main") =>
    sendIpp(port, {
      code: operations.printJob,
      document: pdf,
      printer,
      operation: [
        attribute("job-password", tags.octetString, octets),
        ...(how === undefined ? [] : [keyword("job-password-encryption", how)]),
      ],
    });
  for (const response of [
    await print(Buffer.from("2468")),
    await print(Buffer.from("2468"), "none"),
    await print(hash, "sha2-256"),
  ]) {
    assert.equal(response.status, statuses.ok);
    assert.equal(service.jobs.get(jobIdOf(response))?.job.pin, hash.toString("hex"));
  }
  const before = service.jobs.size;
  for (const [octets, how, queue] of [
    [Buffer.from("2468"), "md5"],
    [Buffer.from("2468"), "sha2-256"],
    [Buffer.alloc(17, 0x31), "none"],
    [Buffer.alloc(0), "none"],
    [Buffer.from("2468"), "none", "/ipp/print/counted"],
  ] as const) {
    const response = await print(octets, how, queue);
    assert.deepEqual(
      [response.status, response.unsupported],
      [statuses.attributesOrValuesNotSupported, ["job-password", "job-password-encryption"]],
    );
    const reported = findAttribute(groupOf(response.message, tags.unsupported), "job-password")?.values[0]
      ?.tag;
    assert.equal(reported, tags.unsupportedValue, "the PIN stands in no answer");
  }
  assert.equal(service.jobs.size, before);
  const reported = async (printer: string) => {
    const { message } = await sendIpp(port, { code: operations.getPrinterAttributes, printer });
    const found = groupOf(message, tags.printer);
    return [numberOf(found, "job-password-supported"), textsOf(found, "job-password-encryption-supported")];
  };
  assert.deepEqual(await reported("/ipp/print/main"), [16, ["none", "sha2-256"]]);
  assert.deepEqual(await reported("/ipp/print/counted"), [0, ["none"]]);
});
