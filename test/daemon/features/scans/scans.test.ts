// Tests who owns a scan, where it is delivered, and that it is encrypted on disk meanwhile.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { BlockList } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { serverOf } from "#domain/jobs/scans/scan.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Scan } from "#features/scans/scan-store.ts";
import type { Scans } from "#features/scans/scans.ts";
import { TerminalScans } from "#features/scans/terminal-scans.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { type FileServer, startFileServer } from "#test/fakes/smbd.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  amelie,
  createScanFixture,
  hall,
  hugo,
  marker,
  pdf,
  people,
  scanner,
  until,
} from "./scan-fixture.ts";

async function* pieces(...all: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* all;
}

/** Sends a scan without a recipient, which whoever is offered it claims. */
async function take(scans: Scans, document = pdf): Promise<Scan> {
  const sent = await scans.take({ scanner, name: "Scan.pdf", document: pieces(document) });
  assert(!isRefusal(sent), JSON.stringify(sent));
  const [claimant] = sent.claimants ?? [];
  const scan = claimant ? await scans.assign(sent.id, claimant) : sent;
  assert(!isRefusal(scan), JSON.stringify(scan));
  return scan;
}

async function assertEncryptedOnDisk(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    // The file may be replaced while this loop runs.
    const bytes = await readFile(join(directory, name)).catch(() => Buffer.alloc(0));
    assert(!bytes.includes(marker), name);
  }
}

const documentOf = async (scans: Scans, { id }: Scan): Promise<string> => readBodyText(scans.read(id));

test("whoever is still signed in at the scanner is neither sent nor charged a scan without a recipient", async (t) => {
  const made = await createScanFixture(t);
  made.scanning = { ...made.scanning, to: "mail" };
  made.visits.begin(hall, amelie);
  await made.scans.take({ scanner, document: pieces(pdf) });
  await until(() => made.scans.all()[0]?.pages);
  assert.deepEqual([made.scans.of(amelie), made.mails, made.store.unbooked()], [[], [], []]);
  await made.claim();
  await untilEqual("the mails", () => made.mails.length, 1);
});

test("a claimed scan belongs to the user signed in at the scanner, and is stored encrypted across restarts", async (t) => {
  const { scans, visits, directory, again } = await createScanFixture(t);
  visits.begin(hall, amelie);
  const scan = await take(scans);
  assert.equal(scan.owner, amelie);
  await untilEqual("the scan's pages", () => scans.of(amelie)[0]?.pages, 1);
  await assertEncryptedOnDisk(directory);
  const after = await again();
  assert.equal(await documentOf(after, scan), pdf.toString());
  await after.remove(scan.id);
  // The document is gone, but the scan's metadata file stays until the scan is entered in the ledger.
  assert.deepEqual(await readdir(directory), [`${scan.id}.about`]);
});

test("a scan interrupted by a shutdown during page counting is processed after the restart", async (t) => {
  const made = await createScanFixture(t);
  made.scanning = { ...made.scanning, to: "mail" };
  made.isCountStuck = true;
  const scan = await made.scans.take({ scanner, owner: amelie, document: pieces(pdf) });
  await made.scans.close();
  assert.deepEqual(made.store.list(), [scan], "as a kill leaves it");
  made.isCountStuck = false;
  const after = await made.again();
  await until(() => after.of(amelie)[0]?.arrived);
  assert.deepEqual([made.mails.length, made.store.unbooked().map(({ pages }) => pages)], [1, [1]]);
});

test("a scan made at a terminal waits for its owner to confirm, but is sent anyway on sign-out, the next scan or a restart", async (t) => {
  await using device = await startEsclScanner((number) => scannedPage(number));
  const made = await createScanFixture(t);
  const { scans, visits, mails } = made;
  const noted: boolean[] = [];
  const terminal = new TerminalScans({
    notices: { send: async (_scanner, _terminal, isRunning) => noted.push(isRunning) > 0 },
    scans,
    visits,
    clock: systemClock,
    log: createLog({ level: "error" }),
    closed: () => new BlockList(),
    accept: async () => true,
    stay: () => undefined,
  });
  const start = (sheets: number): void => {
    device.sheets = sheets;
    terminal.start(hall, {
      user: amelie,
      scanner: { name: scanner, escl: device.address },
      to: "mail",
      color: "grey",
      duplex: false,
    });
  };
  const ready = async (sheets: number): Promise<void> => {
    start(sheets);
    await untilEqual("the scan's state", () => terminal.of(hall, amelie)?.state, "ready");
  };
  const sent = (count: number) =>
    untilEqual(
      "the scans that arrived",
      () => made.store.list().filter(({ arrived }) => arrived).length,
      count,
    );

  let leave = visits.begin(hall, amelie);
  await ready(1);
  assert.deepEqual([noted[0], noted.at(-1)], [true, false]);
  await terminal.answer(hall, hugo, "send");
  assert.deepEqual(
    [scans.all().map(({ nextAt }) => nextAt), scans.of(amelie), made.store.unbooked()],
    [[undefined], [], []],
  );
  await terminal.answer(hall, amelie, "discard");
  assert.deepEqual(await readdir(made.directory), []);

  await ready(2);
  await terminal.answer(hall, amelie, "send");
  await terminal.answer(hall, amelie, "discard");
  await sent(1);
  await ready(3);
  await ready(4);
  await sent(2);
  leave();
  await sent(3);
  // She signs out while pages are still arriving.
  leave = visits.begin(hall, amelie);
  start(5);
  leave();
  await sent(4);

  visits.begin(hall, amelie);
  await ready(6);
  terminal.close();
  await scans.close();
  await made.again();
  await sent(5);
  assert.equal(mails.length, 5);
  assert.deepEqual(
    made.store
      .unbooked()
      .map(({ pages }) => pages)
      .toSorted(),
    [2, 3, 4, 5, 6],
  );
});

