// Tests each way of identifying a sender at a real box (password over TLS, personal URL, plain name, none):
// which jobs may print, and who pays.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { AuditRow } from "#domain/money/ledger.ts";
import {
  attribute,
  boolean,
  enumeration,
  groupOf,
  keyword,
  mime,
  nameValue,
  textOf,
  textsOf,
} from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import {
  attributeNames,
  type IppAnswer,
  type IppRequest,
  integerValue,
  jobIdOf,
  sendIpp,
} from "#test/daemon/ipp/ipp-client.ts";
import { pwgFile, urfFile } from "#test/fixtures/raster-bytes.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { fetchEndedJobs, hallConfig, type TestBox, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  pressKeys,
  readScreenText,
  releaseWithCard,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

type Queue = { readonly mode: "direct" | "pull" | "tracked"; readonly least?: "none" | "named" | "proven" };

const addQueue = (box: TestBox, name: string, { mode, least = "named" }: Queue): Promise<unknown> =>
  box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: name },
    body: { mode, least, printers: ["hall"] },
  });

const portOf = (uri: string | undefined): number =>
  Number(new URL((uri ?? "").replace(/^ipps?:/, "http:")).port);
const print = (queue: string, more: Partial<IppRequest> = {}): IppRequest => ({
  code: operations.printJob,
  printer: `/ipp/print/${queue}`,
  user: "amelie",
  document: buildCalibrationPdf("Essay"),
  ...more,
});
const basic = (login: string, password: string): Record<string, string> => ({
  authorization: `Basic ${Buffer.from(`${login}:${password}`).toString("base64")}`,
});

/** Starts a box that also listens on ipps, and gives Amélie a password. */
async function secureHall(t: TestContext) {
  const all = await startHall(t, { box: { config: `${hallConfig}listen: { ipps: "127.0.0.1:0" }\n` } });
  await all.box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password: "correct horse" },
  });
  return { ...all, ipp: portOf(all.box.ready.ipp), ipps: portOf(all.box.ready.ipps) };
}

test("a password authenticates a job for direct printing over TLS, and is not accepted without TLS", async (t) => {
  const { box, printer, ipp, ipps } = await secureHall(t);
  await addQueue(box, "desk", { mode: "direct", least: "proven" });
  const plain = await sendIpp(ipp, print("desk", { headers: basic("amelie", "correct horse") }));
  assert.equal(plain.http, 426);
  const wrong = await sendIpp(ipps, print("desk", { headers: basic("amelie", "guessed it"), secure: true }));
  assert.equal(wrong.http, 401);
  assert.deepEqual([await fetchHeldJobs(box), printer.paper.length], [[], 0]);
  const right = await sendIpp(
    ipps,
    print("desk", { headers: basic("amelie", "correct horse"), secure: true, user: "phone" }),
  );
  assert.equal(right.status, statuses.ok);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.strength, row?.login, row?.named, row?.charged, row?.ended],
    ["proven", "amelie", "phone", 3000, "completed"],
  );
  assert.deepEqual([printer.paper.length, (await fetchUser(box)).balance], [3, 47_000]);
});

test("a personal queue URL authenticates its owner for direct printing until it is revoked", async (t) => {
  const { box, printer } = await startHall(t);
  await addQueue(box, "desk", { mode: "direct" });
  const { uri, token } = await box.client.call("POST /api/v1/users/{login}/queue-tokens", {
    params: { login: "amelie" },
    body: { queue: "desk" },
  });
  assert.match(uri, new RegExp(`/ipp/print/desk/${token}$`));
  const port = portOf(box.ready.ipp);
  assert.equal((await sendIpp(port, print(`desk/${token}`, { user: "unknown-phone" }))).status, statuses.ok);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.strength, row?.login, row?.named, row?.charged],
    ["proven", "amelie", "unknown-phone", 3000],
  );
  assert.equal(printer.paper.length, 3);
  await box.client.call("DELETE /api/v1/queue-tokens/{token}", { params: { token } });
  assert.equal((await sendIpp(port, print(`desk/${token}`))).status, statuses.notFound);
  assert.equal((await fetchUser(box)).balance, 47_000);
});

