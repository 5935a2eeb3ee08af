// Tests leases through the command line and the API: terms, costs, invoices, the reminder, and who sees them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { PDFDocument } from "@cantoo/pdf-lib";
import writeXlsxFile from "write-excel-file/node";
import { addDays } from "#domain/calendar.ts";
import { noSums, type PeriodsQuery } from "#domain/reports/report.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { type Block, paragraph } from "#runtime/paper/blocks.ts";
import { renderPages } from "#runtime/paper/pages.ts";
import { layOutTable } from "#runtime/paper/table.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { hall, operator } from "#test/daemon/state/school.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { needs } from "#test/setup/tools.ts";
import { colorLine, rentLine, writeCii, writeUbl } from "./e-invoice-fixture.ts";
import {
  dailyReadings,
  invoiceFigures,
  invoiceHead,
  invoiceRows,
  midnightOf,
  quarter,
  readingOn,
  terms,
} from "./lease-fixture.ts";

const quoin = (it: ServedBox, words: string) => runQuoinInProcess([...words.split(" "), "--data", it.data]);
const days = `--from ${quarter.from} --to ${quarter.to}`;

async function startLeasedHall(readings = dailyReadings): Promise<ServedBox> {
  const it = await startFurnishedApi(new ManualClock(midnightOf("2025-04-10")));
  const { box } = it.box.deps;
  for (const reading of readings)
    it.box.world.must({ name: "record-meter", by: { kind: "box", name: box }, box, reading });
  const { code, stderr } = await quoin(
    it,
    "lease set hall --starts 2024-01-01 --ends 2028-12-31 --rent 450 --black 0,00385 --color 0,0385 --a3 1",
  );
  assert.equal(code, 0, stderr);
  return it;
}

const renderInvoice = (lines: readonly string[], ...below: Block[]): Promise<Uint8Array> =>
  buffer(
    renderPages({ title: "Facture", language: "fr", margin: 40, textSize: 8 }, [
      ...lines.map((line) => paragraph(line)),
      ...below,
    ]),
  );

test("an invoice for 4,210 colour pages against 3,870 counted is flagged, with the meter readings", {
  skip: needs("pdftoppm"),
}, async () => {
  await using it = await startLeasedHall();
  const file = `${it.data}/reply.pdf`;
  const { stdout, stderr } = await quoin(
    it,
    `lease check hall ${days} --black 385806..412806 --color 4210 --out ${file} --language fr`,
  );
  assert.match(stdout, /Couleur\s: facturé 4\s210, compté 3\s870/, stderr);
  const text = execFileSync("pdftotext", ["-layout", file, "-"]).toString().replace(/\s/g, "");
  for (const part of [
    "facturé4210,compté3870",
    "facturé27000,compté27000",
    "avoirde13,09€HT",
    "W512K700123",
    "0,00385€",
  ])
    assert.ok(text.includes(part), part);
  const { readings } = await must(
    it.socket,
    "GET /meter-readings?printer=hall&from=2025-01-01&to=2025-04-01",
  );
  assert.equal(readings.length, 91);
  for (const { black, color, total, row, hash } of readings)
    assert.ok(text.includes(`${black}${color}${total}${row}${hash.slice(0, 16)}`), `row ${row}`);
});

test("an invoice is read from CSV, XLSX and PDF, and other files are refused with the reason", {
  skip: needs("pdftoppm"),
}, async () => {
  await using it = await startLeasedHall([readingOn(0)]);
  const read = async (bytes: Uint8Array) => {
    await writeFile(`${it.data}/invoice`, bytes);
    return quoin(it, `lease read hall ${it.data}/invoice --json`);
  };
  const rows = [...invoiceHead.map((line) => [line]), ...invoiceRows];
  const columns = (["fill", 52, 52, 42, 42, 48] as const).map((width) => ({ width }));
  const pdf = await renderInvoice(invoiceHead, layOutTable({ columns, rows: invoiceRows }));
  for (const bytes of [
    Buffer.from(rows.map((row) => row.join(";")).join("\r\n"), "latin1"),
    await writeXlsxFile(rows).toBuffer(),
    pdf,
  ])
    assert.deepEqual((await read(bytes)).json.invoice, {
      ...invoiceFigures,
      blackPerThousand: 38_500,
      colorPerThousand: 385_000,
      rent: 4_500_000,
      rentFrom: "2025-04-01",
      rentTo: "2025-06-30",
    });
  for (const [bytes, reason] of [
    [pdf.subarray(0, 300), /damaged/],
    [writeSimplePdf([""]), /without text/],
    [Buffer.from("a;b\n".repeat(10_001)), /10,000 lines/],
  ] as const) {
    const { code, stdout, stderr } = await read(bytes);
    assert.equal(code, 1);
    assert.match(stdout + stderr, reason);
  }
  assert.deepEqual(await must(it.socket, "GET /leases/hall/invoices"), { invoices: [] });
});