test("scans of an erased person are deleted, with their names", async (t) => {
  const { scans, visits, directory, again } = await createScanFixture(t);
  visits.begin(hall, hugo);
  await take(scans);
  await untilEqual("the scan's pages", () => scans.of(hugo)[0]?.pages, 1);
  const before = people.get(hugo) as NonNullable<ReturnType<typeof people.get>>;
  people.set(hugo, { ...before, erasedAt: 1 } as typeof before);
  t.after(() => people.set(hugo, before));
  const after = await again();
  await untilEqual("the scans that are left", () => after.all().length, 0);
  await after.close();
  assert.deepEqual(await readdir(directory), []);
});

test("a scan that two people could have made is nobody's, until the desk assigns it", async (t) => {
  const { scans, visits } = await createScanFixture(t);
  visits.begin(hall, amelie)();
  visits.begin(hall, hugo);
  const scan = await take(scans);
  assert.equal(scan.owner, undefined);
  assert.deepEqual([scans.claimable(amelie).length, scans.claimable(hugo).length], [0, 0]);
  assert.deepEqual([scan.doubt, scan.near], ["several", [amelie, hugo]]);
  await scans.assign(scan.id, hugo);
  assert.deepEqual([scans.claimable(amelie).length, scans.of(hugo).length], [0, 1]);
  assert(isRefusal(await scans.assign(scan.id, amelie)));
});

test("a scan made with nobody signed in cannot be claimed by the next user at that scanner", async (t) => {
  const { scans, visits } = await createScanFixture(t);
  const scan = await take(scans);
  assert.deepEqual(scans.claimable(amelie), []);
  visits.begin(hall, amelie);
  await until(() => scans.all()[0]?.pages);
  assert.deepEqual([scan.doubt, scans.claimable(amelie), scans.of(amelie)], ["nobody", [], []]);
});

test("a scan is mailed, or kept in the portal with an explanation if it is too large", async (t) => {
  const made = await createScanFixture(t);
  made.visits.begin(hall, amelie);
  made.scanning = { ...made.scanning, to: "mail", mailBytes: 100 };
  const scan = await take(made.scans);
  await until(() => made.scans.of(amelie)[0]?.arrived);
  assert.equal(Buffer.from(made.mails[0]?.attachments?.[0]?.data ?? "", "base64").toString(), pdf.toString());
  await assert.rejects(documentOf(made.scans, scan));
  assert.equal(made.scans.of(amelie)[0]?.nextAt, undefined, "no further try is planned");
  const large = await take(made.scans, Buffer.concat([pdf, Buffer.alloc(100, 32), Buffer.from("%%EOF")]));
  await until(() =>
    made.scans.of(amelie).find(({ id, problem }) => id === large.id && problem === "mail-large"),
  );
  assert.equal((await documentOf(made.scans, large)).length, large.bytes);
  const notice = await until(() => made.mails[1]);
  assert.deepEqual([notice.to, notice.attachments], [made.mails[0]?.to, undefined]);
  assert.match(notice.text, /too large for an e-mail|trop lourde pour un e-mail/);
});

test("a user without any scan permission is offered no destination, and their scan is marked as lacking the right", async (t) => {
  const made = await createScanFixture(t);
  made.rights = { guests: { all: { "scan-mail": false, "scan-efile": false, "scan-file": false } } };
  made.visits.begin(hall, hugo);
  await take(made.scans);
  await untilEqual("the scan's problem", () => made.scans.of(hugo)[0]?.problem, "right-missing");
  assert.deepEqual([made.scans.targets(hugo), made.scans.targets(amelie)], [[], ["portal", "mail"]]);
});

test("a truncated scan is kept with a warning and not delivered automatically", async (t) => {
  const made = await createScanFixture(t);
  made.visits.begin(hall, amelie);
  made.scanning = { ...made.scanning, to: "mail" };
  const scan = await take(made.scans, pdf.subarray(0, 20));
  assert.equal(scan.isCut, true);
  await untilEqual("the scan's destination", () => made.scans.of(amelie)[0]?.to, "mail");
  assert.equal(made.scans.of(amelie)[0]?.nextAt, undefined);
  assert.deepEqual(made.store.unbooked(), []);
  // The owner has the incomplete scan mailed anyway.
  await made.scans.send(scan.id, "mail");
  const mail = await until(() => made.mails[0]);
  assert.deepEqual(
    [mail.subject, mail.attachments?.[0]?.name],
    ["Scan (incomplete).pdf", "Scan (incomplete).pdf"],
  );
  assert.match(mail.text, /Only part of this scan arrived/);
});

