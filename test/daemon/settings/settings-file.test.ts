// Tests the encryption of secrets in the box's own files: the settings, and the choice of certificate.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { CertificateFiles } from "#features/network/certificates/certificate-files.ts";
import { ensureFileKey, fileKeyName } from "#runtime/crypto/file-key.ts";
import { readSettings } from "#settings/layered-settings.ts";
import { undoSettings } from "#settings/settings-file.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-settings-file-"));
after(() => rmSync(root, { recursive: true }));

const plainFile = `version: 1
# our provider
mail:
  server: smtp.school.example
  password: '12345: #é"'
devices:
  cctalkPin: "0042"
  cards:
    - { name: Amélie, number: 25F512BA }
`;

function createBox() {
  const data = mkdtempSync(join(root, "box-"));
  writeFileSync(join(data, "settings.yaml"), plainFile);
  return {
    data,
    open: () => readSettings({ data, flags: {}, judge: () => [] }),
    stored: () => readFileSync(join(data, "settings.yaml"), "utf8"),
  };
}
const by = { by: "odile", at: 0 };

test("plaintext passwords in the settings file are not rewritten on loading, and have the same values once encrypted", async () => {
  const box = createBox();
  const settings = await box.open();
  assert.equal(box.stored(), plainFile);
  await settings.encryptSecrets();
  assert.doesNotMatch(box.stored(), /12345|0042|25F512BA/);
  assert.match(box.stored(), /# our provider/);
  assert.deepEqual((await box.open()).config, settings.config);
  assert.equal(await undoSettings(box.data, settings.startedWith), false, "sealing is no change");
});

test("secrets in rolled-back settings stay encrypted", async () => {
  const box = createBox();
  const settings = await box.open();
  await settings.encryptSecrets();
  assert.equal(await settings.change({ values: { "snmp.community": "hidden" }, ...by }), undefined);
  assert.equal(await undoSettings(box.data, settings.startedWith), true);
  assert.doesNotMatch(box.stored() + readFileSync(join(box.data, "settings.refused.yaml")), /12345|hidden/);
  assert.equal((await box.open()).config.mail.password, '12345: #é"');
});

test("without its key a box starts, and names the secrets that it cannot read", async () => {
  const box = createBox();
  await (await box.open()).encryptSecrets();
  rmSync(join(box.data, fileKeyName));
  const { config, unreadable } = await box.open();
  assert.deepEqual([config.mail.server, config.mail.password], ["smtp.school.example", ""]);
  assert.deepEqual(unreadable.toSorted(), ["devices.cards", "devices.cctalkPin", "mail.password"]);
});

test("an ACME HMAC key that was stored in plaintext gets encrypted", async () => {
  const { data } = createBox();
  const files = new CertificateFiles(data);
  await files.open();
  const settings = {
    directory: "https://ca.school.example",
    email: "",
    names: [],
    keyId: "k",
    hmac: "plain-hmac",
  };
  const chosen = { source: "own", acme: { settings, accountKey: "", failures: 0 } } as const;
  await files.saveChoice(chosen);
  await ensureFileKey(data);
  assert.deepEqual(await files.chosen(), chosen);
  await files.encryptSecrets();
  assert.doesNotMatch(readFileSync(join(data, "secrets/tls/chosen.json"), "utf8"), /plain-hmac/);
  assert.deepEqual(await files.chosen(), chosen);
});
