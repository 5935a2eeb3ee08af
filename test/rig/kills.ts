// npm run soak -- --kills N: kills the box that leads the cluster, N times. Each time, it measures how long
// the other boxes are unable to change balances.
import { systemClock } from "#runtime/clock.ts";
import type { Chance } from "#test/sim/random.ts";
import type { FaultInjector } from "./faults.ts";
import type { Movement } from "./history.ts";
import { type Site, until } from "./site.ts";
import { listLinkCauses } from "./statements/causes.ts";
import { moveMoney, people } from "./workload.ts";

/** Time between two kills in ms: a minimum, and a maximum random addition. */
const killIntervalMs = [1_000, 2_000] as const;

/**
 * Returns the length of the outage after a box was killed. The outage ends when another box first answers a
 * request that was sent after the kill. Responses of boxes that are cut off from the cluster do not count.
 */
export function measureOutage(
  movements: readonly Movement[],
  killed: string,
  killedAt: number,
): number | undefined {
  const answers = movements
    .filter(({ beganAt }) => beganAt >= killedAt)
    .flatMap(({ reported }) => reported)
    .filter(({ box, alone }) => box !== killed && !alone);
  return answers.length === 0 ? undefined : Math.min(...answers.map(({ at }) => at)) - killedAt;
}

/** Kills the leading voter the given number of times; `took` receives each outage's duration in ms. */
export const killLeaderRepeatedly =
  (times: number, chance: Chance, took: (ms: number, box: string) => void): FaultInjector =>
  async (site, history, happened) => {
    for (let n = 1; n <= times; n++) {
      await systemClock.sleep(killIntervalMs[0] + chance.below(killIntervalMs[1]));
      const { decides } = await until(
        async () => findAgreedLeader(site),
        "all boxes name the same one that decides",
      );
      const others = [...site.stations.keys()].filter((i) => i !== decides);
      const { name } = site.at(decides);
      const before = history.movements.length;
      const killedAt = systemClock.monotonic();
      const fault = history.observed.begin({
        name: "the box that decides is killed, its daemon and its etcd",
        causes: listLinkCauses("off", name, site.members),
        sides: 1,
      });
      happened(fault.name);
      const gone = site.kill(decides, "etcd");
      const requests: Promise<Movement>[] = [];
      const moves = async (): Promise<number | undefined> => {
        // Send new top-ups to each box on every poll, even if the earlier ones are unanswered.
        const login = chance.pick(people);
        for (const i of others)
          requests.push(
            moveMoney(
              site,
              history,
              { kind: "top-up", login, amount: 100, id: `kill-${n}-${requests.length + 1}-of-rig` },
              [[i]],
            ),
          );
        return measureOutage(history.movements.slice(before), name, killedAt);
      };
      took(await until(moves, "money moves again"), name);
      await gone;
      await site.restart(decides);
      fault.to = systemClock.monotonic();
      await site.waitUntilConnected();
      await Promise.all(requests);
    }
  };

async function findAgreedLeader(site: Site): Promise<{ readonly decides: number } | undefined> {
  const views = await Promise.all(site.stations.map((_, i) => site.view(i)));
  const [first, ...others] = views.map((view) => view?.boxes.find(({ executor }) => executor)?.id);
  const decides = site.stations.findIndex(({ id }) => id === first);
  return decides >= 0 && others.every((other) => other === first) ? { decides } : undefined;
}
