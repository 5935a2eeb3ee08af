// Tests the settings that follow the size of a site, and the queues of mails and incidents, at ten times a
// university.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PriceName, PrinterName, ScannerName } from "#domain/ids.ts";
import { maxScanners, noScanning } from "#domain/jobs/scans/scan.ts";
import { maxQueuePrinters } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { mailOrdersPerClaim, mailWays } from "#domain/reports/mail-queue.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { acceptTestJob, asAmelie, operator as by, byBox, createSchool, hall, pages } from "../school.ts";
import { decideAside, executeStored, mustStore, readerOf } from "../stored-world.ts";
import { box, type World } from "../world.ts";

const range = (length: number): number[] => Array.from({ length }, (_, n) => n);
const measureLongest = (world: World): number =>
  Math.max(...[...world.records.values()].map(({ value }) => JSON.stringify(value).length));
const setQueue = (printers: readonly PrinterName[]): Command => ({
  name: "set-queue",
  by,
  makeDefault: false,
  queue: { name: pages, mode: "pull", printers },
});

function addPrinters(world: World, count: number): PrinterName[] {
  const names = range(count).map((n) => `building-a-floor-${n}` as PrinterName);
  world.apply(
    new Map(
      names.map((name) => [keys.printer(name), { ...(world.get(keys.printer(hall)) as object), name }]),
    ),
  );
  return names;
}

test("a queue can have 5,000 printers, and leaves no orphaned records when it shrinks", () => {
  const world = acceptTestJob(createSchool());
  const printers = addPrinters(world, maxQueuePrinters);
  assert.ok(decideAside(world, setQueue(printers)).reads.has(keys.config), "it stands for the printers");
  mustStore(world, setQueue(printers));
  assert.ok(measureLongest(world) < 20_000);
  assert.deepEqual(answerQuery({ name: "queues" }, readerOf(world))[0]?.printers, printers);
  const printer = printers.at(-1) as PrinterName;
  mustStore(world, { name: "reserve", by: asAmelie, job: "j1" as JobId, printer, settler: box });
  assert.partialDeepStrictEqual(
    executeStored(world, { name: "remove-price", by, price: "default" as PriceName }),
    { refused: "still-in-use" },
  );
  mustStore(world, setQueue([hall]));
  assert.deepEqual([...world.scan("/q/page/part/")], []);
});

test("the largest allowed list of scanners is stored intact, even if a character straddles two database records", () => {
  const world = createSchool();
  const scanners = range(maxScanners).map((n) => ({
    name: `scanner-${n}` as ScannerName,
    title: "🖨".repeat(15),
    address: "scanner.building-a.university.example",
    ftpHash: "h".repeat(120),
  }));
  mustStore(world, { name: "set-scanning", by, scanning: { ...noScanning, scanners } });
  assert.deepEqual(answerQuery({ name: "scanning" }, readerOf(world)).scanners, scanners);
});

test("500 printers that fail at once are 500 incidents, and each is mailed once", () => {
  const world = createSchool();
  const text = { sentence: "s".repeat(100), remedy: "r".repeat(200) };
  for (const n of range(500)) {
    const texts = { en: text, fr: text };
    assert.equal(
      isRefusal(world.execute({ name: "report-incident", by: byBox, box, incident: `offline p${n}`, texts })),
      false,
    );
  }
  assert.ok(measureLongest(world) < 40_000);
  const claimed: string[] = [];
  for (const _ of range(Math.ceil(500 / mailOrdersPerClaim) + 1)) {
    const ids = answerQuery({ name: "mail-orders", ways: mailWays }, readerOf(world)).map(({ id }) => id);
    assert.deepEqual(mustStore(world, { name: "claim-mail-orders", by: byBox, ids }), { mine: ids });
    assert.deepEqual(mustStore(world, { name: "claim-mail-orders", by: byBox, ids }), { mine: [] });
    mustStore(world, { name: "claim-mail-orders", by: byBox, ids, isOver: true });
    claimed.push(...ids);
  }
  assert.deepEqual([claimed.length, new Set(claimed).size], [500, 500]);
  assert.deepEqual([...world.scan("/q/mail-order/mail/")], []);
});

test("an incident opened before an upgrade and resolved after it queues both its alert mail and its all-clear mail", () => {
  const world = createSchool();
  const report = { name: "report-incident", by: byBox, box, incident: "offline hall" } as const;
  const receive = { name: "claim-received-mail", by: byBox, mail: "m1" } as const;
  // Earlier releases kept all incidents, queued mails and received mails in one record each.
  const at = world.now;
  const incident = { boxes: [box], texts: {}, since: at, isMailed: true, mailedAt: at };
  const alert = { id: `${report.incident} ${at}`, kind: "incident", texts: {}, since: at, isOver: false, at };
  world.apply(
    new Map<string, unknown>([
      [keys.incidents, { [report.incident]: incident }],
      [keys.mailOrders, [alert]],
      [keys.receivedMails, { [receive.mail]: { at, isOver: true } }],
    ]),
  );
  assert.deepEqual(mustStore(world, receive), { state: "over" });
  mustStore(world, report);
  const orders = answerQuery({ name: "mail-orders", ways: mailWays }, readerOf(world));
  assert.partialDeepStrictEqual(orders, [{ isOver: false }, { isOver: true }]);
  const ids = orders.map(({ id }) => id);
  assert.deepEqual(mustStore(world, { name: "claim-mail-orders", by: byBox, ids, isOver: true }), {
    mine: ids,
  });
  assert.deepEqual(answerQuery({ name: "mail-orders", ways: mailWays }, readerOf(world)), []);
});
