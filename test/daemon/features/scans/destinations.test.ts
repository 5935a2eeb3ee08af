// Tests delivery to a real WebDAV server and to other mail addresses, and the lists by which a site allows them.

import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test } from "node:test";
import {
  isCloudServerAllowed,
  isRecipientAllowed,
  maxScanRecipients,
} from "#domain/jobs/scans/scan-preferences.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  parseCloudServers,
  parseNextcloudFolder,
  parseWebdavFolder,
} from "#features/scans/destinations/typed-destinations.ts";
import { deliverToWebdav } from "#features/scans/destinations/webdav-client.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { createHttpClient } from "#runtime/outgoing/http-client.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startWebdavServer } from "#test/fakes/webdav-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { amelie, createScanFixture, hugo, pdf, scanner, until } from "./scan-fixture.ts";

test("scans reach a WebDAV folder complete and under unused names, and failures are reported", {
  skip: needs("rclone"),
}, async () => {
  await using server = await startWebdavServer();
  const guard = new Guard();
  const http = createHttpClient({
    clock: systemClock,
    settings: () => ({ withoutProxy: [] }),
    closedAt: (port) => guard.atWeb(port),
  });
  const deliver = async (access = {}, file = {}): Promise<string> => {
    const outcome = await deliverToWebdav(
      http,
      { url: `${server.origin}/Scans/`, ...server.account, ...access },
      { name: "Été 1.pdf", id: "1", bytes: pdf.length, open: () => Readable.from([pdf]), ...file },
    );
    return "name" in outcome ? outcome.name : outcome.problem;
  };
  const folder = join(server.folder, "Scans");
  assert.equal(await deliver(), "Été 1.pdf");
  await writeFile(join(folder, "Été 1.pdf"), "edited");
  const names = await Promise.all([deliver({}, { id: "2" }), deliver({}, { id: "3", name: "b.pdf" })]);
  assert.deepEqual(names, ["Été 1 (2).pdf", "b.pdf"]);
  assert.equal(await readFile(join(folder, "Été 1.pdf"), "utf8"), "edited");
  assert.deepEqual(await readFile(join(folder, "Été 1 (2).pdf")), pdf);
  assert.equal((await readdir(folder)).length, 3);
  assert.equal(await deliver({}, { name: "half.pdf", bytes: 2 * pdf.length }), "cloud-away");
  assert.ok(!(await readdir(folder)).includes("half.pdf"));
  assert.equal(await deliver({ password: "wrong" }), "cloud-password");
  assert.equal(await deliver({ url: `${server.origin}/a/b/` }), "cloud-missing");
  guard.addOwnPorts([Number(new URL(server.origin).port)]);
  assert.equal(await deliver(), "cloud-server");
});

test("a scan folder is allowed only if its scheme, host and port match a listed server", () => {
  const cloudServers = parseCloudServers(["DAV.example"]);
  assert.ok(!isRefusal(cloudServers));
  const isAllowed = (typed: string): boolean => {
    const url = parseWebdavFolder(typed);
    return !isRefusal(url) && isCloudServerAllowed({ cloudServers }, url);
  };
  assert.ok(isAllowed("https://dav.example:443/Mes scans"));
  for (const typed of [
    "http://dav.example",
    "dav.example:444",
    "dav.example.test",
    "dav.example@b.test",
    "dav.example/?a",
    "",
  ])
    assert.ok(!isAllowed(typed), typed);
  for (const typed of ["dav.example/only-here", "*.example", "ftp://dav.example"])
    assert.ok(isRefusal(parseCloudServers([typed])), typed);
  for (const typed of ["../hugo", "/", "a\nb"]) assert.ok(isRefusal(parseNextcloudFolder(typed)), typed);
});

test("a scan recipient must match an allowed domain or address exactly", () => {
  const site = { recipients: ["school.example", "desk@town.example"] };
  for (const address of ["Hugo@School.example", "desk@town.example"])
    assert.ok(isRecipientAllowed(site, address));
  for (const address of [
    "a@town.example",
    "a@myschool.example",
    "a%b.test@school.example",
    "a@b.test,c@school.example",
  ])
    assert.ok(!isRecipientAllowed(site, address), address);
});

test("a scan mailed to somebody else names its sender, stays in their list, and has a send limit", async (t) => {
  const site = await createScanFixture(t);
  const scan = await site.scans.take({ scanner, owner: amelie, document: Readable.from([pdf]) });
  assert.ok(!isRefusal(scan));
  await until(() => site.store.get(scan.id)?.to);
  const isTaken = async (): Promise<boolean> =>
    !isRefusal(await site.scans.send(scan.id, "mail", "desk@town.example"));
  assert.ok(!(await isTaken()));
  site.scanning = { ...site.scanning, recipients: ["town.example"] };
  for (let count = 1; count <= maxScanRecipients; count++) {
    assert.ok(await isTaken());
    await untilEqual("the scan's recipients", () => site.store.get(scan.id)?.sentTo?.length, count);
  }
  assert.ok(!(await isTaken()));
  const [first] = site.mails;
  assert.deepEqual([first?.to, first?.replyTo], ["desk@town.example", "u-amelie@school.example"]);
  assert.match(first?.text ?? "", /\(amelie\) sends you/);
  await site.scans.send(scan.id, "mail");
  assert.equal((await until(() => site.mails[maxScanRecipients])).to, "u-amelie@school.example");
});