test("the invoice check for a lease without prices compares billed and counted pages, but claims no amount", async () => {
  await using it = await startLeasedHall([0, 90].map(readingOn));
  await must(it.socket, "DELETE /leases/hall");
  // A printer that has not reported its paper sizes may print A3.
  it.box.world.must({ name: "set-printer", by: operator, printer: hall, uri: "folder:/srv/copier" });
  await quoin(it, "lease set hall --starts 2024-01-01 --ends 2028-12-31");
  const { stdout } = await quoin(it, `lease check hall ${days} --color 4210 --rent 450`);
  assert.match(
    stdout,
    /Billed more than counted.*billed 4,210, counted 3,870\n.*€450.00, not checked.*340 clicks more than the counter\.\n.*how A3 counts/s,
  );
});

test("the letter to the lessor claims nothing based on an IPP counter, which may omit copies", {
  skip: needs("pdftotext"),
}, async () => {
  await using it = await startLeasedHall([0, 90].map((n) => ({ ...readingOn(n), source: "ipp" })));
  const reply = `${it.data}/reply.pdf`;
  await quoin(it, `lease check hall ${days} --color 4210 --out ${reply}`);
  const letter = execFileSync("pdftotext", [reply, "-"]).toString();
  assert.match(letter, /billed 4,210, counted 3,870.*may leave out copies.*Please justify/s);
  assert.doesNotMatch(letter, /credit/);
});

test("errors in a Factur-X invoice's page count, price and rent are claimed in one letter", {
  skip: needs("pdftotext"),
}, async () => {
  await using it = await startLeasedHall([0, 90].map(readingOn));
  const check = async (bytes: Uint8Array | string, options = "") => {
    await writeFile(`${it.data}/invoice`, bytes);
    const { stdout, stderr } = await quoin(it, `lease check hall ${it.data}/invoice${options}`);
    return stdout + stderr;
  };
  const attach = async (xml: string) => {
    const lines = [...invoiceHead, "Copies couleur, ancien index : 34 702 nouvel index : 38 912"];
    const pdf = await PDFDocument.load(await renderInvoice(lines));
    await pdf.attach(Buffer.from(xml), "factur-x.xml", { mimeType: "text/xml" });
    return pdf.save();
  };
  const reply = `${it.data}/reply.pdf`;
  const output = await check(
    await attach(writeCii([rentLine, { ...colorLine, price: 42, base: 1_000 }])),
    ` --out ${reply}`,
  );
  assert.match(output, /Colour 4210 \(34702\.\.38912\) × 0\.042/);
  const letter = execFileSync("pdftotext", [reply, "-"]).toString();
  for (const text of [output, letter])
    assert.match(text, /counted 3,870.*billed €0\.042, agreed €0\.0385.*billed €480\.00, agreed €450\.00/s);
  assert.match(letter, /credit note for €57\.83/);
  assert.match(await check(await attach(writeCii([]))), /only totals.*counted 3,870/s);
  assert.match(await check(await attach(writeCii([], { type: 381 }))), /This is a credit note.*Give --from/);
  assert.match(
    await check(writeUbl([{ ...rentLine, price: 150, days: [quarter.from, quarter.to] }])),
    /Matches the lease/,
  );
  const { invoices } = await must(it.socket, "GET /leases/hall/invoices");
  assert.equal(invoices.length, 2, "the rent's own invoice stands beside that of the clicks");
});

