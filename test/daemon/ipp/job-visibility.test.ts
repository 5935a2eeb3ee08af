// Tests who may see and change an IPP job, how jobs are found, and which job state is reported while a job is
// held.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, JobId } from "#domain/ids.ts";
import { boolean, groupsOf, integer, keyword, numberOf, textOf, textsOf, uri } from "#ipp-protocol/build.ts";
import { jobStates, operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import {
  attributeNames,
  type IppAnswer,
  type IppRequest,
  integerValue,
  jobIdOf,
  sendIpp,
  startIppServer,
} from "./ipp-client.ts";
import { basic, print, startServer } from "./people-fixture.ts";

test("a user name never gets a job's title, and changes the job only for a minute after sending", async (context) => {
  const { service } = await startServer(context);
  const clock = new ManualClock();
  const port = await startIppServer(service, { clock }, context);
  const send = async () => jobIdOf(await sendIpp(port, print("/ipp/print/named")));
  const [first, second] = [await send(), await send()];
  const ask = (code: number, job: number) =>
    sendIpp(port, { code, printer: "/ipp/print/named", operation: [integerValue("job-id", job)] });
  assert.equal(textOf((await ask(operations.getJobAttributes, first)).jobs[0], "job-name"), `#${first}`);
  assert.equal((await ask(operations.cancelJob, first)).status, statuses.ok);
  clock.advance(61_000);
  for (const code of [operations.cancelJob, operations.holdJob, operations.setJobAttributes])
    assert.equal((await ask(code, second)).status, statuses.notAuthorized);
  await sendIpp(port, { code: operations.cancelMyJobs, printer: "/ipp/print/named" });
  assert.equal(service.find(second)?.state, "pending-held");
});

test("other users see only a job's existence and state, and cannot change it", async (context) => {
  const { service, port, secure } = await startServer(context);
  const made = await sendIpp(port, print("/ipp/print/named", { from: "127.0.0.2" }));
  const id = integerValue("job-id", jobIdOf(made));
  const all = keyword("requested-attributes", "all");
  const look = (rest: Partial<IppRequest>) =>
    sendIpp(port, {
      code: operations.getJobAttributes,
      printer: "/ipp/print/named",
      operation: [id, all],
      ...rest,
    });
  assert.deepEqual(attributeNames((await look({ from: "127.0.0.3" })).jobs[0]), [
    "job-id",
    "job-uri",
    "job-state",
  ]);
  assert.ok(attributeNames((await look({ from: "127.0.0.2" })).jobs[0]).includes("job-name"));
  const list = await sendIpp(port, {
    code: operations.getJobs,
    printer: "/ipp/print/named",
    operation: [all],
    from: "127.0.0.3",
  });
  assert.deepEqual(list.jobs.map(attributeNames), [["job-id", "job-uri", "job-state"]]);
  const byName = await sendIpp(port, {
    code: operations.getJobs,
    printer: "/ipp/print/named",
    operation: [keyword("requested-attributes", "job-name", "job-originating-user-name")],
    from: "127.0.0.3",
  });
  assert.deepEqual(byName.jobs.map(attributeNames), [[]]);
  for (const code of [
    operations.cancelJob,
    operations.holdJob,
    operations.releaseJob,
    operations.closeJob,
    operations.sendDocument,
  ]) {
    const response = await sendIpp(port, {
      code,
      printer: "/ipp/print/named",
      operation: [id, boolean("last-document", true)],
      from: "127.0.0.3",
    });
    assert.equal(response.status, statuses.notAuthorized, `operation ${code}`);
  }
  assert.equal(
    (await sendIpp(port, { code: operations.cancelMyJobs, printer: "/ipp/print/named", from: "127.0.0.3" }))
      .status,
    statuses.ok,
  );
  assert.equal(
    service.find(jobIdOf(made))?.state,
    "pending-held",
    "the same name from elsewhere cancels nothing",
  );
  const owner = { from: "127.0.0.9", secure: true, headers: basic("ann", "secret") };
  const owned = await sendIpp(secure, {
    code: operations.getJobAttributes,
    printer: "/ipp/print/named",
    operation: [id, all],
    ...owner,
  });
  assert.equal(textOf(owned.jobs[0], "job-originating-user-name"), "ann");
  const stranger = await sendIpp(secure, {
    code: operations.cancelJob,
    printer: "/ipp/print/named",
    operation: [id],
    ...owner,
    headers: basic("bob", "secret"),
  });
  assert.equal(stranger.status, statuses.notAuthorized);
  assert.equal(
    (
      await sendIpp(secure, {
        code: operations.cancelJob,
        printer: "/ipp/print/named",
        operation: [id],
        ...owner,
      })
    ).status,
    statuses.ok,
  );
});

test("the IPP Get-Jobs attributes my-jobs, job-ids, first-job-id and limit filter the jobs of one queue", async (context) => {
  const { service, port } = await startServer(context);
  const made: number[] = [];
  for (const user of ["ann", "bob", "ann", "ann"])
    made.push(jobIdOf(await sendIpp(port, print("/ipp/print/named", { user }))));
  await sendIpp(port, print("/ipp/print/none"));
  const list = async (...operation: NonNullable<IppRequest["operation"]>) =>
    (await sendIpp(port, { code: operations.getJobs, printer: "/ipp/print/named", operation })).jobs.map(
      (job) => numberOf(job, "job-id"),
    );
  const [first = 0, , third = 0, fourth = 0] = made;
  assert.deepEqual(await list(), made);
  assert.deepEqual(await list(boolean("my-jobs", true)), [fourth, third, first]);
  assert.deepEqual(await list(integer("limit", 2)), made.slice(0, 2));
  assert.deepEqual(await list(integer("first-job-id", third)), [third, fourth]);
  assert.deepEqual(await list(integer("job-ids", third, 99)), [third]);
  const cancel = (...ids: [number, ...number[]]) =>
    sendIpp(port, {
      code: operations.cancelMyJobs,
      printer: "/ipp/print/named",
      operation: [integer("job-ids", ...ids)],
    });
  const mixed = await cancel(third, made[1] ?? 0);
  assert.deepEqual([mixed.status, mixed.unsupported], [statuses.notPossible, ["job-ids"]]);
  assert.equal((await cancel(third)).status, statuses.ok);
  assert.deepEqual(await list(keyword("which-jobs", "completed")), [third]);
  assert.deepEqual(await list(keyword("which-jobs", "canceled")), [third]);
  assert.equal(
    (await sendIpp(port, { code: operations.cancelMyJobs, printer: "/ipp/print/named" })).status,
    statuses.ok,
  );
  assert.deepEqual(await list(keyword("which-jobs", "not-completed")), [made[1]]);
  const unknown = await sendIpp(port, {
    code: operations.getJobs,
    operation: [keyword("which-jobs", "__proto__")],
  });
  assert.deepEqual(
    [unknown.status, unknown.unsupported],
    [statuses.attributesOrValuesNotSupported, ["which-jobs"]],
  );
  assert.equal(service.did.length, 3);
});

test("a job is found by its own URI, and at its own queue only", async (context) => {
  const { port } = await startServer(context);
  const made = await sendIpp(port, print("/ipp/print/named"));
  const jobUri = textOf(made.jobs[0], "job-uri") ?? "";
  const byUri = await sendIpp(port, {
    code: operations.getJobAttributes,
    printer: "",
    operation: [uri("job-uri", jobUri)],
  });
  assert.equal(numberOf(byUri.jobs[0], "job-id"), jobIdOf(made));
  const elsewhere = await sendIpp(port, {
    code: operations.getJobAttributes,
    printer: "/ipp/print/none",
    operation: [integerValue("job-id", jobIdOf(made))],
  });
  assert.equal(elsewhere.status, statuses.notFound);
  assert.equal(
    (await sendIpp(port, { code: operations.getJobs, printer: "", operation: [uri("job-uri", jobUri)] }))
      .status,
    statuses.badRequest,
  );
});

test("a held job is reported as completed only to CUPS before 2.4, which would otherwise block", async (context) => {
  const { service, port } = await startServer(context);
  for (const tell of ["auto", "held", "completed"] as const) service.addQueue(tell, { tell });
  const stateOf = (response: IppAnswer) => numberOf(response.jobs[0], "job-state");
  const cases: readonly (readonly [string, string, keyof typeof jobStates])[] = [
    ["auto", "CUPS/2.4.2 (Linux 6.1.0; x86_64) IPP/2.0", "pending-held"],
    ["auto", "CUPS/2.3.4 (macOS 13.6; arm64) IPP/2.0", "completed"],
    ["auto", "CUPS/1.7 (Linux) IPP/2.0", "completed"],
    ["auto", "CUPS/3.0b1 (Linux) IPP/2.0", "pending-held"],
    ["auto", "Windows-Update-Agent", "pending-held"],
    ["held", "CUPS/2.3.4 (macOS 13.6; arm64) IPP/2.0", "pending-held"],
    ["completed", "anything", "completed"],
  ];
  for (const [queue, agent, reported] of cases) {
    const rest = { printer: `/ipp/print/${queue}`, headers: { "user-agent": agent } };
    const made = await sendIpp(port, print(rest.printer, rest));
    assert.equal(stateOf(made), jobStates[reported], `${queue} ${agent}`);
    const operation = [integerValue("job-id", jobIdOf(made))];
    assert.equal(
      stateOf(await sendIpp(port, { code: operations.getJobAttributes, operation, ...rest })),
      jobStates[reported],
    );
    const which = reported === "completed" ? "completed" : "not-completed";
    const listed = await sendIpp(port, {
      code: operations.getJobs,
      operation: [keyword("which-jobs", which)],
      ...rest,
    });
    assert.ok(listed.jobs.some((job) => numberOf(job, "job-id") === jobIdOf(made)));
    assert.equal(
      (await sendIpp(port, { code: operations.cancelJob, operation, ...rest })).status,
      reported === "completed" ? statuses.notPossible : statuses.ok,
    );
  }
  const held = await sendIpp(
    port,
    print("/ipp/print/completed", { job: [keyword("job-hold-until", "indefinite")] }),
  );
  assert.equal(stateOf(held), jobStates["pending-held"], "a client that asked to hold is told that it holds");
  const open = await sendIpp(port, { code: operations.createJob, printer: "/ipp/print/completed" });
  assert.deepEqual(
    [stateOf(open), textsOf(open.jobs[0], "job-state-reasons")],
    [jobStates["pending-held"], ["job-incoming"]],
  );
  assert.equal(groupsOf(open.message, tags.job).length, 1);
});

test("another box's job of the same number is not listed, and is canceled only with all jobs", async (context) => {
  const { service, port, secure } = await startServer(context);
  const asOwner = { printer: "/ipp/print/named", secure: true, headers: basic("ann", "secret") };
  const number = jobIdOf(await sendIpp(secure, print("/ipp/print/named", asOwner)));
  const own = service.find(number) ?? assert.fail("no job");
  const twin = { ...own, job: { ...own.job, id: "twin" as JobId, spoolBox: "other" as BoxId } };
  context.mock.method(service, "list", () => [own, twin]);
  const cancel = context.mock.method(service, "cancel", async () => ({ done: true }));
  const listed = await sendIpp(port, { code: operations.getJobs, printer: "/ipp/print/named" });
  assert.equal(listed.jobs.length, 1);
  const code = operations.cancelMyJobs;
  await sendIpp(secure, { ...asOwner, code, operation: [integer("job-ids", number)] });
  await sendIpp(secure, { ...asOwner, code });
  assert.deepEqual(
    cancel.mock.calls.map((call) => call.arguments[0]),
    [own.job.id, own.job.id, "twin"],
  );
});
