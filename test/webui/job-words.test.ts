// Tests how the console words a job's state, title and number.
import assert from "node:assert/strict";
import { test } from "node:test";
import { phaseRules, stateByPhase } from "#domain/jobs/job-phase.ts";
import { fill, type Key } from "#words/index.ts";
import { loadPlainModule } from "./plain-modules.ts";

const keys = { language: "en", say: (key: string): string => key };
interface JobWords {
  jobStateLabelOf(words: typeof keys, job: object): { readonly word: string };
  formatJobTitle(words: typeof keys, job: object): string;
  formatJobNumber(job: object): string;
}
const load = (): Promise<JobWords> => loadPlainModule("admin/jobs/job-words.ts");
const unowned = { held: true, state: "pending-held" };
const held = { ...unowned, login: "amelie" };

test("a job's label says what it waits for, or how much of it printed", async () => {
  const { jobStateLabelOf } = await load();
  for (const [job, tone, word] of [
    [unowned, "waiting", "job.unclaimed"],
    [{ ...held, problem: "document-unreadable" }, "needs", "admin.job.cannot"],
    [{ ...held, away: {} }, "unknown", "admin.job.away"],
    [held, "unknown", "job.checking"],
    [{ ...held, impressions: 1 }, "held", "job.waiting"],
    [{ state: "processing", away: {} }, "unknown", "admin.job.away"],
    [{ state: "completed", away: {}, endedAt: 1 }, "ready", "job.printed"],
    [{ state: "completed", review: {} }, "needs", "admin.job.review"],
    [{ state: "completed", service: "copy" }, "ready", "copier.made.copy"],
    [{ state: "canceled" }, "unknown", "job.deleted"],
    [{ state: "canceled", impressions: 1 }, "unknown", "job.partly-printed"],
    [{ state: "aborted" }, "unknown", "job.not-printed"],
    [{ state: "aborted", impressions: 0, unproven: true }, "unknown", "job.stopped"],
    [{ state: "aborted", impressions: 1 }, "unknown", "job.partly-printed"],
    [{ state: "processing-stopped" }, "needs", "job.stopped"],
    [{ ...held, impressions: 1, approver: "Claire" }, "held", "admin.job.approval"],
    [{ state: "processing", waitsForPrinter: true }, "held", "admin.job.in-line"],
    [{ state: "processing" }, "ready", "job.printing"],
  ] as const)
    assert.deepEqual(jobStateLabelOf(keys, { reasons: [], ...job }), { tone, word });
});

test("in every phase and with every mark, a job's label has at most three words", async () => {
  const { jobStateLabelOf } = await load();
  const marks = [
    {},
    { impressions: 1 },
    { problem: "quota-reached" },
    { away: {} },
    { approver: "Claire" },
    { waitsForPrinter: true },
    { review: "no-count" },
    { service: "scan" },
    { login: undefined },
  ];
  const jobs = Object.entries(stateByPhase).flatMap(([phase, state]) => {
    const isHeld = phaseRules[phase as keyof typeof phaseRules].stage === "held";
    return marks.map((mark) => ({ reasons: [], login: "amelie", state, held: isHeld, ...mark }));
  });
  for (const language of ["en", "fr"] as const) {
    const words = { language, say: (key: string): string => fill(language, key as Key, {}) };
    const labels = jobs.map((job) => jobStateLabelOf(words, job).word);
    assert.deepEqual(
      labels.filter((label) => !/^[\p{L}']+( [\p{L}']+){0,2}$/u.test(label)),
      [],
    );
  }
});

test("a job without a title says whether it is hidden, erased or was never there", async () => {
  const { formatJobTitle } = await load();
  for (const [job, title] of [
    [{ title: "Essay" }, "Essay"],
    [unowned, "admin.job.hidden"],
    [{ state: "canceled" }, "admin.job.title-gone"],
    [held, "portal.untitled"],
  ] as const)
    assert.equal(formatJobTitle(keys, { title: "", reasons: [], ...job }), title);
});

test("the number of another box's job names that box", async () => {
  const { formatJobNumber } = await load();
  assert.deepEqual([{ number: 12 }, { number: 12, box: "north" }].map(formatJobNumber), ["12", "12@north"]);
});
