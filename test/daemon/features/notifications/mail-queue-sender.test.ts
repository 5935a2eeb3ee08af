// Tests that each incident and each message is mailed once, however many boxes see it or could send it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, JobId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { IncidentReporter } from "#features/diagnosis/incidents.ts";
import { sendQueuedMessages } from "#features/notifications/mail-queue-sender.ts";
import { systemClock } from "#runtime/clock.ts";
import type { Command } from "#state/commands.ts";
import {
  acceptTestJob,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const minuteMs = 60_000;
const anomalies = ["technician", "office@school.example"];

test("an out-of-paper alert is mailed once when it starts and ends, and not again within the hour", async () => {
  await using server = await startSmtpServer();
  const clock = new ManualClock(Date.UTC(2026, 10, 20, 10));
  const fake = fakeBox(clock);
  const { world, config, conditions } = fake;
  config.mail = mailSettings(server.port, { anomalies });
  const deps = { ...fake.deps, settings: { ...fake.deps.settings, config } };
  const technician = {
    name: "add-user",
    by: operator,
    user: "u-tech" as UserId,
    login: "tech",
    displayName: "Tech",
    limited: false,
  } as const;
  world.must({ ...technician, email: "tech@school.example" });
  world.must({
    name: "change-user",
    by: operator,
    user: technician.user,
    change: { roles: ["technician"], language: "en" },
  });
  // The technician of another site gets no mail about this printer.
  const southerner = { ...technician, user: "u-south" as UserId, login: "south" };
  world.must({ ...southerner, email: "south@school.example" });
  const change = { roles: ["technician"], scope: { sites: ["south"] } } as const;
  world.must({ name: "change-user", by: operator, user: southerner.user, change });
  world.must({
    name: "set-printer",
    by: operator,
    printer: hall,
    uri: "ipp://192.0.2.5/ipp/print",
    site: "north",
  });
  const reporter = new IncidentReporter(deps);
  const look = async (state: "stopped" | "idle"): Promise<void> => {
    conditions.set("hall", { name: "hall", state, reasons: state === "stopped" ? ["media-empty"] : [] });
    for (let i = 0; i < 2; i++) {
      await reporter.report();
      clock.advance(5_000);
      world.now = clock.now();
    }
    await sendQueuedMessages(deps);
    await sendQueuedMessages(deps);
    while (deps.mailer.pending().length > 0) await systemClock.sleep(5);
  };
  const mailsTo = (to: string): number => server.mails.filter((mail) => mail.to.includes(to)).length;
  await look("stopped");
  assert.deepEqual([mailsTo("office@school.example"), mailsTo("tech@school.example")], [1, 1]);
  // Another box sees the same incident, and then its end.
  const other = "box-2" as BoxId;
  const [incident = ""] = Object.keys(deps.accounting.query({ name: "incidents" }));
  const texts = { en: { sentence: "hall stands still", remedy: "-" } };
  world.must({ name: "report-incident", by: byBox, box: other, incident, texts });
  world.must({ name: "report-incident", by: byBox, box: other, incident });
  await look("stopped");
  assert.equal(server.mails.length, 2);
  await look("idle");
  await look("stopped");
  await look("idle");
  assert.equal(mailsTo("tech@school.example"), 2, "nothing new within the hour");
  clock.advance(61 * minuteMs);
  world.now = clock.now();
  await look("stopped");
  assert.equal(mailsTo("tech@school.example"), 3);
});

test("a user who opted in gets a low-credit mail in their language, saying how to top up", async () => {
  await using server = await startSmtpServer();
  const { deps, world, config } = fakeBox();
  Object.assign(deps.certificates, { publicName: "print.school.example" });
  config.mail = mailSettings(server.port, { anomalies });
  world.records.clear();
  for (const [key, record] of createSchool(money(600)).records) world.records.set(key, record);
  const user = "u-amelie" as UserId;
  world.must({
    name: "change-user",
    by: operator,
    user,
    change: { email: "amelie@school.example", language: "en" },
  });
  world.must({
    name: "set-notices",
    by: byBox,
    notices: { events: { "credit-low": "info" }, lowCredit: money(500) },
  });
  const choice = { name: "choose-notice", by: asAmelie, user, event: "credit-low" } as const;
  world.must({ ...choice, mail: true });
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(1)));
  const reserved = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  });
  assert.ok(!isRefusal(reserved));
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(1) });
  await sendQueuedMessages(deps);
  await sendQueuedMessages(deps);
  const mail = await server.mail();
  assert.equal(server.mails.length, 1);
  assert.deepEqual(mail.to, ["amelie@school.example"]);
  assert.match(mail.text, /^Subject: Low credit$/m);
  assert.match(mail.text, /^https?:\/\/print\.school\.example\S*\/my\/account$/m);
  assert.equal(deps.accounting.query({ name: "mail-orders", ways: ["mail", "push"] }).length, 0);
});

test("a change that nobody watched is mailed once, with names only for those who may see these people", async () => {
  await using server = await startSmtpServer();
  const fake = fakeBox();
  const { world, config } = fake;
  config.mail = mailSettings(server.port, { anomalies: ["administrator", "technician"] });
  const deps = { ...fake.deps, settings: { ...fake.deps.settings, config } };
  const add = (login: string, change: Command<"change-user">["change"]): UserId => {
    const user = `u-${login}` as UserId;
    world.must({
      name: "add-user",
      by: operator,
      user,
      login,
      displayName: login,
      limited: true,
      email: `${login}@school.example`,
    });
    world.must({ name: "change-user", by: operator, user, change: { language: "en", ...change } });
    return user;
  };
  add("odile", { roles: ["administrator"] });
  add("tech", { roles: ["technician"] });
  add("south", { roles: ["administrator"], scope: { sites: ["south"] } });
  const people = [add("marguerite", { site: "north" })];
  const payers = { before: { pays: "budget", title: "Registry" }, after: { pays: "credit" } } as const;
  const harms = [{ kind: "payer", ...payers, count: 1, total: 0, leftGroups: [], people }] as const;
  const causes = [{ kind: "directory", name: "univ" }] as const;
  for (let round = 0; round < 2; round++) {
    world.must({ name: "notice-change", by: byBox, change: { id: "c1", causes, harms, lines: [] } });
    await sendQueuedMessages(deps);
    while (deps.mailer.pending().length > 0) await systemClock.sleep(5);
  }
  const read = (login: string) =>
    server.mails.filter(({ to }) => to.includes(`${login}@school.example`)).map(({ text }) => text);
  assert.deepEqual([read("odile").length, read("tech").length, read("south").length], [1, 1, 0]);
  assert.match(
    read("odile").join(),
    /directory univ.*1 person has another payer.*marguerite.*budget Registry/s,
  );
  assert.match(read("tech").join(), /1 person has another payer/);
  assert.match(read("tech").join(), /Sent by the box .*:8080\/admin/s);
  assert.doesNotMatch(read("tech").join(), /marguerite/);
});
