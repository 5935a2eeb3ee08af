// Tests files that a printer driver has already prepared. They are sent to a queue tied to that driver, to a
// raw queue and to other queues. Covers when such a file reaches the printer unchanged, its price, which
// print options are lost if it is converted, and files that print more pages than the box counted.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import {
  type DocumentFacts,
  type DocumentFormat,
  packFacts,
  plainTicket,
  type Ticket,
} from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Queue } from "#domain/printers/printing.ts";
import type { QueueDriver } from "#domain/printers/queue-driver.ts";
import { type DocumentCode, isRefusal, type RefusalCode } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { recordOverrun } from "#state/decide/jobs/driver-passthrough.ts";
import { answerQuery } from "#state/queries.ts";
import { View } from "#state/storage/transaction-view.ts";
import { partial } from "#test/fakes/partial.ts";
import { messageSentence } from "#words/messages.ts";
import {
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
} from "../school.ts";
import { readerOf } from "../stored-world.ts";
import { box, type World } from "../world.ts";

const postScript = "application/postscript";
const pcl = "application/vnd.hp-PCL";
const annex = "annex" as PrinterName;
const driver: QueueDriver = {
  name: "Copier PS",
  language: postScript,
  printers: [{ name: hall, makeModel: "" }],
};
const capabilities: Capabilities = {
  makeModel: "Copier 9",
  formats: [postScript, pcl],
  color: true,
  duplex: true,
  copies: 99,
  media: [],
  askedAt: 1,
};

function createWithQueue(queue: Partial<Queue>): World {
  const world = createSchool();
  world.must({ name: "set-printer", by: operator, printer: annex, uri: "socket://annex" });
  for (const printer of [hall, annex])
    world.must({ name: "report-printer", by: byBox, printer, capabilities });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall, annex], ...queue },
  });
  return world;
}

const copierJob: DocumentFacts = {
  ...buildDocumentFacts(1, 2),
  driver: { hasHeader: true, options: ["user-code", "tray", "finishing"], finishes: ["staple-top-left"] },
};

/** Accepts a job and records this inspection result. */
function send(
  world: World,
  found: DocumentFacts | DocumentCode,
  format: DocumentFormat = postScript,
  ticket: Partial<Ticket> = {},
): Job {
  const document = { format, bytes: 1, hash: "00" };
  const job = {
    ...jobOf(`j${world.revision}`, buildDocumentFacts(1), "bound"),
    ticket: { ...plainTicket, ...ticket },
    document,
  };
  world.must({ name: "accept-job", by: byBox, job });
  const result = typeof found === "string" ? { problem: found } : { facts: packFacts(found) };
  return world.must({
    name: "describe-document",
    by: byBox,
    job: job.id,
    document: { ...document, ...result },
  });
}

interface Release {
  readonly printer?: PrinterName;
  readonly change?: Partial<Ticket>;
  readonly by?: typeof asAmelie | typeof byBox;
}

function reserve(
  world: World,
  job: Job,
  { printer = hall, change, by = asAmelie }: Release = {},
): Reservation | RefusalCode {
  const ticket = { ...job.ticket, ...change };
  const answer = world.execute({
    name: "reserve",
    by,
    job: job.id,
    printer,
    ticket,
    settler: box,
    engines: ["ghostscript", "rasters"],
  });
  return isRefusal(answer) ? answer.refused : (world.get(`/q/reservation/${answer.id}`) as Reservation);
}

/**
 * Returns the job's price and how it would print: the print plan if the original file is passed through, or
 * else the options that its conversion would lose.
 */
function wayOf(world: World, job: Job, release?: Release): unknown {
  const reserved = reserve(world, job, release);
  return typeof reserved === "string"
    ? reserved
    : [reserved.original ?? reserved.quote.lost, reserved.quote.total];
}

function print(world: World, job: Job, evidence: Partial<Evidence>, release?: Release) {
  const { id } = reserve(world, job, release) as Reservation;
  return world.must({
    name: "settle",
    by: byBox,
    reservation: id,
    evidence: { source: "pjl", final: "completed", sent: true, ...evidence },
  });
}

const allLost = ["user-code", "tray", "finishing"];

const listOverruns = (world: World) => answerQuery({ name: "overruns" }, readerOf(world));

