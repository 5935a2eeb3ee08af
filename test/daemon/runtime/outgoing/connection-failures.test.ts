// Tests that the HTTP client signs in at a proxy, and says who refused a connection.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { classifyConnectionError, parseConnectionFailure } from "#domain/boxes/connection-failure.ts";
import { type HttpClient, sendForData } from "#runtime/outgoing/http-client.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { startWebFilter } from "#test/fakes/web-filter.ts";

const unknownName = () => Promise.reject(Object.assign(new Error("not found"), { code: "ENOTFOUND" }));
const account = { proxyUser: "SCHOOL\\quoin", proxyPassword: "p@ss: /%41#é" };

const clientOf = (proxy: string | undefined, more = {}, clock = new ManualClock(0)): HttpClient =>
  testHttpClient({ clock, resolve: unknownName, settings: () => ({ proxy, withoutProxy: [], ...more }) });

const outcomeOf = (http: HttpClient, authority?: string, address = "https://api.example/") =>
  sendForData(http, address, { method: "GET", authority }).then(
    ({ status }) => status,
    ({ message }: Error) => parseConnectionFailure(message)?.problem ?? message,
  );

test("each refusal of a proxy has its own name", async () => {
  using filter = await startWebFilter(["api.example"]);
  const demand = (...methods: string[]): string => ["407 Who", ...methods].join("\r\nProxy-Authenticate: ");
  for (const [gate, problem] of [
    ["403 Forbidden", "proxy-forbids"],
    ["302 Found", "proxy-forbids"],
    ["503 Unavailable", "proxy-no-route"],
    ["405 Not Allowed", "proxy-garbled"],
    ["no status", "proxy-garbled"],
    [demand("Negotiate", "NTLM"), "proxy-method"],
    [demand('Digest realm="a, Basic b", qop=auth'), "proxy-method"],
    [demand("NTLM", 'basic realm="school"'), "proxy-sign-in"],
  ] as const) {
    filter.gate = gate;
    assert.equal(await outcomeOf(clientOf(filter.at)), problem, gate);
  }
  assert.equal(await outcomeOf(clientOf(filter.at, account)), "proxy-password");
  assert.equal(await outcomeOf(clientOf(filter.at), undefined, "http://api.example/"), "proxy-sign-in");
  const closed = `127.0.0.1:${await freePort()}`;
  assert.equal(await outcomeOf(clientOf(closed)), "proxy-silent");
  assert.equal(await outcomeOf(clientOf(undefined), undefined, `https://${closed}/`), "refused");
  assert.equal(await outcomeOf(clientOf(undefined)), "name-unknown");
});

test("the proxy gets its password as it was typed, and the server never does", async () => {
  using filter = await startWebFilter(["api.example"]);
  const http = clientOf(`http://${filter.at}/`, account);
  assert.equal(await outcomeOf(http, filter.certificates.root), 200);
  assert.equal(await outcomeOf(http, undefined, "http://api.example/a?b"), 200);
  const header = `Basic ${Buffer.from("SCHOOL\\quoin:p@ss: /%41#é").toString("base64")}`;
  assert.deepEqual(
    [...filter.asked, ...filter.tunnelled].map(({ url, headers }) => [url, headers["proxy-authorization"]]),
    [
      ["api.example:443", header],
      ["http://api.example/a?b", header],
      ["/", undefined],
    ],
  );
});

test("a root, an intermediate and a server's own certificate are trusted, but their namesakes are not", async () => {
  using filter = await startWebFilter(["api.example"]);
  using other = await startWebFilter(["api.example"]);
  const http = clientOf(filter.at);
  for (const kind of ["root", "intermediate", "leaf"] as const) {
    assert.equal(await outcomeOf(http, filter.certificates[kind]), 200, kind);
    assert.equal(await outcomeOf(http, other.certificates[kind]), "proxy-authority", kind);
  }
  assert.equal(await outcomeOf(http, filter.certificates.leaf, "https://other.example/"), "certificate-name");
});

test("a filter's page is told apart from the server's own answers", async () => {
  using filter = await startWebFilter(["api.example"]);
  const html = { "content-type": "text/html" };
  for (const [page, outcome] of [
    [[200, "<!DOCTYPE html>Blocked"], "block-page"],
    [[403, "Blocked", html], "block-page"],
    [[302, "", { location: "http://filter.example/blocked" }], "block-page"],
    [[403, "<html>", { "x-squid-error": "ERR_ACCESS_DENIED 0" }], "proxy-forbids"],
    [[403, '{"error":"no"}'], 403],
    [[503, "<html>Maintenance", html], 503],
    [[200, "\n<cas:serviceResponse/>", html], 200],
  ] as const) {
    filter.page = page;
    assert.equal(await outcomeOf(clientOf(filter.at), filter.certificates.root), outcome, page[1]);
  }
});

test("a timeout names the proxy that never granted the tunnel, and closes the connection", async () => {
  await using proxy = createServer().listen(0, "127.0.0.1");
  await once(proxy, "listening");
  const clock = new ManualClock(0);
  const outcome = outcomeOf(clientOf(`127.0.0.1:${(proxy.address() as AddressInfo).port}`, {}, clock));
  const [socket] = await once(proxy, "connection");
  await once(socket, "data");
  const closed = once(socket, "close");
  clock.advance(10_000);
  assert.equal(await outcome, "proxy-no-route");
  await closed;
});

test("errors that a library has wrapped or recoded are classified, and others are left alone", () => {
  const problemOf = (error: unknown) => classifyConnectionError(error)?.problem;
  assert.equal(problemOf(new Error("failed", { cause: { code: "EAI_AGAIN" } })), "dns-silent");
  assert.equal(problemOf({ code: "ESOCKET", message: "certificate has expired" }), "certificate-expired");
  assert.equal(problemOf({ code: "EDNS", message: "getaddrinfo ENOTFOUND mail.example" }), "name-unknown");
  assert.equal(problemOf({ code: "EAUTH", message: "535 certificate has expired" }), undefined);
});
