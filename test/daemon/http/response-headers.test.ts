// Tests what every HTTP response tells a browser, and requests that could be read in two ways.
import assert from "node:assert/strict";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { attachmentHeader } from "#http/response-headers.ts";
import { requestApi, startFurnishedApi } from "./api-fixture.ts";

test("all HTTP responses forbid framing, sniffing, caching and cross-site reads", async () => {
  await using it = await startFurnishedApi();
  const stranger = { url: it.api.addresses.http };
  const preflight = { origin: "https://other.example", "access-control-request-method": "POST" };
  const answers = [
    await requestApi(it.web, "GET", "/api/v1/users/ann"),
    await requestApi(it.web, "GET", "/metrics"),
    await requestApi(stranger, "GET", "/"),
    await requestApi(stranger, "GET", "/api/v1/users"),
    await requestApi(stranger, "GET", "/.git/config"),
    await requestApi(stranger, "GET", "/%zz"),
    await requestApi(stranger, "TRACE", "/"),
    await requestApi(stranger, "OPTIONS", "/api/v1/users", { headers: preflight }),
  ];
  assert.deepEqual(
    answers.map(({ status }) => status),
    [200, 200, 200, 401, 404, 400, 404, 403],
  );
  for (const { headers } of answers) {
    for (const directive of ["default-src", "frame-ancestors", "base-uri"])
      assert.ok(headers["content-security-policy"]?.includes(`${directive} 'none'`), directive);
    assert.match(String(headers["content-type"]), /; charset=utf-8$/);
    assert.equal(headers["x-content-type-options"], "nosniff");
    assert.equal(headers["referrer-policy"], "no-referrer");
    assert.equal(headers["cache-control"], "no-store");
    assert.equal(headers["access-control-allow-origin"], undefined);
  }
});

test("a download's file name cannot inject headers, and keeps non-Latin letters", () => {
  assert.equal(attachmentHeader("report 1.csv"), 'attachment; filename="report 1.csv"');
  for (const name of ["Cœur-مدرسة.pdf", 'a"; b\r\nSet-Cookie: c', "../a\\b"]) {
    const [, encoded = ""] =
      /^attachment; filename="[^"\\/\r\n\u0080-\uffff]+"; filename\*=UTF-8''([%\da-f]+)$/.exec(
        attachmentHeader(name),
      ) ?? [];
    assert.equal(decodeURIComponent(encoded), name);
  }
});

test("an HTTP request with two lengths is refused, and data after it is not processed", async () => {
  await using it = await startFurnishedApi();
  const { hostname, port } = new URL(it.api.addresses.http);
  const socket = connect(Number(port), hostname);
  const head =
    "POST /api/v1/session HTTP/1.1\r\nHost: box\r\nContent-Length: 5\r\nTransfer-Encoding: chunked";
  socket.write(`${head}\r\n\r\n0\r\n\r\nGET /healthz HTTP/1.1\r\nHost: box\r\n\r\n`);
  assert.deepEqual((await text(socket)).match(/HTTP\/1\.1 \d+/g), ["HTTP/1.1 400"]);
});

test("the API answers 400 to a repeated query parameter, an undeclared body field or a `__proto__` key", async () => {
  await using it = await startFurnishedApi();
  const before = it.box.proposals.length;
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users?limit=1")).status, 200);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users?limit=1&limit=2")).status, 400);
  for (const raw of ['{"login":"bob","balance":100}', '{"login":"bob","__proto__":{"limited":false}}'])
    assert.equal((await requestApi(it.web, "POST", "/api/v1/users", { raw })).status, 400, raw);
  assert.equal(it.box.proposals.length, before);
});
