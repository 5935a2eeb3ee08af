// Tests printers that delete any job that arrives without an accounting code. The box must send the code to
// the printer, and must not reveal it anywhere else.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob, type TestBox } from "../support/box-process.ts";
import {
  fetchUser,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const page = writeSimplePdf(["BT /F 12 Tf 72 720 Td (Notes) Tj ET"]);
const configFor = (...ports: readonly number[]) => ({
  config: `${hallConfig}printers:\n  ports: [${ports.join(", ")}]\n`,
});

async function printAt(box: TestBox, printer: string): Promise<void> {
  const { uri } = await box.quoin("queue", "add", printer, "--printer", printer, "--trust", "127.0.0.1");
  await printJob(String(uri), page, "amelie", `At ${printer}`);
}

test("a Xerox gets its accounting code over IPP, and no response, ledger row or log reveals it", async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { accountingCodes: ["Zq7code"] } });
  const params = { printer: "hall" };
  const testPage = () => box.client.call("POST /api/v1/printers/{printer}/test-page", { params });
  await assert.rejects(testPage());
  const args = ["printer", "add", "hall", "--uri", printer.uri, "--accounting", "xerox", "--data", box.data];
  assert.equal((await runQuoinInProcess(args, { input: "no code\n" })).code, 1);
  assert.equal((await runQuoinInProcess(args, { input: "Zq7code\nZq7school\n" })).code, 0);
  // Changing another field keeps the code.
  const changed = await box.client.call("PUT /api/v1/printers/{printer}", {
    params,
    body: { uri: printer.uri, title: "Hall" },
  });
  assert.deepEqual(changed.printer.accounting, { make: "xerox" });
  await testPage();
  await printAt(box, "hall");
  await waitForEndedJobs(box);
  assert.deepEqual([printer.paper.length, printer.jobs.at(-1)?.account], [2, "Zq7school"]);
  assert.doesNotMatch(JSON.stringify([changed, await box.rows(), box.log()]), /Zq7code|Zq7school/);
});

test("a Ricoh gets the payer's accounting code by PJL, and importing its counters charges no print twice", async (t) => {
  const ricoh = await startPjlPrinter();
  t.after(() => ricoh.close());
  const { box } = await startHall(t, { box: configFor(ricoh.port) });
  const printer = "ricoh" as PrinterName;
  const accounting = { make: "ricoh", payers: true, code: "4711" } as const;
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer },
    body: { uri: `socket://127.0.0.1:${ricoh.port}`, accounting },
  });
  await printAt(box, printer);
  const [job] = await waitForPricedJobs(box, 1);
  const release = (once: string) =>
    box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: job?.id ?? "" },
      body: { printer },
      once,
    });
  await assert.rejects(release("without-a-code"), /needs a copier code/);
  assert.equal(ricoh.documents.length, 0);

  const params = { copier: "ricoh" };
  await box.client.call("PUT /api/v1/copiers/{copier}", {
    params,
    body: { address: "127.0.0.1", interface: "codes", profile: "ricoh", printer },
  });
  const list: string[] = [];
  for await (const line of box.client.rawLines("GET /api/v1/copiers/{copier}/codes", { params }))
    list.push(line);
  const [code] = /^\d{8}/m.exec(list.join("\n")) ?? assert.fail("Amélie is on no list");
  const heads =
    "User,Name,Total Prints,Black & WhiteTotal(Copier/Document Server),Black & WhiteTotal(Printer),Copier Black & White";
  const readCounters = (prints: number) =>
    box.client.call("POST /api/v1/copiers/{copier}/codes", {
      params,
      document: Buffer.from(`${heads}\r\n${code},A,${prints},0,${prints},0\r\n`),
    });
  await readCounters(0);
  await release("with-a-code");
  await waitForEndedJobs(box);
  await box.client.call("POST /api/v1/printers/{printer}/test-page", { params: { printer } });
  assert.deepEqual(
    ricoh.commands.filter((command) => command.includes("USERCODE")),
    [`SET USERCODE="${code}"`, 'SET USERCODE="4711"'],
  );
  assert.deepEqual([(await readCounters(1)).pages, (await fetchUser(box)).balance], [0, 49_500]);
});

test("over LPD without PJL, a Kyocera gets its accounting code in PostScript and a Sharp in a header", {
  skip: needs("gs"),
}, async (t) => {
  const server = await startLpdServer();
  t.after(() => server.close());
  const { box } = await startHall(t, { box: configFor(server.port) });
  for (const [i, make] of (["kyocera", "sharp"] as const).entries()) {
    const uri = `lpd://127.0.0.1:${server.port}/${make}${make === "kyocera" ? "?takes=POSTSCRIPT" : ""}`;
    await box.client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: make },
      body: { uri, accounting: { make, code: "00012" } },
    });
    await printAt(box, make);
    await waitForEndedJobs(box, i + 1);
  }
  const [kyocera = "", sharp = ""] = server.jobs.map(({ document }) => document.toString("latin1", 0, 400));
  assert.match(kyocera, /^%!PS.*\n\(00012\) statusdict \/setmanagementnumber get exec\n/);
  assert.match(sharp, /@PJL SET ACCOUNTNUMBER="00012"\r\n%PDF/);
});
