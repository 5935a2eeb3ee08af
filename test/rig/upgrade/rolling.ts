// Upgrades real boxes from the last release to the working tree, one at a time, while users print at all of them.
// Both versions run side by side for a given time. Once all boxes are upgraded, the new features are enabled
// and downgrades are refused.
import { resolve } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { checkOutLastRelease } from "#test/released/release-checkout.ts";
import { findViolations } from "../audit.ts";
import { directLinks } from "../direct-links.ts";
import { waitForFinalState } from "../final-state.ts";
import { History } from "../history.ts";
import { Site, until } from "../site.ts";
import { furnishSite, moveMoney, people } from "../workload.ts";
import { copyWorkingTree } from "./next-version.ts";
import { checkMixedVersions, checkNewFeatures, checkNoDowngrade } from "./upgrade-checks.ts";
import { Absences, type Visits, VisitWorkload } from "./visits.ts";

export interface RollingOptions {
  readonly boxes: number;
  /** A ready checkout of the former version. By default the last release is taken from the history. */
  readonly from: string | undefined;
  /** Time for which boxes of both versions work together, ms. */
  readonly mixedMs: number;
  readonly say: (line: string) => void;
}

export interface UpgradeResult {
  readonly visits: Visits;
  /** Problems that were found. */
  readonly wrong: readonly string[];
  readonly logs: readonly { readonly name: string; readonly text: string }[];
}

/** Enough credit for a day of printing. */
const ampleCredit = 100_000_000;
const afterwardsMs = 10_000;

export async function runRollingUpgrade({
  boxes,
  from,
  mixedMs,
  say,
}: RollingOptions): Promise<UpgradeResult> {
  await using release = from === undefined ? await checkOutLastRelease() : undefined;
  const program = release?.program ?? resolve(from ?? "", "daemon/main.ts");
  await using next = await copyWorkingTree();
  await using site = await Site.start({ boxes, links: directLinks(), program });
  const history = new History();
  await site.formCluster(boxes);
  say(`the cluster begins at level ${(await site.view(0))?.level}`);
  await furnishSite(site, history);
  for (const login of people)
    await moveMoney(
      site,
      history,
      { kind: "top-up", login, amount: ampleCredit, id: `enough-for-${login}` },
      [[0]],
    );
  const absences = new Absences();
  const visiting = await VisitWorkload.prepare(site, history, absences);
  const over = new AbortController();
  const visits = visiting.go(over.signal);
  const wrong: string[] = [];
  try {
    for (const [nth, i] of (await planUpgradeOrder(site)).entries()) {
      const { name } = site.at(i);
      say(`${name} is upgraded to ${next.version}`);
      await absences.during(i, async () => {
        await site.stop(i);
        await site.restart(i, next.program);
      });
      await site.waitUntilConnected();
      if (nth === boxes - 1) break;
      wrong.push(...(await checkMixedVersions(site, i, next)));
      await systemClock.sleep(mixedMs / (boxes - 1));
    }
    await until(async () => (await site.view(0))?.level === next.level, "what is new begins");
    say(`level ${next.level} is in force`);
    wrong.push(...(await checkNewFeatures(site)));
    // Documents that arrived at the former level are now printed at the new one.
    await systemClock.sleep(afterwardsMs);
  } finally {
    over.abort();
    await visits;
  }
  wrong.push(
    ...visiting.visits.failed,
    ...findViolations(history, await waitForFinalState(site)),
    ...(await checkNoDowngrade(site, next)),
  );
  return { visits: visiting.visits, wrong, logs: site.logs() };
}

/**
 * Returns the order in which to upgrade the boxes, with the cluster's leader in the middle. The leader
 * executes the commands of all boxes. So at first, a leader on the old version executes commands from
 * upgraded boxes. Later, an upgraded leader might execute commands from old boxes.
 */
async function planUpgradeOrder(site: Site): Promise<number[]> {
  const decides = (await site.findLeader()) ?? 0;
  const others = [...site.stations.keys()].filter((i) => i !== decides);
  return [...others.slice(0, 1), decides, ...others.slice(1)];
}
