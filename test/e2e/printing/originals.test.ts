// Tests passing files that a printer driver generated through to printers, over each protocol. Covers the
// bytes that arrive, a PIN-locked print, and a file that prints more pages than the box counted.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob, type TestBox } from "../support/box-process.ts";
import { browserTestMs, sizes } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("gs");
const exit = "\x1b%-12345X";
const twoPages = `%!PS\n${"72 500 300 200 rectfill showpage\n".repeat(2)}`;
const driverFile = (...lines: string[]): string =>
  `${exit}@PJL JOB\n${lines.map((line) => `@PJL ${line}\n`).join("")}@PJL ENTER LANGUAGE=POSTSCRIPT\n${twoPages}${exit}@PJL EOJ\n${exit}`;

/**
 * Starts a box with a queue `copier` that prints without a card on the printer at `uri`, and is set up for
 * documents from that printer's PostScript driver.
 */
async function tiedBox(
  t: TestContext,
  uri: string,
): Promise<{ box: TestBox; send: (file: string) => Promise<number> }> {
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}printers:\n  ports: [${new URL(uri).port}]\n` },
  });
  await box.quoin("printer", "add", "copier", "--uri", uri);
  const queue = await box.quoin(
    "queue",
    "add",
    "copier",
    "--printer",
    "copier",
    "--trust",
    "127.0.0.1",
    "--driver",
    "Copier PS",
  );
  const send = (file: string) =>
    printJob(
      String(queue["uri"]),
      Buffer.from(file, "latin1"),
      "amelie",
      "Essay",
      [],
      "application/postscript",
    );
  return { box, send };
}

test("driver output priced at 2 pages that prints 500 is canceled and flagged, and its sender's later jobs are converted", {
  skip,
}, async (t) => {
  const printer = await startFakePrinter({ pages: 500, pageMs: 20 });
  t.after(() => printer.close());
  const { box, send } = await tiedBox(t, printer.uri);
  await send(driverFile('SET USERCODE="1001"'));
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.charged, row?.review], ["aborted", 1_000, "more-than-sent"]);
  assert.equal(printer.documents[0]?.toString("latin1"), driverFile('SET USERCODE="1001"'));
  assert.ok(printer.paper.length < 500, `${printer.paper.length} sides came out`);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.match(
    findings.find(({ code }) => code === "overrun")?.sentence ?? "",
    /pages for a file of Amélie that had 2\./,
  );

  await send(driverFile('SET USERCODE="1002"'));
  await waitForEndedJobs(box, 2);
  assert.match(printer.documents[1]?.toString("latin1") ?? "", /^%PDF-/);
  await box.quoin("queue", "forgive", row?.job ?? "");
  assert.deepEqual(await box.quoin("queue", "overruns"), { overruns: [] });
});

test("the console warns that a job printed more pages than it was priced for, until an administrator clears the warning", {
  skip: skip || needs("chromium-headless-shell"),
  timeout: browserTestMs,
}, async (t) => {
  const printer = await startFakePrinter({ pages: 500, pageMs: 20 });
  t.after(() => printer.close());
  const { box, send } = await tiedBox(t, printer.uri);
  await send(driverFile());
  await waitForEndedJobs(box);
  const admin = await openConsole(t, box, { language: "en" }, "/admin/queues");
  await admin.page.getByText(/pages for a file of Amélie that had 2\./).waitFor();
  await admin.picture("originals-overrun");
  await admin.page.getByRole("button", { name: "Clear" }).click();
  await admin.page.getByText("More pages than counted").waitFor({ state: "detached" });
  await admin.page.goto(new URL("/admin/queues?open=copier", box.ready.http).href);
  await admin.page.getByRole("button", { name: "Advanced" }).click();
  await admin.page
    .getByText(/A crafted file can show the box one page and print 500/)
    .scrollIntoViewIfNeeded();
  await admin.picture("originals-queue-form");
  await admin.page.setViewportSize(sizes.phone);
  await admin.page.getByText(/A crafted file/).scrollIntoViewIfNeeded();
  await admin.picture("originals-queue-form-390");
  await admin.page.getByRole("radio", { name: "Convert them" }).click();
  await admin.page.getByRole("button", { name: "Save" }).click();
  await admin.page.getByRole("dialog").waitFor({ state: "detached" });
  const { queues } = await box.client.call("GET /api/v1/queues", {});
  assert.equal(queues.find(({ name }) => name === "copier")?.driver, undefined);

  const locked = driverFile('SET USERCODE="1001"', "SECUREJOB", 'SET JOBPASSWORD2="4001"');
  await printJob(
    box.ready.ipp,
    Buffer.from(locked, "latin1"),
    "amelie",
    "Sujet",
    [],
    "application/postscript",
  );
  await waitForPricedJobs(box, 1);
  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  await portal.page.getByText(/sans le code utilisateur du pilote/).waitFor();
  await portal.picture("originals-portal-390", true);
  const screen = await openKioskScreen(t, box, { size: sizes.kiosk });
  await screen.page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  await screen.card();
  await screen.page.getByText(/sans demander le PIN du pilote/).waitFor();
  await screen.picture("originals-terminal");
});

test("a PIN-locked print is charged by the box's page count before anything is printed", {
  skip,
}, async (t) => {
  const printer = await startPjlPrinter({ pages: 2 });
  t.after(() => printer.close());
  const { box, send } = await tiedBox(t, `socket://127.0.0.1:${printer.port}`);
  await send(driverFile("SECUREJOB", 'SET JOBPASSWORD2="4001"'));
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.ended, row?.charged, row?.verified, printer.paper.length],
    ["completed", 1_000, false, 0],
  );
  assert.ok(printer.commands.includes('SET JOBPASSWORD2="4001"'));
});

test("a locked print that an IPP printer holds for its PIN is charged, and is not cancelled there", {
  skip,
}, async (t) => {
  const printer = await startFakePrinter({ waitsForPin: true });
  t.after(() => printer.close());
  const { box, send } = await tiedBox(t, printer.uri);
  await send(driverFile("SECUREJOB", 'SET JOBPASSWORD2="4001"'));
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.charged, row?.verified], ["completed", 1_000, false]);
  assert.deepEqual(
    printer.jobs.map(({ state }) => state),
    ["pending-held"],
  );
});

test("a vendor driver's output sent by LPD loses its harmful commands and gets the accounting code if it has none", {
  skip,
}, async (t) => {
  const server = await startLpdServer();
  t.after(() => server.close());
  const { box, send } = await tiedBox(t, `lpd://127.0.0.1:${server.port}/lp?takes=POSTSCRIPT`);
  await send(driverFile("SET TRAY=TRAY2", ...Array.from({ length: 500 }, () => "DEFAULT PAPER=A3")));
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 1_000);
  assert.equal(server.jobs[0]?.document.toString("latin1"), driverFile("SET TRAY=TRAY2"));

  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "copier" },
    body: {
      uri: `lpd://127.0.0.1:${server.port}/lp?takes=POSTSCRIPT`,
      accounting: { make: "ricoh", code: "77" },
    },
  });
  await send(driverFile("SET TRAY=TRAY1"));
  await send(driverFile('SET USERCODE="1001"'));
  await waitForEndedJobs(box, 3);
  const [, coded, own] = server.jobs.map(({ document }) => document.toString("latin1"));
  assert.match(coded ?? "", /TRAY1\n@PJL SET USERCODE="77"\r\n@PJL ENTER/);
  assert.equal(own, driverFile('SET USERCODE="1001"'));
});
