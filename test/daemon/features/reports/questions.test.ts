// Tests over the API, on a real ledger, that a report covers the periods, the site and the people that were asked for.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { findEndedJobs } from "#books/queries.ts";
import { readBudgetUse } from "#books/reports/budget-use.ts";
import { computePeriodSums } from "#books/reports/cost-queries.ts";
import { computeReport, computeTransactionsReport } from "#books/reports/report-queries.ts";
import type { User } from "#domain/people/user.ts";
import { sumBy } from "#domain/sum.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { buildReportMail } from "#features/reports/mail-texts.ts";
import type { ReportView } from "#features/reports/routes/reports.ts";
import { previousRelease } from "#state/feature-levels.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must } from "#test/daemon/http/safeguards-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const people = [
  { login: "lea", site: "lyon", department: "5A" },
  { login: "max", site: "lyon", department: "5B" },
  { login: "tom", site: "paris", department: "5A" },
];

/** Starts a school of two sites on 1 September 2025. Each print has two black pages and costs 1,000. */
async function startSchool() {
  const clock = new ManualClock(Date.parse("2025-09-01T10:00Z"));
  const it = await startFurnishedApi(clock);
  const onLedger =
    <Args extends unknown[], Found>(read: (file: BooksFile, ...args: Args) => Found) =>
    async (...args: Args): Promise<Found> => {
      const file = new BooksFile(":memory:");
      file.append(it.box.world.rows, { incarnation: "i", revision: 1 });
      const found = read(file, ...args);
      file.close();
      return found;
    };
  Object.assign(it.box.deps.books, {
    report: onLedger(computeReport),
    periodSums: onLedger(computePeriodSums),
    transactions: onLedger(computeTransactionsReport),
    budgetUse: onLedger(readBudgetUse),
    endedJobs: onLedger(findEndedJobs),
  });
  for (const person of people) {
    await must(it.socket, "POST /users", { ...person, name: person.login });
    await must(it.socket, `POST /users/${person.login}/top-ups`, { amount: 50_000, reason: "cash" });
  }
  const print = async (login: string, title = "Essay"): Promise<string> => {
    const { id } = it.box.deps.accounting.query({ name: "user-by-login", login }) as User;
    const job = it.box.hold(title, id).id;
    await must(it.socket, `POST /jobs/${job}/release`, { printer: "hall" });
    await new Promise(setImmediate);
    return job;
  };
  const goTo = (day: string): void => {
    it.box.world.now = Date.parse(`${day}T10:00Z`);
    clock.leap(it.box.world.now - clock.now());
  };
  const printOn = async (login: string, ...days: string[]): Promise<void> => {
    for (const day of days) {
      goTo(day);
      await print(login);
    }
  };
  return Object.assign(it, { print, printOn, goTo });
}

const readReport = (caller: Caller, path: string): Promise<ReportView> =>
  must(caller, `GET /reports/${path}`);
const listRows = async (caller: Caller, path: string): Promise<string[]> =>
  (await readReport(caller, path)).rows.map(({ key }) => key).sort();

test("a running month or year is compared with the same days of the earlier one, and both are named", async () => {
  await using it = await startSchool();
  await it.printOn("lea", "2025-09-02", "2025-11-05", "2025-11-20", "2026-10-05", "2026-10-20", "2026-11-09");
  const month = await readReport(it.socket, "comparison?from=2026-11-01&to=2026-11-30");
  assert.deepEqual(month.total.values.slice(0, 4), [2, 2, 0, 0]);
  assert.match(month.comparison ?? "", /^Period: 1 ?– ?9 Nov 2026\. Compared with: 1 ?– ?9 Oct 2026\.$/);
  assert.equal(month.notes[0], month.comparison);
  const { text, html } = buildReportMail(month, "en", "");
  for (const part of [text, html]) assert.match(part, /9 Nov 2026.*9 Oct 2026/);

  const year = await readReport(it.socket, "comparison?from=2026-09-01&to=2027-08-31");
  assert.deepEqual(year.total.values.slice(0, 2), [6, 4]);
  const costs = await readReport(it.socket, "costs?from=2026-09-01&to=2027-08-31");
  assert.deepEqual([costs.total.values.slice(0, 2), costs.comparison], [[3_000, 2_000], year.comparison]);
  assert.deepEqual((await must(it.socket, "GET /overview/month")).days, {
    now: { from: "2026-11-01", to: "2026-11-09" },
    before: { from: "2025-11-01", to: "2025-11-09" },
  });
  assert.equal((await ask(it.socket, "GET /reports/comparison?from=2030-01-01&to=9999-12-31")).status, 400);
});

test("nothing is compared with a period of which the ledger has only the end", async () => {
  await using it = await startSchool();
  await it.printOn("lea", "2025-09-18", "2025-10-02");
  it.goTo("2025-10-20");
  const { total, comparison } = await readReport(it.socket, "comparison");
  assert.deepEqual(total.values, [2, null, null, null, 1_000, null]);
  assert.match(comparison ?? "", /No complete figures to compare with for 1 ?– ?20 Sept? 2025/);
  await it.printOn("lea", "2026-09-20");
  assert.equal((await must(it.socket, "GET /overview/month")).costsBefore, undefined);
});

