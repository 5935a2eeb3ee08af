// Tests IPP subscriptions: clients get each event of a queue and of their own jobs once, and none of other
// users' jobs.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openNotify } from "#ipp/server/notify/notify.ts";
import { openSubscriptionStorage } from "#ipp/server/notify/subscription-file.ts";
import {
  attribute,
  findAttribute,
  group,
  groupsOf,
  integer,
  keyword,
  nameValue,
  numberOf,
  numbersOf,
  textOf,
  uri,
} from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { jobStates, operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, type Message, tags } from "#ipp-protocol/message.ts";
import { createLog } from "#runtime/logs/log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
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

const ippget = keyword("notify-pull-method", "ippget");

interface Fixture {
  readonly service: MemoryService;
  readonly port: number;
  readonly clock: ManualClock;
}

async function setUp(context: { after(end: () => Promise<void>): void }): Promise<Fixture> {
  const service = new MemoryService();
  service.addQueue("pull");
  service.addQueue("direct", { mode: "direct" });
  service.addUser("ann");
  const clock = new ManualClock();
  return { service, clock, port: await startIppServer(service, { clock }, context) };
}

/** Sends a request with the given groups of subscription attributes. */
async function send(
  port: number,
  ippRequest: IppRequest,
  ...subscriptions: readonly (readonly Attribute[])[]
): Promise<Message> {
  const message = buildIppRequest(ippRequest);
  const groups = [...message.groups, ...subscriptions.map((template) => group(tags.subscription, template))];
  const { body } = await post(port, ippRequest, [
    encode({ ...message, groups }),
    ...(ippRequest.document instanceof Uint8Array ? [ippRequest.document] : []),
  ]);
  return decode(body).message;
}

const subscriptionIn = (message: Message): number =>
  numberOf(groupsOf(message, tags.subscription)[0], "notify-subscription-id") ?? 0;
const subscribe = async (
  { port }: Fixture,
  events: readonly [string, ...string[]],
  more: Partial<IppRequest> = {},
): Promise<number> =>
  subscriptionIn(
    await send(port, { code: operations.createPrinterSubscriptions, ...more }, [
      ippget,
      keyword("notify-events", ...events),
    ]),
  );

const pollEvents = async ({ port }: Fixture, id: number, more: Partial<IppRequest> = {}, from = 1) => {
  const operation = [integer("notify-subscription-ids", id), integer("notify-sequence-numbers", from)];
  const { message, status } = await sendIpp(port, { code: operations.getNotifications, operation, ...more });
  return { status, events: groupsOf(message, tags.eventNotification), operation: message.groups[0] };
};
const eventsOf = ({ events }: Awaited<ReturnType<typeof pollEvents>>) =>
  events.map((event) => textOf(event, "notify-subscribed-event"));

test("an IPP subscriber gets each event of their job once, under the most specific event name", async (context) => {
  const here = await setUp(context);
  const all = await subscribe(here, [
    "job-created",
    "job-state-changed",
    "job-completed",
    "job-config-changed",
  ]);
  const ends = await subscribe(here, ["job-completed"]);
  const strange = await subscribe(here, ["job-state-changed"], { from: "127.0.0.9" });
  const id = jobIdOf(
    await sendIpp(here.port, {
      code: operations.printJob,
      document: pdf,
      operation: [nameValue("job-name", "Minutes")],
    }),
  );
  const target = [integer("job-id", id)];
  await sendIpp(here.port, {
    code: operations.setJobAttributes,
    operation: target,
    job: [integer("copies", 2)],
  });
  await sendIpp(here.port, { code: operations.cancelJob, operation: target });

  const result = await pollEvents(here, all);
  assert.deepEqual(eventsOf(result), ["job-created", "job-config-changed", "job-completed"]);
  assert.deepEqual(
    result.events.map((event) => [
      numberOf(event, "notify-sequence-number"),
      numberOf(event, "notify-job-id"),
      numberOf(event, "job-state"),
    ]),
    [
      [1, id, jobStates["pending-held"]],
      [2, id, jobStates["pending-held"]],
      [3, id, jobStates.canceled],
    ],
  );
  assert.equal(textOf(result.events[0], "notify-text"), `#${id} was received.`);
  assert.ok((numberOf(result.operation, "notify-get-interval") ?? 0) > 0);
  assert.deepEqual(eventsOf(await pollEvents(here, all, {}, 3)), ["job-completed"], "from a number on");
  assert.deepEqual(eventsOf(await pollEvents(here, ends)), ["job-completed"]);
  assert.deepEqual(
    eventsOf(await pollEvents(here, strange, { from: "127.0.0.9" })),
    [],
    "nothing of others' jobs",
  );
  assert.equal(
    (await pollEvents(here, all, { from: "127.0.0.9" })).status,
    statuses.notFound,
    "nor of their subscriptions",
  );
});

