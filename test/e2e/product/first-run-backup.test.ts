// Tests the first run's step on backups in a browser, with a loop device as the stick.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, readdir, readFile, rmdir, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, type TestBox } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { fetchUser, restartBoxProcess, startHall } from "../support/hall.ts";

const stepUrl = "/admin/first-run/backup";

/** Returns the step's state, and the findings about backups. */
async function readTasks({ client }: TestBox): Promise<unknown[]> {
  const { steps } = await client.call("GET /api/v1/first-run/steps", {});
  const { findings } = await client.call("GET /api/v1/findings", {});
  return [
    steps.find(({ step }) => step === "backup")?.state,
    ...findings.map(({ code }) => code).filter((code) => code.startsWith("backup")),
  ];
}

async function plugInStick(t: TestContext): Promise<string> {
  const [work, stick] = [await newDirectory(), await mkdtemp("/mnt/STICK-")];
  const image = join(work, "stick.img");
  await writeFile(image, "");
  await truncate(image, 16 * 2 ** 20);
  execFileSync("mkfs.ext4", ["-q", image]);
  execFileSync("mount", ["-o", "loop", image, stick]);
  t.after(async () => {
    execFileSync("umount", ["--lazy", stick]);
    await Promise.all([rmdir(stick), removeDirectory(work)]);
  });
  return stick;
}

test("one press on a plugged-in stick makes a copy that a new box restores with the downloaded key", {
  skip: needs("chromium-headless-shell", "root"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, stepUrl);
  await page.getByRole("radio", { name: /^Une clé USB/, checked: true }).waitFor();
  assert.deepEqual(await readTasks(box), ["waiting", "backup-none"]);
  await picture("first-run-backup-no-stick");
  const stick = await plugInStick(t);
  await writeFile(join(stick, "holidays.jpg"), "photo");
  const offer = page.getByRole("button", { name: `Sauvegarder sur ${stick.slice("/mnt/".length)}` });
  await offer.waitFor();
  await assertAccessible();
  await picture("first-run-backup");
  const download = page.waitForEvent("download");
  await offer.click();
  await page.getByRole("button", { name: "Continuer" }).waitFor();
  await picture("first-run-backup-made");
  await page.setViewportSize(sizes.phone);
  await picture("first-run-backup-made-phone", true);
  assert.deepEqual(await readTasks(box), ["done"]);

  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  await (await download).saveAs(join(data, "key.txt"));
  const key = await readFile(join(data, "key.txt"), "utf8");
  assert.ok(await page.getByText(key.trim()).isVisible());
  assert.equal(await readFile(join(stick, "holidays.jpg"), "utf8"), "photo");
  const [file = ""] = (await readdir(stick)).filter((name) => name.endsWith(".backup"));
  const restored = await runQuoin(["restore", join(stick, file), "--data", data], { input: key });
  assert.equal(restored.code, 0, restored.stderr);
  assert.equal((await fetchUser(await restartBoxProcess(t, data))).balance, 50_000);
});

test("skipping the step leaves a task, and only the choice of no backups ends it", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openConsole(t, box, { language: "en" }, stepUrl);
  await page.getByRole("button", { name: "Skip this step" }).click();
  await page.getByRole("link", { name: "Choose where backups go" }).click();
  await page.getByRole("radio", { name: /^A shared folder/ }).click();
  await page.getByLabel("Folder for the backups").waitFor();
  await picture("first-run-backup-share");
  await page.setViewportSize(sizes.phone);
  await page.getByRole("radio", { name: /^Nowhere/ }).click();
  await picture("first-run-backup-nowhere-phone", true);
  assert.deepEqual(await readTasks(box), ["waiting", "backup-none"]);
  await page.getByRole("button", { name: "Go on without backups" }).click();
  await page.waitForURL(/\/admin$/);
  assert.deepEqual(await readTasks(box), ["declined"]);
});
