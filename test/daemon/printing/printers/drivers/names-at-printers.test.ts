// Tests that no protocol tells a printer a title or a login, and that the box finds its jobs without them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { operations } from "#ipp-protocol/codes.ts";
import { trustWithoutPinning } from "#printing/printers/drivers/ipp/certificate-pinning.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { IppPrinterClient } from "#printing/printers/drivers/ipp/ipp-client.ts";
import {
  buildCapabilitiesRequest,
  buildJobRequest,
  buildSendDocument,
  jobTokenOf,
  readAnnouncedCapabilities,
} from "#printing/printers/drivers/ipp/ipp-messages.ts";
import { createLpdPrinter } from "#printing/printers/drivers/lpd/lpd.ts";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "./driver-fixture.ts";

const host = "127.0.0.1";
const token = jobTokenOf(buildPrintOrder(1).reference);
const ippDeps = () => ({ clock: createFastClock(20), trust: trustWithoutPinning });

test("an IPP printer lists a job under its token, as the box's own", async (t) => {
  const printer = await startFakePrinter({ pages: 1 });
  t.after(() => printer.close());
  await createIppPrinter(printer.uri, ippDeps()).print(buildPrintOrder(1), createRecordingWatcher());
  assert.deepEqual(
    printer.jobs.map(({ name, user }) => [name, user]),
    [[token, "quoin"]],
  );
});

test("PJL and LPD's control file name only the token and the box", async (t) => {
  const printer = await startPjlPrinter({ pages: 1, pageMs: 5 });
  const server = await startLpdServer({ arrived: (document) => printer.feed(document) });
  t.after(() => Promise.all([printer.close(), server.close()]));
  const clock = createFastClock(20);
  for (const device of [
    createRawPrinter({ host, port: printer.port }, { clock }),
    createLpdPrinter({ host, port: server.port }, "lp", { clock, pjlPort: printer.port }),
  ])
    await device.print(buildPrintOrder(1), createRecordingWatcher());
  assert.deepEqual(
    new Set(printer.commands.filter((command) => command.includes('"'))),
    new Set([`JOB NAME="${token}"`, 'SET USERNAME="quoin"', `EOJ NAME="${token}"`]),
  );
  assert.deepEqual(server.jobs[0]?.control.match(/^[HPJNTC].*/gm), [
    "Hquoin",
    "Pquoin",
    `J${token}`,
    `N${token}`,
  ]);
});

test("a job that version 0.6 sent with its title and login is found after the update, and canceled under that login", async (t) => {
  const printer = await startFakePrinter({ pages: 3 });
  t.after(() => printer.close());
  printer.jam(1);
  const client = new IppPrinterClient(printer.uri, ippDeps());
  const [owner, order, { signal }] = [
    client.requester("ann:lee"),
    buildPrintOrder(3),
    createRecordingWatcher(),
  ];
  const announced = readAnnouncedCapabilities(await client.send(buildCapabilitiesRequest(owner), signal), 1);
  await client.send(
    buildJobRequest(operations.createJob, owner, { order, token: `${token} Essay`, announced }),
    signal,
  );
  await client.send(buildSendDocument(owner, 1, order), signal, { document: order.document() });
  const following = createRecordingWatcher();
  const recalled = createIppPrinter(printer.uri, ippDeps()).recall(order.reference, ":ann:lee", following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  assert.partialDeepStrictEqual(await recalled, { final: "canceled", impressions: 1 });
});
