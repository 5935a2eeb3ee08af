// Tests mailed reports: sent once after each month, to listed addresses and to department heads.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { noSums, type SumsQuery } from "#domain/reports/report.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import { addReportMail } from "#features/reports/report-mail-setup.ts";
import { sendDueReports, sendReportNow } from "#features/reports/report-mails.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const by = { kind: "operator", name: "cli" } as const;
const monthly = {
  report: "departments",
  span: "month",
  as: "csv",
  heads: true,
  to: ["head@school.example"],
} as const;

test("the monthly report is mailed once after the month ends, and department heads get their own", async () => {
  await using server = await startSmtpServer();
  const clock = new ManualClock(Date.UTC(2026, 10, 20, 12));
  const { deps, world, config } = fakeBox(clock);
  config.mail = mailSettings(server.port);
  const head = "u-marie" as UserId;
  const email = "marie@school.example";
  world.must({
    name: "add-user",
    by,
    user: head,
    login: "marie",
    displayName: "Marie",
    limited: true,
    email,
  });
  world.must({ name: "set-unit", by, unit: { kind: "department", name: "Physique", manager: head } });
  world.must({ name: "set-report-mail", by, mail: { ...monthly, id: "m1", language: "fr", zone: "UTC" } });
  await sendDueReports(deps);
  assert.equal(server.mails.length, 0, "October was over when it was set up");
  clock.advance(12 * 24 * 60 * 60_000);
  await sendDueReports(deps);
  await sendDueReports(deps);
  const first = await server.mail(({ to }) => to.includes("head@school.example"));
  const second = await server.mail(({ to }) => to.includes(email));
  assert.equal(server.mails.length, 2);
  assert.match(first.text, /volume-par-departement-2026-11-01-2026-11-30\.csv/);
  assert.match(second.text, /volume-by-department-2026-11-01-2026-11-30\.csv/, "in the language of its mail");
});

test("a report is not mailed to the typed address of somebody who has left", async () => {
  await using server = await startSmtpServer();
  const clock = new ManualClock(Date.UTC(2026, 10, 20, 12));
  const { deps, world, config } = fakeBox(clock);
  config.mail = mailSettings(server.port);
  const [user, email] = ["u-marie" as UserId, "marie@school.example"];
  world.must({ name: "add-user", by, user, login: "marie", displayName: "Marie", limited: true, email });
  const mail = { ...monthly, id: "m1", to: [email, ...monthly.to], language: "fr", zone: "UTC" } as const;
  world.must({ name: "set-report-mail", by, mail });
  world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
  clock.advance(12 * 24 * 60 * 60_000);
  await sendDueReports(deps);
  await server.mail(({ to }) => to.includes("head@school.example"));
  assert.equal(server.mails.length, 1);
});

test("a mailed report has the rows and filters that it was set up with, if the report knows them", async () => {
  await using server = await startSmtpServer();
  const { deps, config } = fakeBox(new ManualClock(Date.UTC(2026, 10, 20, 12)));
  config.mail = mailSettings(server.port);
  const add = (report: "costs" | "departments") =>
    addReportMail(
      deps,
      { ...monthly, to: [...monthly.to], report, by: "user", group: "staff" },
      { by, language: "en" },
    );
  assert.partialDeepStrictEqual(await add("departments"), { refused: "bad-input", with: { field: "by" } });
  const mail = await add("costs");
  assert.ok(!isRefusal(mail));
  const asked: SumsQuery[] = [];
  const { report } = deps.books;
  Object.assign(deps.books, { report: (query: SumsQuery) => asked.push(query) && report(query) });
  assert.deepEqual(await sendReportNow(deps, mail), { mails: 1 });
  assert.partialDeepStrictEqual(asked, [{ by: "user", only: { group: "staff" } }]);
});

