// Tests on real boxes that a rule stamps what the printer receives, and that the number leads back to the job.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { unpackMakerDrivers } from "#test/setup/maker-drivers.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { furnishBox, hallConfig, printJob, type TestBox, until } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { password, sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { addRule, beginRule, chooseAction } from "../support/browser/rule-drawer.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  releaseWithRetries,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const run = promisify(execFile);
const skip = needs("gs", "pdftotext");

/** Asserts that each page has the same watermark, which matches `expected`, and returns its number. */
function readWatermark(input: Uint8Array | undefined, pageCount: number, expected: RegExp): string {
  const text = execFileSync(toolPath("pdftotext") as string, ["-raw", "-", "-"], { input, encoding: "utf8" });
  const [number = "no number"] = /\w{5}-\w{5}-\w{5}/.exec(text) ?? [];
  const pages = text.split("\f").slice(0, -1);
  assert.deepEqual(
    pages.map((page) => expected.test(page) && page.includes(number)),
    Array(pageCount).fill(true),
    text,
  );
  return number;
}

/** Looks a job up as a new user with these roles. */
async function lookUpAs(box: TestBox, login: string, change: object, number: string) {
  const socket = { socketPath: `${box.data}/quoin.sock` };
  await mustRequest(socket, "POST users", { login });
  await mustRequest(socket, `PATCH users/${login}`, change);
  await mustRequest(socket, `PUT users/${login}/password`, { password });
  const url = box.ready.http;
  const session = await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } });
  return requestApi({ url, headers: { cookie: cookieOf(session) } }, "GET", `/api/v1/jobs/${number}`);
}

test("a watermark shows name, date and a number by which permitted roles trace the job until erasure", {
  skip,
}, async (t) => {
  const { box: first, printer } = await startHallInOwnProcess(t);
  await printJob(first.ready.ipp, buildCalibrationPdf("Exam"), "amelie", "Exam");
  const [unstamped] = await waitForPricedJobs(first, 1);
  await first.quoin("rule", "add", "exams", "--when", "title=Exam", "--then", "watermark=Do not copy");
  await releaseWithCard(first);
  const [row] = await waitForEndedJobs(first);
  assert.deepEqual([row?.charged, row?.review, printer.paper.length], [unstamped?.price, undefined, 3]);
  const number = readWatermark(printer.documents.at(-1), 3, /Do not copy Amélie .*\d{4}, \d\d:\d\d hall/);

  await first.stop();
  const box = await restartBoxProcess(t, first.data);
  const found = { id: row?.job, login: "amelie", title: "Exam", watermark: number };
  assert.partialDeepStrictEqual(
    await box.quoin("job", "show", number.toLowerCase().replaceAll("-", "")),
    found,
  );
  const listed = await box.client.call("GET /api/v1/jobs", { query: { ended: "true", search: number } });
  assert.partialDeepStrictEqual(listed, { total: 1, jobs: [found] });
  const mistyped = number.slice(0, -1) + (number.endsWith("7") ? "8" : "7");
  assert.equal((await lookUpAs(box, "olga", { roles: ["operator"] }, mistyped)).status, 404);
  assert.equal((await lookUpAs(box, "pupil", { roles: [] }, number)).status, 403);
  assert.equal((await lookUpAs(box, "tech", { roles: ["technician"] }, number)).json.title, "•••");
  const limited = { department: "maths", roles: ["operator"], scope: { sites: [], departments: ["maths"] } };
  assert.equal((await lookUpAs(box, "maths", limited, number)).status, 404);

  await box.quoin("adjust", "amelie", "-4.70", "--reason", "left");
  await box.quoin("privacy", "erase", "amelie", "--yes");
  const erased = await until("the ledger's row to lose its login", async () => {
    const job = await box.quoin("job", "show", number);
    return job["login"] === "amelie" ? undefined : job;
  });
  assert.equal(erased["id"], row?.job);
  assert.doesNotMatch(JSON.stringify(erased), /am[eé]lie|Exam/i);
});

