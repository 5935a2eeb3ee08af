// Tests that the portal meets browsers' requirements for an installable app: a manifest, icons, and a page
// that opens offline.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  drawnIcon,
  hasWorker,
  headOf,
  keptPaths,
  widerThanWindow,
} from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

/** An icon in the manifest, for the home screen, the task list or the splash screen. */
interface Icon {
  readonly src: string;
  readonly sizes: string;
  readonly type: string;
  readonly purpose: string;
}

/** A launcher may crop a maskable icon to a circle of this radius, as a share of its side. */
const safeRadius = 0.4;

test("the portal is installable as an app, with a manifest, icons and an offline page", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openWindow(t, await openBrowser(t), { size: "phone", worker: true });
  await page.goto(box.ready.http);
  await page.waitForFunction(hasWorker);
  const devtools = await page.context().newCDPSession(page);
  const { errors, data } = await devtools.send("Page.getAppManifest");
  assert.deepEqual(errors, []);
  const manifest = JSON.parse(data ?? "");
  assert.deepEqual(
    [manifest.display, manifest.start_url, manifest.scope, manifest.id],
    ["standalone", "/", "/", "/"],
  );
  assert.ok(
    manifest.name && manifest.short_name.length <= 12 && manifest.background_color && manifest.theme_color,
  );
  const icons: readonly Icon[] = manifest.icons;
  for (const wanted of ["192x192 any", "512x512 any", "512x512 maskable"])
    assert.ok(
      icons.some(({ sizes, purpose }) => `${sizes} ${purpose}` === wanted),
      wanted,
    );
  for (const { src, sizes, purpose } of icons) {
    const drawn = await page.evaluate(drawnIcon, src);
    assert.equal(drawn.sizes, sizes, src);
    if (purpose !== "maskable") continue;
    assert.equal(drawn.corner, 255, "a maskable icon covers its square");
    assert.ok(
      drawn.reach > 0.1 && drawn.reach <= safeRadius,
      `the mark stands inside the circle a launcher may cut: ${drawn.reach}`,
    );
  }
  const { viewport, touchIcon, language } = await page.evaluate(headOf);
  assert.match(viewport, /width=device-width, initial-scale=1/);
  assert.doesNotMatch(viewport, /user-scalable|maximum-scale/, "who has to can zoom");
  assert.equal((await page.evaluate(drawnIcon, touchIcon)).sizes, "180x180");
  assert.deepEqual([language, await page.evaluate(widerThanWindow)], ["fr", 0]);

  // Once installed, the app opens offline and says so. API responses are never served from the cache.
  await page.reload();
  await page.getByRole("heading", { name: "Connexion" }).waitFor();
  await page.context().setOffline(true);
  await page.goto(box.ready.http);
  await page.getByText("Le boîtier ne répond pas").waitFor();
  const kept = await page.evaluate(keptPaths);
  assert.ok(kept.includes("/"), kept.join(" "));
  assert.deepEqual(
    kept.filter((path) => path.startsWith("/api")),
    [],
  );
  await page.context().setOffline(false);
  await page.getByRole("heading", { name: "Connexion" }).waitFor();
});
