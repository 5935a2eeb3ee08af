// Tests the readings that a lessor gets by scheduled mail.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import { sendDueReports, sendReportNow } from "#features/reports/report-mails.ts";
import { operator as by, byBox } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { readingOf } from "./readings-fixture.ts";

const monthly = {
  id: "m1",
  report: "meters",
  span: "month",
  as: "csv",
  to: ["readings@lessor.example"],
  language: "en",
  zone: "UTC",
} as const;

/** A site at noon on 31 March, which is day 30 of the readings. */
function furnishSite(mailPort: number, hosts: Readonly<Record<string, string>>) {
  const clock = new ManualClock(Date.UTC(2026, 2, 31, 12));
  const { deps, world, config } = fakeBox(clock);
  config.mail = mailSettings(mailPort);
  for (const [name, host] of Object.entries(hosts))
    world.must({ name: "set-printer", by, printer: name as PrinterName, uri: `ipp://${host}/${name}` });
  const record = (printer: string, day: number, total: number) =>
    world.must({ name: "record-meter", by: byBox, box, reading: readingOf(day, { printer, total }) });
  return { clock, deps, world, record };
}

test("each month a lessor is mailed the meter reading of its own device", async () => {
  await using server = await startSmtpServer();
  const { clock, deps, world, record } = furnishSite(server.port, { hall: "a.example", office: "b.example" });
  record("hall", -1, 40_900);
  record("hall", 0, 41_000);
  record("hall", 30, 41_300);
  record("office", 30, 77_000);
  world.must({ name: "set-report-mail", by, mail: { ...monthly, printer: "hall" } });
  const sendAfter = async (days: number): Promise<void> => {
    clock.advance(days * dayMs);
    world.now = clock.now();
    await sendDueReports(deps);
  };
  await sendAfter(0.6);
  record("hall", 31, 41_350);
  await sendAfter(0.3);
  const march = await server.mail(({ text }) => text.includes("meter-readings-2026-03-01-2026-03-31.csv"));
  assert.deepEqual(march.to, monthly.to);
  assert.match(march.text, /Total: 41,350\s+Pages: 350/, "the mail waits for the reading of 1 April");
  assert.doesNotMatch(march.text, /office/);
  await sendAfter(29);
  record("hall", 60, 41_400);
  await sendAfter(1.58);
  const april = await server.mail(({ text }) => text.includes("meter-readings-2026-04-01-2026-04-30.csv"));
  assert.match(april.text, /Total: 41,400\s+Pages: 50/, "a silent device delays it by less than a day");
  assert.equal(server.mails.length, 2);
});

test("if one physical printer is registered twice, the mail to its lessor gives the more recent meter reading", async () => {
  await using server = await startSmtpServer();
  const { deps, world, record } = furnishSite(server.port, { hall: "a.example", tray: "a.example" });
  record("tray", -90, 20_000);
  record("hall", -29, 40_000);
  record("hall", -1, 41_000);
  await sendReportNow(deps, world.must({ name: "set-report-mail", by, mail: monthly }));
  assert.match((await server.mail(() => true)).text, /Total: 41,000/);
});

test("after a copier is swapped, the mail to its lessor also gives the old machine and its last reading", async () => {
  await using server = await startSmtpServer();
  const { deps, world } = furnishSite(server.port, { hall: "a.example" });
  for (const [day, serial, black, color] of [
    [-28, "OLD1", 40_000, 9_000],
    [-14, "OLD1", 42_000, 9_300],
    [-13, "NEW2", 100, 35],
    [0, "NEW2", 1_800, 235],
  ] as const) {
    const reading = readingOf(day, { serial, black, color, total: black + color });
    world.must({ name: "record-meter", by: byBox, box, reading });
  }
  await sendReportNow(deps, world.must({ name: "set-report-mail", by, mail: monthly }));
  const { text } = await server.mail(() => true);
  assert.match(text, /Black: 1,800\s+Colour: 235\s+Pages: 1,900.*Serial number: NEW2/s);
  assert.match(text, /hall \(replaced\).*Black: 42,000\s+Colour: 9,300\s+Pages: 2,300.*Serial number: OLD1/s);
});

test("the former total that a technician types into a new board is not among that board's pages", async () => {
  await using server = await startSmtpServer();
  const { deps, world } = furnishSite(server.port, { hall: "a.example" });
  for (const [day, serial, total] of [
    [-28, "OLD1", 49_000],
    [-14, "OLD1", 50_000],
    [-13, "NEW2", 100],
    [-12, "NEW2", 50_200],
    [0, "NEW2", 50_900],
  ] as const)
    world.must({ name: "record-meter", by: byBox, box, reading: readingOf(day, { serial, total }) });
  await sendReportNow(deps, world.must({ name: "set-report-mail", by, mail: monthly }));
  assert.match((await server.mail(() => true)).text, /Pages: 700\s.*NEW2.*Pages: 1,000\s.*OLD1/s);
});
