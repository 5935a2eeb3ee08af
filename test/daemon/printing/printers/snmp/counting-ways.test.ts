// Tests charging a job by the increase of the printer's lifetime page counter, for each way in which printers
// count pages. The simulated printer prints one side per second and can jam after any side.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ExpectedPages, judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { LifeCount } from "#domain/printers/printing.ts";
import { LifeCountEvidence } from "#printing/printers/snmp/page-evidence.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";

interface Counter {
  readonly unit: LifeCount["unit"];
  /** Amounts that the counter adds for a sheet's front, a printed back and a blank back. */
  readonly adds: readonly [front: number, back: number, blank: number];
  readonly a3: 1 | 2;
}

/** Returns the counter's value after each printed side. */
function countsOf(
  { adds: [front, back, blank], a3 }: Counter,
  { impressions, copies, duplex, large }: ExpectedPages,
): number[] {
  const inCopy = impressions / copies;
  let count = 0;
  return Array.from({ length: impressions }, (_, side) => {
    const page = side % inCopy;
    const isBack = duplex && page % 2 === 1;
    count += (large ? a3 : 1) * (isBack ? back : front + (duplex && page === inCopy - 1 ? blank : 0));
    return count;
  });
}

/** Simulates a printer on port 9100, whose driver reports every job complete as soon as it is sent. */
function printerWith(counter: Counter) {
  let seconds = 0;
  let paper = { counts: [0], isJammed: false };
  const sleep = async (): Promise<void> => void seconds++;
  const clock: Clock = { ...systemClock, monotonic: () => seconds * 1000, sleep };
  const moment = async () => ({
    model: "",
    reasons: [],
    state:
      seconds < paper.counts.length
        ? ("processing" as const)
        : paper.isJammed
          ? ("stopped" as const)
          : ("idle" as const),
    count: { unit: counter.unit, count: paper.counts[Math.min(seconds, paper.counts.length - 1)] ?? 0 },
  });
  const lifeCount = new LifeCountEvidence({ moment }, clock);
  return async (expected: ExpectedPages, sides = expected.impressions) => {
    seconds = 0;
    paper = { counts: countsOf(counter, expected).slice(0, sides), isJammed: sides < expected.impressions };
    const job = {
      before: { unit: counter.unit, count: 0 },
      expected,
      progress: () => undefined,
      signal: new AbortController().signal,
    };
    return judgeEvidence(
      await lifeCount.addPages({ source: "quote", final: "completed", sent: true }, job),
      expected,
      undefined,
    );
  };
}

const twoSided = { impressions: 10, copies: 1, duplex: true };
const jobs: readonly ExpectedPages[] = [
  twoSided,
  { impressions: 9, copies: 3, duplex: true },
  { impressions: 4, copies: 4, duplex: true },
  { impressions: 6, copies: 1, duplex: false, large: 6 },
  { impressions: 6, copies: 2, duplex: true, large: 6 },
];

const counters: readonly Counter[] = ([1, 2] as const).flatMap((a3): Counter[] => [
  { unit: "sheets", adds: [0, 1, 1], a3 },
  ...(["sheets", "impressions"] as const).flatMap((unit): Counter[] => [
    { unit, adds: [1, 1, 0], a3 },
    { unit, adds: [1, 1, 1], a3 },
  ]),
]);

test("whatever unit a printer's SNMP counter uses, a complete job is charged in full and a jammed one at most what came out", async () => {
  for (const counter of counters)
    for (const job of jobs.filter(({ duplex }) => duplex || counter.adds[0] === 1)) {
      const about = JSON.stringify([counter, job]);
      const whole = await printerWith(counter)(job);
      assert.deepEqual([whole.impressions, whole.review], [job.impressions, undefined], about);
      for (let sides = 1; sides < job.impressions; sides++) {
        const { impressions, review } = await printerWith(counter)(job, sides);
        assert.ok(
          impressions <= sides && review !== undefined,
          `${about}: ${impressions} of ${sides} charged`,
        );
      }
    }
});

test("after one complete duplex job, a jammed job's sides are counted exactly even if the SNMP counter misstates its unit", async () => {
  for (const counter of counters.filter(({ unit }) => unit === "sheets")) {
    const print = printerWith(counter);
    await print(twoSided);
    assert.equal((await print(twoSided, 6)).impressions, 6, JSON.stringify(counter));
  }
});
