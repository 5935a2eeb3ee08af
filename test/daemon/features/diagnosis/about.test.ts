// Tests the API's information about the box and its packages, and the backup download.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listInstalledPackages } from "#features/diagnosis/packages.ts";
import own from "#package.json" with { type: "json" };
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

test("the about route returns the box's name, Node version, licence and data directory", async () => {
  await using it = await startTestApi();
  const { json } = await requestApi(it.web, "GET", "/api/v1/about");
  assert.deepEqual(
    [json.name, json.node, json.license, json.data],
    ["corridor", process.versions.node, own.license, it.box.deps.data],
  );
  assert.ok(json.disk.free > 0 && json.disk.free <= json.disk.total);
  assert.match(json.ipp, /^ipp:\/\/127\.0\.0\.1:8631\//);
  assert.equal("memoryBytes" in json, false);
});

test("a backup downloads as a file and requires a strong passphrase", async () => {
  await using it = await startTestApi();
  const { text, headers } = await requestApi(it.web, "POST", "/api/v1/backup", {
    body: { passphrase: "correct horse" },
  });
  assert.equal(text, "sealed under 13 letters");
  assert.equal(headers["cache-control"], "no-store");
  assert.equal(
    (await requestApi(it.web, "POST", "/api/v1/backup", { body: { passphrase: "horse" } })).json.code,
    "bad-input",
  );
});

test("the package list shows each runtime npm package once with its licence, and no development tool", async () => {
  await using it = await startTestApi();
  const { json } = await requestApi(it.web, "GET", "/api/v1/about/packages");
  const packages: { name: string; version: string; license: string }[] = json.packages;
  const find = (name: string) => packages.find((one) => one.name === name);
  assert.deepEqual(find("fastify"), { name: "fastify", version: own.dependencies.fastify, license: "MIT" });
  assert.equal(find("@mantine/core")?.license, "MIT", "built into the pages");
  assert.equal(find("typescript"), undefined);
  assert.deepEqual(
    packages.filter(({ license }) => license === ""),
    [],
  );
  const ids = packages.map(({ name, version }) => `${name}@${version}`);
  assert.equal(new Set(ids).size, ids.length);
  assert.deepEqual(await listInstalledPackages("/nowhere"), []);
});
