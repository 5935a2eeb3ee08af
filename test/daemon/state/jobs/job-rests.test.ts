// Tests what a stopped print leaves to be finished elsewhere, and what each part costs.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { BoxId, CommandId, JobId, OrderId, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { chooseResumePoint } from "#domain/jobs/job-rest.ts";
import { shownEndOf } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { toWatermarkField } from "#features/jobs/job-view.ts";
import { buildOrderView } from "#features/print-room/views.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import {
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  colorCapabilities,
  createSchool,
  hall,
  jobOf,
  operator,
  owner,
  pages,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";
import { settleUnconfirmed } from "./unconfirmed-print.ts";

const j1 = "j1" as JobId;
const restId = "j1-rest1" as JobId;
const threeCopies: Ticket = { ...plainTicket, copies: 3, sides: "two-sided-long-edge" };

function createHall(able: Partial<Capabilities> = {}, credit = 50_000): World {
  const world = createSchool(money(credit));
  world.must({
    name: "report-printer",
    by: byBox,
    printer: hall,
    capabilities: { ...colorCapabilities, collations: ["collated"], ...able },
    evidence: { perCopy: false, countsBlankBacks: false, calibratedAt: 1 },
  });
  return world;
}

const jamAfter = (impressions: number): Evidence => ({
  source: "ipp",
  final: "canceled",
  sent: true,
  interrupted: true,
  impressions,
});
const reserve = (job: JobId) =>
  ({ name: "reserve", by: asAmelie, job, printer: hall, settler: box }) as const;
const restOf = (world: World) => world.get(keys.job(restId)) as Job | undefined;
const charges = (world: World) =>
  world.rows.flatMap((row) => (row.kind === "job" ? [[row.job, row.impressions, row.charged]] : []));

function print(world: World, job: JobId, evidence: Evidence) {
  const { id } = world.must(reserve(job));
  const settled = world.must({ name: "settle", by: byBox, reservation: id, evidence });
  assert.deepEqual(world.breaches(), []);
  return settled;
}

/** Prints a document of five black pages. */
function printNew(world: World, job: Partial<Job>, evidence: Evidence) {
  world.must({ name: "accept-job", by: byBox, job: { ...jobOf(j1, buildDocumentFacts(5)), ...job } });
  return print(world, j1, evidence);
}

test("the unprinted part of a stopped job keeps its PIN and confidentiality, and its price includes a half-printed sheet", () => {
  const world = createHall();
  const job = {
    ticket: threeCopies,
    pin: "hash",
    confidential: true,
    agreed: true,
    approvals: [],
    warned: true,
  } as const;
  assert.deepEqual(printNew(world, job, jamAfter(8)).rest, { printer: hall, copy: 2, page: 3 });
  const { pin, confidential, agreed, approvals, warned } = restOf(world) as Job;
  assert.deepEqual(
    [pin, confidential, agreed, approvals, warned],
    ["hash", true, undefined, undefined, undefined],
  );
  print(world, restId, { ...printedEvidence(5), firstBatch: printedEvidence(3) });
  assert.deepEqual(charges(world), [
    [j1, 7, 3_500],
    [restId, 8, 4_000],
  ]);
  assert.deepEqual([...world.scan("/q/resolve/")], []);
});

test("a job is not offered for resuming if it was canceled at a working printer", () => {
  const stopped = { ...printedEvidence(2, "canceled"), stoppedBy: asAmelie };
  for (const evidence of [stopped, { ...stopped, final: "unknown" }] as const) {
    const world = createHall();
    assert.equal(printNew(world, {}, evidence).impressions, 2);
    assert.equal(restOf(world), undefined);
  }
});

test("if the end of a print is unknown, its owner keeps the rest, is told, and chooses its first page", () => {
  const lost = { source: "quote", final: "unknown", sent: true } as const;
  for (const [evidence, page, state, told] of [
    [printedEvidence(2, "unknown"), 3, "partly-printed", /stopped after 2 pages.* were kept/],
    [lost, 1, "stopped", /stopped\. Check which pages came out\..* were kept/],
    [{ ...lost, final: "aborted" }, 1, "stopped", /Check which pages came out/],
  ] as const) {
    const world = createHall();
    world.must({ name: "choose-notice", by: asAmelie, user: amelie, event: "refunded", notice: "info" });
    printNew(world, {}, evidence);
    assert.deepEqual(world.execute(reserve(restId)), refuse("rest-page-needed", { page }));
    assert.deepEqual(
      world.rows.flatMap((row) => (row.kind === "job" ? shownEndOf(row) : [])),
      [state],
    );
    const [message] = world.get(keys.messages(amelie)) as [Message];
    assert.match(messageSentence("en", message, "EUR", "Essay"), told);
    const ticket = chooseResumePoint(restOf(world) as Job, { page: 4 }) as Ticket;
    assert.equal(world.must({ ...reserve(restId), ticket }).quote.impressions, 2);
  }
});

