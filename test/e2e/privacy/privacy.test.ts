// Tests that no card number, code, PIN, password or document title appears in a box's data, log or backup.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { nameValue } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { ignoreMissing } from "#runtime/files.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { integerValue, jobIdOf, sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  addPerson,
  type BoxProcess,
  fetchEndedJobs,
  furnishBox,
  hallConfig,
  newDirectory,
  printJob,
  removeDirectory,
  until,
  waitForPricedJob,
} from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import {
  fetchHeldJobs,
  pressKeys,
  releaseWithCard,
  restartBoxProcess,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

const secrets = { card: "04A1B2C3D4E5F6", code: "90817263", pin: "73910482", password: "correct-horse-4711" };
const title = { printed: "Report-4711", given: "Dismissal-4711", unclaimed: "Complaint-4711" };
const portOf = (uri: string | undefined): number =>
  Number(new URL((uri ?? "").replace(/^ipps?:/, "http:")).port);

/** Lists the files under a directory that contain the text. */
async function findFilesContaining(directory: string, text: string): Promise<string[]> {
  const found: string[] = [];
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    // A running box may rename a temporary file meanwhile.
    const content = entry.isFile() ? await readFile(path).catch(ignoreMissing) : undefined;
    if (content?.includes(text)) found.push(path);
  }
  return found;
}

test("no secret used in a terminal session appears in the data, the log or a backup", async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { box: { args: ["--ipps", "127.0.0.1:0"] } });
  const params = { login: "karim" };
  await addPerson(box, { login: "karim", name: "Karim", card: secrets.card });
  await box.quoin("code", "set", "karim", secrets.code);
  await box.quoin("pin", "set", "karim", secrets.pin);
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params,
    body: { password: secrets.password },
  });
  const safe = { mode: "pull" as const, least: "proven" as const, printers: ["hall"] };
  await box.client.call("PUT /api/v1/queues/{queue}", { params: { queue: "safe" }, body: safe });

  const authorization = `Basic ${Buffer.from(`karim:${secrets.password}`).toString("base64")}`;
  const asking = {
    code: operations.printJob,
    printer: "/ipp/print/safe",
    user: "karim",
    document: buildCalibrationPdf("Essay"),
  };
  const named = (name: string) => ({ operation: [nameValue("job-name", name)] });
  const proven = { secure: true, headers: { authorization } };
  const ipp = portOf(box.ready.ipp);
  const ipps = portOf(box.ready.ipps);
  assert.equal((await sendIpp(ipps, { ...asking, ...proven, ...named(title.printed) })).status, statuses.ok);
  await waitForPricedJob(box);
  await box.quoin("sim", "card", secrets.card, "--terminal", "hall");
  await waitForScreen(box, /PIN/);
  await pressKeys(box, `${secrets.pin.split("").reverse().join("")}#`);
  await pressKeys(box, `${secrets.pin}#`);
  await waitForScreen(box, /to print.*0\.\d\d/);
  await pressKeys(box, "##");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.title, printer.paper.length],
    [title.printed, 3],
    "its owner's history tells what it was",
  );
  await pressKeys(box, "*");
  await pressKeys(box, `${secrets.code}#`);

  const given = jobIdOf(await sendIpp(ipps, { ...asking, ...proven, ...named(title.given) }));
  const unclaimed = jobIdOf(await sendIpp(ipp, { ...asking, ...named(title.unclaimed) }));
  const cancel = (id: number) => ({
    ...asking,
    document: [],
    code: operations.cancelJob,
    operation: [integerValue("job-id", id)],
  });
  assert.equal((await sendIpp(ipps, { ...cancel(given), ...proven })).status, statuses.ok);
  assert.equal((await sendIpp(ipp, cancel(unclaimed))).status, statuses.ok);
  await untilEqual("the ended jobs", async () => (await fetchEndedJobs(box)).length, 3);
  const rows = await fetchEndedJobs(box);
  assert.deepEqual(rows.map((each) => each.title).toSorted(), ["", "", title.printed]);

  const beside = await newDirectory();
  t.after(() => removeDirectory(beside));
  await box.quoin("backup", join(beside, "monday.backup"));
  assert.equal(await box.stop(), 0, box.log());
  for (const [what, secret] of Object.entries(secrets)) {
    assert.deepEqual(
      [...(await findFilesContaining(box.data, secret)), ...(await findFilesContaining(beside, secret))],
      [],
      what,
    );
    assert.ok(!box.log().includes(secret), `${what} in the log`);
  }
  for (const name of Object.values(title)) {
    assert.ok(!box.log().includes(name), `${name} in the log`);
    assert.deepEqual(
      [...(await findFilesContaining(box.data, name)), ...(await findFilesContaining(beside, name))],
      [],
      name,
    );
  }
});

