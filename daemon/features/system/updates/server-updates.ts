// Takes updates from the site's own server: at night, in turns, so that the other boxes of a cluster print.
import type { BoxRecord } from "../../../domain/box.ts";
import type { BoxId } from "../../../domain/ids.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { HttpClient } from "../../../runtime/outgoing/http-client.ts";
import { type Clock, localTime } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import { every, type ScheduledTask } from "../../../runtime/schedule.ts";
import { headerIn, longestHeader } from "../../../update-format/bundle.ts";
import { isWorthTrying } from "./orders.ts";
import type { Updates } from "./updates.ts";

type Member = Pick<BoxRecord, "id" | "role">;

export interface ServerUpdateParts {
  /** Address of the update's file; undefined: there is no such server. */
  readonly address: () => string | undefined;
  readonly updates: Updates;
  readonly box: BoxId;
  /** All boxes of the cluster, this one among them. */
  readonly boxes: () => readonly Member[];
  readonly zone: string;
  readonly http: HttpClient;
  readonly clock: Clock;
  readonly log: Log;
}

const lookEveryMs = 5 * 60_000;
/** Longer than writing, restarting, a trial and the way back. */
const turnMs = 20 * 60_000;
/** Hour of the site's own time until which updates may begin: printers are idle at night. */
const untilHour = 5;
/** Turns after which the first comes again. Every night of five hours holds so many whole ones, in any time zone. */
const turns = 14;
const timeoutMs = 60_000;

/** Starts the task that looks for an update at the site's server every five minutes. */
export const followServer = (parts: ServerUpdateParts): ScheduledTask =>
  every(lookEveryMs, "look for an update", () => lookAtServer(parts), parts);

/**
 * Says whether the box may begin an update now, by the clock that all boxes share. Each voter has a turn of its own, and no voter the next
 * one, into which a late update may run. Observers share the other turns.
 */
export function isTurnOf(box: BoxId, boxes: readonly Member[], now: number): boolean {
  if (boxes.length < 2 || !boxes.some(({ id }) => id === box)) return true;
  const voters = boxes.flatMap(({ id, role }) => (role === "voter" ? [id] : [])).toSorted();
  const observers = boxes.flatMap(({ id, role }) => (role === "voter" ? [] : [id])).toSorted();
  const turn = Math.floor(now / turnMs) % turns;
  if (voters.includes(box)) return turn === (2 * voters.indexOf(box)) % turns;
  const free = Array.from({ length: turns }, (_, each) => each).filter(
    (each) => each % 2 === 1 || each >= 2 * voters.length,
  );
  return turn === free[observers.indexOf(box) % free.length];
}

/** Takes the server's update where it is this box's turn and the release is worth trying. */
export async function lookAtServer({
  address,
  updates,
  box,
  boxes,
  zone,
  http,
  clock,
  log,
}: ServerUpdateParts): Promise<void> {
  const from = address();
  const now = clock.now();
  if (from === undefined || localTime(now, zone).hour >= untilHour || !isTurnOf(box, boxes(), now)) return;
  const running = await updates.running();
  if (running === undefined) return;
  const response = await http.open(from, { method: "GET", timeoutMs, maxRedirects: 5 });
  try {
    if (response.status !== 200) throw new Error(`${from} answers ${response.status}`);
    const chunks = response.body[Symbol.asyncIterator]();
    let beginning = Buffer.alloc(0);
    while (beginning.length < longestHeader) {
      const { value, done } = await chunks.next();
      if (done) break;
      beginning = Buffer.concat([beginning, value]);
    }
    const release = headerIn(beginning);
    if (release === undefined || !isWorthTrying(release, running, await updates.state())) return;
    const taken = await updates.take(joined(beginning, chunks));
    if (isRefusal(taken))
      log.warn("the update of the site's server was refused", {
        from,
        why: taken.with?.["detail"] ?? taken.refused,
      });
    else log.info("an update of the site's server is installed", { from, version: taken.version });
  } finally {
    response.close();
  }
}

async function* joined(beginning: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncIterable<Uint8Array> {
  yield beginning;
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
}