test("the message about a stopped print says whether its unprinted pages were kept for later", () => {
  const sentenceAfter = (evidence: Evidence): string => {
    const world = createHall();
    world.must({ name: "choose-notice", by: asAmelie, user: amelie, event: "refunded", notice: "info" });
    printNew(world, {}, evidence);
    const [message] = world.get(keys.messages(amelie)) as [Message];
    return messageSentence("en", message, "EUR", "Essay");
  };
  assert.equal(
    sentenceAfter(jamAfter(2)),
    `${sentenceAfter({ ...printedEvidence(2, "canceled"), stoppedBy: asAmelie })} The missing pages were kept for you to print elsewhere.`,
  );
});

test("if it is uncertain where a print stopped, the user must choose the page from which it resumes", () => {
  const { impressions: _, ...uncounted } = jamAfter(0);
  for (const [world, evidence, suggestion] of [
    [createHall(), uncounted, { page: 1, copy: 1 }],
    [createHall({ collations: [] }), jamAfter(7), { page: 3, copy: 2 }],
    [createHall(), { ...jamAfter(7), sheets: 3 }, { page: 3, copy: 2 }],
    [createHall(), { ...jamAfter(7), final: "unknown" }, { page: 3, copy: 2 }],
  ] as const) {
    const { rest } = printNew(world, { ticket: threeCopies }, evidence);
    assert.equal(rest?.mayComeOut, evidence.final === "unknown" || undefined);
    assert.deepEqual(world.execute(reserve(restId)), refuse("rest-page-needed", suggestion));
    const job = restOf(world) as Job;
    assert.deepEqual(
      chooseResumePoint(job, { page: 6 }),
      refuse("bad-input", { field: "resume-page", detail: "too-big", n: 5 }),
    );
    const ticket = chooseResumePoint(job, { copy: 3, page: 4 }) as Ticket;
    assert.equal(world.must({ ...reserve(restId), ticket }).quote.impressions, 3, "from the front of page 4");
  }
});

test("after a jam, stapled jobs, PCL and unconverted driver output resume at the start of the interrupted copy", () => {
  const { document } = jobOf(j1, buildDocumentFacts(5));
  assert.ok(document?.facts);
  const ticket = { ...plainTicket, copies: 3 };
  const original = { ...document.facts, original: { own: plainTicket, sent: ticket } };
  const jobs: Partial<Job>[] = [
    { ticket: { ...ticket, finishing: "staple" } },
    { ticket, document: { ...document, format: "application/vnd.hp-PCL" } },
    { ticket, document: { ...document, format: "application/postscript", facts: original } },
  ];
  for (const job of jobs) {
    const world = createHall({
      finishings: { staple: 4 },
      formats: ["application/pdf", "application/vnd.hp-PCL"],
    });
    const raw = job.document?.facts === original;
    world.must({
      name: "set-queue",
      by: operator,
      makeDefault: true,
      queue: { name: pages, mode: "pull", printers: [hall], raw },
    });
    assert.deepEqual(printNew(world, job, jamAfter(7)).rest, { printer: hall });
    assert.deepEqual(chooseResumePoint(restOf(world) as Job, { page: 3 }), refuse("rest-begins-again"));
    assert.equal(world.must(reserve(restId)).quote.impressions, 10);
  }
});

test("a printer without page ranges gets the unprinted part of a jammed job only if the box can extract the pages", () => {
  const world = createHall({ pageRanges: false });
  printNew(world, {}, jamAfter(2));
  assert.match(JSON.stringify(world.execute(reserve(restId))), /printer-not-compatible.*page-ranges/);
  assert.equal(world.must({ ...reserve(restId), engines: ["rasters", "ghostscript"] }).quote.impressions, 3);
});

