// Tests the API for the box's host names and TLS certificates. Also tests the fixed URLs that devices use to
// set up trust in the box's certificate.

import assert from "node:assert/strict";
import { test } from "node:test";
import { makeAuthority } from "#features/network/certificates/authority.ts";
import type { CertificateFacts } from "#features/network/certificates/bundle.ts";
import { coversHost } from "#features/network/certificates/host-names.ts";
import type { CertificateState } from "#features/network/certificates/state.ts";
import { startApi } from "#http/api-listeners.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { webAppOf } from "#test/fakes/api/api-parts.ts";
import { testStart } from "#test/fakes/clock.ts";
import { fixedTls } from "#test/fakes/tls.ts";

const day = 24 * 60 * 60_000;
const name = "print.school.example";
const facts: CertificateFacts = {
  subject: name,
  issuer: "School",
  names: [name],
  from: 0,
  until: testStart + 90 * day,
  fingerprint: "AA:BB",
  end: "given",
};
const buildState = (of: Partial<CertificateState>): CertificateState => ({
  source: "own",
  names: [],
  local: "quoin-ab12.local",
  lost: false,
  ...of,
});

test("a box answers to the cluster's shared host name and uses it in the URLs that it shows", async () => {
  await using it = await startTestApi((box) => {
    Object.assign(box.deps.certificates, {
      isOwnName: (host: string) => coversHost([name], host),
      publicName: name,
    });
    box.status = { https: `https://${name}:8443` };
  });
  assert.equal(
    (await requestApi(it.web, "GET", "/api/v1/status", { headers: { host: `${name}:8080` } })).status,
    200,
  );
  assert.equal(
    (await requestApi(it.web, "GET", "/api/v1/status", { headers: { host: `evil.${name}` } })).json.code,
    "unknown-host",
  );
  await requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body: { uri: "folder:/srv/hall" } });
  await requestApi(it.socket, "PUT", "/api/v1/terminals/hall", { body: { printers: ["hall"] } });
  const { json } = await requestApi(it.web, "POST", "/api/v1/terminals/hall/screens", { body: {} });
  assert.match(json.address, /^https:\/\/print\.school\.example:8443\/kiosk#/);
});

test("HSTS is sent only over HTTPS on the standard port, with an externally issued certificate", async () => {
  const box = fakeBox();
  Object.assign(box.deps.certificates, {
    isOwnName: (host: string) => host === name,
    hasExternalCertificate: (host: string) => host === name,
    externalUntil: Number.MAX_SAFE_INTEGER,
  });
  const { key, chain: cert } = await makeAuthority("x", { clock: systemClock, random: systemRandom });
  await using it = await startTestApi(() => undefined, box);
  const at = { host: "127.0.0.1", port: 0 };
  const api = await startApi(box.deps, webAppOf(box.deps), {
    data: it.data,
    http: at,
    https: { ...at, host: "localhost", tls: fixedTls({ key, cert }) },
    pages: false,
  });
  try {
    const strict = async (url: string, host: string): Promise<unknown> => {
      const { get } = await import(url.startsWith("https") ? "node:https" : "node:http");
      return new Promise((resolve, reject) => {
        get(
          `${url}/healthz`,
          { headers: { host }, rejectUnauthorized: false, agent: false },
          (response: { headers: Record<string, string>; resume(): void }) => {
            response.resume();
            resolve(response.headers["strict-transport-security"]);
          },
        ).on("error", reject);
      });
    };
    const { http, https = "" } = api.addresses;
    assert.equal(await strict(https, name), "max-age=2592000");
    Object.assign(box.deps.certificates, { externalUntil: box.deps.clock.now() + 3_599_000 });
    assert.match(String(await strict(https, name)), /^max-age=35\d\d$/, "it ends with the certificate");
    Object.assign(box.deps.certificates, { externalUntil: 1 });
    assert.equal(await strict(https, name), "max-age=0");
    for (const [url, host] of [
      [https, `${name}:8443`],
      [https, "127.0.0.1"],
      [https, "quoin-ab12.local"],
      [http, name],
    ] as const)
      assert.equal(await strict(url, host), undefined, `${url} ${host}`);
  } finally {
    await api.stop();
  }
});

test("the box warns about an expiring certificate, missing host names and a failed ACME order", async () => {
  const found = async (of: Partial<CertificateState>): Promise<string[]> => {
    await using it = await startTestApi((box) =>
      Object.assign(box.deps.certificates, { state: () => buildState(of) }),
    );
    const { json } = await requestApi(it.web, "GET", "/api/v1/findings", {
      headers: { "accept-language": "fr" },
    });
    for (const { sentence, remedy } of json.findings) assert.doesNotMatch(sentence + remedy, /\{/);
    return json.findings
      .map(({ code }: { code: string }) => code)
      .filter((code: string) => code.startsWith("certificate"));
  };
  const ends = (days: number): CertificateFacts => ({ ...facts, until: testStart + days * day });
  assert.deepEqual(await found({ inForce: ends(20) }), [], "the box's own renews itself");
  assert.deepEqual(await found({ source: "uploaded", inForce: ends(31) }), []);
  assert.deepEqual(await found({ source: "uploaded", inForce: ends(29) }), ["certificate-ends"]);
  assert.deepEqual(await found({ source: "uploaded", inForce: ends(-1) }), ["certificate-ended"]);
  assert.deepEqual(
    await found({ source: "acme", inForce: ends(5) }),
    [],
    "some last six days, and are ordered in time",
  );
  assert.deepEqual(
    await found({ source: "uploaded", inForce: { ...facts, end: "open" }, names: [name, "other.example"] }),
    ["certificate-open", "certificate-names"],
  );
  assert.deepEqual(await found({ lost: true }), ["certificate-lost"]);
  const acme = {
    directory: "https://ca.example/dir",
    email: "a@b.example",
    names: [name],
    root: false,
    failures: 1,
  };
  assert.deepEqual(await found({ acme: { ...acme, problem: { kind: "proof", detail: "refused" } } }), [
    "certificate-order",
  ]);
});

test("an invalid certificate order is refused, naming the wrong field", async () => {
  await using it = await startTestApi();
  const right = {
    directory: "https://ca.example/dir",
    email: "print@school.example",
    names: [name],
    agreed: true,
  };
  const put = (body: object) =>
    requestApi(it.web, "PUT", "/api/v1/certificate/acme", { body: { ...right, ...body } });
  assert.equal((await put({})).status, 200);
  for (const [body, field] of [
    [{ directory: "http://ca.example" }, "acme-directory"],
    [{ email: "nobody" }, "acme-email"],
    [{ names: ["*.school.example"] }, "acme-names"],
    [{ names: ["192.0.2.7"] }, "acme-names"],
    [{ names: ["https://print.school.example"] }, "acme-names"],
    [{ keyId: "kid" }, "acme-hmac"],
    [{ keyId: "kid", hmac: "not base64!" }, "acme-hmac"],
    [{ hmac: "c2VjcmV0LXNlY3JldA" }, "acme-key"],
    [{ root: "nonsense" }, "acme-root"],
    [{ agreed: false }, "agreed"],
    [{ names: [] }, "names"],
  ] as const) {
    const { status, json } = await put(body);
    assert.deepEqual([status, json.with?.field], [400, field], JSON.stringify(body));
  }
  const big = await requestApi(it.web, "PUT", "/api/v1/certificate", {
    body: { files: ["A".repeat(70_000)] },
  });
  assert.equal(big.status, 413);
  assert.equal(
    (await requestApi(it.web, "PUT", "/api/v1/certificate", { body: { files: ["not base64"] } })).status,
    400,
  );
});