test("reports are not mailed to a department head's address set by a site administrator until a full administrator resaves it", async () => {
  await using server = await startSmtpServer();
  const { deps, world, config } = fakeBox(new ManualClock(Date.UTC(2026, 10, 20, 12)));
  config.mail = mailSettings(server.port);
  const [head, paul] = ["marie", "paul"].map(
    (login) =>
      world.must({
        name: "add-user",
        by,
        user: `u-${login}` as UserId,
        login,
        displayName: login,
        limited: true,
        site: "north",
      }).id,
  ) as [UserId, UserId];
  world.must({
    name: "change-user",
    by,
    user: paul,
    change: { roles: ["administrator"], scope: { sites: ["north"] } },
  });
  const change = { email: "paul@school.example", enteredEmail: "paul@school.example" };
  world.must({ name: "change-user", by: { kind: "operator", name: "paul" }, user: head, change });
  world.must({ name: "set-unit", by, unit: { kind: "department", name: "Physique", manager: head } });
  const mail = world.must({
    name: "set-report-mail",
    by,
    mail: { ...monthly, to: [], id: "m1", language: "fr", zone: "UTC" },
  });
  assert.deepEqual(await sendReportNow(deps, mail), { mails: 0 });
  assert.deepEqual(deps.accounting.query({ name: "untrusted-credentials", user: head }), ["email"]);
  world.must({ name: "change-user", by, user: head, change });
  assert.deepEqual(await sendReportNow(deps, mail), { mails: 1 });
  await server.mail(({ to }) => to.includes(change.email));
});

test("a report can be mailed on demand, and an invalid address is refused", async () => {
  await using server = await startSmtpServer();
  await using it = await startTestApi();
  const post = (path: string, body: object = {}) =>
    requestApi(it.socket, "POST", `/api/v1/report-mails${path}`, { body });
  assert.equal((await post("", { ...monthly, to: ["a@b.example\r\nBcc: c@d.example"] })).status, 400);
  const made = await post("", { ...monthly, as: "xlsx" });
  assert.equal(made.status, 200, made.text);
  assert.equal((await post(`/${made.json.id}/send`)).json.code, "mail-failed");
  it.box.config.mail = mailSettings(server.port);
  assert.deepEqual((await post(`/${made.json.id}/send`)).json, { mails: 1 });
  assert.match((await server.mail()).text, /\.xlsx/);
  assert.equal((await requestApi(it.socket, "DELETE", `/api/v1/report-mails/${made.json.id}`)).status, 200);
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/report-mails")).json.mails, []);
});

const dayMs = 24 * 60 * 60_000;
const minuteMs = 60_000;

async function monthlyMail(settings: Partial<ReportMail> = {}) {
  const server = await startSmtpServer();
  const clock = new ManualClock(Date.UTC(2026, 10, 20, 12));
  const box = fakeBox(clock);
  box.config.mail = mailSettings(server.port);
  box.world.must({
    name: "set-report-mail",
    by,
    mail: { ...monthly, heads: false, ...settings, id: "m1", language: "fr", zone: "UTC" },
  });
  const pass = (ms: number): void => {
    clock.advance(ms);
    box.world.now = clock.now();
  };
  return { server, pass, ...box };
}

test("operators get mailed reports in their language, limited to their role's department", async () => {
  const { server, pass, deps, world } = await monthlyMail({ to: [], roles: ["auditor"] });
  await using _ = server;
  for (const [login, language, scope] of [
    ["ann", "en", undefined],
    ["luc", "fr", { departments: ["Physique"] }],
    ["eve", "fr", { sites: ["lyon"] }],
  ] as const) {
    const user = `u-${login}` as UserId;
    world.must({
      name: "add-user",
      by,
      user,
      login,
      displayName: login,
      limited: true,
      email: `${login}@school.example`,
    });
    world.must({
      name: "change-user",
      by,
      user,
      change: { language, roles: ["auditor"], ...(scope ? { scope } : {}) },
    });
  }
  const narrowed: (string | undefined)[] = [];
  const report: typeof deps.books.report = (query) => {
    narrowed.push(query.only?.department);
    return deps.books.report(query);
  };
  pass(12 * dayMs);
  await sendDueReports({ ...deps, books: { ...deps.books, report } });
  const ann = await server.mail(({ to }) => to.includes("ann@school.example"));
  const luc = await server.mail(({ to }) => to.includes("luc@school.example"));
  assert.match(ann.text, /Volume by department/);
  assert.match(luc.text, /Content-Language: fr/i);
  assert.deepEqual([narrowed, server.mails.length], [[undefined, "Physique"], 2]);
});