if (isSweep) {
  test("an administrator adds a watermark rule in the console, and finds a job by its watermark number", {
    skip: skip || needs("chromium-headless-shell"),
    timeout,
  }, async (t) => {
    const { box, printer } = await startHall(t);
    await printJob(box.ready.ipp, buildCalibrationPdf("Sujet"), "amelie", "Sujet");
    const { page, picture } = await openConsole(t, box, {}, "/admin/rules");
    const takePictures = async (name: string): Promise<void> => {
      for (const size of ["phone", "desk"] as const) {
        await page.setViewportSize(sizes[size]);
        await page
          .getByRole("dialog")
          .getByText(/filigrane/i)
          .last()
          .scrollIntoViewIfNeeded();
        await picture(`watermark-${name}-${size}`);
      }
    };
    const dialog = await beginRule(page);
    await chooseAction(dialog, "Ajouter un filigrane");
    await dialog.getByRole("button", { name: "en pied de page" }).click();
    await dialog.getByLabel("Texte en plus").fill("Ne pas diffuser");
    await dialog.getByLabel("Aussi en travers").check();
    await takePictures("rule");
    await addRule(dialog);
    const { now } = await box.client.call("GET /api/v1/rules", {});
    assert.deepEqual(now.rules[0]?.action, { do: "watermark", message: "Ne pas diffuser", diagonal: true });

    await releaseWithCard(box);
    await waitForEndedJobs(box);
    const number = readWatermark(printer.documents[0], 3, /Ne pas diffuser Amélie/);
    await page.keyboard.press("Control+k");
    await page.keyboard.type("0");
    await page.keyboard.insertText(number.slice(1).toLowerCase());
    await page.getByRole("option", { name: `Impression au filigrane ${number}` }).click();
    await dialog.getByRole("link", { name: "Amélie" }).waitFor();
    await dialog.getByText(number, { exact: true }).waitFor();
    await takePictures("job");
  });

  test("a direct queue holds a job whose watermark has no font, and notifies the owner", {
    skip,
  }, async (t) => {
    const { box, printer } = await startHall(t);
    await box.client.call("PUT /api/v1/queues/{queue}", {
      params: { queue: "school" },
      body: { mode: "tracked", printers: ["hall"] },
    });
    await box.quoin("rule", "add", "all", "--then", "watermark=\u{11f12}");
    await printJob(box.ready.ipp, buildCalibrationPdf("Exam"));
    await until("the failure", async () =>
      (await box.rows()).find((row) => row.kind === "attempt" && row.reason === "watermark-failed"),
    );
    await tapCard(box, "C0FFEE");
    await waitForScreen(box, /can't add one/);
    assert.deepEqual([printer.documents.length, (await fetchHeldJobs(box)).length], [0, 1]);
  });

  test("a job watermarked by the releasing box can be traced at the box that received it", {
    skip: skip || needs("etcd"),
    timeout,
  }, async (t) => {
    await using boxes = await startBoxes(["hosted", "hosted"]);
    const printer = await startFakePrinter();
    t.after(() => printer.close());
    await furnishBox(boxes.at(0), printer.uri);
    await boxes.at(0).quoin("rule", "add", "all", "--then", "watermark-diagonal");
    await formCluster(boxes, 1);
    await printJob(boxes.at(0).ready.ipp, buildCalibrationPdf("Exam"));
    await waitForPricedJobs(boxes.at(1), 1);
    await releaseWithRetries(boxes.at(1));
    const [row] = await waitForEndedJobs(boxes.at(0));
    const number = readWatermark(printer.documents[0], 3, /Amélie/);
    assert.equal((await boxes.at(0).quoin("job", "show", number))["id"], row?.job);
  });

  test("a vendor driver's job gets its watermark, and a raw label job that cannot is held", {
    skip: skip || needsCupsd() || needs("openprinting-ppds", "python3"),
  }, async (t) => {
    const copier = await startPjlPrinter({ pages: 3 });
    t.after(() => copier.close());
    const { box } = await startHall(t, {
      box: { config: `${hallConfig}printers:\n  ports: [${copier.port}]\n` },
    });
    const device = `socket://127.0.0.1:${copier.port}`;
    const server = await startPrintServer([{ name: "labels", device }]);
    t.after(() => server.close());
    const host = ["-h", server.at("socket")];
    const [driver = ""] = await unpackMakerDrivers(
      ["Gestetner/PDF/Gestetner-MP_C3004_PDF.ppd"],
      server.at("tmp"),
    );
    await run("lpadmin", [...host, "-p", "copier", "-E", "-v", device, "-P", driver, "-o", "PageSize=A4"]);
    await readSavedQueues(server);
    const cups = ["--trust", "--cups", server.at("etc"), "--socket", server.at("socket")];
    await box.quoin("print-server", "redirect", "copier", "--mode", "direct", ...cups);
    await box.quoin("print-server", "redirect", "labels", ...cups);
    await box.quoin("rule", "add", "all", "--then", "watermark");
    const send = async (queue: string, document: Uint8Array | string): Promise<void> => {
      await writeFile(server.at("document"), document);
      await run("lp", [...host, "-U", "amelie", "-d", queue, "-o", "Duplex=None", server.at("document")]);
    };
    await send("copier", buildCalibrationPdf("Essay"));
    assert.equal((await waitForEndedJobs(box))[0]?.charged, 3000);
    readWatermark(copier.documents[0], 3, /Amélie .* copier/);
    await send("labels", "^XA\n^FO40,40^FDParcel 17^FS\n^XZ\n");
    const label = await until("the refusal", async () =>
      (await fetchHeldJobs(box)).find(({ problem }) => problem),
    );
    assert.match(label.sentence ?? "", /needs a watermark, and its queue can't add one/);
    assert.equal(copier.documents.length, 1);
  });
}
