// Tests that pages which are TLS only lock out no administrator, screen, program or other server.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import { bindScreen, password, requestApi } from "./api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "./safeguards-fixture.ts";

const name = "print.school.example";

test("browsers are sent to the encrypted pages while the certificate is valid, and nobody else is", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  const { config, certificates, clock } = it.box.deps;
  const stranger = { url: it.api.addresses.http };
  const open = (path: string, headers = {}) => requestApi(stranger, "GET", path, { headers });
  const findCodes = async () => (await ask(it.web, "GET /findings")).text.match(/pages-[a-z-]+/g);
  it.box.status = { https: "https://127.0.0.1:8443" };
  assert.equal(await findCodes(), null);
  Object.assign(certificates, {
    externalUntil: clock.now() + hourMs,
    hasExternalCertificate: (host: string) => host === name,
    state: () => ({ source: "uploaded", names: [name], lost: false }),
  });
  assert.deepEqual(await findCodes(), ["pages-plain"]);
  assert.deepEqual((await must(boss, "GET /certificate")).unencrypted, ["pages", "programs", "ipp"]);

  Object.assign(config, { listen: { ...config.listen, plainPages: false } });
  assert.equal(await findCodes(), null);
  const { status, headers } = await open("/?a=b", { "x-forwarded-proto": "https" });
  assert.deepEqual([status, headers["location"]], [307, `https://${name}:8443/?a=b`]);
  // A proxy that is not named would be sent to itself for ever.
  const viaProxy = { "x-forwarded-proto": "https", "x-forwarded-host": `${name}:8443` };
  assert.equal((await open("/", viaProxy)).status, 200);
  assert.equal((await ask(boss, "GET /me")).json.code, "tls-required");
  assert.equal((await ask(stranger, "POST /session", { login: "boss", password })).json.code, "tls-required");
  assert.equal((await open("/", { host: "localhost" })).status, 200);
  assert.equal((await open("/healthz")).status, 200);
  Object.assign(certificates, { proof: () => "proof" });
  assert.equal((await open("/.well-known/acme-challenge/token")).text, "proof");
  await must(await bindScreen(it, "hall"), "GET /kiosk");
  assert.deepEqual((await must(it.socket, "GET /certificate")).unencrypted, ["programs", "ipp"]);

  site.skip(hourMs);
  await must(boss, "GET /me");
  assert.deepEqual(await findCodes(), ["pages-still-plain"]);
});