test("the unprinted part of a jammed job on a one-printer direct queue is held in the default queue", () => {
  const world = createHall();
  const annex = "annex" as PrinterName;
  const queue = "direct" as QueueName;
  world.must({ name: "set-printer", by: operator, printer: annex, uri: "folder:/paper/annex" });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall, annex] },
  });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: false,
    queue: { name: queue, mode: "direct", printers: [hall] },
  });
  printNew(world, { queue }, jamAfter(2));
  assert.equal(restOf(world)?.queue, pages);
});

test("deleting the rest of a stopped print is not reported as a document that nobody printed", () => {
  const world = createHall();
  printNew(world, {}, jamAfter(2));
  world.must({ name: "cancel-job", by: byBox, job: restId, reason: "retention" });
  assert.deepEqual(
    world.rows.flatMap((row) => (row.kind === "job" ? [[row.job, row.report?.saved]] : [])),
    [
      [j1, undefined],
      [restId, undefined],
    ],
  );
});

const lateReport = (reservation: Reservation | undefined, evidence: Evidence) =>
  ({ name: "settle-late-pages", by: byBox, reservation: reservation as Reservation, evidence }) as const;

test("a page that a jammed printer still prints after a cancel is charged once, and not again when the job is resumed", () => {
  const world = createHall();
  const report = lateReport(settleUnconfirmed(world, j1), jamAfter(2));
  world.from = "box-2" as BoxId;
  assert.ok("refused" in world.execute(report), "only the box that printed reports");
  world.from = box;
  assert.deepEqual([world.must(report), world.must(report)], [{ impressions: 1 }, { impressions: 0 }]);
  assert.equal(restOf(world)?.rest?.mayComeOut, undefined);
  print(world, restId, printedEvidence(1));
  assert.deepEqual(charges(world), [
    [j1, 1, 500],
    ["j1-late", 1, 500],
    [restId, 1, 500],
  ]);
});

test("after late pages, the message about the stop gives the new count and no longer names a refund", () => {
  const world = createHall();
  world.must({ name: "choose-notice", by: asAmelie, user: amelie, event: "refunded", notice: "info" });
  world.must(lateReport(settleUnconfirmed(world, j1), jamAfter(2)));
  const [stop] = world.get(keys.messages(amelie)) as [Message];
  assert.match(
    messageSentence("en", stop, "EUR", "Essay"),
    /^“Essay” stopped after 2 pages\. The rest isn't counted\..*kept/,
  );
});

test("if a jammed printer later reports that it printed every page, the job is no longer offered for resuming", () => {
  const world = createHall();
  const reservation = settleUnconfirmed(world, j1);
  assert.deepEqual(world.must(lateReport(reservation, printedEvidence(undefined))), { impressions: 0 });
  assert.ok(restOf(world));
  assert.deepEqual(world.must(lateReport(reservation, printedEvidence(3))), { impressions: 2 });
  assert.deepEqual([restOf(world), world.breaches()], [undefined, []]);
});

test("pages that a jammed printer prints late never overdraw credit already spent on resuming the job", () => {
  const world = createHall({}, 1_700);
  const reservation = settleUnconfirmed(world, j1);
  const ticket = chooseResumePoint(restOf(world) as Job, { page: 2 }) as Ticket;
  world.must({ name: "change-job", by: asAmelie, job: restId, ticket });
  print(world, restId, printedEvidence(2));
  world.must(lateReport(reservation, printedEvidence(3)));
  const legs = world.rows.findLast((row) => row.kind === "charge");
  assert.deepEqual(legs?.kind === "charge" && legs.legs.map(({ amount }) => amount), [-200, -800, 1_000]);
  assert.deepEqual(world.breaches(), []);
});

test("when a job paid by a budget jams and is resumed, all its pages are charged to that budget", () => {
  const world = createHall();
  world.must({ name: "change-user", by: operator, user: amelie, change: { department: owner.name } });
  world.must({ name: "set-budget", by: operator, owner, change: { pays: true } });
  world.must({
    name: "allocate-budget",
    by: operator,
    id: "term" as CommandId,
    owner,
    amount: money(5_000),
    reason: "term",
  });
  const reservation = settleUnconfirmed(world, j1);
  world.must(lateReport(reservation, jamAfter(2)));
  print(world, restId, printedEvidence(1));
  assert.deepEqual(
    world.rows.flatMap((row) => (row.kind === "job" ? [`${row.purse} ${row.charged}`] : [])),
    new Array(3).fill("department:maths 500"),
  );
});

