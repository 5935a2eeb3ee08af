// Installs updates from the site's own server at night. Boxes take turns, so that the rest of the cluster
// keeps printing.
import type { Core } from "../../core.ts";
import type { BoxRecord } from "../../domain/boxes/box.ts";
import type { BoxId } from "../../domain/ids.ts";
import { isRefusal } from "../../domain/refusal.ts";
import { localHourAndWeekday } from "../../runtime/clock.ts";
import { stripUrlCredentials } from "../../runtime/log.ts";
import type { HttpClient } from "../../runtime/outgoing/http-client.ts";
import { runEvery, type ScheduledTask } from "../../runtime/periodic-tasks.ts";
import { maxUpdateHeaderBytes, parseUnverifiedHeader } from "../../update-format/bundle.ts";
import { isWorthTrying } from "./updater-requests.ts";
import type { Updates } from "./updates.ts";

type Member = Pick<BoxRecord, "id" | "role">;

export interface ServerUpdateParts extends Pick<Core, "box" | "zone" | "http" | "clock" | "log"> {
  /** The URL of the update file, or undefined if no update server is configured. */
  readonly address: () => string | undefined;
  readonly updates: Updates;
  /** All boxes of the cluster, this one among them. */
  readonly boxes: () => readonly Member[];
}

const checkIntervalMs = 5 * 60_000;
/**
 * The length of the time slot in which a box installs an update. It is longer than writing the update,
 * rebooting, testing the new system and rolling back take together.
 */
const turnMs = 20 * 60_000;
/** Updates may start only before this local hour, while printers are idle. */
const untilHour = 5;
/**
 * Boxes install updates in time slots called turns. This is the number of turns before the schedule repeats.
 * This many whole turns fit into a five-hour night in any time zone.
 */
const turnsPerCycle = 14;
const timeoutMs = 60_000;

/** Starts the task that looks for an update at the site's server every five minutes. */
export const startUpdatePolling = (parts: ServerUpdateParts): ScheduledTask =>
  runEvery(checkIntervalMs, "look for an update", () => checkForServerUpdate(parts), parts);

/**
 * Says whether the current time slot (turn) is this box's turn to install an update. Each voting box has a
 * turn of its own. The turn right after it goes to no voting box, in case the update runs late. Observer
 * (non-voting) boxes share the turns that no voting box has.
 */
export function isUpdateTurnOf(box: BoxId, boxes: readonly Member[], now: number): boolean {
  if (boxes.length < 2 || !boxes.some(({ id }) => id === box)) return true;
  const voters = boxes.flatMap(({ id, role }) => (role === "voter" ? [id] : [])).toSorted();
  const observers = boxes.flatMap(({ id, role }) => (role === "voter" ? [] : [id])).toSorted();
  const turn = Math.floor(now / turnMs) % turnsPerCycle;
  if (voters.includes(box)) return turn === (2 * voters.indexOf(box)) % turnsPerCycle;
  const free = Array.from({ length: turnsPerCycle }, (_, each) => each).filter(
    (each) => each % 2 === 1 || each >= 2 * voters.length,
  );
  return turn === free[observers.indexOf(box) % free.length];
}

/**
 * Installs the release that the update server offers, if this box's nightly time slot has come and the
 * release passes `isWorthTrying`.
 */
export async function checkForServerUpdate({
  address,
  updates,
  box,
  boxes,
  zone,
  http,
  clock,
  log,
}: ServerUpdateParts): Promise<void> {
  const url = address();
  const now = clock.now();
  if (
    url === undefined ||
    localHourAndWeekday(now, zone).hour >= untilHour ||
    !isUpdateTurnOf(box, boxes(), now)
  )
    return;
  const running = await updates.running();
  if (running === undefined) return;
  const from = stripUrlCredentials(url);
  const response = await http.open(url, { method: "GET", timeoutMs, maxRedirects: 5 });
  try {
    if (response.status !== 200) throw new Error(`${from} answers ${response.status}`);
    const chunks = response.body[Symbol.asyncIterator]();
    const beginning = await readBeginning(chunks);
    const release = parseUnverifiedHeader(beginning);
    if (release === undefined || !isWorthTrying(release, running, await updates.state())) return;
    const outcome = await updates.take(prependChunk(beginning, chunks));
    if (isRefusal(outcome))
      log.warn("the update of the site's server was refused", {
        from,
        why: outcome.with?.["detail"] ?? outcome.refused,
      });
    else log.info("an update of the site's server is installed", { from, version: outcome.version });
  } finally {
    response.close();
  }
}

async function* prependChunk(
  beginning: Uint8Array,
  rest: AsyncIterator<Uint8Array>,
): AsyncIterable<Uint8Array> {
  yield beginning;
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
}

async function readBeginning(chunks: AsyncIterator<Uint8Array>): Promise<Buffer> {
  let beginning = Buffer.alloc(0);
  while (beginning.length < maxUpdateHeaderBytes) {
    const { value, done } = await chunks.next();
    if (done) break;
    beginning = Buffer.concat([beginning, value]);
  }
  return beginning;
}

/** Reads which release a server offers, without downloading it or checking its signature. */
export async function readOfferedRelease(
  http: HttpClient,
  url: string,
): Promise<ReturnType<typeof parseUnverifiedHeader>> {
  const response = await http.open(url, { method: "GET", maxRedirects: 5 });
  try {
    if (response.status !== 200) return undefined;
    return parseUnverifiedHeader(await readBeginning(response.body[Symbol.asyncIterator]()));
  } finally {
    response.close();
  }
}