test("a printer's lease shows what a page really costs the site beside the price that users pay for it", async () => {
  await using it = await startLeasedHall([0, 90].map(readingOn));
  const asked: PeriodsQuery[] = [];
  const sums = [{ ...noSums, charged: 7_000_000, establishment: 500_000 }];
  Object.assign(it.box.deps.books, {
    periodSums: async (query: PeriodsQuery) => asked.push(query) && { sums },
  });
  const { json } = await quoin(it, "lease show hall --json");
  assert.deepEqual(json.terms, terms);
  assert.deepEqual(json.prices, { black: 500, color: 2_000 });
  assert.partialDeepStrictEqual(json.cost, {
    ...quarter,
    total: 7_029_450,
    perPage: { black: 184, color: 531 },
    charged: 7_500_000,
  });
  assert.deepEqual(asked, [
    {
      only: { printer: "hall" },
      periods: [{ from: midnightOf("2025-01-01"), to: midnightOf("2025-04-01") }],
    },
  ]);
  assert.match(
    (await quoin(it, "lease list")).stdout,
    /€0\.0184 +€0\.05 +€0\.0531 +€0\.20 +€702\.95 +€750\.00/,
  );
});

test("a leased copier without meter readings gets its cost per page from the pages of its recorded jobs", async () => {
  await using it = await startLeasedHall([]);
  await must(it.socket, "PUT /copiers/office", { address: "simulated:office", interface: "none" });
  const periodSums = async ({ periods, only }: PeriodsQuery) => ({
    firstJobAt: 0,
    sums: periods.map(() => ({ ...noSums, mono: only?.printer === "office" ? 5_000 : 0 })),
  });
  Object.assign(it.box.deps.books, { periodSums });
  const { json } = await quoin(
    it,
    "lease set copier:office --starts 2025-01-11 --ends 2029-01-10 --rent 100 --json",
  );
  assert.partialDeepStrictEqual(json.cost, { basis: "jobs", total: 1_000_000, perPage: { black: 200 } });
  await must(it.socket, "DELETE /copiers/office");
  assert.deepEqual((await must(it.socket, "GET /leases/copier:office")).cost, json.cost);
});

test("the CLI refuses impossible lease dates, prices and invoice figures, and says what is wrong", async () => {
  await using it = await startLeasedHall([]);
  for (const [words, reason] of [
    ["set hall --ends 2023-01-01", /first day comes before/],
    ["set hall --black 3,85e-3", /Example: 0\.00385/],
    ["set attic --starts 2024-01-01 --ends 2025-01-01", /attic/],
    [`check hall ${days} --color 38912..34702`, /new index is below/],
    ["check hall --from 2020-01-01 --to 2025-01-01 --color 1", /two years/],
    [`check hall ${days} --rent 450 --rent-to 2025-06-30`, /both of its days/],
    [`check hall ${days} --black 1 --color-price 0,04`, /go with each price/],
    [`check hall ${days}`, /--black or --color/],
  ] as const)
    assert.match((await quoin(it, `lease ${words}`)).stderr, reason);
  assert.equal(
    (await requestApi(it.socket, "PUT", "/api/v1/leases/hall", { body: { rent: 1, version: 7 } })).status,
    412,
  );
  for (let n = 0; n < 330; n++) {
    const invoice = { ...quarter, to: addDays(quarter.to, n >> 1), black: { clicks: n } };
    it.box.world.must({
      name: "set-lease-invoice",
      by: { kind: "operator", name: "cli" },
      device: "hall",
      invoice,
    });
  }
  const kept = it.box.deps.accounting.query({ name: "lease", device: "hall" })?.lease.invoices ?? [];
  assert.deepEqual([kept.length, kept[0]?.black, kept[1]?.black], [160, { clicks: 329 }, { clicks: 327 }]);
});

test("the home page shows a lease's notice deadline until an administrator marks it settled, and again for a new end date", async () => {
  await using it = await startLeasedHall([]);
  const administrator = await signInBrowser(it, "bernard", ["administrator"]);
  const remindersAfter = async (change: object): Promise<string[]> => {
    await must(it.socket, "PUT /leases/hall", change);
    const { tasks } = await must(administrator, "GET /inbox");
    return tasks.flatMap(({ noticeBy }: { noticeBy?: string }) => noticeBy ?? []);
  };
  assert.deepEqual(await remindersAfter({}), []);
  assert.deepEqual(await remindersAfter({ ends: "2025-08-31" }), ["2025-05-31"]);
  assert.deepEqual(await remindersAfter({ endSettled: true }), []);
  assert.deepEqual(await remindersAfter({ ends: "2025-09-30" }), ["2025-06-30"]);
});

