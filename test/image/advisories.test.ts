// Tests that the check of advisories never takes a missing answer for a clean one.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { askOsv, auditLockFile } from "#image/components/advisories.ts";

async function serve(status: number, answer: (body: string) => object) {
  const server = createServer(async (request, response) => {
    const body = await text(request);
    response.writeHead(status, { connection: "close" }).end(JSON.stringify(answer(body)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return Object.assign(server, { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` });
}

const serveOsv = (...flawed: string[]) =>
  serve(200, (body) => ({
    results: JSON.parse(body).queries.map((query: { package: { name: string } }) =>
      flawed.includes(query.package.name) ? { vulns: [{ id: "DSA-1" }] } : {},
    ),
  }));

const components = [
  {
    name: "libgs10",
    version: "10.0-1+b1",
    purl: "pkg:deb/debian/libgs10?distro=debian-13.1&upstream=ghostscript%4010.0-1",
  },
];

test("a Debian package is checked under the name and version of its source", async () => {
  await using flawed = await serveOsv("openssl", "ghostscript");
  await using clean = await serveOsv("openssl");
  assert.deepEqual(await askOsv(flawed.url, components), ["ghostscript 10.0-1: DSA-1"]);
  assert.deepEqual(await askOsv(clean.url, components), []);
});

test("a server that refuses, or knows no advisory at all, fails the check", async () => {
  await using ignorant = await serveOsv();
  await using refusing = await serve(404, () => ({}));
  await assert.rejects(askOsv(ignorant.url, components), /known to exist/);
  await assert.rejects(askOsv(refusing.url, components), /404/);
  await assert.rejects(auditLockFile(join(import.meta.dirname, "../../webui"), refusing.url));
});
