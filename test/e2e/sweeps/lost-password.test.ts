// Tests the recovery code with real boxes: at an observer's pages, with its mail, and after a restore.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { ask, must, chosenPassword as password } from "#test/daemon/http/safeguards-fixture.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { openBrowser, openWindow } from "../support/browser/browser.ts";
import { listFilesWith } from "../support/file-search.ts";

test("the code of the first run lets the administrator in at an observer, and the next one after a restore", {
  skip: needs("etcd", "chromium-headless-shell"),
  timeout: 600_000,
}, async (t) => {
  await using smtp = await startSmtpServer();
  const mail = `mail: { server: 127.0.0.1, port: ${smtp.port}, encryption: none, sender: box@school.example }`;
  await using boxes = await startBoxes(["hosted", "hosted"], [mail]);
  const [voter, observer] = [boxes.at(0), boxes.at(1)];
  const { page } = await openWindow(t, await openBrowser(t), { language: "en" });
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const readCode = async () => (await page.getByText(/^(\w{5}-){4}\w{5}$/).textContent()) ?? "";

  await page.goto((await voter.client.call("GET /api/v1/setup/notice", {})).link ?? "");
  await page.getByLabel("Your name").fill("Ada");
  await page.getByLabel("Login").fill("ada");
  await page.getByLabel(/Password, 8/).fill("soon to be forgotten");
  await press("Begin");
  const code = await readCode();
  await page.goto("about:blank");
  await page.context().clearCookies();
  await must({ socketPath: join(voter.data, "quoin.sock") }, "PATCH /users/ada", {
    email: "ada@school.example",
  });
  await formCluster(boxes, 1);
  await assert.rejects(observer.quoin("recovery-code", "make", "ada"));

  await page.goto(`${observer.ready.http}/admin/sign-in`);
  await press("Administrator's password lost?");
  await page.getByLabel("Recovery code").fill(code);
  await page.getByLabel("New password").fill(password);
  await press("Get back in");
  await press("Make a recovery code");
  const next = await readCode();
  await page.goto("about:blank");
  assert.deepEqual((await smtp.mail(({ text }) => text.includes("was recovered"))).to, [
    "ada@school.example",
  ]);
  assert.equal(
    (await ask({ url: voter.ready.http }, "POST /session/recovery", { code, password })).status,
    401,
  );
  for (const { data } of [voter, observer])
    assert.deepEqual(listFilesWith(data, [next, next.replaceAll("-", "")]), []);

  const [backup, data] = [join(voter.data, "site.backup"), await newDirectory()];
  await voter.quoin("backup", backup);
  assert.equal((await runQuoin(["restore", backup, "--data", data])).code, 0);
  const restored = await startBoxProcess({ data });
  t.after(() => restored.stop().then(() => removeDirectory(data)));
  assert.equal(
    (await must({ url: restored.ready.http }, "POST /session/recovery", { code: next, password })).login,
    "ada",
  );
});
