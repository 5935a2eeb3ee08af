// Tests scans that come by mail: late, for colleagues, and in parts.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { listScannedPages, openScan } from "#features/scans/recognition/scanned-pages.ts";
import { makerOf } from "#features/scans/rules/scan-owner.ts";
import { maxSplitScans } from "#features/scans/split-scans.ts";
import { readStatedTime } from "#features/scans/stated-time.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readMailSplit } from "#runtime/mail/received/split-mails.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { amelie, createScanFixture, hall, hugo, pdf, until } from "./scan-fixture.ts";

const attach = (file: Uint8Array): string =>
  `--b\r\nContent-Type: application/pdf; name=Scan.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n${Buffer.from(file).toString("base64").replaceAll(/.{16}/g, "$&\r\n")}\r\n`;
const mailOf = (field: string, ...files: readonly Uint8Array[]): string =>
  `${field}\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n${files.map(attach).join("")}--b--\r\n`;

function partOf(number: number, id = "a"): string {
  const lines = mailOf("Subject: Scan", pdf).split(/(?<=\n)/);
  const body = [lines.slice(0, 8), lines.slice(8, 9), lines.slice(9)][number - 1]?.join("");
  return `Content-Type: message/partial; id="${id}"; number=${number}${number === 3 ? "; total=3" : ""}\r\n\r\n${body}`;
}

async function signInAmelie(t: TestContext) {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  const leave = site.visits.begin(hall, amelie);
  const restartForHugo = async (): Promise<void> => {
    leave();
    await site.restart();
    clock.advance(20 * minuteMs);
    site.visits.begin(hall, hugo);
  };
  const waitOutParts = async (): Promise<void> => {
    clock.advance(6 * hourMs);
    await untilEqual(
      "the parts that wait",
      () => {
        clock.advance(minuteMs);
        return site.store.listParts().length;
      },
      0,
    );
  };
  return { site, clock, signOut: leave, restartForHugo, waitOutParts };
}

const datedPdf = (at: number): Buffer =>
  Buffer.from(
    `%PDF-1.4\n/CreationDate (D:${new Date(at).toISOString().replace(/\D/g, "").slice(0, 14)}Z)\n%%EOF\n`,
  );

test("a late scan is offered to its maker after a restart, and her sign-in is forgotten after a day", async (t) => {
  const { site, clock, restartForHugo } = await signInAmelie(t);
  const mail = mailOf("Subject: Scan", datedPdf(clock.now()));
  await site.post(mail);
  await site.claim();
  clock.advance(5_000);
  await restartForHugo();
  await site.post(mail);
  assert.deepEqual(
    [site.scans.of(amelie).length, site.scans.claimable(amelie).length, site.scans.claimable(hugo)],
    [1, 1, []],
  );
  assert.deepEqual([site.scans.mayWaitAtDesk(amelie), site.scans.mayWaitAtDesk(hugo)], [false, false]);
  clock.advance(dayMs);
  await site.restart();
  assert.doesNotMatch(await readFile(`${site.directory}.evidence`, "utf8"), /amelie/);
});

test("a scan in doubt is shown to nobody and not charged, and those who were there are sent to the desk", async (t) => {
  const { site, clock, restartForHugo } = await signInAmelie(t);
  await restartForHugo();
  await site.post(mailOf("Subject: Scan", pdf));
  await until(() => site.scans.all()[0]?.pages);
  assert.deepEqual(
    [site.store.unbooked(), site.scans.claimable(hugo), site.scans.claimable(amelie)],
    [[], [], []],
  );
  assert.deepEqual([site.scans.mayWaitAtDesk(amelie), site.scans.mayWaitAtDesk(hugo)], [true, true]);
  clock.advance(dayMs);
  assert.equal(site.scans.mayWaitAtDesk(hugo), false);
});

