// Tests library cards at an observer of a real cluster, which has no password for the library system.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sipAccount, startLibrarySystem } from "#demo/library-system.ts";
import { ApiBrowser } from "#test/e2e/support/browser/api-browser.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { needs } from "#test/setup/tools.ts";

test("a new patron signs in at an observer, and goes on there while the library system is down", {
  skip: needs("etcd"),
  timeout: 300_000,
}, async (t) => {
  const library = await startLibrarySystem({
    dialect: "koha",
    patrons: [{ barcode: "2100", name: "Zoé Lang", pin: "4711" }],
  });
  t.after(() => library.close());
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.formCluster(1);
  const settings = Object.entries({ url: library.url, ...sipAccount });
  await site
    .running(0)
    .quoin("settings", "set", ...settings.map(([name, value]) => `library.${name}=${value}`));
  const observer = site.running(1);
  await until(
    async () => (await observer.client.call("GET /api/v1/session/services", {})).libraryCards,
    "the observer has the address",
  );
  const enter = (login: string, password: string): Promise<string> =>
    new ApiBrowser(observer).signIn(login, { password });
  assert.equal(await enter("2100", "0000"), "sign-in-failed");
  assert.equal(await enter("2100", "4711"), "done");
  assert.partialDeepStrictEqual(await observer.quoin("library", "test"), { test: { passed: true } });
  const tried = await observer.client.call("POST /api/v1/services/{name}/test", {
    params: { name: "library" },
    body: { card: { barcode: "2100", pin: "4711" } },
  });
  assert.equal(tried.read?.[0]?.text, "Zoé Lang");
  await library.close();
  assert.equal(await enter("2100", "4711"), "done");
  assert.equal(await enter("2200", "4711"), "library-away");
});
