// Tests upgrading two real boxes one after the other. A command that only the new version has is refused
// while the versions are mixed, and works afterwards. No downgrade is possible. `npm run soak:upgrade` is the
// longer test, with users at three boxes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site } from "#test/rig/site.ts";
import { createNextVersion } from "#test/rig/upgrade/next-version.ts";
import { checkMixedVersions, checkNewFeatures, checkNoDowngrade } from "#test/rig/upgrade/upgrade-checks.ts";
import { printerName } from "#test/rig/workload.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

test("a cluster whose boxes run two versions enables the new version's features only once the last box is upgraded", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async () => {
  await using next = await createNextVersion();
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.formCluster(1);
  await site.sendWithRetries(0, "PUT", `printers/${printerName}`, { uri: site.printer.uri });
  // Upgrade the non-voting box first. The voting box, which still has the old version, then has to execute
  // commands from a box with the new version.
  for (const i of [1, 0]) {
    await site.stop(i);
    await site.restart(i, next.program);
    await site.waitUntilConnected();
    if (i === 1) assert.deepEqual(await checkMixedVersions(site, i, next), []);
  }
  await untilEqualInCluster("what is new begins", async () => (await site.view(1))?.level, next.level);
  assert.deepEqual(await checkNewFeatures(site), []);
  assert.deepEqual(await checkNoDowngrade(site, next), []);
});
