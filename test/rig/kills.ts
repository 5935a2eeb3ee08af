// npm run soak -- --kills N: kills the leading voter again and again, and measures each time how long no money moves at the others.
import { systemClock } from "../../daemon/runtime/clock.ts";
import type { Chance } from "../sim/random.ts";
import type { Movement } from "./history.ts";
import { type Site, until } from "./site.ts";
import type { Trouble } from "./soak.ts";
import { move, people } from "./workload.ts";

/** Working time between two kills: at least, and so much more at most. */
const between = [1_000, 2_000] as const;

/** Time from the kill to the first answer of another box to a request from after it. Acts of a box that is cut off do not count. */
export function movesAgainAfter(
  movements: readonly Movement[],
  killed: string,
  killedAt: number,
): number | undefined {
  const answers = movements
    .filter(({ beganAt }) => beganAt >= killedAt)
    .flatMap(({ told }) => told)
    .filter(({ box, alone }) => box !== killed && !alone);
  return answers.length === 0 ? undefined : Math.min(...answers.map(({ at }) => at)) - killedAt;
}

/** Kills so many times; `took` gets each duration, in ms. */
export const killing =
  (times: number, chance: Chance, took: (ms: number, box: string) => void): Trouble =>
  async (site, history, happened) => {
    for (let n = 1; n <= times; n++) {
      await systemClock.sleep(between[0] + chance.below(between[1]));
      const { decides } = await until(async () => agreed(site), "all boxes name the same one that decides");
      const others = [...site.stations.keys()].filter((i) => i !== decides);
      const { name } = site.at(decides);
      const before = history.movements.length;
      const killedAt = systemClock.monotonic();
      happened("the box that decides is killed, its daemon and its etcd");
      const gone = site.kill(decides, "etcd");
      const asked: Promise<Movement>[] = [];
      const moves = async (): Promise<number | undefined> => {
        // Users come to each box with every look, whether or not those before were answered.
        const login = chance.pick(people);
        for (const i of others)
          asked.push(
            move(
              site,
              history,
              { kind: "top-up", login, amount: 100, id: `kill-${n}-${asked.length + 1}-of-rig` },
              [[i]],
            ),
          );
        return movesAgainAfter(history.movements.slice(before), name, killedAt);
      };
      took(await until(moves, "money moves again"), name);
      await gone;
      await site.restart(decides);
      await site.waitUntilConnected();
      await Promise.all(asked);
    }
  };

async function agreed(site: Site): Promise<{ readonly decides: number } | undefined> {
  const views = await Promise.all(site.stations.map((_, i) => site.view(i)));
  const [first, ...others] = views.map((view) => view?.boxes.find(({ executor }) => executor)?.id);
  const decides = site.stations.findIndex(({ id }) => id === first);
  return decides >= 0 && others.every((other) => other === first) ? { decides } : undefined;
}
