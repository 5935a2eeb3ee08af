// Tests the web server behind a reverse proxy: whose address and scheme count, and what `quoin doctor` notices.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unknownAddress } from "#domain/access/network-address.ts";
import { checkLinks, checkReverseProxies } from "#features/diagnosis/findings/machine.ts";
import { isOnSite } from "#http/on-site.ts";
import { password, requestApi, signInBrowser, startTestApi } from "./api-fixture.ts";

test("forwarding headers are trusted only from a configured proxy, and `quoin doctor` reports misconfiguration", async () => {
  await using served = await startTestApi();
  const { deps } = served.box;
  await signInBrowser(served, "ann");
  const url = served.api.addresses.http;
  const findings = (): string[] => [...checkReverseProxies(deps)].map(({ code }) => code);
  /** Signs in, and returns the address that the session records and whether its cookie is for TLS only. */
  const signInWith = async (headers: Record<string, string>): Promise<readonly [unknown, boolean]> => {
    const user = deps.accounting.query({ name: "user-by-login", login: "ann" });
    assert.ok(user);
    const sessions = () => deps.accounting.query({ name: "sessions", user: user.id });
    const before = sessions().map(({ id }) => id);
    const body = { login: "ann", password };
    const answer = await requestApi({ url }, "POST", "/api/v1/session", { body, headers });
    const isSecure = /^__Host-.*; Secure/.test(String(answer.headers["set-cookie"]));
    return [sessions().find(({ id }) => !before.includes(id))?.address, isSecure];
  };
  const forwarded = { "x-forwarded-for": "10.0.0.7, 203.0.113.5", "x-forwarded-proto": "https" };
  assert.deepEqual(findings(), []);
  assert.deepEqual(await signInWith(forwarded), ["127.0.0.1", false]);
  assert.deepEqual(findings(), ["proxy-unnamed"]);

  Object.assign(deps.config, { network: { ...deps.config.network, reverseProxies: ["127.0.0.1"] } });
  await requestApi({ url }, "GET", "/healthz");
  assert.deepEqual(findings(), []);
  assert.deepEqual(await signInWith({}), [unknownAddress, false]);
  assert.equal(isOnSite(unknownAddress), false);
  assert.deepEqual(findings(), ["proxy-silent"]);

  const origin = url.replace("http:", "https:");
  assert.deepEqual(await signInWith({ ...forwarded, origin }), ["203.0.113.5", true]);
  assert.deepEqual(findings(), []);
});

test("links that miss the proxy's address are a finding, until the place has a public address", async () => {
  await using served = await startTestApi();
  const { deps } = served.box;
  Object.assign(deps.config, { network: { ...deps.config.network, reverseProxies: ["127.0.0.1"] } });
  const findings = (): string[] => [...checkLinks(deps)].map(({ code }) => code);
  assert.deepEqual(findings(), []);
  const headers = { host: "print.lan", "x-forwarded-for": "10.0.0.7", "x-forwarded-proto": "https" };
  await requestApi(served.web, "GET", "/api/v1/establishment", { headers });
  assert.deepEqual(findings(), ["proxy-links"]);
  await requestApi(served.web, "PUT", "/api/v1/establishment", { body: { publicAddress: "print.lan" } });
  assert.deepEqual(findings(), []);
});
