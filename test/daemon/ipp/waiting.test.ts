// Tests a held job over IPP: its attributes, changing it, and access to other users' jobs.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  findAttribute,
  groupOf,
  integer,
  keyword,
  nameValue,
  numberOf,
  textOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { fixedTls } from "#test/fakes/tls.ts";
import { attributeNames, jobIdOf, MemoryService, pdf, sendIpp, startIppServer } from "./ipp-client.ts";

const documentOf = (message: Parameters<typeof groupOf>[0]) => groupOf(message, tags.document);

async function startWithHeldJob(context: { after(end: () => Promise<void>): void }) {
  const service = new MemoryService();
  service.addQueue("pull");
  service.addUser("ann");
  const port = await startIppServer(service, {}, context);
  const id = jobIdOf(
    await sendIpp(port, {
      code: operations.printJob,
      document: pdf,
      operation: [nameValue("job-name", "Minutes")],
    }),
  );
  return { service, port, id };
}

test("Get-Documents and Get-Document-Attributes hide a document's details from other users", async (context) => {
  const { port, id } = await startWithHeldJob(context);
  const jobOf = [integer("job-id", id)];
  const listed = await sendIpp(port, { code: operations.getDocuments, operation: jobOf });
  assert.deepEqual(attributeNames(documentOf(listed.message)), ["document-number"]);
  const documentRequest = {
    code: operations.getDocumentAttributes,
    operation: [...jobOf, integer("document-number", 1)],
  };
  const document = documentOf((await sendIpp(port, documentRequest)).message);
  assert.deepEqual(
    [textOf(document, "document-format"), textOf(document, "document-name")],
    ["application/pdf", "#1"],
  );
  const strange = await sendIpp(port, { ...documentRequest, from: "127.0.0.9" });
  assert.deepEqual(attributeNames(documentOf(strange.message)), ["document-number", "document-state"]);
  const second = {
    code: operations.getDocumentAttributes,
    operation: [...jobOf, integer("document-number", 2)],
  };
  assert.equal((await sendIpp(port, second)).status, statuses.notFound);
});

test("Set-Job-Attributes changes a held job atomically, and only for its sender", async (context) => {
  const { service, port, id } = await startWithHeldJob(context);
  const set = (job: Parameters<typeof sendIpp>[1]["job"], from?: string) =>
    sendIpp(port, {
      code: operations.setJobAttributes,
      operation: [integer("job-id", id)],
      job: job ?? [],
      ...(from ? { from } : {}),
    });
  const ticket = () => service.jobs.get(id)?.job.ticket;

  assert.equal(
    (
      await set([
        integer("copies", 3),
        keyword("sides", "two-sided-long-edge"),
        nameValue("job-name", "Agenda"),
      ])
    ).status,
    statuses.ok,
  );
  assert.deepEqual(
    [ticket()?.copies, ticket()?.sides, service.jobs.get(id)?.job.title],
    [3, "two-sided-long-edge", "Agenda"],
  );

  const impossible = await set([integer("copies", 2), keyword("sides", "three-sided")]);
  assert.deepEqual(
    [impossible.status, impossible.unsupported],
    [statuses.attributesOrValuesNotSupported, ["sides"]],
  );
  const fixed = await set([integer("copies", 2), nameValue("job-account-id", "P-2026")]);
  assert.deepEqual([fixed.status, fixed.unsupported], [statuses.attributesNotSettable, ["job-account-id"]]);
  assert.equal((await set([integer("copies", 2)], "127.0.0.9")).status, statuses.notAuthorized);
  assert.equal(ticket()?.copies, 3, "nothing of what was refused was done");

  const deleted = await set([
    { name: "copies", values: [{ tag: tags.deleteAttribute, value: new Uint8Array(0) }] },
  ]);
  assert.deepEqual(
    [deleted.status, ticket()?.copies, ticket()?.sides],
    [statuses.ok, 1, "two-sided-long-edge"],
  );
});

test("an IPP job with an unknown user name belongs to the user named in job-accounting-user-id", async (context) => {
  const { service, port } = await startWithHeldJob(context);
  const job = [nameValue("job-accounting-user-id", "ann"), nameValue("job-account-id", "P-2026")];
  const sent = await sendIpp(port, { code: operations.printJob, document: pdf, user: "mobile", job });
  assert.deepEqual([sent.status, sent.unsupported], [statuses.ok, []]);
  const kept = service.jobs.get(jobIdOf(sent))?.job;
  assert.deepEqual(
    [kept?.sender.user, kept?.sender.strength, kept?.activity],
    ["user-ann", "named", "P-2026"],
  );
  const reported = await sendIpp(port, {
    code: operations.getJobAttributes,
    operation: [integer("job-id", jobIdOf(sent))],
  });
  assert.equal(textOf(reported.jobs[0], "job-account-id"), "P-2026");
});

test("Cancel-Jobs requires an administrator's sign-in, and a personal queue URI is not enough", async (context) => {
  const { service, id } = await startWithHeldJob(context);
  const boss = service.addUser("boss");
  service.users[service.users.indexOf(boss)] = { ...boss, roles: ["administrator"] };
  service.tokens.set("0123456789abcdef", { ...boss, roles: ["administrator"] });
  const open = await startIppServer(service, {}, context);
  const port = await startIppServer(
    service,
    { tls: fixedTls(createSelfSigned("ec", ["localhost"])) },
    context,
  );
  const cancel = (login?: string, more: Partial<Parameters<typeof sendIpp>[1]> = {}) =>
    sendIpp(port, {
      code: operations.cancelJobs,
      secure: true,
      ...(login
        ? { headers: { authorization: `Basic ${Buffer.from(`${login}:secret`).toString("base64")}` } }
        : {}),
      ...more,
    });
  assert.equal((await sendIpp(open, { code: operations.cancelJobs })).status, statuses.notAuthenticated);
  assert.equal((await cancel()).http, 401);
  assert.equal((await cancel(undefined, { printer: "/ipp/print/pull/0123456789abcdef" })).http, 401);
  assert.equal((await cancel("ann")).status, statuses.notAuthorized);
  assert.equal(service.jobs.get(id)?.state, "pending-held");
  assert.equal((await cancel("boss")).status, statuses.ok);
  assert.equal(service.jobs.get(id)?.state, "canceled");
});

test("a queue reports its printer's current state and supplies", async (context) => {
  const service = new MemoryService();
  const { printers } = service.addQueue("direct", { mode: "direct" });
  service.addQueue("pull");
  const port = await startIppServer(service, {}, context);
  const reported = async (printer: string) =>
    groupOf((await sendIpp(port, { code: operations.getPrinterAttributes, printer })).message, tags.printer);
  assert.equal(numberOf(await reported("/ipp/print/direct"), "printer-state"), 3);
  const [name] = printers;
  assert.ok(name);
  service.conditionOf.set(name, {
    name,
    state: "stopped",
    reasons: ["media-jam-error"],
    supplies: [{ name: "Ink", some: true, colors: [] }],
  });
  const jammed = await reported("/ipp/print/direct");
  assert.deepEqual(
    [numberOf(jammed, "printer-state"), textOf(jammed, "printer-state-reasons")],
    [5, "media-jam-error"],
  );
  assert.deepEqual([textOf(jammed, "marker-names"), numberOf(jammed, "marker-levels")], ["Ink", -3]);
  assert.equal(findAttribute(jammed, "printer-supply")?.values.length, 1);
  assert.equal(numberOf(await reported("/ipp/print/pull"), "printer-state"), 3);
});
