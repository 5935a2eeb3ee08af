// Tests a cluster in which a box of the second release still decides: its single records fill up, the upgraded
// box says so, and after the last upgrade they take more.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { checkOutSecondRelease, needsSecondRelease } from "#test/released/release-checkout.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const current = join(import.meta.dirname, "../../../daemon/main.ts");
const nameOf = (n: number): string => `${n}`.padStart(60, "g");
const changes = [
  { list: "quotas", path: "quotas/group", body: { pages: 100 } },
  { list: "rights", path: "rights", body: { ticks: { print: true, copy: true }, printer: "p".repeat(60) } },
] as const;

test("more quotas and permissions than version 2 can store are refused until every box in the cluster is upgraded", {
  skip: needs("etcd", "faketime", "tar") || needsSecondRelease(),
  timeout: 480_000,
}, async (t) => {
  await using release = await checkOutSecondRelease();
  const clock = await createJumpingClock(t);
  await using site = await Site.start({
    boxes: 2,
    links: proxyLinks(),
    program: release.program,
    env: clock.env,
  });
  await site.formCluster(1);
  const upgrade = async (i: number): Promise<void> => {
    await site.stop(i);
    await site.restart(i, current);
    await site.waitUntilConnected();
  };
  const countAt = async (i: number, list: string): Promise<number> =>
    ((await site.sendWithRetries(i, "GET", list))[list] as unknown[]).length;

  // The voter comes first, because an observer takes such changes only from a browser.
  await upgrade(0);
  const counts = new Map<string, number>();
  for (const { list, path, body } of changes) {
    const send = (n: number) => site.sendRequest(0, "PUT", `${path}/${nameOf(n)}`, { body });
    let n = 0;
    await site.sendWithRetries(0, "PUT", `${path}/${nameOf(n)}`, body);
    while (n < 1_000 && (await send(n)).outcome === "done") n++;
    assert.match(String((await send(n)).body?.["detail"]), /full until every box is updated/);
    await untilEqualInCluster(`the older box has ${n} ${list}`, () => countAt(1, list), n);
    counts.set(list, n);
  }

  await upgrade(1);
  await untilEqualInCluster(
    "what is new begins",
    async () => {
      await clock.forward(site.running(0), 4 * 60);
      return (await site.view(1))?.level;
    },
    ownFeatureLevel,
  );
  for (const { list, path, body } of changes) {
    const n = counts.get(list) ?? 0;
    for (const each of [0, n, n + 1]) await site.sendWithRetries(0, "PUT", `${path}/${nameOf(each)}`, body);
    assert.equal(await countAt(0, list), n + 2);
    await untilEqualInCluster(`the observer has all ${list}`, () => countAt(1, list), n + 2);
  }
});
