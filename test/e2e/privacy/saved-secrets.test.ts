// Tests that a saved password or key is never sent to a server that it was not typed for, and that none lies
// on the disk in plain text. All addresses are on loopback.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { shareHall } from "../support/hall.ts";

const hall = shareHall();

async function send(method: string, path: string, body?: object) {
  const { box } = await hall();
  return requestApi({ socketPath: join(box.data, "quoin.sock") }, method, `/api/v1/${path}`, { body });
}

async function assertSaved(method: string, path: string, body: object) {
  const response = await send(method, path, body);
  assert.equal(response.status, 200, response.text);
  return response.json;
}

async function assertAsksAgain(method: string, path: string, body: object): Promise<void> {
  const response = await send(method, path, body);
  assert.equal(response.status, 400, response.text);
  assert.match(response.text, /not sent to another server|ni à un autre serveur/);
}

test("a saved directory password is not reused for another server or encryption mode, even in a test", async () => {
  const directory = { address: "ldap://127.0.0.1", base: "dc=example", preset: "openldap", account: "cn=r" };
  const path = "sources/school";
  await assertSaved("PUT", path, { directory, password: "plain-directory", paused: true });
  for (const change of [
    { address: "ldap://127.0.0.2" },
    { address: "ldap://127.0.0.1:9" },
    { startTls: false },
  ]) {
    await assertAsksAgain("PUT", path, { directory: { ...directory, ...change } });
    await assertAsksAgain("POST", "sources/trial", {
      source: "school",
      directory: { ...directory, ...change },
    });
  }
  const encrypted = { ...directory, address: "ldaps://127.0.0.1", base: "dc=other" };
  assert.equal((await assertSaved("PUT", path, { directory: encrypted })).password, true);
  await assertSaved("PUT", path, { list: { file: "pupils.csv" } });
  const elsewhere = { ...directory, address: "ldap://127.0.0.2" };
  assert.equal((await assertSaved("PUT", path, { directory: elsewhere })).password, false);
});

test("a saved single sign-on secret is not reused for another issuer, even after a change of protocol", async () => {
  const path = "sign-in-services/school";
  await assertSaved("PUT", path, {
    kind: "oidc",
    address: "https://127.0.0.1:9/a",
    client: "q",
    secret: "plain-oidc",
  });
  await assertAsksAgain("PUT", path, { address: "https://127.0.0.1:9/b" });
  assert.equal((await assertSaved("PUT", path, { title: "School" })).secret, true);
  await assertSaved("PUT", path, { kind: "cas", address: "https://127.0.0.2:9/b" });
  assert.equal((await assertSaved("PUT", path, { kind: "oidc" })).secret, false);
});

test("changing a payment provider's URL requires entering its API key again, but not its webhook secret", async () => {
  const path = "payment-contracts/cards";
  const key = "sk_test_plainstripe00000000";
  const fields = { key, endpoint: "whsec_plainsigning", address: "https://127.0.0.1:9" };
  await assertSaved("PUT", path, { provider: "stripe", fields });
  await assertAsksAgain("PUT", path, { fields: { address: "https://127.0.0.2:9" } });
  await assertAsksAgain("PUT", path, { fields: { address: "http://127.0.0.1:9" } });
  await assertSaved("PUT", path, { fields: { key, address: "https://127.0.0.2:9" } });
});

test("a saved mail password is not reused for another server, and is deleted with its server", async () => {
  for (const section of ["mail", "mail.second", "mail.third", "mailToPrint"]) {
    const change = (values: Record<string, string | null>) => ({
      values: Object.fromEntries(Object.entries(values).map(([name, text]) => [`${section}.${name}`, text])),
    });
    await assertSaved("PATCH", "settings", change({ server: "127.0.0.1", password: `plain-${section}` }));
    for (const values of [{ server: "127.0.0.2" }, { port: "9" }, { encryption: "none" }])
      await assertAsksAgain("PATCH", "settings", change(values));
    await assertSaved("PATCH", "settings", change({ encryption: "tls", user: "other" }));
    await assertSaved("PATCH", "settings", change({ server: null }));
    const { settings } = await assertSaved("PATCH", "settings", change({ server: "127.0.0.2" }));
    const password = settings.find(({ name }: { name: string }) => name === `${section}.password`);
    assert.equal(password.source, "default");
    await assertSaved("PATCH", "settings", change({ password: `plain-${section}` }));
  }
});