test("a scan whose mail is never confirmed is sent twice at most, and stays with its owner", async (t) => {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  site.mailFails = { problem: "unreachable", told: "", isFinal: false, mayHaveArrived: true };
  const scan = await site.scans.take({ scanner, owner: amelie, document: Readable.from([pdf]) });
  assert.ok(!isRefusal(scan));
  await until(() => site.store.get(scan.id)?.to);
  await site.scans.send(scan.id, "mail");
  await until(() => site.store.get(scan.id)?.problem === "mail-unconfirmed" || void clock.advance(5_000));
  const { tries, nextAt, arrived } = site.store.get(scan.id) ?? {};
  assert.deepEqual([tries, nextAt, arrived], [2, undefined, undefined]);
});

test("a scan that the mail server finds too large does not blame its owner's address", async (t) => {
  const site = await createScanFixture(t, new ManualClock());
  site.mailFails = { problem: "large", told: "552 5.3.4", isFinal: true, blames: "mail" };
  const scan = await site.scans.take({ scanner, owner: amelie, document: Readable.from([pdf]) });
  assert.ok(!isRefusal(scan));
  await until(() => site.store.get(scan.id)?.to);
  await site.scans.send(scan.id, "mail");
  assert.equal(await until(() => site.store.get(scan.id)?.problem), "mail-large");
});

test("a scan that waited for a paused server is still repeated once after a lost answer", async (t) => {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  site.mailFails = { problem: "busy", told: "421", isFinal: false };
  const scan = await site.scans.take({ scanner, owner: amelie, document: Readable.from([pdf]) });
  assert.ok(!isRefusal(scan));
  await until(() => site.store.get(scan.id)?.to);
  await site.scans.send(scan.id, "mail");
  assert.equal(await until(() => site.store.get(scan.id)?.problem), "mail-failed");
  site.mailFails = { problem: "unreachable", told: "", isFinal: false, mayHaveArrived: true };
  await until(() => site.store.get(scan.id)?.problem === "mail-unconfirmed" || void clock.advance(30_000));
  assert.equal(site.store.get(scan.id)?.tries, 3);
});

test("a waiting scan is not sent to the address of an owner who has left, but once they are back", async (t) => {
  for (const left of [{ closed: true }, { leavingSince: 1 }, { endsAt: 1 }]) {
    const clock = new ManualClock();
    const site = await createScanFixture(t, clock);
    site.mailFails = { problem: "busy", told: "421", isFinal: false };
    const scan = await site.scans.take({ scanner, owner: amelie, to: "mail", document: [pdf] });
    assert.ok(!isRefusal(scan));
    await until(() => site.store.get(scan.id)?.problem);
    site.changes.set(amelie, left);
    site.mailFails = undefined;
    await until(
      () => site.store.get(scan.id)?.problem !== "mail-failed" || site.mails[0] || void clock.advance(5_000),
    );
    assert.deepEqual([site.mails.length, site.store.get(scan.id)?.problem], [0, "right-missing"]);
    site.changes.set(amelie, { email: "back@school.example" });
    assert.equal((await until(() => site.mails[0] ?? void clock.advance(300_000))).to, "back@school.example");
  }
});

test("a scan that is made during a suspension waits until that is lifted, and an earlier one can be sent", async (t) => {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  const earlier = await site.scans.take({ scanner, owner: amelie, to: "portal", document: [pdf] });
  await clock.advance(1_000);
  site.changes.set(amelie, { suspension: { reason: "Flyers", zone: "UTC", since: clock.now() } });
  const scan = await site.scans.take({ scanner, owner: amelie, to: "mail", document: [pdf] });
  assert.ok(!isRefusal(scan) && !isRefusal(earlier));
  await until(() => site.store.get(scan.id)?.problem);
  assert.deepEqual(await site.scans.send(scan.id, "mail"), {
    refused: "account-suspended",
    with: { grounds: "Flyers" },
  });
  assert.equal(site.mails.length, 0);
  await site.scans.send(earlier.id, "mail");
  await until(() => site.mails[0]);
  site.changes.delete(amelie);
  await until(() => site.mails[1] ?? void clock.advance(300_000));
});

test("a scan for a colleague is not sent once they have left, or their address is somebody else's", async (t) => {
  const clock = new ManualClock();
  const site = await createScanFixture(t, clock);
  const address = "u-hugo@school.example";
  site.scanning = { ...site.scanning, recipients: ["school.example"] };
  site.mailFails = { problem: "busy", told: "421", isFinal: false };
  const scan = await site.scans.take({ scanner, owner: amelie, document: [pdf] });
  assert.ok(!isRefusal(scan));
  await until(() => site.store.get(scan.id)?.to);
  const isTaken = async (): Promise<boolean> => !isRefusal(await site.scans.send(scan.id, "mail", address));
  assert.ok(await isTaken());
  await until(() => site.store.get(scan.id)?.problem);
  site.changes.set(hugo, { email: "new@school.example" }).set(amelie, { email: address });
  site.mailFails = undefined;
  await until(() => site.store.get(scan.id)?.nextAt === undefined || void clock.advance(5_000));
  assert.deepEqual(
    [site.store.get(scan.id)?.problem, site.store.get(scan.id)?.sentTo],
    ["recipient-denied", undefined],
  );
  site.changes.set(hugo, { leavingSince: 1 }).delete(amelie);
  assert.ok(!(await isTaken()));
  site.scanning = { ...site.scanning, recipients: [address] };
  assert.ok(await isTaken(), "the site may list a leaver's address that it still uses");
});