test("a vendor driver's output goes unchanged to its own printer, and for others is converted with a list of lost options", () => {
  const world = createWithQueue({ driver });
  const way = (release?: Release) => wayOf(world, send(world, copierJob), release);
  assert.deepEqual(way(), [{ times: 1 }, 4_500]);
  assert.deepEqual(way({ change: { copies: 2 } }), [{ times: 2 }, 9_000]);
  assert.deepEqual(way({ change: { color: "monochrome" } }), [allLost, 1_500]);
  assert.deepEqual(way({ printer: annex }), [allLost, 4_500]);
  world.must({
    name: "report-printer",
    by: byBox,
    printer: hall,
    capabilities: { ...capabilities, makeModel: "Another make" },
  });
  assert.deepEqual(way(), [allLost, 4_500]);
  const untied = createWithQueue({});
  assert.deepEqual(wayOf(untied, send(untied, copierJob)), [allLost, 4_500]);
});

test("a vendor driver's output is priced as greyscale only if the box can enforce greyscale", () => {
  const gray = { ...buildDocumentFacts(1, 2), driver: { gray: true, options: ["tray"] } } as const;
  const way = (tied: Partial<QueueDriver>, reported: Partial<Capabilities> = {}) => {
    const world = createWithQueue({ driver: { ...driver, ...tied } });
    world.must({
      name: "report-printer",
      by: byBox,
      printer: hall,
      capabilities: { ...capabilities, ...reported },
    });
    return wayOf(world, send(world, gray, tied.language));
  };
  assert.deepEqual(way({ colors: "color-or-gray" }), [{ times: 1, gray: true }, 1_500]);
  assert.deepEqual(way({ colors: "black" }, { color: false }), [{ times: 1 }, 1_500]);
  assert.deepEqual(way({ colors: "black" }), [["tray"], 1_500]);
  const unknown = { color: false, colorUnknown: true } as const;
  assert.deepEqual(way({ colors: "black" }, unknown), [{ times: 1, gray: true }, 1_500]);
  assert.deepEqual(way({}, unknown), [["tray"], 1_500]);
  assert.deepEqual(way({ language: pcl }, unknown), [{ times: 1 }, 4_500]);
  assert.deepEqual(way({ colors: "color" }), [["tray"], 1_500]);
  assert.deepEqual(way({ colors: "color", language: pcl }), [{ times: 1 }, 4_500]);
});

test("a file with its driver's own command for grey passes, unless it also holds the one for colour", () => {
  const world = createWithQueue({ driver: { ...driver, colors: "color" } });
  const gray = { gray: true, hasGrayCommand: true, options: ["tray"] } as const;
  const ways = [gray, { ...gray, hasColorCommand: true } as const].map((settings) =>
    wayOf(world, send(world, { ...buildDocumentFacts(1, 2), driver: settings })),
  );
  assert.deepEqual(ways, [
    [{ times: 1, gray: true }, 1_500],
    [["tray"], 1_500],
  ]);
});

test("blank backs between copies are free, whether the printer counts them or not", () => {
  const world = createWithQueue({ driver });
  const copies = {
    ...buildDocumentFacts(8),
    sidesInside: "two-sided-long-edge",
    driver: { blankBackEvery: 4 },
  } as const;
  for (const impressions of [6, 8]) {
    const { charged, review } = print(world, send(world, copies), { impressions });
    assert.deepEqual([charged, review, listOverruns(world)], [3_000, undefined, []]);
  }
  assert.deepEqual(wayOf(world, send(world, copies), { change: { sides: "one-sided" } }), [undefined, 4_000]);
});

test("after a vendor driver's job prints more pages than priced, that user's jobs are converted until an operator lifts this", () => {
  const world = createWithQueue({ driver });
  const job = send(world, copierJob);
  assert.equal(print(world, job, { impressions: 500 }).charged, 4_500);
  assert.deepEqual(listOverruns(world), [
    { job: job.id, user: amelie, printer: hall, counted: 500, reserved: 3, at: world.now },
  ]);
  assert.deepEqual(wayOf(world, send(world, copierJob)), [allLost, 4_500]);
  assert.ok(isRefusal(world.execute({ name: "clear-overrun", by: operator, job: "another" as JobId })));
  world.must({ name: "clear-overrun", by: operator, job: job.id });
  assert.deepEqual(wayOf(world, send(world, copierJob)), [{ times: 1 }, 4_500]);
});

test("a user stays barred from sending unconverted driver output, however many other users are barred too", () => {
  const world = createWithQueue({ driver });
  print(world, send(world, copierJob), { impressions: 500 });
  const stamp = { at: world.now + 1, box, order: 0 };
  const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp);
  for (let n = 0; n < 1_000; n++) {
    const reservation = {
      job: `job-${n}` as JobId,
      printer: hall,
      quote: partial<Quote>({ impressions: 1 }),
    };
    recordOverrun(view, partial(reservation), `user-${n}` as UserId, 9);
  }
  world.apply(view.writes);
  assert.deepEqual([listOverruns(world).length, listOverruns(world).at(-1)?.user], [1_001, amelie]);
  assert.deepEqual(wayOf(world, send(world, copierJob)), [allLost, 4_500]);
});

