// Tests that one setting for the site's certificate authority applies to web servers, mail and directories.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { baseOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHallInOwnProcess } from "../support/hall.ts";

const skip = needs("chromium-headless-shell", "slapd", "openssl");
const file = (name: string, buffer: Buffer) => ({ name, buffer, mimeType: "application/octet-stream" });

test("the site's CA is trusted for webhooks, mail and directories until it is removed", {
  skip,
  timeout,
}, async (t) => {
  const tools = { clock: systemClock, random: systemRandom };
  const authority = await makeAuthority("Lycée", tools);
  const { key, chain } = await issueCertificate(authority, { dns: ["localhost"], ip: ["127.0.0.1"] }, tools);
  const receiver = createServer({ key, cert: chain }, (_, response) => void response.end());
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  t.after(() => receiver.close());
  await using mail = await startSmtpServer({ tls: { key, chain } });
  await using ldap = await startSlapd({ lycee: { people: [{ uid: "zoe", name: "Zoé" }] } });

  const { box } = await startHallInOwnProcess(t);
  const { client } = box;
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(mail.port),
    "mail.sender": "print@school.example",
  };
  await client.call("PATCH /api/v1/settings", { body: { values } });
  const url = `https://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  const hook = await client.call("POST /api/v1/webhooks", { body: { url, topics: ["money"] } });
  const directory = {
    preset: "openldap",
    address: ldap.secure,
    account: readerOf("lycee"),
    base: baseOf("lycee"),
  } as const;
  const working = async (): Promise<readonly boolean[]> => [
    (await client.call("POST /api/v1/webhooks/{hook}/send", { params: { hook: hook.id }, body: {} })).taken,
    await client.call("POST /api/v1/mail/trial", { body: { to: "it@school.example" } }).then(
      () => true,
      () => false,
    ),
    (await client.call("POST /api/v1/sources/trial", { body: { directory, password: readerPassword } }))
      .people.length === 1,
  ];
  assert.deepEqual(await working(), [false, false, false]);

  const { page, picture } = await openConsole(t, box);
  await page.goto(`${box.ready.http.replace(/\/$/, "")}/admin/network`);
  const part = page.locator("#authority");
  const input = part.locator("input[type=file]");
  await input.setInputFiles(file("ca.pem", Buffer.from(`${authority.key}${authority.chain}`)));
  await part.getByText(/sans clé privée/).waitFor();
  await input.setInputFiles([
    file("ca.cer", new X509Certificate(authority.chain).raw),
    file("ldap.pem", Buffer.from(ldap.certificate)),
  ]);
  await part.getByText(/Lycée/).waitFor();
  await part.scrollIntoViewIfNeeded();
  await picture("network-authority");
  assert.deepEqual(await working(), [true, true, true]);

  await part.getByRole("button", { name: "Retirer" }).click();
  await part.getByText(/Lycée/).waitFor({ state: "detached" });
  assert.deepEqual(await working(), [false, false, false]);
});
