// Tests administering a queue over IPP, which only administrators may do, and reprinting documents.

import assert from "node:assert/strict";
import { test } from "node:test";
import { booleanOf, groupOf, integer, numberOf, numbersOf, text, textOf } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import type { SecurityEvent } from "#runtime/logs/security-events.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { fixedTls } from "#test/fakes/tls.ts";
import {
  buildIppRequest,
  type IppRequest,
  jobIdOf,
  MemoryService,
  pdf,
  post,
  sendIpp,
  startIppServer,
} from "./ipp-client.ts";

const tls = fixedTls(createSelfSigned("ec", ["localhost"]));
const signedIn = (login: string): Partial<IppRequest> => ({
  secure: true,
  user: login,
  headers: { authorization: `Basic ${Buffer.from(`${login}:secret`).toString("base64")}` },
});

async function setUp(context: { after(end: () => Promise<void>): void }) {
  const service = new MemoryService();
  service.addQueue("direct", { mode: "direct" });
  service.addUser("ann");
  const boss = service.addUser("boss");
  service.users[service.users.indexOf(boss)] = { ...boss, roles: ["administrator"] };
  const events: SecurityEvent[] = [];
  const recordSecurityEvent = (event: SecurityEvent): void => void events.push(event);
  const port = await startIppServer(service, { tls, recordSecurityEvent }, context);
  const act = (code: number, more: Partial<IppRequest> = {}) =>
    sendIpp(port, { code, ...signedIn("boss"), ...more });
  const fetchPrinterAttributes = async () =>
    groupOf((await act(operations.getPrinterAttributes)).message, tags.printer);
  return { service, port, act, events, fetchPrinterAttributes };
}

test("only a forbidden IPP operation is logged as a security event", async (context) => {
  const { act, events } = await setUp(context);
  await act(operations.pausePrinter);
  await act(operations.resumePrinter, signedIn("ann"));
  assert.deepEqual(
    events.map(({ kind, way, user, address, what }) => [kind, way, user?.login, address, what]),
    [["right-refused", "ipp", "ann", "127.0.0.1", "resumePrinter"]],
  );
});

test("administrators can pause, hold, close and reopen a queue, and all clients see its state", async (context) => {
  const { act, fetchPrinterAttributes, service } = await setUp(context);
  const standing = async () => {
    const now = await fetchPrinterAttributes();
    return [
      numberOf(now, "printer-state"),
      textOf(now, "printer-state-reasons"),
      booleanOf(now, "printer-is-accepting-jobs"),
    ];
  };
  assert.deepEqual(await standing(), [3, "none", true]);
  for (const [code, state] of [
    [operations.pausePrinter, [5, "paused", true]],
    [operations.disablePrinter, [5, "paused", false]],
    [operations.resumePrinter, [3, "none", false]],
    [operations.enablePrinter, [3, "none", true]],
    [operations.holdNewJobs, [3, "hold-new-jobs", true]],
    [operations.releaseHeldNewJobs, [3, "none", true]],
    [operations.shutdownPrinter, [5, "paused", false]],
    [operations.restartPrinter, [3, "none", true]],
  ] as const) {
    assert.equal((await act(code)).status, statuses.ok);
    assert.deepEqual(await standing(), state, `after 0x${code.toString(16)}`);
  }
  assert.deepEqual(service.identified, ["direct"], "its printers were asked anew");
  assert.equal((await act(operations.pausePrinter, signedIn("ann"))).status, statuses.notAuthorized);
  assert.deepEqual(await standing(), [3, "none", true]);
});

test("Set-Printer-Attributes changes descriptive texts and reports attributes that it cannot set", async (context) => {
  const { port, fetchPrinterAttributes } = await setUp(context);
  const set = async (...attributes: readonly Attribute[]) => {
    const asking = { code: operations.setPrinterAttributes, ...signedIn("boss") };
    const message = buildIppRequest(asking);
    const { body } = await post(port, asking, [
      encode({ ...message, groups: [...message.groups, { tag: tags.printer, attributes }] }),
    ]);
    return decode(body).message;
  };
  assert.equal(
    (
      await set(
        text("printer-location", "Hall, first floor"),
        text("printer-message-from-operator", "Closed on Friday"),
      )
    ).code,
    0,
  );
  const now = await fetchPrinterAttributes();
  assert.deepEqual(
    [textOf(now, "printer-location"), textOf(now, "printer-message-from-operator")],
    ["Hall, first floor", "Closed on Friday"],
  );
  const refused = await set(text("printer-location", "Cellar"), text("printer-name", "mine"));
  assert.deepEqual(
    [
      refused.code,
      groupOf(refused, tags.unsupported)?.attributes.map(({ name, values }) => [name, values[0]?.tag]),
    ],
    [statuses.attributesNotSettable, [["printer-name", tags.notSettable]]],
  );
  assert.equal(
    textOf(await fetchPrinterAttributes(), "printer-location"),
    "Hall, first floor",
    "nothing of it was done",
  );
});