test("an administrator of one site sees only that site's printer leases, without what users were charged", async () => {
  await using it = await startLeasedHall([0, 90].map(readingOn));
  await must(it.socket, "PUT /printers/hall", { uri: "folder:/srv/hall", site: "north" });
  const { id } = await must(it.socket, "POST /leases/hall/invoices", invoiceFigures);
  const north = await signInBrowser(it, "nora", ["administrator"], { sites: ["north"] });
  const south = await signInBrowser(it, "sam", ["administrator"], { sites: ["south"] });
  const { cost } = await must(north, "GET /leases/hall");
  assert.deepEqual([cost.total, cost.charged], [7_029_450, undefined]);
  assert.deepEqual(await must(south, "GET /leases"), { leases: [] });
  for (const path of ["", "/invoices", `/invoices/${id}/file`])
    assert.equal((await requestApi(south, "GET", `/api/v1/leases/hall${path}`)).status, 404);
});

test("new lease prices with a start date leave earlier invoice checks unchanged, but a corrected price recomputes them", async () => {
  await using it = await startLeasedHall([0, 90].map(readingOn));
  await quoin(it, `lease check hall ${days} --color 4210 --color-price 0,0385 --rent 450`);
  const set = async (options: string) => (await quoin(it, `lease set hall ${options} --json`)).json;
  const before = await must(it.socket, "GET /leases/hall/invoices");
  const { cost } = await set("--color 0,42 --rent 480 --prices-from 2025-04-01");
  assert.equal(cost.total, 7_029_450);
  assert.equal((await set("--color 0,042")).terms.earlierPrices.length, 1);
  assert.deepEqual(await must(it.socket, "GET /leases/hall/invoices"), before);
  assert.partialDeepStrictEqual(await set("--rent 440 --prices-from 2024-01-01"), {
    terms: { rent: 4_800_000, earlierPrices: [{ until: "2025-03-31", rent: 4_400_000 }] },
  });
  assert.deepEqual((await set("--color 0,0385 --rent 440 --prices-from 2025-04-01")).terms.earlierPrices, []);
  assert.equal((await set("--rent 430")).overbilled.amount, 130_900 + 200_000);
  assert.match(
    (await quoin(it, "lease set hall --rent 1 --prices-from 2052-01-01")).stderr,
    /between the start/,
  );
  for (let n = 1; n <= 20; n++)
    await must(it.socket, "PUT /leases/hall", { rent: n, pricesFrom: addDays("2026-01-01", n) });
  assert.match((await quoin(it, "lease set hall --rent 1 --prices-from 2027-01-01")).stderr, /20 at most/);
});

test("the lease list flags an overbilled invoice until it is corrected", async () => {
  await using it = await startLeasedHall([-200, 0, 90].map(readingOn));
  await quoin(it, "lease set hall --starts 2024-06-01 --color-included 9000 --included-per year");
  await quoin(it, `lease check hall ${days} --color 4210 --number F-1`);
  assert.match((await quoin(it, "lease list")).stdout, /hall .* 1 invoice too high: €13\.09 before VAT/);
  const { stdout } = await quoin(it, `lease check hall ${days} --color 3870 --number F-2`);
  assert.match(stdout, /Partly checked.*Black: clicks not checked.*replaces invoice F-1/s);
  assert.doesNotMatch((await quoin(it, "lease list")).stdout, /invoice/i);
});

test("an invoice names the other invoice that bills clicks for its days", async () => {
  await using it = await startLeasedHall([]);
  const enter = async (period: string) => (await quoin(it, `lease check hall ${period} --black 900`)).stdout;
  assert.doesNotMatch(await enter("--from 2025-10-01 --to 2025-12-31"), /Another invoice/);
  assert.match(
    await enter("--from 2025-10-01 --to 2025-10-31"),
    /Another invoice also bills clicks from 1.*31.Dec/,
  );
  assert.doesNotMatch(await enter("--from 2025-07-01 --to 2025-10-01"), /Another invoice/);
});

