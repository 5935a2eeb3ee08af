// Measures the memory of idle voters and, with very many users, how soon they answer and start again.
import { systemClock } from "../../../daemon/runtime/clock.ts";
import type { Boxes } from "../../e2e/boxes.ts";
import { atMost, type Figure, median } from "../figure.ts";
import { type ResidentMemory, quiet, resident, type Site, spelled, startedAnew } from "./site.ts";
import { people } from "./sizes.ts";

/** Memory limits of a box by its number of users, MB. */
const mostHeld = { [people.few]: 250, [people.many]: 450 };

/** After a start, and beside it before: one that has just grown holds more. */
export async function idle({ boxes, people: known }: Site): Promise<Figure[]> {
  const grown = await largest(boxes);
  for (const i of boxes.all.keys()) await startedAnew(boxes, i);
  const held = await largest(boxes);
  const note = `at most; the largest of ${boxes.all.length}: ${told(held)}; ${told(grown)} before they were started anew`;
  return [
    atMost(
      `idle, resident, daemon and etcd, ${spelled(known)}`,
      held.daemon + held.etcd,
      "MB",
      mostHeld[known] ?? 0,
      note,
    ),
  ];
}

export async function answering({ boxes, people: known }: Site): Promise<Figure[]> {
  const search = await searched(boxes);
  await boxes.at(2).stop();
  const start = systemClock.monotonic();
  await boxes.restart(2);
  const seconds = (systemClock.monotonic() - start) / 1_000;
  return [
    atMost(
      `${spelled(known)}: a search, on a box that decides`,
      search,
      "ms",
      50,
      `at most; the slowest of 4, each the median of ${searches}`,
    ),
    atMost(
      `${spelled(known)}: a box that decides starts again`,
      seconds,
      "s",
      10,
      "at most; from fork to the ready line, its etcd included",
    ),
  ];
}

/** The most that one of them holds when nothing happens. */
async function largest(boxes: Boxes): Promise<ResidentMemory> {
  await quiet();
  const all = await Promise.all([...boxes.all.keys()].map((i) => resident(boxes, i)));
  return all.reduce((most, one) => (one.daemon + one.etcd > most.daemon + most.etcd ? one : most));
}

const told = ({ daemon, etcd }: ResidentMemory): string =>
  `daemon ${Math.round(daemon)}, etcd ${Math.round(etcd)}`;

/** Searches of each kind: the first ones after a start compile what they run. */
const searches = 15;

async function searched(boxes: Boxes): Promise<number> {
  const slowest: number[] = [];
  for (const search of ["a", "oztürk 42", "classe 7", "nobody at all"]) {
    const times: number[] = [];
    for (let i = 0; i < searches; i++) {
      const start = systemClock.monotonic();
      await boxes.at(1).client.call("GET /api/v1/users", { query: { search, limit: "50" } });
      times.push(systemClock.monotonic() - start);
    }
    slowest.push(median(times));
  }
  return Math.max(...slowest);
}