test("with two free pages left, a three-page job that jams and is resumed is charged for exactly one page", () => {
  const world = createHall();
  const quota = {
    owner: { kind: "user", name: amelie },
    limits: { pages: 2 },
    span: "month",
    zone: "UTC",
    offered: { beyond: "credit" },
  } as const;
  world.must({ name: "set-quota", by: operator, quota });
  world.must(lateReport(settleUnconfirmed(world, j1), jamAfter(2)));
  print(world, restId, printedEvidence(1));
  assert.deepEqual(
    charges(world).map(([, , charged]) => charged),
    [0, 0, 500],
  );
});

test("a job resumed after a jam keeps the duplex mode of its first part, whatever the rules now say", () => {
  const rule = { id: "paper", when: {}, action: { do: "two-sided" } } as const;
  for (const [before, after, sheets] of [
    [[rule], [], 2],
    [[], [rule], 3],
  ] as const) {
    const world = createHall();
    world.must({ name: "set-rules", by: operator, rules: before, zone: "UTC" });
    printNew(world, {}, jamAfter(2));
    world.must({ name: "set-rules", by: operator, rules: after, zone: "UTC" });
    assert.equal(world.must(reserve(restId)).quote.sheets, sheets);
  }
});

test("for a jammed job's unprinted part, the owner's delegate may only choose the start page and request approval", () => {
  const world = createHall();
  const to = "u-ann" as UserId;
  world.must({ name: "add-user", by: operator, user: to, login: "ann", displayName: "Ann", limited: true });
  world.must({ name: "set-delegation", by: asAmelie, user: amelie, to, endsAt: world.now + 86_400_000 });
  const { sender } = jobOf(j1, buildDocumentFacts(5), "proven");
  printNew(world, { sender }, { ...jamAfter(2), final: "unknown" });
  const ticket = chooseResumePoint(restOf(world) as Job, { page: 4 }) as Ticket;
  const release = { ...reserve(restId), by: { kind: "user", name: "ann" } } as const;
  assert.deepEqual(
    world.execute({ ...release, ticket: { ...ticket, copies: 2 } }),
    refuse("account-authorization-failed"),
  );
  const action = { do: "approve", approver: { kind: "person", name: "ann" } } as const;
  world.must({ name: "set-rules", by: operator, rules: [{ id: "all", when: {}, action }], zone: "UTC" });
  const request = { ...release, name: "request-print-approval", candidates: [to] } as const;
  assert.deepEqual(
    world.execute({ ...request, ticket: { ...ticket, copies: 2 } }),
    refuse("account-authorization-failed"),
  );
  world.must({ ...request, ticket });
  world.must({ name: "answer-print-approval", by: operator, job: restId, number: 1, approves: true });
  assert.equal(world.must({ ...release, ticket }).quote.impressions, 2);
});

test("making a jammed job's unprinted part one-sided or longer does not bypass a duplex rule", () => {
  for (const [when, change] of [
    [{}, { sides: "one-sided" }],
    [{ pagesOver: 10 }, { copies: 4 }],
  ] as const) {
    const world = createHall();
    const rules = [{ id: "paper", when, action: { do: "two-sided" } }] as const;
    world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
    printNew(world, {}, jamAfter(2));
    const ticket = { ...(restOf(world) as Job).ticket, ...change };
    assert.deepEqual(world.must({ ...reserve(restId), ticket }).quote.ruled?.becomes, ["two-sided"]);
  }
});

test("the unprinted part of a jammed job that a print rule made confidential stays so, even if the rule no longer matches", () => {
  const world = createHall();
  const queue = { name: pages, mode: "pull", printers: [hall], raw: true } as const;
  const rules = [{ id: "secret", when: {}, action: { do: "confidential" } }] as const;
  world.must({ name: "set-queue", by: operator, makeDefault: true, queue });
  world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
  world.apply(
    new Map([[keys.printer(hall), { ...(world.get(keys.printer(hall)) as object), cleared: true }]]),
  );
  const { document } = jobOf(j1, buildDocumentFacts(5));
  assert.ok(document?.facts);
  const facts = { ...document.facts, original: { own: plainTicket } };
  printNew(world, { document: { ...document, format: "application/postscript", facts } }, jamAfter(2));
  assert.equal(restOf(world)?.ticket.confidential, true);
});