test("a scan to its owner's address, seconds after somebody signed out, is hers alone", async (t) => {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  site.visits.begin(hall, hugo)();
  clock.advance(15_000);
  await site.post(mailOf(`To: "Amélie" <${amelie}@school.example>`, datedPdf(clock.now())));
  const { id } = await until(() => site.store.unbooked()[0]);
  assert.deepEqual(
    [site.scans.of(amelie).length, site.scans.of(hugo), site.scans.claimable(hugo)],
    [1, [], []],
  );
  await site.scans.remove(id);
  assert.deepEqual(site.store.unbooked().map(makerOf), [undefined], "nobody pays, even once it is deleted");
});

for (const subjects of [["Scan"], ["Scan (1/2)", "Scan (2/2)"]])
  test(`a colleague gets a free copy of a scan in ${subjects.length} mails, and its maker pays once`, async (t) => {
    const { site, clock, signOut } = await signInAmelie(t);
    for (const subject of subjects) {
      const head = `From: ${amelie}@school.example\r\nTo: zoe@home.example, ${hugo}@school.example, ${amelie}@school.example`;
      await site.post(mailOf(`${head}\r\nSubject: ${subject}`, scannedPage(1)));
      signOut();
      clock.advance(minuteMs);
    }
    await until(() => site.scans.all().every(({ to }) => to === "portal"));
    assert.deepEqual([site.scans.of(amelie).length, site.scans.of(hugo).length], [1, 1]);
    assert.deepEqual(site.store.unbooked().map(makerOf), [amelie]);
  });

test("a scan to somebody else, sent in the name of whoever is still signed in, reaches only its recipient", async (t) => {
  const { site } = await signInAmelie(t);
  const head = `From: ${amelie}@school.example\r\nTo: ${hugo}@school.example\r\nSubject: Passport`;
  await site.post(mailOf(head, scannedPage(1)));
  await untilEqual("the unbooked scans", () => site.store.unbooked().length, 1);
  assert.deepEqual([site.scans.of(amelie).length, site.scans.of(hugo).length], [0, 1]);
  assert.deepEqual(site.store.unbooked().map(makerOf), [undefined]);
});

test("if one scan in a mail exceeds the storage space, none is kept, so that the mail can be retried", async (t) => {
  const { site } = await signInAmelie(t);
  const large = Buffer.concat([pdf, Buffer.alloc(700_000), pdf]);
  assert.equal(await site.post(mailOf("Subject: Scan", large, large, large)), "later");
  assert.deepEqual([site.scans.all(), site.store.unbooked()], [[], []]);
  assert.equal(await site.post(mailOf("Subject: Scan", large, large)), "done");
  await site.claim();
  await untilEqual("the unbooked scans", () => site.store.unbooked().length, 2);
});

test("parts that come out of order, twice and across a restart are one scan of their maker", async (t) => {
  const { site, restartForHugo } = await signInAmelie(t);
  for (const number of [3, 1, 3]) assert.equal(await site.post(partOf(number)), "done");
  assert.deepEqual(site.scans.all(), []);
  await restartForHugo();
  for (const number of [2, 1, 2, 3]) assert.equal(await site.post(partOf(number)), "done");
  await site.claim();
  const { id, owner } = await until(() => site.store.unbooked()[0]);
  assert.deepEqual([owner, await buffer(site.scans.read(id))], [amelie, pdf]);
  assert.deepEqual([site.scans.all().length, site.store.listParts()], [1, []]);
});

test("a scan that lacks a part is in the end shown as incomplete, and costs nothing", async (t) => {
  const { site, waitOutParts } = await signInAmelie(t);
  for (const number of [1, 3]) await site.post(partOf(number));
  await waitOutParts();
  await site.claim();
  await until(() => site.scans.of(amelie)[0]?.to);
  assert.deepEqual([site.scans.of(amelie)[0]?.cutReason, site.store.unbooked()], ["transfer", []]);
});

test("parts with impossible numbers, and too many unfinished scans, are refused", async (t) => {
  const { site } = await signInAmelie(t);
  assert.equal(await site.post(partOf(0)), "unreadable");
  assert.equal(await site.post(partOf(1, "")), "unreadable");
  assert.equal(await site.post(partOf(9_999)), "too-large");
  for (let id = 0; id < maxSplitScans; id++) await site.post(partOf(1, String(id)));
  assert.equal(await site.post(partOf(1)), "later");
  assert.equal(await site.post(partOf(2, "0")), "done");
});

