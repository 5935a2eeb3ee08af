// Tests that pages printed without going through the box are reported by day with their price, and that the
// pages of known jobs are not.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, CopierName, PriceName, PrinterName } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { listUnexplainedTotals } from "#features/printers/unexplained-pages-view.ts";
import { shareOwnPrint } from "#printing/printers/own-prints.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;
const dayMs = 24 * 60 * 60_000;

test("twenty pages that bypassed the box are reported, separately from a known job", async () => {
  await using it = await startTestApi((box) => {
    const { world, deps } = box;
    const profile = { name: "default" as PriceName, mono: money(500), color: money(2_000), sizes: {} };
    world.must({ name: "set-price", by, profile });
    world.must({
      name: "set-printer",
      by,
      printer: "hall" as PrinterName,
      uri: "ipp://Hall.example/ipp/print",
    });
    world.must({
      name: "set-printer",
      by,
      printer: "mute" as PrinterName,
      uri: "ipp://mute.example/ipp/print",
    });
    const now = deps.clock.now();
    const row = {
      kind: "job",
      at: now - dayMs + 10,
      printer: "hall",
      impressions: 3,
      impressionsColor: 1,
      sheets: 3,
    };
    world.rows.push(row as Row);
    const stretches = [{ since: now - dayMs, until: now - dayMs + 60_000, pages: 23, color: 5 }];
    box.counted.set("hall.example", { stretches });
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/printers/hall/unexplained");
  assert.equal(json.counted, true);
  assert.deepEqual(
    json.days.map(({ pages, amount }: { pages: number; amount: number }) => [pages, amount]),
    [[20, 16 * 500 + 4 * 2_000]],
  );
  const { findings } = (
    await requestApi(it.socket, "GET", "/api/v1/findings", { headers: { "accept-language": "en" } })
  ).json;
  const reported = findings.find(({ code }: { code: string }) => code === "unexplained");
  assert.deepEqual(
    [reported.subject, reported.sentence],
    ["hall", "20 pages printed without Quoin in seven days (hall): at least €1.60."],
  );
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/printers/mute/unexplained")).json, {
    counted: false,
    days: [],
  });
});

test("repeated requests for the report of pages that bypassed the box read the ledger only once", async () => {
  let read = 0;
  await using it = await startTestApi(({ world, deps, counted }) => {
    world.must({
      name: "set-printer",
      by,
      printer: "hall" as PrinterName,
      uri: "ipp://hall.example/ipp/print",
    });
    const now = deps.clock.now();
    counted.set("hall.example", {
      stretches: [{ since: now - dayMs, until: now - dayMs + 60_000, pages: 20, color: 0 }],
    });
    const { printed } = deps.books;
    const counting: typeof printed = (...given) => {
      read++;
      return printed(...given);
    };
    Object.assign(deps.books, { printed: counting });
  });
  const reported = async () =>
    (await requestApi(it.socket, "GET", "/api/v1/findings")).json.findings.map(
      ({ code }: { code: string }) => code,
    );
  assert.ok((await reported()).includes("unexplained"));
  assert.ok((await reported()).includes("unexplained"));
  assert.equal(read, 1);
});

test("photocopies made on a multifunction printer are not reported as prints that bypassed the box", async () => {
  await using it = await startTestApi(({ world, deps, counted }) => {
    world.must({
      name: "set-printer",
      by,
      printer: "hall" as PrinterName,
      uri: "ipp://hall.example/ipp/print",
    });
    world.must({
      name: "set-copier",
      by,
      copier: { name: "glass" as CopierName, address: "Hall.example", interface: "counters" },
    });
    const at = deps.clock.now() - dayMs;
    world.rows.push({
      kind: "job",
      at: at + 90_000,
      printer: "glass",
      service: "copy",
      impressions: 7,
      impressionsColor: 0,
      sheets: 7,
    } as Row);
    counted.set("hall.example", { stretches: [{ since: at, until: at + 60_000, pages: 27, color: 0 }] });
  });
  assert.equal(
    (await requestApi(it.socket, "GET", "/api/v1/printers/hall/unexplained")).json.days[0].pages,
    20,
  );
});

test("pages whose job reaches the ledger just after a start are no longer reported", async () => {
  await using it = await startTestApi();
  const { world, deps, counted } = it.box;
  world.must({
    name: "set-printer",
    by,
    printer: "hall" as PrinterName,
    uri: "ipp://hall.example/ipp/print",
  });
  const now = deps.clock.now();
  counted.set("hall.example", { stretches: [{ since: now - 60_000, until: now, pages: 20, color: 0 }] });
  const count = async () =>
    (await listUnexplainedTotals({ ...deps, startedAt: now })).map(({ pages }) => pages);
  assert.deepEqual(await count(), [20]);
  world.rows.push({
    kind: "job",
    at: now - 10,
    printer: "hall",
    impressions: 20,
    impressionsColor: 0,
    sheets: 20,
  } as Row);
  assert.deepEqual(await count(), []);
});

test("another box's calibration sheets and trial copies are not reported as printed without Quoin", async () => {
  await using it = await startTestApi();
  const { world, deps, counted } = it.box;
  const printer = "hall" as PrinterName;
  world.must({ name: "set-printer", by, printer, uri: "ipp://hall.example/ipp/print" });
  const now = deps.clock.now();
  counted.set("hall.example", { stretches: [{ since: now - 60_000, until: now, pages: 30, color: 0 }] });
  const count = async () => (await listUnexplainedTotals(deps)).map(({ pages }) => pages);
  assert.deepEqual(await count(), [30]);

  const otherBox = { accounting: deps.accounting, box: "upstairs" as BoxId };
  for (const paper of [
    { sides: 6, sheets: 4, large: 0, duplex: true },
    { sides: 1, sheets: 1, large: 0, duplex: false },
    { sides: 3, sheets: 3, large: 0, duplex: false },
  ])
    assert.equal(await shareOwnPrint(otherBox, "hall.example", paper), true);
  // The lowest figure that fits: this counter may count the two blank backs.
  assert.deepEqual(await count(), [18]);

  world.must({ name: "set-printer", by, printer, uri: "socket://hall.example" });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/printers/hall/unexplained");
  assert.equal(json.days[0].pages, 18);
});
