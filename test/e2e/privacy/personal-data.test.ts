// Tests that document titles disappear after their retention period, and that a user's personal data
// disappears once the user is erased. Searches the box's data directory for them.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { nameValue } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, until, waitForPricedJob } from "../support/box-process.ts";
import {
  fetchUser,
  pressKeys,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const day = 24 * 60 * 60;
const title = "Sanction-4711";

async function findFilesContaining(directory: string, text: string): Promise<string[]> {
  const found: string[] = [];
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    // A file may be replaced or deleted while this loop runs.
    const bytes = entry.isFile() ? await readFile(path).catch(() => undefined) : undefined;
    if (bytes?.includes(text)) found.push(path.slice(directory.length + 1));
  }
  return found;
}

/** Waits until no file contains the text; on a timeout, names the files that do. */
async function waitUntilErased(directory: string, text: string): Promise<void> {
  let left: readonly string[] = [];
  const found = async (): Promise<true | undefined> =>
    (left = await findFilesContaining(directory, text)).length === 0 || undefined;
  await until(`${text} to be gone`, found).catch((error: unknown) =>
    assert.deepEqual(left, [], String(error)),
  );
}

test("expired titles and erased people disappear from every file, while totals stay", {
  skip: needs("faketime"),
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  await box.quoin("privacy", "keep", "titles", "30");
  const port = Number(new URL(box.ready.ipp.replace(/^ipp:/, "http:")).port);
  const request = {
    code: operations.printJob,
    printer: "/ipp/print/school",
    user: "amelie",
    document: buildCalibrationPdf("Letter"),
  };
  assert.equal(
    (await sendIpp(port, { ...request, operation: [nameValue("job-name", title)] })).status,
    statuses.ok,
  );
  await waitForPricedJob(box);
  await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
  await waitForScreen(box, /to print/);
  await pressKeys(box, "##");
  const [row] = await waitForEndedJobs(box);
  assert.equal(row?.title, title);
  await pressKeys(box, "*");
  assert.deepEqual(await findFilesContaining(box.data, title), [], "titles are sealed");

  await clock.forward(box, 31 * day);
  await waitUntilErased(box.data, title);
  const later = await until("the row to be without its title", async () =>
    (await waitForEndedJobs(box)).find((each) => each.title === ""),
  );
  assert.deepEqual([later.charged, later.impressions], [row?.charged, row?.impressions]);

  const beside = await newDirectory();
  t.after(() => removeDirectory(beside));
  const file = join(beside, "amelie.html");
  await box.quoin("privacy", "export", "amelie", file);
  const exported = await readFile(file, "utf8");
  assert.match(exported, /Amélie/);
  assert.match(exported, /<script type="application\/json"/);

  const params = { login: "amelie" };
  const email = "amelie.martin@school.example";
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { email } });
  const backups = await newDirectory();
  t.after(() => removeDirectory(backups));
  await box.quoin("backup", join(backups, "before"));
  await assert.rejects(
    box.client.call("DELETE /api/v1/users/{login}/data", { params }),
    /Pay back the remaining €4\.\d\d first/,
  );
  const { balance } = await fetchUser(box);
  const paidOut = { amount: money(-balance), reason: "paid out" };
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params,
    once: "paid-out-to-her",
    body: paidOut,
  });
  await box.quoin("privacy", "erase", "amelie", "--yes");
  // Skip three days ahead, because the records that detect repeated requests are kept for a day and may still
  // name the user.
  await clock.forward(box, 3 * day);
  for (const word of ["amelie", "Amélie", email, "C0FFEE"]) await waitUntilErased(box.data, word);
  await box.quoin("backup", join(backups, "after"));
  const verified = await box.quoin("ledger", "verify");
  assert.equal(verified["ok"], true);
  const [last] = await waitForEndedJobs(box);
  assert.deepEqual([last?.login, last?.charged, last?.impressions], ["", row?.charged, row?.impressions]);
  await clock.forward(box, 91 * day);
  const left = async (): Promise<true | undefined> =>
    !(await readdir(backups)).includes("before") || undefined;
  await until("the backup that held her to be deleted", left);
  assert.ok((await readdir(backups)).includes("after"));
  assert.equal(await box.stop(), 0, box.log());
});