const lockedJob: DocumentFacts = {
  ...buildDocumentFacts(1, 2),
  driver: { hasHeader: true, options: ["locked-print"] },
};
const inBlack = (world: World) =>
  world.must({
    name: "set-rules",
    by: operator,
    zone: "UTC",
    rules: [{ id: "black", when: {}, action: { do: "black" } }],
  });

test("a job that its driver PIN-locks in the printer is charged in full, although the printer reports no pages printed", () => {
  const world = createWithQueue({ driver, mode: "direct" });
  const { charged, verified, review } = print(
    world,
    send(world, lockedJob),
    { impressions: 0 },
    { by: byBox },
  );
  assert.deepEqual([charged, verified, review], [4_500, false, undefined]);
  inBlack(world);
  assert.equal(reserve(world, send(world, lockedJob), { by: byBox }), "locked-print-lost");
  assert.deepEqual(wayOf(world, send(world, lockedJob)), [["locked-print"], 1_500]);
});

test("when a black-only rule converts a vendor driver's job, the user is told which of the driver's options were lost", () => {
  const world = createWithQueue({ driver, mode: "direct" });
  inBlack(world);
  print(world, send(world, copierJob), { impressions: 3 }, { by: byBox });
  const [message] = world.get(`/q/message/${amelie}`) as readonly [Message];
  assert.match(
    messageSentence("en", message, "EUR", "Essay"),
    /converted, and printed without the user code, the tray, and the finishing/,
  );
  const old = createWithQueue({ driver: { ...driver, language: pcl } });
  inBlack(old);
  assert.equal(reserve(old, send(old, copierJob, pcl)), "document-unchangeable");
});

test("files with uncountable pages are accepted only on raw queues and tracking-only queues with a driver", () => {
  const way = (queue: Partial<Queue>, format: DocumentFormat) => {
    const world = createWithQueue(queue);
    return wayOf(world, send(world, "document-damaged", format));
  };
  assert.deepEqual(way({ raw: true }, "application/octet-stream"), [{ raw: true, times: 1 }, 500]);
  assert.deepEqual(way({ driver, mode: "tracked" }, postScript), [{ times: 1 }, 500]);
  assert.equal(way({ driver, mode: "tracked" }, "image/png"), "document-damaged");
  assert.equal(way({ driver, mode: "direct" }, postScript), "document-damaged");
  const world = createWithQueue({ raw: true });
  const label = send(world, "document-format-not-supported", "application/octet-stream");
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall], raw: false },
  });
  assert.equal(reserve(world, label), "document-unchangeable");
});

test("a raw queue prices the file as it is, whatever its client asked for, and changes nothing in it", () => {
  const world = createWithQueue({ raw: true });
  const job = () =>
    send(world, { ...buildDocumentFacts(1, 2), copiesInside: 2 }, postScript, {
      color: "monochrome",
      copies: 2,
    });
  assert.deepEqual(wayOf(world, job()), [{ raw: true, times: 2 }, 18_000]);
  assert.equal(reserve(world, job(), { change: { numberUp: 2 } }), "document-unchangeable");
});

test("a queue cannot be both raw and tied to a vendor driver, and that driver's printers must belong to the queue", () => {
  const world = createWithQueue({ driver });
  const set = (queue: Partial<Queue>) =>
    world.execute({
      name: "set-queue",
      by: operator,
      makeDefault: true,
      queue: { name: pages, mode: "pull", printers: [annex], ...queue },
    });
  assert.deepEqual(set({ raw: true }), {
    refused: "bad-input",
    with: { field: "raw", detail: "raw-or-driver" },
  });
  assert.deepEqual(set({ driver }), {
    refused: "bad-input",
    with: { field: "driver", detail: "not-in-queue", name: hall },
  });
});

test("a form's placeholder page passes no raw queue", () => {
  const world = createWithQueue({ raw: true });
  const job = send(world, "document-dynamic-form", "application/pdf");
  assert.equal(reserve(world, job), "document-dynamic-form");
});

test("a document for which memory ran out is refused for that reason", () => {
  const world = createWithQueue({});
  const job = send(world, "document-out-of-memory", "application/pdf");
  assert.equal(reserve(world, job), "document-out-of-memory");
});