test("the sender can reprint a job as a new one, if printed documents are retained", async (context) => {
  const { service, act, fetchPrinterAttributes } = await setUp(context);
  const first = jobIdOf(await act(operations.printJob, { document: pdf, ...signedIn("ann") }));
  const again = (more: Partial<IppRequest> = {}) =>
    act(operations.resubmitJob, {
      operation: [integer("job-id", first)],
      job: [integer("copies", 3)],
      ...signedIn("ann"),
      ...more,
    });
  assert.ok(
    !numbersOf(await fetchPrinterAttributes(), "operations-supported").includes(operations.resubmitJob),
  );
  assert.equal((await again()).status, statuses.operationNotSupported);

  service.reprints = true;
  assert.ok(
    numbersOf(await fetchPrinterAttributes(), "operations-supported").includes(operations.resubmitJob),
  );
  const before = service.jobs.get(first);
  assert.ok(before);
  service.jobs.set(first, { ...before, job: { ...before.job, holdUntil: "night", pin: "hash" } });
  const second = await again();
  assert.deepEqual([second.status, jobIdOf(second)], [statuses.ok, first + 1]);
  const kept = service.jobs.get(first + 1);
  assert.deepEqual(
    [kept?.job.ticket.copies, kept?.job.sender.user, Buffer.from(kept?.document ?? [])],
    [3, "user-ann", pdf],
  );
  assert.deepEqual([kept?.job.holdUntil, kept?.job.pin], [undefined, "hash"], "now, and as secret as it was");
  assert.equal((await again({ ...signedIn("boss"), from: "127.0.0.9" })).status, statuses.notAuthorized);
  assert.equal(
    (await again(signedIn("boss"))).status,
    statuses.notAuthorized,
    "nor at the same computer: it would be theirs to print and read",
  );
});

test("a multi-document job becomes several jobs, and the client gets the first one's id", async (context) => {
  const { service, act } = await setUp(context);
  service.queues[0] = { ...(service.queues[0] as (typeof service.queues)[number]), mode: "pull" };
  const first = jobIdOf(await act(operations.createJob, { job: [integer("copies", 2)] }));
  for (const [name, last] of [
    ["one.pdf", false],
    ["two.pdf", true],
  ] as const) {
    const operation: Attribute[] = [
      integer("job-id", first),
      { name: "last-document", values: [{ tag: tags.boolean, value: last }] },
      { name: "document-name", values: [{ tag: tags.name, value: name }] },
    ];
    const sent = await act(operations.sendDocument, { operation, document: pdf });
    assert.deepEqual([sent.status, jobIdOf(sent)], [statuses.ok, first]);
  }
  assert.deepEqual(
    [...service.jobs.values()].map(({ job, state, document }) => [
      job.title,
      job.ticket.copies,
      state,
      document?.length,
    ]),
    [
      ["direct", 2, "pending-held", pdf.length],
      ["two.pdf", 2, "pending-held", pdf.length],
    ],
  );
});

test("Purge-Jobs cancels held jobs and hides finished ones", async (context) => {
  const { service, act } = await setUp(context);
  await act(operations.printJob, { document: pdf });
  const held = await act(operations.printJob, {
    document: pdf,
    job: [{ name: "job-hold-until", values: [{ tag: tags.keyword, value: "indefinite" }] }],
  });
  assert.equal(service.jobs.size, 2);
  assert.equal((await act(operations.purgeJobs)).status, statuses.ok);
  const listed = await act(operations.getJobs, {
    operation: [{ name: "which-jobs", values: [{ tag: tags.keyword, value: "all" }] }],
  });
  assert.deepEqual([listed.jobs, jobIdOf(held)], [[], 2]);
});