test("an unauthenticated job on a direct queue is held for a card, despite Release-Job", async (t) => {
  const { box, printer } = await startHallInOwnProcess(t);
  await addQueue(box, "desk", { mode: "direct" });
  const port = portOf(box.ready.ipp);
  const sent = await sendIpp(port, print("desk"));
  const [job] = await waitForPricedJobs(box, 1);
  assert.deepEqual(
    [job?.login, job?.strength, job?.price, job?.reasons],
    ["amelie", "named", 3000, ["job-release-wait"]],
  );
  const id = integerValue("job-id", jobIdOf(sent));
  for (const code of [operations.holdJob, operations.releaseJob])
    await sendIpp(port, { code, printer: "/ipp/print/desk", user: "amelie", operation: [id] });
  await until(
    "both tries to be refused",
    async () => box.log().split('"msg":"held"').length > 2 || undefined,
  );
  assert.deepEqual([printer.paper.length, (await fetchUser(box)).reserved], [0, 0]);
  await releaseWithCard(box);
  await waitForScreen(box, /3 pages printed/);
  assert.deepEqual([printer.paper.length, (await fetchUser(box)).balance], [3, 47_000]);
});

test("an unauthenticated job on a queue that requires authentication cannot be printed until an operator assigns its owner", async (t) => {
  const { box, printer } = await startHall(t);
  await addQueue(box, "safe", { mode: "pull", least: "proven" });
  const sent = await sendIpp(portOf(box.ready.ipp), print("safe"));
  assert.equal(sent.status, statuses.ok, "never lost");
  const number = String(jobIdOf(sent));
  await untilEqual(
    "its pages to be counted",
    async () => {
      const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { unclaimed: "true" } });
      return jobs[0]?.impressions;
    },
    3,
  );
  await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
  assert.match(await readScreenText(box), /Nothing to print/);
  await box.quoin("sim", "key", "*", "--terminal", "hall");
  const forced = await runQuoinInProcess(["job", "release", number, "--printer", "hall", "--data", box.data]);
  assert.deepEqual([forced.code, /This job has no owner/.test(forced.stderr)], [1, true], forced.stderr);
  const unexplained = await runQuoinInProcess(["job", "assign", number, "amelie", "--data", box.data]);
  assert.equal(unexplained.code, 2, "a reason is asked for");
  const assigned = await runQuoinInProcess([
    "job",
    "assign",
    number,
    "amelie",
    "--reason",
    "she showed me the page",
    "--data",
    box.data,
    "--json",
  ]);
  assert.equal(assigned.code, 0, assigned.stderr);
  const audit = (await box.rows()).find(
    (row): row is AuditRow => row.kind === "audit" && row.act === "job assigned",
  );
  assert.ok(audit);
  assert.deepEqual(
    // In a cluster, a job's number is followed by its box.
    [audit.subject.replace(/@\S+/, ""), audit.reason, audit.by.kind],
    [`${number} to amelie`, "she showed me the page", "operator"],
  );
  assert.equal(printer.paper.length, 0);
  await releaseWithCard(box);
  await waitForScreen(box, /3 pages printed/);
  assert.equal((await fetchUser(box)).balance, 47_000);
});

test("a tracking-only queue prints at once, and charges only authenticated senders", async (t) => {
  const { box, printer, ipp, ipps } = await secureHall(t);
  await addQueue(box, "lab", { mode: "tracked" });
  assert.equal((await sendIpp(ipp, print("lab"))).status, statuses.ok);
  const [named] = await waitForEndedJobs(box);
  assert.deepEqual(
    [named?.strength, named?.named, named?.charged, named?.impressions],
    ["named", "amelie", 0, 3],
  );
  assert.deepEqual([named?.login, named?.price, (await fetchUser(box)).balance], ["amelie", 3000, 50_000]);
  assert.equal(
    (await sendIpp(ipps, print("lab", { headers: basic("amelie", "correct horse"), secure: true }))).status,
    statuses.ok,
  );
  const [, proven] = await waitForEndedJobs(box, 2);
  assert.deepEqual(
    [proven?.strength, proven?.charged, (await fetchUser(box)).balance],
    ["proven", 3000, 47_000],
  );
  assert.equal(printer.paper.length, 6);
});