test("if a box fails before queuing a report's mails, another box sends them once", async () => {
  const { server, pass, deps, world } = await monthlyMail();
  await using _ = server;
  pass(12 * dayMs);
  const lost = {
    name: "claim-report-mail",
    by: { kind: "box", name: "lost" },
    mail: "m1",
    first: "2026-11-01",
  } as const;
  assert.equal(world.must(lost).mine, true);
  await sendDueReports(deps);
  assert.equal(world.must(lost).mine, false);
  pass(10 * minuteMs);
  await sendDueReports(deps);
  await server.mail();
  pass(30 * minuteMs);
  await sendDueReports(deps);
  assert.equal(server.mails.length, 1);
});

test("charges reported late for an already mailed month get their own line in the next report", async () => {
  const { server, pass, deps } = await monthlyMail();
  await using _ = server;
  let upTo = 9;
  const query: unknown[] = [];
  const books: typeof deps.books = {
    ...deps.books,
    report: async () => ({ lines: [], total: noSums, unknown: noSums, upTo }),
    lateJobs: async (late) => {
      query.push(late);
      return { ...noSums, jobs: 1, mono: 7, charged: 3_500 };
    },
  };
  pass(12 * dayMs);
  await sendDueReports({ ...deps, books });
  await server.mail();
  assert.deepEqual(query, [], "the first mail is late with nothing");
  upTo = 20;
  pass(31 * dayMs);
  await sendDueReports({ ...deps, books });
  const { text } = await server.mail(({ text: one }) => one.includes("2026-12-31"));
  // The month ends at midnight, Paris time.
  assert.deepEqual(query, [{ before: Date.UTC(2026, 10, 30, 23), after: 9, upTo: 20 }]);
  assert.match(text.replaceAll("=\n", ""), /re=C3=A7u en retard/);
});

test("a report names the boxes that are out of contact, unless it is requested only up to a given ledger entry", async () => {
  await using it = await startTestApi();
  const view = it.box.deps.cluster.view;
  Object.assign(it.box.deps.cluster, {
    view: async (language: "en") => ({
      ...(await view(language)),
      boxes: [{ name: "branch", state: "silent", seenAt: 1_000 }],
    }),
  });
  const notes = async (query: string): Promise<string[]> =>
    (await requestApi(it.socket, "GET", `/api/v1/reports/departments${query}`)).json.notes;
  assert.match((await notes(""))[0] ?? "", /branch/);
  assert.deepEqual(await notes("?upTo=1"), []);
});

test("a report that a department's administrator ordered reads only that department's part of the ledger", async (t) => {
  const { server, pass, deps } = await monthlyMail({ within: { sites: [], departments: ["Physique"] } });
  await using _ = server;
  const { mock } = t.mock.method(deps.books, "report");
  pass(12 * dayMs);
  await sendDueReports(deps);
  await server.mail();
  assert.ok(mock.callCount() > 0);
  for (const call of mock.calls)
    assert.partialDeepStrictEqual(call.arguments[0], { departments: ["Physique"] });
});

test("a report mail is stored with a language in which reports are written", async () => {
  const { deps } = fakeBox(new ManualClock());
  const request = { ...monthly, to: [...monthly.to] };
  assert.partialDeepStrictEqual(await addReportMail(deps, request, { by, language: "es" }), {
    language: "en",
  });
});
