// Tests that a university with semesters and a library with a calendar year each live through a year on a real
// box, whose clock is moved and whose machine is in another time zone.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { beginningOf } from "#runtime/days.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob } from "../support/box-process.ts";
import { startHallInOwnProcess, waitForPricedJobs } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const options = { skip: needs("faketime"), timeout: 600_000 };
/** The clock moves only forward. Neither this year nor the next has a 29 February. */
const year = 4 * Math.ceil(new Date().getFullYear() / 4) + 1;
const letters = "department:Letters";

/** Colette has 6 pages and 1.00 a term, and her department pays from 1.00 a year. */
async function openPlace(t: TestContext, firstDay: string, ...calendar: string[]) {
  const secondsTo = (day: string, now: number): number =>
    Math.round((beginningOf(day, "Europe/Paris") + hourMs / 2 - now) / 1_000);
  const clock = await createJumpingClock(t, secondsTo(firstDay, systemClock.now()));
  const { box } = await startHallInOwnProcess(t, {
    box: { env: { ...clock.env, TZ: "Pacific/Tahiti" }, config: `${hallConfig}timeZone: Europe/Paris\n` },
  });
  const { client } = box;
  await box.quoin("establishment", ...calendar);
  await box.quoin("user", "add", "colette", "--limited", "--department", "Letters", "--groups", "readers");
  await box.quoin("quota", "set", "group:readers", "--pages", "6", "--period", "term");
  await box.quoin("grant", "set", "readers", "1.00", "--period", "term");
  await box.quoin("budget", "set", letters, "--pays", "--add", "1.00", "--period", "year");
  const read = async () => {
    const { lines } = await client.call("GET /api/v1/quotas/{kind}/{name}", {
      params: { kind: "user", name: "colette" },
    });
    const budget = await client.call("GET /api/v1/budgets/{kind}/{name}", {
      params: { kind: "department", name: "Letters" },
    });
    const { from, zone, rows, trend } = await client.call("GET /api/v1/reports/{report}", {
      params: { report: "costs" },
      query: {},
    });
    const { plans } = await client.call("GET /api/v1/grants", {});
    assert.deepEqual([zone, trend?.year.from, plans[0]?.next], ["Europe/Paris", from, lines[0]?.next]);
    return {
      left: lines[0]?.left,
      renews: lines[0]?.next.slice(5),
      budget: budget.balance,
      since: from,
      pages: trend?.year.now.pages,
      runsOut: rows[0]?.runsOut?.slice(5),
    };
  };
  return {
    /** Prints three pages for 0.30. */
    async print(): Promise<void> {
      const { pages = 0 } = await read();
      await printJob(box.ready.ipp, buildCalibrationPdf(), "colette");
      const [{ id = "" } = {}] = await waitForPricedJobs(box, 1);
      await box.quoin("job", "release", id, "--printer", "hall");
      await untilEqual("the pages in the report", async () => (await read()).pages, pages + 3);
    },
    /** Moves to half past midnight of a day, and compares the figures that are given. */
    async expectOn(day: string, expected: Partial<Awaited<ReturnType<typeof read>>>): Promise<void> {
      await clock.forward(box, secondsTo(day, (await client.call("GET /api/v1/status", {})).now));
      assert.partialDeepStrictEqual({ day, ...(await read()) }, { day, ...expected });
    },
  };
}

test("a university's quotas come back each semester, and its budgets each September", options, async (t) => {
  const since = `${year}-09-01`;
  const place = await openPlace(
    t,
    since,
    "--year-starts",
    "09-01",
    "--terms",
    "09-01,02-01",
    "--closures",
    "12-22..12-31",
  );
  await place.print();
  // 0.30 in 60 days leaves 140 open days, and 10 closed ones.
  await place.expectOn(`${year}-10-30`, { left: 3, renews: "02-01", budget: 7_000, runsOut: "03-29" });
  await place.print();
  await place.expectOn(`${year + 1}-01-31`, { left: 0, budget: 4_000, since, pages: 6 });
  await place.expectOn(`${year + 1}-02-01`, { left: 6, renews: "09-01", budget: 4_000 });
  await place.print();
  await place.expectOn(`${year + 1}-08-31`, { left: 3, budget: 1_000, since, pages: 9, runsOut: undefined });
  await place.expectOn(`${year + 1}-09-01`, {
    left: 6,
    budget: 11_000,
    since: `${year + 1}-09-01`,
    pages: 0,
  });
});

test(
  "a library's year goes on through the summer and September, and ends with December",
  options,
  async (t) => {
    const since = `${year}-01-01`;
    const place = await openPlace(t, since, "--year-starts", "01-01", "--terms", "01-01,04-01,07-01,10-01");
    await place.print();
    await place.expectOn(`${year}-03-01`, { left: 3, renews: "04-01", budget: 7_000, runsOut: "07-19" });
    await place.expectOn(`${year}-07-01`, { left: 6, renews: "10-01" });
    await place.print();
    await place.expectOn(`${year}-09-01`, { left: 3, budget: 4_000, since, pages: 6 });
    await place.expectOn(`${year}-12-31`, { left: 6, renews: "01-01", budget: 4_000, since });
    await place.print();
    await place.expectOn(`${year + 1}-01-01`, {
      left: 6,
      budget: 11_000,
      since: `${year + 1}-01-01`,
      pages: 0,
    });
  },
);