test("a budget's head chooses the period of its spending", async () => {
  await using it = await startSchool();
  await must(it.socket, "PATCH /budgets/department/5A", { pays: true });
  await must(it.socket, "POST /budgets/department/5A/allocations", { amount: 50_000, reason: "year" });
  await it.printOn("lea", "2025-09-30", "2025-10-31");
  await it.printOn("tom", "2025-11-01");
  const head = await signInBrowser(it, "head");
  await must(it.socket, "PUT /departments/5A", { manager: "head" });
  const use = "GET /me/budgets/department/5A/use";
  assert.partialDeepStrictEqual(await must(head, use), { since: "2025-09-01", until: "2025-11-01" });
  assert.deepEqual((await must(head, `${use}?from=2025-10-01&to=2025-10-31`)).spenders, [
    { name: "lea", amount: 1_000 },
  ]);
  assert.equal((await ask(head, `${use}?from=2025-10-02&to=2025-10-01`)).status, 400);
});

test("a teacher sees the pages of their class's pupils, and nothing else", async () => {
  await using it = await startSchool();
  await it.printOn("lea", "2025-09-10", "2025-10-02");
  for (const login of ["max", "tom", "ann"]) await it.print(login);
  const teacher = await signInBrowser(it, "teacher");
  const readClasses = async (query = "") => (await must(teacher, `GET /me/classes${query}`)).classes;
  assert.deepEqual(await readClasses(), []);

  await must(it.socket, "PUT /groups/staff", { audience: "staff", manager: "teacher" });
  await must(it.socket, "PUT /groups/latin", { title: "Latin", manager: "teacher" });
  await must(it.socket, "PUT /departments/5B", { manager: "teacher" });
  await must(it.socket, "PATCH /users/ann", { groups: ["latin", "staff", "pupils"] });
  await must(it.socket, "PUT /groups/pupils", { audience: "pupils" });
  await must(it.socket, "PATCH /users/lea", { groups: ["latin", "pupils"] });
  const pages = { pages: 2, color: 0 };
  assert.deepEqual(await readClasses(), [
    { kind: "group", name: "latin", title: "Latin", ...pages, pupils: [{ name: "lea", ...pages }] },
  ]);
  assert.equal((await readClasses("?from=2025-09-01"))[0].pages, 4);
  for (const path of ["reports/users", "jobs?ended=true", "users/lea"])
    assert.equal((await ask(teacher, `GET /${path}`)).status, 403, path);

  await must(it.socket, "PATCH /users/max", { groups: ["pupils"] });
  await must(it.socket, "PATCH /users/lea", { groups: [] });
  assert.deepEqual(await readClasses(), [
    { kind: "department", name: "5B", title: "5B", ...pages, pupils: [{ name: "max", ...pages }] },
  ]);
});

test("a group's manager sees nobody who is not known as a pupil", async () => {
  await using it = await startSchool();
  await it.print("tom");
  const head = await signInBrowser(it, "head");
  const readClasses = async () => (await must(head, "GET /me/classes")).classes;
  await must(it.socket, "PUT /groups/maths", { manager: "head" });
  await must(it.socket, "PATCH /users/tom", { groups: ["maths"] });
  const unmarked = [{ kind: "group", name: "maths", title: "maths", pages: 0, color: 0, pupils: [] }];
  assert.deepEqual(await readClasses(), unmarked);
  await must(it.socket, "PUT /groups/pupils", { audience: "pupils" });
  assert.deepEqual(await readClasses(), unmarked, "an empty group marks nobody");
  await must(it.socket, "PATCH /users/lea", { groups: ["pupils"] });
  assert.deepEqual(await readClasses(), []);

  await must(it.socket, "PATCH /users/lea", { groups: ["pupils", "maths"] });
  assert.deepEqual((await readClasses())[0].pupils, [{ name: "lea", pages: 0, color: 0 }]);
  for (const kind of ["office", "library"]) {
    await must(it.socket, "PUT /establishment", { kind });
    assert.deepEqual(await readClasses(), [], kind);
  }
});

test("a class's pages reach back no further than the names in the print history", async () => {
  await using it = await startSchool();
  await it.printOn("lea", "2025-09-10", "2025-10-02", "2026-09-20");
  const teacher = await signInBrowser(it, "teacher");
  await must(it.socket, "PUT /groups/latin", { audience: "pupils", manager: "teacher" });
  await must(it.socket, "PATCH /users/lea", { groups: ["latin"] });
  assert.partialDeepStrictEqual(await must(teacher, "GET /me/classes?from=2025-09-01"), {
    from: "2025-09-21",
    classes: [{ pages: 4 }],
  });
  assert.partialDeepStrictEqual(await must(teacher, "GET /me/classes?from=2025-09-01&to=2025-09-15"), {
    from: "2025-09-21",
    to: "2025-09-21",
    classes: [{ pages: 0 }],
  });
});