test("all subscribers get timestamped events when a printer stops and resumes", async (context) => {
  const here = await setUp(context);
  const { service, clock, port } = here;
  const printer = "/ipp/print/direct";
  const id = await subscribe(here, ["printer-stopped", "printer-state-changed"], { printer });
  const [name] = service.queues[1]?.printers ?? [];
  assert.ok(name);
  clock.advance(5_000);
  service.conditionOf.set(name, { name, state: "stopped", reasons: ["media-jam-error"] });
  service.emit({ kind: "printers" });
  const at = Math.floor(clock.now() / 1000);
  clock.advance(5_000);
  const looked = await sendIpp(port, { code: operations.getPrinterAttributes, printer });
  assert.equal(numberOf(groupsOf(looked.message, tags.printer)[0], "printer-state-change-time"), at);
  service.conditionOf.delete(name);
  service.emit({ kind: "printers" });
  const result = await pollEvents(here, id);
  assert.deepEqual(eventsOf(result), ["printer-stopped", "printer-state-changed"]);
  assert.deepEqual(
    [textOf(result.events[0], "printer-state-reasons"), numberOf(result.events[0], "printer-state")],
    ["media-jam-error", 5],
  );
});

test("an IPP event subscription created with a job ends with that job", async (context) => {
  const here = await setUp(context);
  const template = [ippget, keyword("notify-events", "job-completed")];
  const made = await send(here.port, { code: operations.printJob, document: pdf }, template);
  const target = [integer("job-id", numberOf(groupsOf(made, tags.job)[0], "job-id") ?? 0)];
  const id = subscriptionIn(made);
  assert.equal((await pollEvents(here, id)).status, statuses.ok);
  await sendIpp(here.port, { code: operations.cancelJob, operation: target });
  const result = await pollEvents(here, id);
  assert.deepEqual([result.status, eventsOf(result)], [statuses.okEventsComplete, ["job-completed"]]);
  const strange = { code: operations.createJobSubscriptions, operation: target, from: "127.0.0.9" };
  assert.equal((await send(here.port, strange, template)).code, statuses.notAuthorized);
});

test("an IPP subscription is pull-only, private to its creator, and expires unless renewed", async (context) => {
  const here = await setUp(context);
  const { clock, port } = here;
  const lease = integer("notify-lease-duration", 100);
  const made = await send(port, { code: operations.createPrinterSubscriptions }, [ippget, lease]);
  const id = subscriptionIn(made);
  const named = [integer("notify-subscription-id", id)];
  clock.advance(90_000);
  assert.equal(
    (await send(port, { code: operations.renewSubscription, operation: named }, [lease])).code,
    statuses.ok,
  );
  clock.advance(90_000);
  const result = groupsOf(
    (await sendIpp(port, { code: operations.getSubscriptionAttributes, operation: named })).message,
    tags.subscription,
  )[0];
  assert.deepEqual(
    [textOf(result, "notify-events"), numberOf(result, "notify-lease-duration")],
    ["job-completed", 100],
  );
  const listed = async (more: Partial<IppRequest> = {}) =>
    groupsOf(
      (await sendIpp(port, { code: operations.getSubscriptions, ...more })).message,
      tags.subscription,
    ).flatMap((each) => numbersOf(each, "notify-subscription-id"));
  assert.deepEqual([await listed(), await listed({ user: "bob" })], [[id], []]);
  clock.advance(20_000);
  assert.deepEqual(await listed(), []);

  const again = await subscribe(here, ["job-completed"]);
  const cancel = {
    code: operations.cancelSubscription,
    operation: [integer("notify-subscription-id", again)],
  };
  assert.equal((await sendIpp(port, { ...cancel, user: "bob" })).status, statuses.notFound);
  assert.equal((await sendIpp(port, cancel)).status, statuses.ok);
  assert.deepEqual(await listed(), []);

  const called = [uri("notify-recipient-uri", "http://192.0.2.1/")];
  const refused = await send(port, { code: operations.createPrinterSubscriptions }, called);
  assert.deepEqual(
    [refused.code, numberOf(groupsOf(refused, tags.subscription)[0], "notify-status-code")],
    [statuses.ignoredAllSubscriptions, statuses.uriSchemeNotSupported],
  );
});

