// Measures the booking of a journal: a box is cut off and goes on taking money; afterwards all of it is booked.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { money } from "../../../daemon/domain/money.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import type { Boxes } from "../../e2e/boxes.ts";
import { atMost, type Figure } from "../figure.ts";
import { department, each, placed, type Site } from "./site.ts";
import { journal } from "./sizes.ts";

const alone = 2;

export async function drained({ boxes }: Site): Promise<Figure[]> {
  const { client } = boxes.at(alone);
  await others(boxes, "SIGSTOP");
  try {
    await boxes.waitForView(alone, ({ linked }) => !linked, "nobody answers");
    const payments = Array.from({ length: journal }, (_, n) => `paid-in-alone-${n}`);
    await each(payments, 16, (once) =>
      client.call("POST /api/v1/users/{login}/top-ups", {
        params: { login: department },
        once,
        body: { amount: money(100), reason: "cash" },
      }),
    );
  } finally {
    await others(boxes, "SIGCONT");
  }
  const start = systemClock.monotonic();
  const undrained = (await own(boxes))?.undrained ?? 0;
  if (undrained < journal) throw new Error(`${undrained} entries wait in the journal, not ${journal}`);
  await boxes.waitForView(
    alone,
    ({ linked, boxes: all }) => linked && all.find(({ here }) => here)?.undrained === 0,
    "all is booked",
  );
  const seconds = (systemClock.monotonic() - start) / 1_000;
  const name = `${undrained.toLocaleString("en").replace(",", " ")} journal entries of a box that was cut off`;
  return [
    atMost(name, seconds, "s", 60, "at most; from the moment the others are back, their election included"),
  ];
}

const own = async (boxes: Boxes) => (await boxes.view(alone)).boxes.find(({ here }) => here);

/** Daemons and etcds of the others. */
async function others(boxes: Boxes, signal: "SIGSTOP" | "SIGCONT"): Promise<void> {
  for (const i of boxes.all.keys()) {
    if (i === alone) continue;
    const { data, box } = placed(boxes, i);
    process.kill(box.pid, signal);
    process.kill(Number(await readFile(join(data, "etcd/etcd.pid"), "utf8")), signal);
  }
}
