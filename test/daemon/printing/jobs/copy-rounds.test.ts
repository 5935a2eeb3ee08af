// Tests more copies than a printer makes at a time: all come out, and are reported as one.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { judge } from "../../../../daemon/domain/evidence.ts";
import type { PriceName, PrinterName } from "../../../../daemon/domain/ids.ts";
import type { Capabilities, Printer } from "../../../../daemon/domain/printing.ts";
import { inRounds } from "../../../../daemon/printing/jobs/copy-rounds.ts";
import { createIppPrinter } from "../../../../daemon/printing/printers/drivers/ipp.ts";
import { type FakePrinterOptions, startFakePrinter } from "../../../fakes/printer.ts";
import { fast, follow, orderOf } from "../printers/drivers/setting.ts";

/** Stage with a printer that makes 4 copies, three pages each. */
async function stage(t: TestContext, options: FakePrinterOptions = {}, evidence?: Printer["evidence"]) {
  const printer = await startFakePrinter({ pages: 3, mostCopies: 4, ...options });
  t.after(() => printer.close());
  const ipp = createIppPrinter(printer.uri, { clock: fast(10), trust: { accept: async () => true } });
  const record: Printer = {
    name: "hall" as PrinterName,
    uri: printer.uri,
    price: "default" as PriceName,
    capabilities: { copies: 4 } as Capabilities,
    ...(evidence ? { evidence } : {}),
  };
  return { printer, device: inRounds(ipp, () => record), record };
}

const ten = () => orderOf(30, { ticket: { copies: 10 } });

for (const [name, quirks, perCopy] of [
  ["all copies", {}, false],
  ["one copy", { counts: "copy" }, true],
  ["sheets only", { counts: "sheets" }, false],
  ["nothing", { counts: "none" }, false],
] as const)
  test(`ten copies at a printer that makes four and counts ${name}: three jobs, and thirty sides are paid`, async (t) => {
    const profile = { perCopy, copiesProven: true, countsBlankBacks: false, calibratedAt: 1 } as const;
    const { printer, device, record } = await stage(t, { quirks }, profile);
    const order = ten();
    const following = follow();
    const evidence = await device.print(order, following);
    assert.deepEqual(
      printer.jobs.map(({ ticket }) => ticket.copies),
      [4, 3, 3],
    );
    assert.equal(printer.paper.length, 30);
    const verdict = judge(evidence, order.expected, record.evidence);
    assert.deepEqual(
      [evidence.final, verdict.impressions, verdict.verified],
      ["completed", 30, name !== "nothing"],
    );
    assert.ok(
      following.told.some(({ impressions = 0 }) => impressions >= 21) ||
        name === "nothing" ||
        name === "one copy",
    );
  });

test("stopped in the second job, what came out of both is paid, and no third begins", async (t) => {
  const { printer, device, record } = await stage(
    t,
    { pageMs: 5 },
    { perCopy: false, countsBlankBacks: false, calibratedAt: 1 },
  );
  const order = ten();
  const following = follow();
  const printing = device.print(order, {
    ...following,
    started: async (handle) => {
      await following.started(handle);
      if (following.handles.length === 2) printer.jam(2);
    },
  });
  const { impressions } = await following.until(({ state }) => state === "stopped");
  assert.equal(impressions, 14);
  following.stop();
  const evidence = await printing;
  assert.deepEqual(
    [evidence.final, evidence.impressions, printer.paper.length, printer.jobs.length],
    ["canceled", 14, 14, 2],
  );
  assert.deepEqual(judge(evidence, order.expected, record.evidence), {
    impressions: 14,
    verified: true,
    none: false,
  });
});

test("a printer that refuses the second job has printed the first, and that is paid", async (t) => {
  const { printer, device } = await stage(t);
  const order = ten();
  const following = follow();
  const evidence = await device.print(order, {
    ...following,
    started: async (handle) => {
      await following.started(handle);
      printer.refuse(0x0005, 0x0401, 1);
    },
  });
  assert.deepEqual(
    [evidence.final, evidence.sent, evidence.impressions, printer.paper.length],
    ["aborted", true, 12, 12],
  );
  assert.deepEqual(evidence.reasons, ["printer-refuses"]);
});

test("after a restart the jobs that were sent are told together, and the rest is not sent", async (t) => {
  const { printer, device } = await stage(t);
  const order = ten();
  const following = follow();
  await device.print(order, following);
  const recalled = await Promise.all(
    following.handles.map((handle) => device.recall(order.reference, handle, follow())),
  );
  assert.deepEqual(
    recalled.map(({ final, impressions }) => [final, impressions]),
    [
      ["aborted", 12],
      ["aborted", 21],
      ["completed", 30],
    ],
  );
  assert.equal(printer.jobs.length, 3);
});

test("a printer whose former calibration counted one copy of two gets a job for each, and is charged for each", async (t) => {
  const { printer, device, record } = await stage(
    t,
    { ignoresCopies: true },
    { perCopy: true, countsBlankBacks: false, calibratedAt: 1 },
  );
  const order = orderOf(9, { ticket: { copies: 3 } });
  const verdict = judge(await device.print(order, follow()), order.expected, record.evidence);
  assert.deepEqual(
    [printer.jobs.length, printer.paper.length, verdict],
    [3, 9, { impressions: 9, verified: true, none: false }],
  );
});

test("copies that are in the document are not multiplied for a printer that counts one copy", async (t) => {
  const profile = { perCopy: true, copiesProven: true, countsBlankBacks: false, calibratedAt: 1 } as const;
  for (const [pages, verdict] of [
    [6, { impressions: 6, verified: true, none: false }],
    [4, { impressions: 4, verified: true, none: false, review: "fewer-than-sent" }],
    [5, { impressions: 5, verified: false, none: false }],
  ] as const) {
    const { device } = await stage(t, { pages, quirks: { counts: "copy" } }, profile);
    const order = {
      ...orderOf(6),
      repeated: true,
      expected: { impressions: 6, copies: 2, duplex: false },
    } as const;
    assert.deepEqual(judge(await device.print(order, follow()), order.expected, profile), verdict);
  }
});

test("at a printer without Create-Job a job that never arrived is not taken for the one before it", async (t) => {
  const { printer, device } = await stage(t, { createsJobs: false });
  const order = ten();
  const following = follow();
  const evidence = await device.print(order, {
    ...following,
    started: async (handle) => {
      await following.started(handle);
      if (following.handles.length === 2) printer.refuse(0x0002, 0x0401, 1);
    },
  });
  const recalled = await device.recall(order.reference, following.handles[1], follow());
  assert.deepEqual([printer.paper.length, evidence.impressions, recalled.impressions], [12, 12, 12]);
});

test("as many copies as it makes are one job, as ever", async (t) => {
  const { printer, device } = await stage(t);
  const following = follow();
  await device.print(orderOf(12, { ticket: { copies: 4 } }), following);
  assert.deepEqual([printer.jobs.length, following.handles], [1, ["1:ann"]]);
});