test("changing the mail server, mailbox or provider requires entering the saved OAuth secret again", async () => {
  const setup = { provider: "google", sender: "print@school.example" };
  const secret = "plain-mail-key";
  const assertRefused = async (method: "PUT" | "POST", path: string, body: object): Promise<void> =>
    assert.match(JSON.stringify(await send(method, path, body)), /enter it again|pour une autre boîte/);
  const saveSettings = async (values: object): Promise<Record<string, { value: string; source: string }>> => {
    const { settings } = await assertSaved("PATCH", "settings", { values });
    return Object.fromEntries(settings.map((setting: { name: string }) => [setting.name, setting]));
  };
  await assertSaved("PUT", "mail/oauth", { ...setup, secret });
  const saved = await saveSettings({ "mail.port": "465", "mail.encryption": "tls" });
  assert.deepEqual(
    [saved["mail.server"]?.value, saved["mail.password"]?.source],
    ["smtp.gmail.com", "default"],
  );
  await assertSaved("PUT", "mail/oauth", setup);
  for (const changed of [
    { sender: "head@school.example" },
    { mailbox: setup.sender },
    { provider: "microsoft", tenant: "school.example", clientId: "1" },
  ]) {
    await assertRefused("PUT", "mail/oauth", { ...setup, ...changed });
    await assertRefused("POST", "mail/oauth/trial", { ...setup, ...changed });
  }
  for (const values of [
    { "mail.server": "127.0.0.2" },
    { "mail.port": "9" },
    { "mail.user": "head@school.example" },
    { "mail.oauth.provider": "microsoft" },
    { "mail.second.signIn": "oauth" },
  ])
    await assertAsksAgain("PATCH", "settings", { values });
  const plain = { values: { "mail.encryption": "none", "mail.oauth.secret": secret } };
  assert.match(JSON.stringify(await send("PATCH", "settings", plain)), /OAuth (needs|demande)/);
  assert.equal((await saveSettings({ "mail.server": null }))["mail.oauth.secret"]?.source, "default");
});

test("a printer's saved passwords are not reused for another host", async () => {
  const uri = (await hall()).printer.uri;
  const moved = { uri: uri.replace("127.0.0.1", "127.0.0.2") };
  const snmp = { user: "reader", password: "plain-snmp-user" };
  const accounting = { make: "other", code: "plain-code" };
  await assertSaved("PUT", "printers/office", { uri, snmp, accounting });
  await assertAsksAgain("PUT", "printers/office", { ...moved, accounting });
  await assertAsksAgain("PUT", "printers/office", { ...moved, snmp });
  await assertAsksAgain("PUT", "printers/office", { ...moved, snmp, accounting: { make: "other" } });
  await assertAsksAgain("PUT", "printers/office", { uri: uri.replace(/:\d+/, ":631") });
  await assertSaved("PUT", "printers/office", { uri: `${uri}/other` });
  await assertSaved("PUT", "printers/office", { uri: uri.replace("ipp:", "ipps:") });
  await assertAsksAgain("PUT", "printers/office", { uri });
  await assertSaved("PUT", "printers/office", { ...moved, snmp, accounting });
});

test("a saved file server password is not reused for another server, and is deleted with the folder", async () => {
  await assertSaved("PUT", "scanning", { folder: { path: "//127.0.0.1/scans", password: "plain-share" } });
  const elsewhere = { folder: { path: "//127.0.0.2/scans" } };
  await assertAsksAgain("PUT", "scanning", elsewhere);
  await assertSaved("PUT", "scanning", { folder: { path: "" } });
  assert.equal((await send("GET", "scanning")).json.folder, undefined);
  await assertSaved("PUT", "scanning", elsewhere);
});

test("a webhook's password reaches its receiver, and is not shown", async (t) => {
  const logins: (string | undefined)[] = [];
  const receiver = createServer((request, response) => {
    logins.push(request.headers.authorization);
    response.end();
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
  t.after(() => receiver.close().closeAllConnections());
  const url = `http://box:plain-webhook@127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  const { id } = await assertSaved("POST", "webhooks", { url, topics: ["money"] });
  await assertSaved("POST", `webhooks/${id}/send`, {});
  assert.deepEqual(logins, [`Basic ${btoa("box:plain-webhook")}`]);
  assert.doesNotMatch((await send("GET", "webhooks")).text, /plain-webhook/);
});

test("a password in a setting's URL is never shown or reused for another URL", async () => {
  const save = (server: string) => ({ values: { "updates.server": server } });
  await assertSaved("PATCH", "settings", save("https://box:un@seen@127.0.0.1:9/quoin.update"));
  const shown = (await send("GET", "settings")).text;
  assert.doesNotMatch(shown, /seen@/);
  assert.match(shown, /https:\/\/•••@127\.0\.0\.1:9\/quoin\.update/);
  await assertSaved("PATCH", "settings", save("https://•••@127.0.0.1:9/quoin.update"));
  await assertAsksAgain("PATCH", "settings", save("https://•••@127.0.0.2:9/quoin.update"));
});

test("no file of the box holds a saved secret in plain text", async () => {
  const values = {
    "snmp.community": "plain-community",
    "updates.server": "https://box:plain-updates@127.0.0.1:9/quoin.update",
  };
  await assertSaved("PATCH", "settings", { values });
  await assertSaved("PUT", "scanning", { folder: { path: "//127.0.0.1/scans", password: "plain-share" } });
  const { box } = await hall();
  const files = readdirSync(box.data, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  assert.ok(files.some(({ name }) => name === "settings.yaml"));
  const found = files.flatMap(({ parentPath, name }) => {
    const secret = /plain-[a-z]{4,}|plainstripe|plainsigning/.exec(
      readFileSync(join(parentPath, name), "latin1"),
    );
    return secret ? [`${name}: ${secret[0]}`] : [];
  });
  assert.deepEqual(found, []);
});