test("a scan at the terminal that outgrows the limit keeps the pages that fit, and says so", async (t) => {
  const page = scannedPage(1);
  await using device = await startEsclScanner(() => page);
  const { scans, visits } = await createScanFixture(t, systemClock, page.length * 3.5);
  const log = createLog({ level: "error" });
  const closed = () => new BlockList();
  const terminal = new TerminalScans({
    scans,
    visits,
    clock: systemClock,
    log,
    closed,
    accept: async () => true,
    stay: () => undefined,
  });
  t.after(() => terminal.close());
  visits.begin(hall, amelie);
  device.sheets = 6;
  terminal.start(hall, {
    user: amelie,
    scanner: { name: scanner, escl: device.address },
    to: "portal",
    color: "grey",
    duplex: false,
  });
  await until(() => terminal.of(hall, amelie)?.state !== "scanning");
  const { state, pages, cutReason } = terminal.of(hall, amelie) ?? {};
  assert.deepEqual([state, pages, cutReason, device.canceled], ["ready", 3, "limit", 1]);
  assert.deepEqual([scans.all()[0]?.isCut, scans.all()[0]?.pages], [true, 3]);
});

test("a scan that exceeds the available space is refused and leaves no file", async (t) => {
  const { scans, directory } = await createScanFixture(t);
  const refused = await scans.take({ scanner, document: pieces(Buffer.alloc(2e6)) });
  assert(isRefusal(refused) && refused.refused === "document-too-large");
  assert.deepEqual(await readdir(directory), []);
});

test("scans wait encrypted while the file server is down, and are then delivered once", {
  skip: needs("smbd", "smbclient", "root"),
}, async (t) => {
  await using server: FileServer = await startFileServer({ password: "secret" });
  await mkdir(join(server.folder, "amelie"));
  const made = await createScanFixture(t);
  made.scanning = {
    ...made.scanning,
    to: "folder",
    folder: { path: `${server.share}/{login}`, user: server.user, secret: "secret" },
  };
  made.visits.begin(hall, amelie);
  await server.stop();
  await take(made.scans);
  await take(made.scans);
  await until(() => made.scans.of(amelie).every(({ problem }) => problem === "folder-away"));
  await assertEncryptedOnDisk(made.directory);
  await server.start();
  await until(() => made.scans.of(amelie).every(({ arrived }) => arrived));
  assert.deepEqual((await readdir(join(server.folder, "amelie"))).sort(), ["Scan (2).pdf", "Scan.pdf"]);
  assert.equal(await readFile(join(server.folder, "amelie", "Scan.pdf"), "utf8"), pdf.toString());
  // The box deletes a scan's document just after it has recorded the arrival.
  await until(() => !readdirSync(made.directory).some((name) => name.endsWith(".scan")));
});

test("scans go to each user's home folder, and a file server outage delays only its own users", {
  skip: needs("smbd", "smbclient", "root"),
}, async (t) => {
  await using server: FileServer = await startFileServer({ password: "secret" });
  const home = join(server.folder, "3 B", "amelie");
  await mkdir(home, { recursive: true });
  const made = await createScanFixture(t);
  const away = `127.0.0.1:${await freePort()}`;
  made.homeFolders
    .set(hugo, `//${away}/staff/hugo`)
    .set(amelie, `${server.share}/3 B/amelie`.replaceAll("/", "\\"));
  const folder = {
    path: "{home}",
    servers: [away, serverOf(server.share)],
    user: server.user,
    secret: "secret",
  };
  made.scanning = { ...made.scanning, to: "folder", folder };
  const scanAs = async (user: typeof hugo): Promise<void> => {
    await made.scans.assign((await take(made.scans)).id, user);
  };
  await scanAs(hugo);
  await untilEqual("the scan's problem", () => made.scans.of(hugo)[0]?.problem, "folder-away");
  await scanAs(amelie);
  await until(() => made.scans.of(amelie)[0]?.arrived !== undefined);
  assert.deepEqual(await readdir(home), ["Scan.pdf"]);
  assert.equal(made.scans.of(hugo)[0]?.problem, "folder-away");
});

test("a scan deleted before it is charged stays in the list of scans to charge, without its file name", async (t) => {
  const { scans, visits, store } = await createScanFixture(t);
  visits.begin(hall, amelie);
  const { id } = await take(scans);
  await untilEqual("the scan's pages", () => scans.of(amelie)[0]?.pages, 1);
  await store.change(id, { isFromTerminal: true, problem: "right-missing" });
  await store.remove(id);
  const [kept] = store.unbooked();
  assert.deepEqual([kept?.name, kept?.isFromTerminal, kept?.problem], ["", true, "right-missing"]);
});
