// Tests that the next person at a computer can neither read nor change the jobs that were sent from it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { mayCallerAccessJob } from "#ipp/server/caller-job-access.ts";
import { boolean, group, groupsOf, integer, keyword, nameValue, numberOf } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { jobStates, operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import {
  buildIppRequest,
  type IppRequest,
  jobIdOf,
  type MemoryService,
  pdf,
  post,
  sendIpp,
  startIppServer,
} from "./ipp-client.ts";
import { basic, print, startServer, token } from "./people-fixture.ts";

const printer = "/ipp/print/named";
const title = "Expulsion of Paul";
const titled = { operation: [nameValue("job-name", title)] };
const here = "127.0.0.1";

function signIn(service: MemoryService, login: string): void {
  const user = service.users.find((each) => each.login === login);
  assert.ok(user);
  service.there.set(here, user);
}

function jobOf(service: MemoryService, number: number): Job {
  const view = service.find(number);
  assert.ok(view);
  return view.job;
}

/** Aims every operation of IPP at a job under its owner's name, and asserts that it stays unread and unchanged. */
async function assertUntouchable(service: MemoryService, port: number, number: number): Promise<void> {
  const snapshot = (): string => JSON.stringify([service.find(number), service.jobs.size]);
  const before = snapshot();
  const creating: readonly number[] = [operations.printJob, operations.printUri, operations.createJob];
  for (const [name, code] of Object.entries(operations).filter(([, each]) => !creating.includes(each))) {
    const { message } = await sendIpp(port, {
      code,
      printer,
      operation: [
        integer("job-id", number),
        integer("document-number", 1),
        boolean("last-document", true),
        keyword("which-jobs", "all"),
        keyword("requested-attributes", "all"),
      ],
      job: [integer("copies", 9)],
      document: pdf,
    });
    assert.ok(!JSON.stringify(message).includes(title), name);
    assert.equal(snapshot(), before, name);
  }
  const { jobs } = await sendIpp(port, {
    code: operations.getJobAttributes,
    printer,
    operation: [integer("job-id", number)],
  });
  assert.equal(
    numberOf(jobs[0], "job-state"),
    jobStates[service.find(number)?.state ?? "aborted"],
    "it can be followed",
  );
}

test("an authenticated job cannot be accessed just by using the computer that sent it", async (context) => {
  const { service, port } = await startServer(context);
  service.reprints = true;
  signIn(service, "ann");
  const personal = { printer: `${printer}/${token}`, ...titled };
  const open = jobIdOf(await sendIpp(port, { code: operations.createJob, ...personal }));
  const waiting = jobIdOf(await sendIpp(port, print(printer, personal)));
  await assertUntouchable(service, port, open);
  await assertUntouchable(service, port, waiting);
  const cancel = { ...personal, code: operations.cancelJob, operation: [integer("job-id", waiting)] };
  assert.equal((await sendIpp(port, cancel)).status, statuses.ok);
  await assertUntouchable(service, port, waiting);
});

test("over TLS, changing an authenticated job needs the password, but reading its state does not", async (context) => {
  const { secure } = await startServer(context);
  const headers = basic("ann", "secret");
  const number = jobIdOf(await sendIpp(secure, print(printer, { secure: true, headers })));
  const request = { printer, secure: true, operation: [integer("job-id", number)] };
  assert.equal(
    (await sendIpp(secure, { code: operations.getJobAttributes, ...request })).status,
    statuses.ok,
  );
  assert.equal((await sendIpp(secure, { code: operations.cancelJob, ...request })).http, 401);
  assert.equal(
    (await sendIpp(secure, { code: operations.cancelJob, ...request, headers })).status,
    statuses.ok,
  );
});

test("a subscription tells a job's events to any sender, but no title under a mere name", async (context) => {
  const { service, port } = await startServer(context);
  const template = [keyword("notify-pull-method", "ippget"), keyword("notify-events", "job-state-changed")];
  const listen = async (user: string): Promise<readonly [number, boolean]> => {
    const message = buildIppRequest(print(printer, { ...titled, user }));
    const groups = [...message.groups, group(tags.subscription, template)];
    const answer = decode((await post(port, {}, [encode({ ...message, groups }), pdf])).body).message;
    const id = numberOf(groupsOf(answer, tags.subscription)[0], "notify-subscription-id") ?? 0;
    const number = numberOf(groupsOf(answer, tags.job)[0], "job-id") ?? 0;
    await service.cancel(jobOf(service, number).id, { kind: "user", name: user });
    const operation = [integer("notify-subscription-ids", id)];
    const { message: news } = await sendIpp(port, {
      code: operations.getNotifications,
      printer,
      operation,
      user,
    });
    return [groupsOf(news, tags.eventNotification).length, JSON.stringify(news).includes(title)];
  };
  assert.deepEqual(await listen("mobile"), [1, false]);
  assert.deepEqual(await listen("ann"), [1, false]);
});

test("an IPP client at the sender's address cannot access a job that was mailed, uploaded, reassigned or sent to another box", async (context) => {
  const { service, port } = await startServer(context);
  const job = jobOf(service, jobIdOf(await sendIpp(port, print(printer))));
  const mayAccess = (change: Partial<Job>, named = "ann"): boolean =>
    mayCallerAccessJob({ address: here, named }, { ...job, ...change }, service);
  assert.deepEqual([mayAccess({}), mayAccess({}, "root"), mayAccess({}, "bob")], [true, false, false]);
  assert.equal(mayAccess({ source: "mail" }), false);
  assert.equal(mayAccess({ source: "portal" }), false);
  assert.equal(mayAccess({ sender: { ...job.sender, notOwnersAddress: true } }), false);
  assert.equal(mayAccess({ spoolBox: "other" as BoxId }), false);
});

test("behind a trusted proxy a job gets the forwarded client address, or none if that is missing", async (context) => {
  const { service } = await startServer(context);
  const proxies = [here];
  const port = await startIppServer(service, { proxies: () => proxies }, context);
  const senderOf = async (request: Partial<IppRequest>): Promise<string> => {
    const { sender } = jobOf(service, jobIdOf(await sendIpp(port, print(printer, request))));
    return `${sender.strength} ${sender.address}`;
  };
  const headers = { "x-forwarded-for": "10.0.0.7" };
  assert.equal(await senderOf({ headers, user: "mobile" }), "named 10.0.0.7");
  assert.equal(await senderOf({ headers, from: "127.0.0.2" }), "named 127.0.0.2");
  const number = jobIdOf(await sendIpp(port, { code: operations.createJob, printer, ...titled }));
  const operation = [integer("job-id", number), boolean("last-document", true)];
  const sent = await sendIpp(port, { code: operations.sendDocument, printer, operation, document: pdf });
  assert.equal(sent.status, statuses.ok);
  await assertUntouchable(service, port, number);
});

test("a personal print URL that its owner has not confirmed can print, but sees only jobs from the same computer", async (context) => {
  const { service, port } = await startServer(context);
  const tokenHash = service.hashToken(token);
  service.addressesOnHold.add(tokenHash);
  const personal = `${printer}/${token}`;
  const number = jobIdOf(await sendIpp(port, print(personal, titled)));
  const listsTitle = async (): Promise<boolean> => {
    const operation = [keyword("requested-attributes", "all"), boolean("my-jobs", true)];
    const { message } = await sendIpp(port, { code: operations.getJobs, printer: personal, operation });
    return JSON.stringify(message).includes(title);
  };
  assert.equal(await listsTitle(), true);
  Object.assign(jobOf(service, number).sender, { address: "192.0.2.7" });
  assert.equal(await listsTitle(), false);
  service.addressesOnHold.delete(tokenHash);
  assert.equal(await listsTitle(), true);
});