test("one client address can have at most fifty IPP subscriptions", async (context) => {
  const here = await setUp(context);
  for (let i = 0; i < 50; i++) assert.ok(await subscribe(here, ["job-completed"]));
  const more = await send(here.port, { code: operations.createPrinterSubscriptions }, [ippget]);
  assert.equal(
    numberOf(groupsOf(more, tags.subscription)[0], "notify-status-code"),
    statuses.tooManySubscriptions,
  );
  assert.ok(await subscribe(here, ["job-completed"], { from: "127.0.0.9" }));
});

test("an IPP subscription survives a restart of the box, and its subscriber gets a printer-restarted event", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-subscriptions-"));
  context.after(() => rm(folder, { recursive: true }));
  const { service, clock } = await setUp(context);
  const log = createLog({ level: "error", sink: { write: (line) => void assert.fail(line) } });
  const life = async (): Promise<Fixture & { end(): Promise<void> }> => {
    const keeping = await openSubscriptionStorage(join(folder, "subscriptions.json"), log);
    const notify = openNotify(service, clock, keeping);
    const end = async (): Promise<void> => {
      notify.close();
      await keeping.close();
    };
    return { service, clock, port: await startIppServer(service, { clock, notify }, context), end };
  };
  const sequences = ({ events }: Awaited<ReturnType<typeof pollEvents>>) =>
    events.map((event) => numberOf(event, "notify-sequence-number") ?? 0);

  const first = await life();
  const userData = attribute("notify-user-data", tags.octetString, Buffer.from([0, 255]));
  const template = [
    ippget,
    keyword("notify-events", "printer-state-changed", "job-created"),
    userData,
    integer("notify-lease-duration", 600),
  ];
  const id = subscriptionIn(
    await send(first.port, { code: operations.createPrinterSubscriptions }, template),
  );
  const short = [ippget, integer("notify-lease-duration", 60)];
  const gone = subscriptionIn(await send(first.port, { code: operations.createPrinterSubscriptions }, short));
  const sent = await send(first.port, { code: operations.printJob, document: pdf }, [ippget]);
  const [last = 0] = sequences(await pollEvents(first, id));
  await first.end();

  clock.advance(30_000);
  const second = await life();
  const result = await pollEvents(second, id, {}, last + 1);
  assert.deepEqual([result.status, eventsOf(result)], [statuses.ok, ["printer-state-changed"]]);
  assert.equal(textOf(result.events[0], "notify-event"), "printer-restarted");
  assert.deepEqual(
    findAttribute(result.events[0], "notify-user-data")?.values[0]?.value,
    new Uint8Array([0, 255]),
  );
  const restarted = await subscribe(second, ["printer-restarted"]);
  assert.equal(
    (await pollEvents(second, id, { from: "127.0.0.9" })).status,
    statuses.notFound,
    "still nobody else's",
  );
  const ofJob = subscriptionIn(sent);
  assert.equal((await pollEvents(second, ofJob)).status, statuses.ok, "a job's lives as long as the job");
  await sendIpp(second.port, {
    code: operations.cancelJob,
    operation: [integer("job-id", numberOf(groupsOf(sent, tags.job)[0], "job-id") ?? 0)],
  });
  const ended = await pollEvents(second, ofJob);
  assert.deepEqual([ended.status, eventsOf(ended)], [statuses.okEventsComplete, ["job-completed"]]);
  await second.end();

  clock.advance(40_000);
  const third = await life();
  assert.equal((await pollEvents(third, gone)).status, statuses.notFound, "its lease ran out meanwhile");
  assert.deepEqual(eventsOf(await pollEvents(third, restarted)), ["printer-restarted"]);
  const [next = 0] = sequences(await pollEvents(third, id));
  assert.ok(next > (sequences(result)[0] ?? 0), "numbers only grow");
  await third.end();
  assert.equal((await pollEvents(third, ofJob)).status, statuses.okEventsComplete);
  clock.advance(550_000);
  const fourth = await life();
  assert.equal(
    (await pollEvents(fourth, id)).status,
    statuses.notFound,
    "a restart does not lengthen a lease",
  );
  assert.equal(
    (await pollEvents(fourth, ofJob)).status,
    statuses.notFound,
    "nor what is left of an ended job's",
  );
  await fourth.end();
});
