// Grows a cluster from one box to three: the time of a new one from its token until it knows everything, and the memory of an observer.
import { systemClock } from "../../../daemon/runtime/clock.ts";
import type { Boxes } from "../../e2e/boxes.ts";
import { atMost, type Figure } from "../figure.ts";
import { grownTo, placed, quiet, resident, type Site, spelled, startedAnew } from "./site.ts";
import { people } from "./sizes.ts";

/** The first box begins a cluster, the others join it, then all three decide. */
export async function growing({ boxes, people: known }: Site): Promise<Figure[]> {
  await boxes.at(0).quoin("cluster", "init");
  const times = [await joins(boxes, 1, known), await joins(boxes, 2, known)];
  await startedAnew(boxes, 2);
  await quiet();
  const observer = await resident(boxes, 2);
  for (const i of [1, 2]) {
    await boxes
      .at(0)
      .client.call("POST /api/v1/cluster/boxes/{box}/vote", { params: { box: placed(boxes, i).name } });
    await boxes.waitForView(
      0,
      ({ boxes: all }) => all.filter(({ role }) => role === "voter").length === i + 1,
      `${i + 1} boxes vote`,
    );
  }
  for (const i of boxes.all.keys())
    await boxes.waitForView(
      i,
      ({ linked, boxes: all }) => linked && all.every(({ state }) => state === "reached"),
      "all are there",
    );
  const note = "at most; from its token until it knows and answers everything";
  const joining = atMost(`a box joins, ${spelled(known)}`, Math.max(...times) / 1_000, "s", 60, note);
  if (known > people.few) return [joining];
  return [
    joining,
    atMost(
      `idle, resident, observer, ${spelled(known)}`,
      observer.daemon,
      "MB",
      150,
      "at most, after a start",
    ),
  ];
}

async function joins(boxes: Boxes, i: number, known: number): Promise<number> {
  const start = systemClock.monotonic();
  const { token } = await boxes.at(0).client.call("POST /api/v1/cluster/tokens", { body: {} });
  await boxes.at(i).client.call("POST /api/v1/cluster/membership", { body: { token } });
  await boxes.waitForView(i, ({ role, linked }) => role === "observer" && linked, "it is an observer");
  await grownTo(boxes, i, known);
  return systemClock.monotonic() - start;
}