test("another computer sees only that a job exists, and only its sender can cancel it", async (t) => {
  const { box } = await startHall(t);
  const port = portOf(box.ready.ipp);
  const sent = await sendIpp(port, print("school", { operation: [] }));
  await waitForPricedJobs(box, 1);
  const id = integerValue("job-id", jobIdOf(sent));
  const all = keyword("requested-attributes", "all");
  const list = (from: string) =>
    sendIpp(port, {
      code: operations.getJobs,
      printer: "/ipp/print/school",
      operation: [all],
      user: "amelie",
      from,
    });
  const [seen] = (await list("127.0.0.2")).jobs;
  assert.deepEqual(attributeNames(seen), ["job-id", "job-uri", "job-state"]);
  assert.equal(textOf((await list("127.0.0.1")).jobs[0], "job-originating-user-name"), "amelie");
  const cancel = (from: string) =>
    sendIpp(port, {
      code: operations.cancelJob,
      printer: "/ipp/print/school",
      operation: [id],
      user: "amelie",
      from,
    });
  assert.equal((await cancel("127.0.0.2")).status, statuses.notAuthorized);
  assert.equal((await fetchHeldJobs(box)).length, 1);
  assert.equal((await cancel("127.0.0.1")).status, statuses.ok);
  assert.deepEqual(await fetchHeldJobs(box), []);
  const [row] = await until("its row", async () =>
    (await fetchEndedJobs(box)).length > 0 ? fetchEndedJobs(box) : undefined,
  );
  assert.deepEqual([row?.ended, row?.charged], ["canceled", 0]);
});

test("an IPP Identify-Printer request makes the terminal briefly show which queue prints there", async (t) => {
  const { box } = await startHall(t);
  const port = portOf(box.ready.ipp);
  const rest = await readScreenText(box);
  assert.equal(
    (await sendIpp(port, { code: operations.identifyPrinter, printer: "/ipp/print/school" })).status,
    statuses.ok,
  );
  assert.match(await readScreenText(box), /Documents sent to school print here/);
  await untilEqual("the terminal to rest again", () => readScreenText(box), rest);
  await sendIpp(port, { code: operations.identifyPrinter, printer: "/ipp/print/school" });
  await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
  assert.match(await readScreenText(box), /Nothing to print/);
});

test("a PIN-protected job needs both card and PIN, and its cover sheet is free", async (t) => {
  const { box, printer } = await startHall(t);
  const operation = [attribute("job-password", tags.octetString, Buffer.from("2468"))];
  await sendIpp(
    portOf(box.ready.ipp),
    print("school", { operation, job: [keyword("job-sheets", "standard")] }),
  );
  const [job] = await waitForPricedJobs(box, 1);
  assert.deepEqual(job?.reasons, ["job-release-wait", "job-password-wait"]);
  const byCommand = await runQuoinInProcess([
    "job",
    "release",
    String(job?.number),
    "--printer",
    "hall",
    "--data",
    box.data,
  ]);
  assert.match(byCommand.stderr, /has a PIN/);
  await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
  await waitForScreen(box, /1 document to print.*PIN/);
  await pressKeys(box, "1##1357#");
  await waitForScreen(box, /isn't this document's PIN/);
  await pressKeys(box, "2468#");
  await waitForScreen(box, /3 pages.*€0\.30/);
  await pressKeys(box, "#");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.impressions, row?.charged, printer.paper.length, printer.documents.length],
    [3, 3000, 4, 2],
  );
});

/** A two-sided A4 page of grey on white. */
const greyPage = {
  width: 827,
  height: 1169,
  dpi: 100,
  kind: "srgb",
  duplex: "long",
  pixel: (x: number) => (x % 9 ? [255, 255, 255] : [60, 60, 60]),
} as const;
const threePages = [greyPage, greyPage, greyPage];
const pwg = pwgFile(threePages);
/**
 * Client operating systems, each with the user name that it sends, the request that it makes before a job,
 * and its document format. The values come from the systems' documentation; no real system was available to
 * test.
 */
