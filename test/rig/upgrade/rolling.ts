// Upgrades three real boxes as an operator does, one after the other, while users print at all of them: the two versions work together for
// a given time, then new features begin, and none can go back.
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { violations } from "../audit.ts";
import { settled } from "../found.ts";
import { History } from "../history.ts";
import { proxyLinks } from "../proxies.ts";
import { Site, until } from "../site.ts";
import { furnish, move, people } from "../workload.ts";
import { nextVersion } from "./newer.ts";
import { begun, mixture, noWayBack } from "./seen.ts";
import { Absences, type Visits, VisitWorkload } from "./visits.ts";

export interface RollingOptions {
  readonly boxes: number;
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

/** Credit for a day of printing. */
const enough = 100_000_000;

export async function roll({ boxes, mixedMs, say }: RollingOptions): Promise<UpgradeResult> {
  await using next = await nextVersion();
  await using site = await Site.start({ boxes, links: proxyLinks() });
  const history = new History();
  await site.formCluster(boxes);
  await furnish(site, history);
  for (const login of people)
    await move(site, history, { kind: "top-up", login, amount: enough, id: `enough-for-${login}` }, [[0]]);
  const absences = new Absences();
  const visiting = await VisitWorkload.prepare(site, history, absences);
  const over = new AbortController();
  const visits = visiting.go(over.signal);
  const wrong: string[] = [];
  try {
    for (const [nth, i] of (await inOrder(site)).entries()) {
      const { name } = site.at(i);
      say(`${name} is upgraded to ${next.version}`);
      await absences.during(i, async () => {
        await site.stop(i);
        await site.restart(i, next.program);
      });
      await site.waitUntilConnected();
      if (nth === boxes - 1) break;
      wrong.push(...(await mixture(site, i, next)));
      await systemClock.sleep(mixedMs / (boxes - 1));
    }
    await until(async () => (await site.view(0))?.level === next.level, "what is new begins");
    say(`level ${next.level} is in force`);
    wrong.push(...(await begun(site)));
  } finally {
    over.abort();
    await visits;
  }
  wrong.push(
    ...visiting.visits.failed,
    ...violations(history, await settled(site)),
    ...(await noWayBack(site, next)),
  );
  return { visits: visiting.visits, wrong, logs: site.logs() };
}

/** The leading voter goes in the middle: before it the old version decides for the new one, after it perhaps the new one for the old. */
async function inOrder(site: Site): Promise<number[]> {
  const decides = (await site.findLeader()) ?? 0;
  const others = [...site.stations.keys()].filter((i) => i !== decides);
  return [...others.slice(0, 1), decides, ...others.slice(1)];
}
