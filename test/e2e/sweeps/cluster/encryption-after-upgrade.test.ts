// Tests that the passwords which the second release kept in plain text are encrypted after an upgrade. The release
// itself writes the data directory.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { copyFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { CertificateFiles } from "#features/network/index.ts";
import { readOwnSettings } from "#settings/settings-file.ts";
import { type BoxProcess, newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { addAdministrator } from "#test/e2e/support/browser/console.ts";
import { listFilesWith } from "#test/e2e/support/file-search.ts";
import { restartBoxProcess } from "#test/e2e/support/hall.ts";
import { checkOutRelease, needsHistory } from "#test/released/release-checkout.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const run = promisify(execFile);
const secrets = {
  "mail.password": "plain-secret-mail",
  "mailToPrint.password": "plain-secret-mailbox",
  "snmp.community": "plain-secret-community",
  "snmp.password": "plain-secret-snmp",
  "snmp.encryption": "plain-secret-privacy",
};
const hmac = "plain-secret-acme";

const listPlainFiles = (data: string): string[] => listFilesWith(data, ["plain-secret"]);

/** Saves the secrets as an administrator does. The ACME server hangs up, but its account is kept. */
async function saveSecrets(t: TestContext, box: BoxProcess): Promise<void> {
  const acme = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  t.after(() => void acme.close());
  await once(acme, "listening");
  const directory = `https://127.0.0.1:${(acme.address() as AddressInfo).port}/directory`;
  await box.client.call("PATCH /api/v1/settings", { body: { values: secrets } });
  await box.client.call("PUT /api/v1/certificate/acme", {
    body: {
      directory,
      email: "it@school.test",
      names: ["print.school.test"],
      keyId: "k",
      hmac,
      agreed: true,
    },
  });
}

async function assertHasSecrets({ client }: BoxProcess): Promise<void> {
  const { settings } = await client.call("GET /api/v1/settings", {});
  for (const name of Object.keys(secrets))
    assert.equal(settings.find((each) => each.name === name)?.source, "box", name);
}

test("an upgraded box encrypts all passwords that the second release stored in plain text", {
  skip: needs("tar") || needsHistory(),
  timeout: 480_000,
}, async (t) => {
  await using release = await checkOutRelease(2);
  const data = await newDirectory();
  const backups = await newDirectory();
  const current = { args: ["--https", "127.0.0.1:0"] };
  const former = { ...current, program: release.program };
  let box = await restartBoxProcess(t, data, former);
  t.after(() => Promise.all([data, backups].map(removeDirectory)));
  await addAdministrator(box);
  await saveSecrets(t, box);
  const backup = join(backups, "box.backup");
  await run(process.execPath, [release.program, "backup", backup, "--data", data]);
  await box.stop();
  await run(process.execPath, [release.program, "restore", backup, "--data", data]);
  // The release keeps settings with which it could not start under this name.
  await copyFile(join(data, "settings.yaml"), join(data, "settings.refused.yaml"));
  const plain = [
    "replaced-1/secrets/tls/chosen.json",
    "replaced-1/settings.yaml",
    "secrets/tls/chosen.json",
    "settings.refused.yaml",
    "settings.yaml",
  ];
  assert.deepEqual(listPlainFiles(data), plain);

  box = await restartBoxProcess(t, data, current);
  await untilEqual("the sealing", () => listPlainFiles(data).length, 0, 30_000).catch(() => undefined);
  await box.stop();
  assert.deepEqual(listPlainFiles(data), []);
  for (const folder of [data, join(data, "replaced-1")]) {
    const { text = "" } = await readOwnSettings(folder);
    for (const secret of Object.values(secrets)) assert.ok(text.includes(secret), secret);
    assert.equal((await new CertificateFiles(folder).chosen()).acme?.settings.hmac, hmac);
  }
  await assertHasSecrets(await restartBoxProcess(t, data, current));
});