test("a pool adds up its machines, and a second invoice for the same days is claimed until it is credited", async () => {
  const own = [0, 90].map(readingOn);
  await using it = await startLeasedHall(own);
  await must(it.socket, "PUT /copiers/office", { address: "simulated:office", interface: "none" });
  const { box } = it.box.deps;
  for (const reading of own)
    it.box.world.must({
      name: "record-meter",
      by: { kind: "box", name: box },
      box,
      reading: { ...reading, printer: "copier:office" },
    });
  const { json } = await quoin(
    it,
    "lease set hall --pool copier:office@2024-06-01..=10/5 --color-minimum 8000 --json",
  );
  assert.deepEqual(json.terms.pool, [{ device: "copier:office", from: "2024-06-01", black: 10, color: 5 }]);
  assert.equal(json.cost.total, terms.rent + 54 * 38_500 + 8 * 385_000);
  const enter = async (options: string) =>
    (await quoin(it, `lease check hall ${days} --black 54000 --color 8000 --rent 450 ${options}`)).stdout;
  assert.match(await enter("--number F-1"), /Matches the lease.*billed 54,000, counted 54,000/s);
  assert.match(await enter("--number F-1"), /Matches the lease.*replaces invoice F-1/s);
  assert.match(
    await enter("--number F-2"),
    /_2 · F-2 · Billed too much.*54,000 clicks were already billed.*€450.00 before VAT for days/s,
  );
  assert.match(
    (await quoin(it, "lease show hall")).stdout,
    /108,000 +16,000 +€900.00.*Ask the lessor for €965.90/s,
  );
  await enter("--number A-1 --kind credit");
  const { account, overbilled } = await must(it.socket, "GET /leases/hall");
  assert.deepEqual([account.amount, overbilled], [0, undefined]);
  const trueUp = await quoin(
    it,
    "lease check hall --from 2025-04-01 --to 2025-04-05 --black=-50 --black-charged=-20 --json",
  );
  assert.deepEqual(trueUp.json.invoice.black, { clicks: -50, charged: -20 });
  for (const [words, reason] of [
    ["set copier:office --starts 2025-01-01 --ends 2026-01-01", /in another lease/],
    ["set hall --pool attic", /attic/],
    [`check hall ${days} --refund 5`, /only a credit note/],
  ] as const)
    assert.match((await quoin(it, `lease ${words}`)).stderr, reason);
});

test("after a lease's own machine is exchanged, a check names it until its last day is entered", async () => {
  await using it = await startLeasedHall([]);
  const { box } = it.box.deps;
  for (const [name, daysRead] of [
    ["old", [0, 10]],
    ["new", [11, 31, 59]],
  ] as const) {
    await must(it.socket, `PUT /copiers/${name}`, { address: `simulated:${name}`, interface: "none" });
    for (const n of daysRead) {
      const reading = { ...readingOn(n), printer: `copier:${name}` };
      it.box.world.must({ name: "record-meter", by: { kind: "box", name: box }, box, reading });
    }
  }
  const lease = async (words: string): Promise<string> => {
    const { code, stdout, stderr } = await quoin(it, `lease ${words}`);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  await lease("set copier:old --starts 2025-01-01 --ends 2028-12-31 --black 0,01 --a3 1");
  await must(it.socket, "DELETE /copiers/old");
  await lease("set copier:old --pool copier:new@2025-01-11..");
  const check = async (options: string) => (await quoin(it, `lease check copier:old ${options}`)).stdout;
  const january = "--from 2025-01-01 --to 2025-01-31 --black 9300";
  const february = "--from 2025-02-01 --to 2025-02-28 --black 13400";
  assert.match(await check(february), /Not conclusive.*copier:old: removed.*Has copier:old left\?/s);

  await lease("set copier:old --pool copier:old@..2025-01-11,copier:new@2025-01-11..");
  assert.match(await check(february), /Billed too much.*counted 8,400.*€50.00/s);
  assert.match(await check(january), /opening reading of new.*closing reading of copier:old/s);
  assert.match(await check(february), /Billed too much.*counted 8,400.*€50.00/s);
  assert.ok((await must(it.socket, "GET /leases/copier:old")).prices);
});

test("the preview of a lease's removal says that its invoices go with it", async () => {
  await using it = await startLeasedHall([]);
  const { lines } = await must(it.socket, "DELETE /previews/leases/hall");
  assert.equal(lines[0].sentence, "1 lease is removed, with all its invoices");
});

test("`meter list` shows only the latest readings unless a printer or dates are given", async () => {
  await using it = await startLeasedHall();
  const listDays = async (options: string) =>
    (await quoin(it, `meter list${options}`)).stdout.match(/^20\S+/gm);
  assert.deepEqual(await listDays(""), ["2025-04-06"]);
  assert.equal((await listDays(" --printer hall"))?.length, 31);
  assert.equal((await listDays(` ${days}`))?.length, 90);
});
