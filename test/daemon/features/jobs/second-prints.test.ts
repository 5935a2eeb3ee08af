// Tests the print of a cut-off box whose job was deleted or printed elsewhere during the outage.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import {
  type EndedJobsQuery,
  findEndedJobs,
  findJob,
  findJobsByNumber,
  listJobCharges,
} from "#books/queries.ts";
import { readTimeline, type TimelineQuery } from "#books/searches/timeline.ts";
import {
  type BoxId,
  type JobId,
  journalledReservationId,
  type PrinterName,
  reservationId,
  type UserId,
} from "#domain/ids.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { requestApi, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { JournalBuilder } from "#test/daemon/state/boxes/journal-builder.ts";
import { printedEvidence } from "#test/daemon/state/school.ts";

const by = { kind: "operator", name: "cli" } as const;
type Api = Awaited<ReturnType<typeof startFurnishedApi>>;

/** A cut-off box prints Ann's letter at the hall. Its journal is not booked yet. */
async function printCutOff(t: TestContext, it: Api) {
  const { world, deps } = it.box;
  await requestApi(it.socket, "PUT", "/api/v1/printers/annex", { body: { uri: "folder:/srv/annex" } });
  await requestApi(it.socket, "PUT", "/api/v1/queues/main", {
    body: { mode: "pull", printers: ["hall", "annex"] },
  });
  const ann = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const { id: job, number } = it.box.hold("letter", ann);
  const journal = new JournalBuilder(world, deps.box);
  const reservation = journal.reserve(job, { allowance: false, by });
  journal.settle(reservation);
  const ledger = new BooksFile(":memory:");
  t.after(() => ledger.close());
  let revision = 0;
  const caughtUp = (): BooksFile => {
    ledger.append(world.rows, { incarnation: "i", revision: ++revision });
    return ledger;
  };
  Object.assign(deps.books, {
    timeline: async (query: TimelineQuery) => readTimeline(caughtUp(), query),
    endedJobs: async (query: EndedJobsQuery) => findEndedJobs(caughtUp(), query),
    endedJob: (id: JobId) => findJob(caughtUp(), id),
    chargesOfJob: (id: JobId) => listJobCharges(caughtUp(), id),
    jobsByNumber: (box: BoxId, wanted: number) => findJobsByNumber(caughtUp(), box, wanted),
  });
  const read = async (path: string, at = it.socket) => (await requestApi(at, "GET", `/api/v1/${path}`)).json;
  const refund = async (ref: string | number) =>
    (await requestApi(it.socket, "PUT", `/api/v1/jobs/${ref}/refund`, { body: { reason: "twice" } })).json;
  const { total: charged, impressions } = reservation.quote;
  const printed = { number, state: "completed", impressions, charged };
  return { job, number, journal, reservation, printed, read, refund };
}

test("a document printed on both sides of an outage shows as two prints, and each can be refunded", async (t) => {
  await using it = await startFurnishedApi();
  const { job, number, journal, printed, read, refund } = await printCutOff(t, it);
  const { world, deps } = it.box;
  const { id } = world.must({ name: "reserve", by, job, printer: "annex" as PrinterName, settler: deps.box });
  const evidence = printedEvidence(printed.impressions);
  await deps.accounting.execute({ name: "settle", by, reservation: id, evidence });
  journal.drain();

  const prints = async (query: string) =>
    ((await read(`users/ann/timeline?${query}`)).entries as TimelineEntry[]).map(
      ({ title, printer, price, impressions, remedy }) => [title, printer, price, impressions, remedy],
    );
  const at = (printer: string) => ["letter", printer, printed.charged, printed.impressions, "refund"];
  assert.deepEqual((await prints("state=printed")).toSorted(), [at("annex"), at("hall")]);
  assert.deepEqual([await prints("printer=hall"), await prints("state=adjustment")], [[at("hall")], []]);
  const browser = await signInBrowser(it, "ann");
  const both = [{ printer: "hall" }, { printer: "annex" }];
  assert.partialDeepStrictEqual((await read("me/statement", browser)).rows, both);
  const history = both.map((each) => ({ ...each, ...printed, title: "letter" }));
  assert.partialDeepStrictEqual((await read("me/history", browser)).jobs, history);
  const { jobs, total } = await read("jobs?ended=true&printer=hall");
  assert.partialDeepStrictEqual({ jobs, total }, { jobs: [history[0]], total: 1 });
  const refunds = [await refund(number), await refund(jobs[0].id)];
  assert.deepEqual(
    refunds.map(({ givenBack }) => givenBack),
    [printed.charged, printed.charged],
  );
  assert.equal(refunds[1].balance - refunds[0].balance, printed.charged);
});

test("a document that was deleted while a cut-off box printed it reads as printed", async (t) => {
  await using it = await startFurnishedApi();
  const { job, number, journal, printed, read, refund } = await printCutOff(t, it);
  await requestApi(it.socket, "DELETE", `/api/v1/jobs/${job}`);
  assert.partialDeepStrictEqual(await read(`jobs/${job}`), { state: "canceled", title: "" });
  journal.drain();

  const expected = { ...printed, printer: "hall", login: "ann" };
  const { jobs, total } = await read("jobs?ended=true");
  assert.partialDeepStrictEqual({ jobs, total }, { jobs: [expected], total: 1 });
  for (const ref of [job, number, jobs[0].id])
    assert.partialDeepStrictEqual(await read(`jobs/${ref}`), expected);
  assert.deepEqual((await read("users/ann/timeline?state=deleted")).entries, []);
  assert.equal((await refund(number)).givenBack, printed.charged);
  assert.equal((await read(`jobs/${jobs[0].id}`)).givenBack, printed.charged);
});

test("the rest of a second print that stopped is a job too", async (t) => {
  await using it = await startFurnishedApi();
  const { job, number, journal, reservation, printed, read, refund } = await printCutOff(t, it);
  await requestApi(it.socket, "DELETE", `/api/v1/jobs/${job}`);
  const restJob = restIdOf(job);
  const instead = reservationId(restJob, journal.box, 1, 2);
  const rest = { ...reservation, job: restJob, id: journalledReservationId(instead, 3) };
  const command = { name: "reserve", by, job: restJob, printer: rest.printer, settler: journal.box } as const;
  journal.write({ kind: "reserved", command, reservation: rest, instead });
  journal.settle(rest);
  journal.drain();

  const { jobs } = await read("jobs?ended=true&printer=hall");
  assert.partialDeepStrictEqual(jobs, [{ ...printed, part: "rest" }, { number }]);
  assert.equal((await refund(jobs[0].id)).givenBack, printed.charged);
});

test("a second print is booked once if the box reports it again", async (t) => {
  await using it = await startFurnishedApi();
  const { job, journal, reservation } = await printCutOff(t, it);
  await requestApi(it.socket, "DELETE", `/api/v1/jobs/${job}`);
  journal.settle(reservation);
  journal.drain();
  const rows = it.box.world.rows.filter(({ kind }) => kind === "job" || kind === "charge");
  assert.deepEqual(
    rows.map(({ kind }) => kind),
    ["job", "charge", "job"],
  );
});