const systems = [
  {
    system: "macOS",
    user: "amelie-brunel",
    validates: true,
    format: "application/pdf",
    document: buildCalibrationPdf("Essay"),
  },
  { system: "iOS", user: "mobile", validates: true, format: "image/urf", document: urfFile(threePages) },
  { system: "Android", user: "anonymous", validates: true, format: "image/pwg-raster", document: pwg },
  {
    system: "Windows",
    user: "LAPTOP-7\\Propriétaire",
    validates: false,
    format: "image/pwg-raster",
    document: pwg,
  },
  {
    system: "ChromeOS",
    user: "chronos",
    validates: false,
    format: "application/pdf",
    document: buildCalibrationPdf("Essay"),
  },
] as const;

test("a three-page duplex job sent to a personal print URL from any operating system counts as two sheets for the URL's owner", async (t) => {
  const { box } = await startHall(t);
  const params = { login: "amelie" };
  const { token } = await box.client.call("POST /api/v1/users/{login}/queue-tokens", {
    params,
    body: { queue: "school" },
  });
  const port = portOf(box.ready.ipp);
  const job = [
    keyword("media", "iso_a4_210x297mm"),
    keyword("sides", "two-sided-long-edge"),
    enumeration("print-quality", 4),
  ];
  for (const { system, user, validates, format, document } of systems) {
    const request = async (code: number, more: Partial<IppRequest> = {}): Promise<IppAnswer> => {
      const response = await sendIpp(port, { code, printer: `/ipp/print/school/${token}`, user, ...more });
      assert.equal(response.status, statuses.ok, `${system}: ${code.toString(16)}`);
      return response;
    };
    const operation = [nameValue("job-name", system)];
    const described = (
      await request(operations.getPrinterAttributes, { operation: [keyword("requested-attributes", "all")] })
    ).message;
    assert.ok(
      textsOf(groupOf(described, tags.printer), "document-format-supported").includes(format),
      system,
    );
    if (validates)
      await request(operations.validateJob, {
        operation: [...operation, mime("document-format", format)],
        job,
      });
    const id = integerValue("job-id", jobIdOf(await request(operations.createJob, { operation, job })));
    await request(operations.sendDocument, {
      operation: [id, mime("document-format", format), boolean("last-document", true)],
      document,
    });
    await request(operations.getJobAttributes, { operation: [id] });
  }
  const jobs = await waitForPricedJobs(box, systems.length);
  assert.deepEqual(
    jobs.map(({ title, login, strength, impressions, sheets }) => [
      title,
      login,
      strength,
      impressions,
      sheets,
    ]),
    systems.map(({ system }) => [system, "amelie", "proven", 3, 2]),
  );
});

test("jobs whose sender's name has a domain prefix, a mail suffix or capitals all belong to the same user", async (t) => {
  const { box, printer, ipp, ipps } = await secureHall(t);
  await addQueue(box, "desk", { mode: "pull" });
  for (const user of ["SCHOOL\\amelie", "Amelie@school.example"])
    assert.equal((await sendIpp(ipp, print("Desk", { user }))).status, statuses.ok);
  const signed = print("desk", { headers: basic("SCHOOL\\Amelie", "correct horse"), secure: true });
  assert.equal((await sendIpp(ipps, signed)).status, statuses.ok);
  const jobs = await waitForPricedJobs(box, 3);
  assert.deepEqual(
    jobs.map(({ login, queue, strength }) => [login, queue, strength]),
    [
      ["amelie", "desk", "named"],
      ["amelie", "desk", "named"],
      ["amelie", "desk", "proven"],
    ],
  );
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: jobs[0]?.id ?? assert.fail() },
    once: "to-the-hall",
    body: { printer: "hall" },
  });
  const [ended] = await waitForEndedJobs(box);
  assert.deepEqual([ended?.ended, printer.documents.length], ["completed", 1]);
});
