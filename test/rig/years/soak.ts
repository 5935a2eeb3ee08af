// Lets three real boxes live many school years. They begin with the code of the last release and are upgraded
// in the first year; one of them is replaced in the second. The run ends with the audit of the money.
import { join } from "node:path";
import { defaultRetention } from "#domain/people/personal-data-retention.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { systemClock } from "#runtime/clock.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { checkOutLastRelease } from "#test/released/release-checkout.ts";
import { bundleTestBox } from "#test/runner/box-program.ts";
import { type SiteFacts, waitForFinalState } from "../final-state.ts";
import type { Site } from "../site.ts";
import type { SoakResult } from "../soak.ts";
import { findGrowth } from "./flatness.ts";
import { MovedSite } from "./moved-site.ts";
import { dateOf, School, type SchoolPlan, startOfDay } from "./school.ts";
import { doDailyActs, doYearlyActs } from "./school-day.ts";
import { measureYear, type YearFigures } from "./year-figures.ts";
import { auditYears } from "./years-audit.ts";
import { formatYears } from "./years-table.ts";

type Say = (line: string) => void;

interface SchoolYear {
  /** The year of the calendar in which the first school year begins. */
  readonly firstYear: number;
  readonly year: number;
  /** This checkout's daemon. */
  readonly program: string;
  readonly say: Say;
  /** Notes that something did not work. The years go on, so that one long run shows all that is wrong. */
  readonly report: (error: unknown) => void;
}

/**
 * A jump fires each timer once, and one timer leaves work for another, so a year ends with some short jumps.
 */
const closingJumps = 2;
const closingJumpMs = 25 * hourMs;

export async function soakYears(
  plan: SchoolPlan & { readonly years: number },
  say: Say,
): Promise<Pick<SoakResult, "violations" | "kept">> {
  await using cleanup = new AsyncDisposableStack();
  const firstYear = Number(dateOf(systemClock.now()).slice(0, 4)) + 1;
  const release = cleanup.use(await checkOutLastRelease());
  const program = await bundleTestBox(join(import.meta.dirname, "../../.."), "years-box");
  const backups = cleanup.adopt(await newDirectory(), removeDirectory);
  const moved = await MovedSite.start(cleanup, release.program, startOfDay(firstYear, 1, 0, plan) - hourMs);
  const { site } = moved;
  const boxes = () => site.stations.map((_, i) => site.running(i));
  const school = new School(plan, { boxes, now: () => moved.now(), printer: site.printer.uri, backups });
  const years: YearFigures[] = [];
  const violations: string[] = [];
  const report = (error: unknown): void => {
    const cause = error instanceof Error && error.cause !== undefined ? `: ${error.cause}` : "";
    const sentence = `the school should work on ${dateOf(moved.now())}; ${error}${cause}`;
    violations.push(sentence);
    say(sentence);
  };
  let found: SiteFacts | undefined;
  try {
    await school.furnish();
    // The audit finds payments by their reasons, so those have to outlast the run.
    const money = Math.max(defaultRetention.money, plan.years * 366);
    await school.call("PATCH /privacy", { body: { money } });
    for (let year = 1; year <= plan.years; year++) {
      await liveYear(moved, school, { firstYear, year, program, say, report });
      years.push(await measureYear(moved, school, year));
    }
    found = await waitForFinalState(site);
    violations.push(...auditYears(school, found, startOfDay(firstYear, plan.years, 0, plan) - dayMs));
    violations.push(...findMissedRenewals(site, plan.years), ...findContradictions(site));
    say(
      `audited: ${school.history.submissions.length} documents, ${found.paper.length} sides, ${school.history.movements.length} top-ups`,
    );
  } catch (error) {
    report(error);
  }
  for (const line of formatYears(years)) say(line);
  const kept = site
    .logs()
    .map(({ name, text }, i) => ({ name, log: text, dump: found?.boxes[i]?.dump ?? "" }));
  return { violations: [...violations, ...findGrowth(years)], kept };
}

async function liveYear(
  moved: MovedSite,
  school: School,
  { firstYear, year, program, say, report }: SchoolYear,
): Promise<void> {
  const { plan } = school;
  for (let day = 0; day < plan.days; day++) {
    await moved.pass(startOfDay(firstYear, year, day, plan) - moved.now());
    say(`${Math.round(systemClock.monotonic() / 1000)} s: year ${year}, ${dateOf(moved.now())}`);
    await doYearlyActs(school, year, day).catch(report);
    await doDailyActs(school, year, day).catch(report);
    if (year === 1 && day === 1) {
      await moved.upgrade(program, ownFeatureLevel);
      say(`upgraded to level ${ownFeatureLevel}`);
    }
    if (year === 2 && day === 1) {
      await moved.replaceBox(1, program);
      say("box2 is replaced");
    }
  }
  await moved.pass(startOfDay(firstYear, year + 1, 0, plan) - 4 * dayMs - moved.now());
  for (let n = 0; n < closingJumps; n++) await moved.pass(closingJumpMs);
}

/** A certificate is valid for a year, so each box has to have renewed its own about once in each. */
function* findMissedRenewals(site: Site, years: number): Generator<string> {
  for (const { name, text } of site.logs()) {
    const renewals = text.split("the certificate of this box was renewed").length - 1;
    if (renewals < years - 1)
      yield `${name} should have renewed its certificate each year; it did ${renewals} times`;
  }
}

/** A box checks its state when it starts, as it does after the upgrade. */
function* findContradictions(site: Site): Generator<string> {
  for (const { name, text } of site.logs())
    for (const line of text.split("\n"))
      if (line.includes("the state contradicts itself")) yield `${name} should find its state sound; ${line}`;
}