test("a report and its jobs are narrowed to a site, within the reader's own scope", async () => {
  await using it = await startSchool();
  for (const { login } of people) await it.print(login);
  await must(it.socket, "PUT /sites/lyon", { title: "Lyon" });
  assert.deepEqual(await listRows(it.socket, "users?site=lyon"), ["lea", "max"]);
  assert.partialDeepStrictEqual(await readReport(it.socket, "costs?site=lyon"), {
    title: "Cost of printing · Lyon",
    trend: { period: { now: { cost: 2_000 } } },
  });
  assert.equal((await readReport(it.socket, "takings?site=paris")).total.values[0], 50_000);
  assert.equal((await must(it.socket, "GET /jobs?ended=true&site=lyon")).total, 2);
  assert.equal((await ask(it.socket, "GET /reports/users?site=nice")).status, 404);

  const mail = { report: "users", site: "lyon", span: "month", as: "csv", to: ["head@school.example"] };
  assert.equal((await must(it.socket, "POST /report-mails", mail)).site, "lyon");
  assert.equal((await ask(it.socket, "POST /report-mails", { ...mail, site: "nice" })).status, 404);

  const ofBoth = await signInBrowser(it, "both", ["director"], { sites: ["lyon", "paris"] });
  assert.deepEqual(await listRows(ofBoth, "users?site=paris"), ["tom"]);
  assert.equal((await must(ofBoth, "GET /jobs?ended=true&site=paris")).total, 1);
  assert.equal(
    (await readReport(ofBoth, "takings?user=lea")).total.values[0],
    50_000,
    "nor is a person lost",
  );
  const ofClass = await signInBrowser(it, "class", ["director"], { departments: ["5A"] });
  assert.deepEqual(await listRows(ofClass, "users?site=lyon"), ["lea"]);
  const ofLyon = await signInBrowser(it, "lyon", ["director"], { sites: ["lyon"] });
  for (const path of ["reports/users?site=paris", "jobs?ended=true&site=paris"])
    assert.equal((await ask(ofLyon, `GET /${path}`)).status, 404, path);

  await must(it.socket, "PUT /printers/hall", { uri: "folder:/srv/hall", site: "paris" });
  assert.deepEqual(await listRows(it.socket, "rarely-used?site=lyon"), []);
  assert.equal((await readReport(it.socket, "rarely-used?site=paris")).total.values[0], 6);
  assert.ok(!(await listRows(it.socket, "operations?site=lyon")).includes("printer hall"));
});

test("a mail for one site waits until every box is updated", async () => {
  await using it = await startSchool();
  const meta = { level: previousRelease.level, incarnation: "i", currency: "EUR" };
  it.box.world.apply(new Map([["/q/meta", meta]]));
  const mail = { report: "users", site: "lyon", span: "month", as: "csv", to: ["head@school.example"] };
  assert.equal((await ask(it.socket, "POST /report-mails", mail)).json.code, "upgrade-under-way");
});

test("the totals of the list of jobs are the sums of all its rows, also after a charge was moved", async () => {
  await using it = await startSchool();
  const moved = await it.print("lea", "Secret");
  for (const { login } of people) await it.print(login);
  await must(it.socket, "PUT /payers/user/lea", { pays: "establishment" });
  await must(it.socket, `PUT /jobs/${moved}/payer`, { purse: "establishment" });
  const readTotals = async (caller: Caller, filter: string): Promise<number[]> => {
    const { total, totals } = await must(caller, `GET /jobs?ended=true&limit=1&totals=true&${filter}`);
    const jobs: JobView[] = (await must(caller, `GET /jobs?ended=true&${filter}`)).jobs;
    const sum = (field: "impressions" | "charged"): number => sumBy(jobs, (job) => job[field] ?? 0);
    const found = [total, totals.impressions, totals.charged];
    assert.deepEqual(found, [jobs.length, sum("impressions"), sum("charged")], filter);
    return found;
  };
  assert.deepEqual(await readTotals(it.socket, ""), [4, 8, 3_000]);
  assert.deepEqual(await readTotals(it.socket, "user=lea"), [2, 4, 1_000]);
  assert.deepEqual(await readTotals(it.socket, "search=secret"), [1, 2, 0]);
  assert.deepEqual(await readTotals(it.socket, "department=5B&printer=hall&from=1"), [1, 2, 1_000]);
  assert.deepEqual(await readTotals(it.socket, "state=deleted"), [0, 0, 0]);
  const ofLyon = await signInBrowser(it, "lyon", ["director"], { sites: ["lyon"] });
  assert.deepEqual(await readTotals(ofLyon, ""), [3, 6, 2_000]);
  assert.deepEqual(await readTotals(ofLyon, "search=secret"), [0, 0, 0], "a director searches no titles");

  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "tom" }) as User;
  for (const title of ["Map", "Map", "Poem"]) it.box.hold(title, id);
  assert.equal((await must(it.socket, "GET /jobs?limit=1&totals=true&search=map")).totals.impressions, 4);
  assert.equal((await must(ofLyon, "GET /jobs?totals=true")).totals.impressions, 0);
});