test("job titles are never on disk in plaintext, yet the pages show them after a restart", async (t) => {
  await using server = await startSmtpServer();
  server.refusesRecipients = "451 4.3.0 later";
  const config = `${hallConfig}mail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: print@school.example }\n`;
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--ipps", "127.0.0.1:0"], config } });
  const params = { login: "amelie" };
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params,
    body: { password: secrets.password },
  });
  const action = { do: "mail" as const, to: "office@school.example" };
  await box.client.call("PUT /api/v1/rules", { body: { rules: [{ id: "all", when: {}, action }] } });
  await printJob(box.ready.ipp, buildCalibrationPdf("x"), "amelie", "Thesis-4712");
  await waitForPricedJob(box);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  await until("the mail to wait", async () =>
    (await readdir(join(box.data, "mail"))).length > 0 ? true : undefined,
  );
  await printJob(box.ready.ipp, buildCalibrationPdf("x"), "amelie", "Waiting-4713");
  await waitForPricedJob(box);
  const headers = { authorization: `Basic ${Buffer.from(`amelie:${secrets.password}`).toString("base64")}` };
  const empty = {
    code: operations.printJob,
    printer: "/ipp/print/school",
    user: "amelie",
    document: new Uint8Array(),
  };
  const refused = await sendIpp(portOf(box.ready.ipps), {
    ...empty,
    secure: true,
    headers,
    operation: [nameValue("job-name", "Refused-4714")],
  });
  assert.notEqual(refused.status, statuses.ok);
  const shown = async (from: BoxProcess) => {
    const api = { url: from.ready.http };
    const session = await requestApi(api, "POST", "/api/v1/session", {
      body: { ...params, password: secrets.password },
    });
    const cookie = [session.headers["set-cookie"] ?? []]
      .flat()
      .map((each) => each.split(";")[0])
      .join("; ");
    const { text } = await requestApi(api, "GET", "/api/v1/me/data", { headers: { cookie } });
    const { jobs } = await from.client.call("GET /api/v1/jobs", {
      query: { ended: "true", search: "thesis-47" },
    });
    return [...new Set(text.match(/\w+-471\d/g))].toSorted().concat(jobs.map(({ title }) => title));
  };
  const all = ["Refused-4714", "Thesis-4712", "Waiting-4713", "Thesis-4712"];
  // The owner's message about a refused document is written after the client has had its answer.
  await until("the message", async () => (await shown(box)).includes("Refused-4714") || undefined);
  assert.deepEqual(await shown(box), all);
  assert.equal(await box.stop(), 0, box.log());
  for (const name of all) assert.deepEqual(await findFilesContaining(box.data, name), [], name);

  const next = await restartBoxProcess(t, box.data, { config });
  assert.deepEqual(await shown(next), all);
  server.refusesRecipients = "";
  await next.client.call("POST /api/v1/mail/retry", {});
  assert.match((await server.mail()).text, /3 pages/);
});

test("a cluster's boxes show each other's job titles without storing them in plaintext", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(["hosted", "hosted"]);
  await furnishBox(boxes.at(0), printer.uri);
  await formCluster(boxes, 1);
  await printJob(boxes.at(0).ready.ipp, buildCalibrationPdf("x"), "amelie", "Shared-4716");
  const shown = async () =>
    (await fetchHeldJobs(boxes.at(1))).find(({ title: each }) => each === "Shared-4716");
  await until("the other box to show it", shown);
  for (const { data } of boxes.all) assert.deepEqual(await findFilesContaining(data, "Shared-4716"), []);
});
