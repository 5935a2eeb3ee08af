// Prints the job of docs/tour.md at a box, and compares the page with what happened. The box runs in the
// test's process, so that the test sees its commands, its records and the functions that it calls.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { Session } from "node:inspector/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { BoxAccounting } from "#accounting.ts";
import { toHashedText } from "#books/hash-chain.ts";
import { startBox } from "#box.ts";
import type { Row } from "#domain/money/ledger.ts";
import { keyword } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import type { Command } from "#state/commands.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import {
  connectToBox,
  furnishBox,
  hallConfig,
  newDirectory,
  printJob,
  removeDirectory,
  type TestBox,
} from "../support/box-process.ts";
import { fetchUser, releaseWithCard, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const page = readFileSync(join(import.meta.dirname, "../../../docs/tour.md"), "utf8");

/** The page's JSON blocks, by the name that follows the language of each. */
const shown: Record<string, unknown> = Object.fromEntries(
  Array.from(page.matchAll(/^```json (\S+)\n(.*?)^```/gms), ([, name, json = ""]) => [
    name,
    JSON.parse(json),
  ]),
);

test("the tour shows the values and names the functions of a job that a box prints", async (t) => {
  const box = await startTourBox(t);
  const { request, ...shownRecords } = shown as { request: Record<string, string> };
  const records = watchCommands(t, box);
  const called = await listCalledFunctions(async () => {
    const { "requesting-user-name": user, "job-name": title = "", "document-format": format } = request;
    const ticket = [keyword("sides", request["sides"] ?? "")];
    await printJob(box.ready.ipp, buildCalibrationPdf(title), user, title, ticket, format);
    await waitForPricedJobs(box, 1);
    await releaseWithCard(box);
    await waitForEndedJobs(box);
  });
  const rows = (await box.rows()) as (Row & { seq: number; hash: string })[];
  const charge = rows.find((row) => row.kind === "charge") ?? assert.fail("no charge");
  const jobRow = rows.find((row) => row.kind === "job") ?? assert.fail("no row of the job");
  const user = await fetchUser(box);
  const happened = JSON.stringify({
    ...records,
    "account-charged": user,
    "charge-row": charge,
    "job-row": jobRow,
  })
    .replaceAll(jobRow.job, "JOB")
    .replaceAll(user.id, "USER")
    .replaceAll(box.ready.box, "BOX");
  assert.deepEqual(keepShownFields(JSON.parse(happened), shownRecords), shownRecords);

  const named = Array.from(page.matchAll(/`(\w+)` in `([\w./-]+)`/g), ([, name, file]) => `/${file} ${name}`);
  assert.ok(named.length >= 15);
  assert.deepEqual(
    named.filter((one) => !called.some((each) => each.endsWith(one))),
    [],
  );

  // The page's link of the chain is from another run, so only its ids, times and hashes may differ.
  const [, previous = "", text = "", result] = page.match(/^previous +(.+)\ntext +(.+)\nhash +(.+)$/m) ?? [];
  const { seq, hash: chargeHash, ...chargeRow } = charge;
  const chargeText = toHashedText(chargeRow, "");
  assert.equal(maskRandomValues(chargeText), maskRandomValues(text));
  assert.equal(linkHash(previous, text), result);
  assert.equal(linkHash(rows.find((row) => row.seq === seq - 1)?.hash ?? "", chargeText), chargeHash);
});

async function startTourBox(t: TestContext): Promise<TestBox> {
  const data = await newDirectory();
  const config = join(data, "quoin.yaml");
  await writeFile(config, `${hallConfig}log:\n  level: error\n`);
  const loopback = { host: "127.0.0.1", port: 0 };
  const printer = await startFakePrinter();
  const started = await startBox({ data, config, http: loopback, ipp: loopback });
  t.after(async () => {
    await started.stop();
    await printer.close();
    await removeDirectory(data);
  });
  const box = connectToBox(data, started.ready);
  await furnishBox(box, printer.uri);
  await box.client.call("POST /api/v1/printers/{printer}/calibration", { params: { printer: "hall" } });
  return box;
}

/** Collects the job's commands and what each of them leaves in the state, under the names of the page's blocks. */
function watchCommands(t: TestContext, box: TestBox): Record<string, unknown> {
  const commands: string[] = [];
  const records: Record<string, unknown> = { commands };
  const { execute } = BoxAccounting.prototype;
  t.mock.method(BoxAccounting.prototype, "execute", async function (this: BoxAccounting, command: Command) {
    if ("job" in command || "reservation" in command) commands.push(command.name);
    const outcome = await execute.call(this, command);
    const [job] = this.query({ name: "jobs" });
    if (command.name === "accept-job") records["job"] = job;
    if (command.name === "describe-document") records["facts"] = job?.document?.facts;
    if (command.name === "reserve" && job?.reservation) {
      const reservation = this.query({ name: "reservation", id: job.reservation });
      Object.assign(records, { reserve: command, reservation, quote: reservation?.quote });
      records["account-reserved"] = await fetchUser(box);
    }
    if (command.name === "settle")
      Object.assign(records, { evidence: command.evidence, settlement: outcome });
    return outcome;
  });
  return records;
}

/** Lists each function that runs during `action`, as the address of its file and its name. */
async function listCalledFunctions(action: () => Promise<void>): Promise<string[]> {
  const session = new Session();
  session.connect();
  try {
    await session.post("Profiler.enable");
    await session.post("Profiler.startPreciseCoverage", { callCount: true });
    await action();
    const { result } = await session.post("Profiler.takePreciseCoverage");
    return result.flatMap(({ url, functions }) =>
      functions.filter(({ ranges }) => ranges[0]?.count).map(({ functionName }) => `${url} ${functionName}`),
    );
  } finally {
    session.disconnect();
  }
}

/** Drops the fields that the page leaves out, so that a new field of a record does not outdate the tour. */
function keepShownFields(actual: unknown, example: unknown): unknown {
  if (!isObject(actual) || !isObject(example)) return actual;
  if (Array.isArray(actual)) return actual.map((item, index) => keepShownFields(item, example[index]));
  return Object.fromEntries(
    Object.keys(example).map((key) => [key, keepShownFields(actual[key], example[key])]),
  );
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

const maskRandomValues = (text: string): string => text.replaceAll(/[\da-f-]{36,}|\d{13}/g, "…");

const linkHash = (previous: string, text: string): string =>
  hash("sha256", Buffer.concat([Buffer.from(previous, "hex"), Buffer.from(text)]));
