// Tests two real boxes that are upgraded one after the other to a real next version: mixed, the new command is refused; then it works, and
// none goes back.
// With users at three boxes, and longer: npm run soak:upgrade.
import assert from "node:assert/strict";
import { test } from "node:test";
import { proxyLinks } from "../../rig/proxies.ts";
import { Site, until } from "../../rig/site.ts";
import { nextVersion } from "../../rig/upgrade/newer.ts";
import { begun, mixture, noWayBack } from "../../rig/upgrade/seen.ts";
import { printerName } from "../../rig/workload.ts";
import { needs } from "../../setup/tools.ts";

test("boxes of two versions share a ledger; what is new begins with the last of them", {
  skip: needs("etcd"),
  timeout: 240_000,
}, async () => {
  await using next = await nextVersion();
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.formCluster(1);
  await site.sendWithRetries(0, "PUT", `printers/${printerName}`, { uri: site.printer.uri });
  // The observer first: the old version decides for the new one.
  for (const i of [1, 0]) {
    await site.stop(i);
    await site.restart(i, next.program);
    await site.waitUntilConnected();
    if (i === 1) assert.deepEqual(await mixture(site, i, next), []);
  }
  await until(async () => (await site.view(1))?.level === next.level, "what is new begins");
  assert.deepEqual(await begun(site), []);
  assert.deepEqual(await noWayBack(site, next), []);
});