test("numbered mails with whole files become one PDF, in their order", async (t) => {
  const { site } = await signInAmelie(t);
  const [first, second] = [scannedPage(1), scannedPage(2)];
  await site.post(mailOf("Subject: [3/3] Scan", Buffer.from(buildCalibrationPdf("Scan"))));
  await site.post(mailOf("Subject: [2/3] Scan", second));
  await site.post(mailOf("Subject: [1/3] Scan", first));
  await site.claim();
  const { id } = await until(() => site.store.unbooked()[0]);
  const joined = await buffer(site.scans.read(id));
  assert.deepEqual([site.scans.all().length, listScannedPages(openScan(joined)).length], [1, 5]);
  assert.ok(joined.includes(Buffer.from(first)) && joined.indexOf(first) < joined.indexOf(second));
});

test("a scan whose last pages may be either person's is nobody's", async (t) => {
  const { site, restartForHugo } = await signInAmelie(t);
  await site.post(mailOf("Subject: Scan (1/2)", scannedPage(1)));
  await restartForHugo();
  await site.post(mailOf("Subject: Scan (2/2)", scannedPage(2)));
  assert.deepEqual(
    site.scans.all().map(({ owner, doubt, near }) => [owner, doubt, near]),
    [[undefined, "several", [amelie, hugo]]],
  );
});

test("last pages that were made in his session are neither joined to hers nor given to him", async (t) => {
  const { site, clock, restartForHugo, waitOutParts } = await signInAmelie(t);
  await site.post(mailOf("Subject: Scan (1/2)", pdf));
  await restartForHugo();
  await site.post(mailOf("Subject: Scan (2/2)", datedPdf(clock.now())));
  await waitOutParts();
  await site.claim();
  await until(() => site.scans.all().every(({ pages }) => pages));
  assert.deepEqual(
    [site.scans.all().length, site.scans.of(amelie)[0]?.isCut, site.scans.of(hugo)],
    [2, true, []],
  );
});

test("a subject's count is distinguished from a date", () => {
  for (const subject of ["[2/3]Scan", "Scan (part 2 of 3) ready", "Scan 02/03", "2/3 Scan"])
    assert.equal(readMailSplit("", subject)?.number, 2, subject);
  for (const subject of ["Scan 2026/02/03", "02/03/2026", "Scan (4/3)", "Scan [1/1]"])
    assert.equal(readMailSplit("", subject), undefined, subject);
});

test("a time without a zone is in the site's, and one that cannot be is left out", () => {
  const at = Date.UTC(2026, 6, 1, 10, 0, 5);
  const read = (texts: Parameters<typeof readStatedTime>[0]) => readStatedTime(texts, at, "Europe/Paris")?.at;
  for (const texts of [
    { date: "Wed, 1 Jul 2026 12:00:05" },
    { date: "1 Jul 2026 05:00:05 -0500 (CDT)" },
    { edges: "/CreationDate (D:20260701153005+05'30')" },
    { edges: "/CreationDate(D:20260701100005Z)" },
    { edges: "2026:07:01 12:00:05\0" },
    { edges: "/CreationDate(D:20000101000000Z)", date: "1 Jul 2026 10:00:05 GMT" },
  ])
    assert.equal(read(texts), at);
  assert.equal(read({ date: "today", edges: "/CreationDate(D:20269999999999)" }), undefined);
});

test("a scan that a copier's address book sends to a leaver does not become theirs", async (t) => {
  const { site } = await signInAmelie(t);
  site.changes.set(hugo, { leavingSince: 1 });
  assert.equal(await site.post(mailOf("To: u-hugo@school.example", pdf)), "done");
  assert.deepEqual(
    site.scans.all().map(({ owner, claimants }) => [owner, claimants]),
    [[undefined, [amelie]]],
  );
});