test("a late printer report with no new pages keeps the resume page that the user chose", () => {
  const world = createHall();
  const reservation = settleUnconfirmed(world, j1);
  const ticket = chooseResumePoint(restOf(world) as Job, { page: 1 }) as Ticket;
  world.must({ name: "change-job", by: asAmelie, job: restId, ticket });
  world.must(lateReport(reservation, jamAfter(1)));
  assert.deepEqual([restOf(world)?.ticket, restOf(world)?.rest?.mayComeOut], [ticket, undefined]);
});

test("the print room accepts a jammed job's unprinted part only once its start page is chosen", () => {
  const world = createHall();
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  settleUnconfirmed(world, j1);
  const order = {
    name: "place-order",
    by: asAmelie,
    user: amelie,
    order: "o1" as OrderId,
    job: restId,
    wish: { copies: 1 },
  } as const;
  assert.deepEqual(world.execute(order), refuse("rest-page-needed", { page: 2 }));
  const ticket = chooseResumePoint(restOf(world) as Job, { page: 1 }) as Ticket;
  world.must({ name: "change-job", by: asAmelie, job: restId, ticket });
  assert.equal(world.must(order).state, "asked");
});

test("if a jammed job's unprinted pages cannot be extracted, the refusal says how to start again", () => {
  for (const [sent, advice, point, impressions] of [
    [threeCopies, /Choose page 1 to/, { page: 1 }, 10],
    [{ ...threeCopies, uncollated: true }, /Choose page 1 of copy 1 to/, { page: 1, copy: 1 }, 15],
  ] as const) {
    const world = createHall({ pageRanges: false, collations: ["collated", "uncollated"] });
    printNew(world, { ticket: sent }, jamAfter(8));
    assert.match(refusalSentence("en", world.execute(reserve(restId)) as Refusal, "EUR"), advice);
    const ticket = chooseResumePoint(restOf(world) as Job, point) as Ticket;
    assert.equal(world.must({ ...reserve(restId), ticket }).quote.impressions, impressions);
  }
});

test("the print room's estimate for a jammed job's unprinted part charges binding only for unfinished copies", () => {
  const world = createHall();
  const room = { open: true, papers: [], bindings: [{ name: "comb", price: money(10_000) }] };
  world.must({ name: "set-print-room", by: operator, room });
  printNew(world, { ticket: threeCopies }, jamAfter(7));
  const wish = { copies: 3, binding: "comb" };
  const order = world.must({
    name: "place-order",
    by: asAmelie,
    user: amelie,
    order: "o1" as OrderId,
    job: restId,
    wish,
  });
  const answers: Record<string, unknown> = {
    user: world.get(keys.user(amelie)),
    job: restOf(world),
    quote: { total: 4_000, sheets: 5 },
    "print-room": room,
    printers: [],
    "job-printers": [],
    "explain-releases": [],
    "sites-with-boxes": [],
  };
  const core = { accounting: { query: ({ name }: { name: string }) => answers[name] } } as unknown as Core;
  assert.equal(buildOrderView(core, order, "en")?.estimate, 24_000);
});

test("a jammed job's remainder stays held when the printer finishes after all, if it was given more pages or a new owner", () => {
  const user = "u-ann" as UserId;
  for (const change of [{ copies: 2 }, { resumeAt: { page: 1, copy: 1 } }, undefined]) {
    const world = createHall();
    world.must({ name: "add-user", by: operator, user, login: "ann", displayName: "Ann", limited: true });
    const reservation = settleUnconfirmed(world, j1);
    const ticket = { ...(restOf(world) as Job).ticket, ...change };
    if (change) world.must({ name: "change-job", by: asAmelie, job: restId, ticket });
    else world.must({ name: "assign-job", by: operator, job: restId, user, reason: "hers" });
    world.must(lateReport(reservation, printedEvidence(3)));
    assert.deepEqual([restOf(world)?.ticket, restOf(world)?.rest?.mayComeOut], [ticket, undefined]);
  }
});

test("pages that still print after a cancel are recorded with the watermark number of their own print attempt", () => {
  for (const part of [j1, restId])
    assert.deepEqual(toWatermarkField(`${part}-late` as JobId, true), toWatermarkField(part, true));
});
