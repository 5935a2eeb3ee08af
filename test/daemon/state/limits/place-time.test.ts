// Tests that quotas, grants, refills and hours follow the place's calendar and its sites' time zones.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CalendarChange } from "#domain/boxes/place-calendar.ts";
import type { Span } from "#domain/calendar.ts";
import type { CommandId, TillName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { findDayStart } from "#runtime/days.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { calendarOf } from "#state/place-time.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { describeBridges, describeCalendar } from "#words/calendar.ts";
import { amelie, operator as by, byBox } from "../school.ts";
import { box, type World } from "../world.ts";
import { accountOf, createBudgetSchool, letters, setBudget } from "./budget-fixtures.ts";
import {
  changeAmelie,
  createQuotaSchool,
  formatQuotaUsage,
  group,
  isRefused,
  person,
  print,
  setQuota,
} from "./counted-jobs.ts";

const [paris, reunion, martinique] = ["Europe/Paris", "Indian/Reunion", "America/Martinique"];
const semesters = { terms: ["09-01", "02-01"] };

function setCalendar(world: World, change: CalendarChange): string | undefined {
  const counted = answerQuery({ name: "counted-spans" }, world.reader);
  const outcome = world.execute({ name: "set-establishment", by, calendar: { change, counted } });
  return isRefusal(outcome) ? outcome.refused : undefined;
}

const setZone = (world: World, zone: string): void =>
  void world.must({ name: "record-zone", by: byBox, zone, hasPast: true });

function moveToSite(world: World, zone: string): void {
  world.must({ name: "set-unit", by, unit: { kind: "site", name: "annex", zone } });
  changeAmelie(world, { site: "annex" });
}

function createPupil(span: Span): World {
  const world = createQuotaSchool();
  setZone(world, paris);
  changeAmelie(world, { groups: ["pupils"] });
  setQuota(world, group("pupils"), { pages: 5 }, { span, zone: paris });
  return world;
}

/** Prints the whole quota at every step at which it is there, and returns these times in UTC. */
function listRenewals(world: World, steps: number, stepMs: number): string[] {
  const times: string[] = [];
  for (let n = 0; n < steps; n++, world.now += stepMs) {
    if (!formatQuotaUsage(world, person).startsWith("0/")) continue;
    print(world, 5);
    times.push(new Date(world.now).toISOString().slice(5, stepMs === dayMs ? 10 : 13));
  }
  assert.deepEqual(world.breaches(), []);
  return times;
}

for (const [name, isUsed, terms, renewals] of [
  ["holds at once while nothing is counted", false, semesters.terms, ["01-05", "02-01", "09-01"]],
  ["lets the running term end as promised", true, semesters.terms, ["04-01", "09-01"]],
  ["makes no term of a few days", true, ["09-03", "01-04", "04-06"], ["04-01", "09-03", "01-04"]],
] as const)
  test(`a change of calendar ${name}`, () => {
    const world = createPupil("term");
    if (isUsed) print(world, 5);
    setCalendar(world, { terms: ["01-05"] });
    setCalendar(world, { terms });
    assert.deepEqual(listRenewals(world, 366, dayMs), renewals);
  });

test("changing calendar, zone and site back and forth grants no pages and no money", () => {
  const world = createPupil("term");
  world.must({
    name: "set-grant-plan",
    by,
    group: "pupils",
    plan: { amount: money(1_000_000), span: "term", zone: paris },
  });
  print(world, 5);
  const readCredit = () => computeCurrentCredit(world.reader, amelie, world.now)?.account.granted;
  const credit = readCredit();
  for (let n = 0; n < 60; n++, world.now += 25 * hourMs) {
    const today = new Date(world.now).toISOString().slice(5, 10);
    assert.equal(setCalendar(world, { yearStarts: today, terms: [today] }), undefined);
    setZone(world, n % 2 ? reunion : martinique);
    moveToSite(world, n % 3 ? martinique : reunion);
    assert.deepEqual([formatQuotaUsage(world, person), readCredit()], ["5/5 pages a term", credit]);
  }
});

test("the nightly backup follows a change of the place's zone", () => {
  const world = createPupil("day");
  const plan = { at: "02:00", keep: 3, folder: "/backups", zone: paris };
  world.must({ name: "set-nightly-backup", by, plan, secrets: { passphrase: "sealed" } });
  setZone(world, reunion);
  assert.equal(answerQuery({ name: "nightly-backup" }, world.reader)?.zone, reunion);
});

test("a group's quota comes back at the midnight of each member's site", () => {
  const world = createPupil("day");
  moveToSite(world, reunion);
  assert.deepEqual(listRenewals(world, 48, hourMs).slice(1), ["01-05T20", "01-06T20"]);
});

for (const [what, change] of [
  ["the place's zone", setZone],
  ["a person's site", moveToSite],
] as const)
  for (const [zone, hour, renewals] of [
    [reunion, 21, ["01-05T23", "01-06T20", "01-07T20"]],
    [martinique, 24, ["01-07T04"]],
  ] as const)
    test(`a change of ${what} to ${zone} near midnight gives no day early or twice`, () => {
      const world = createPupil("day");
      world.now = Date.UTC(2026, 0, 5, hour);
      print(world, 5);
      change(world, zone);
      assert.deepEqual(listRenewals(world, 48, hourMs), renewals);
    });

for (const zone of [reunion, martinique])
  for (const changeHour of [12, 21, 24])
    test(`a change to ${zone} at ${changeHour}:00 UTC leaves one refill and one grant for February`, () => {
      const world = createBudgetSchool();
      setZone(world, paris);
      const terms = { amount: money(10_000), span: "month", zone: paris } as const;
      setBudget(world, letters, { refill: { way: "add", ...terms } });
      world.must({ name: "set-grant-plan", by, group: "pupils", plan: { ...terms, adds: true } });
      changeAmelie(world, { groups: ["pupils"] });
      const refilledAt: number[] = [];
      for (let hour = 0; hour < 48; hour++) {
        world.now = Date.UTC(2026, 0, 31, hour);
        if (hour === changeHour) setZone(world, zone);
        const { balance } = accountOf(world, letters);
        world.must({ name: "refill-budget", by, owner: letters });
        world.must({
          name: "top-up",
          by,
          id: `cash ${hour}` as CommandId,
          user: amelie,
          amount: money(100),
          reason: "cash",
        });
        if (accountOf(world, letters).balance > balance) refilledAt.push(world.now);
      }
      assert.deepEqual(refilledAt, [findDayStart("2026-02-01", "UTC", calendarOf(world.reader)).at]);
      assert.equal(computeCurrentCredit(world.reader, amelie, world.now)?.account.granted, 20_000);
    });

test("the more generous of two quotas is judged by the length of the place's terms", () => {
  const world = createPupil("month");
  setQuota(world, group("club"), { pages: 25 }, { span: "term" });
  changeAmelie(world, { groups: ["pupils", "club"] });
  assert.equal(formatQuotaUsage(world, person), "0/25 pages a term");
  setCalendar(world, semesters);
  assert.equal(formatQuotaUsage(world, person), "0/5 pages a month");
});

test("a closed place refuses prints only if it says so, and never those of the groups that it names", () => {
  const world = createPupil("day");
  setCalendar(world, { hours: [{ from: "14:00", to: "18:00" }] });
  assert.ok(!isRefused(world, 1));
  setCalendar(world, { whenClosed: ["Staff"] });
  assert.ok(isRefused(world, 1));
  world.now = Date.UTC(2026, 0, 5, 13);
  assert.ok(!isRefused(world, 1));
  setCalendar(world, { closures: [{ from: "12-24", to: "01-05" }] });
  assert.ok(isRefused(world, 1));
  changeAmelie(world, { groups: ["staff"] });
  assert.ok(!isRefused(world, 1));
});

test("impossible days are refused", () => {
  const world = createQuotaSchool();
  for (const change of [
    { yearStarts: "02-29" },
    { yearStarts: "13-01" },
    { terms: ["09-01", "09-01"] },
    { terms: ["12-25", "01-05"] },
    { closures: [{ from: "2027-05-02", to: "2027-05-01" }] },
    { closures: [{ from: "05-02", to: "2027-05-03" }] },
    { hours: [{ from: "08:00", to: "08:00" }] },
  ])
    assert.equal(setCalendar(world, change), "bad-input", JSON.stringify(change));
});

test("a period between two calendars is named before and after the change", () => {
  const world = createPupil("term");
  print(world, 5);
  const [saved, today] = [calendarOf(world.reader), "2026-01-05"];
  const change = { yearStarts: "09-01", terms: ["09-01", "01-01", "05-01"] };
  const bridge = /The next term lasts 30 days .*1 April 2026 to 30 April 2026.* whole quotas/;
  assert.deepEqual(describeBridges("en", saved, saved, today), []);
  assert.match(describeBridges("en", saved, change, today).join(), bridge);
  setCalendar(world, change);
  assert.match(describeCalendar("en", calendarOf(world.reader), today)[1].text, bridge);
});

for (const [zone, beginnings] of [
  [reunion, ["01-06 at 06T00", "01-07 at 06T20", "01-08 at 07T20"]],
  [martinique, ["01-06 at 06T00", "01-07 at 07T04"]],
] as const)
  test(`a till follows the place to ${zone}, and opens no day twice`, () => {
    const world = createPupil("day");
    const till = "desk" as TillName;
    world.must({ name: "set-till", by, till: { name: till, box, zone: paris, mostADay: money(1_000_000) } });
    world.must({ name: "open-till", by, id: "opening" as CommandId, till, float: money(0) });
    world.now = Date.UTC(2026, 0, 6);
    world.must({ name: "close-till-periods", by: byBox, till });
    setZone(world, zone);
    const days = new Map<string | undefined, string>();
    for (let hour = 0; hour < 48; hour++, world.now += hourMs) {
      const payment = {
        user: amelie,
        amount: money(100),
        reason: "cash",
        till: { name: till, form: "cash" },
      } as const;
      world.must({ name: "top-up", by, id: `cash ${hour}` as CommandId, ...payment });
      const day = world.reader.get(keys.tillState(till))?.periods.day?.start.slice(5);
      if (!days.has(day)) days.set(day, `${day} at ${new Date(world.now).toISOString().slice(8, 13)}`);
    }
    assert.deepEqual([...days.values()], beginnings);
  });
