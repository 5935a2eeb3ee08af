// Joins two hundred observers with one list of tokens: a certificate, a listener and a connection each, simulated in this process, against
// real voters. The disk and the start of a joining box are not measured here.
import { type Feed, peerFeed, RequestRejected, type Token } from "../../../cluster/index.ts";
import { money } from "../../../daemon/domain/money.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { type Boxes, until } from "../../e2e/boxes.ts";
import { atMost, type Figure, median, quantile } from "../figure.ts";
import { joined, type Member, newToken } from "./member.ts";
import { department, each, quiet, resident, type Site } from "./site.ts";
import { crowd } from "./sizes.ts";

/** Number of boxes that are set up at once. */
const atOnce = 8;
/** The voter that all of them follow. */
const followed = 1;

export async function crowded({ boxes }: Site): Promise<Figure[]> {
  const start = systemClock.monotonic();
  const tokens: Token[] = [];
  while (tokens.length < crowd.boxes) tokens.push(await newToken(boxes));
  const members: Member[] = [];
  try {
    await each([...tokens.entries()], atOnce, async ([n, token]) => {
      const member = await joined(token, `crowd-${n}`);
      members.push(member);
      const feed = peerFeed(member.peers, () => member.voters[n % member.voters.length]?.node);
      await until(() => readAll(feed).then(() => true as const, unlessNew), "its voter to know the new box");
    });
    const minutes = (systemClock.monotonic() - start) / 60_000;
    const name = `${crowd.boxes} boxes let in from one list of tokens`;
    return [
      atMost(
        name,
        minutes,
        "min",
        10,
        "at most; join protocol and first reading of simulated boxes, by real ones",
      ),
      ...(await follow(boxes, members)),
    ];
  } finally {
    await Promise.all(members.map(({ peers }) => peers.close()));
    for (const { node } of members)
      await boxes.at(0).client.call("DELETE /api/v1/cluster/boxes/{box}", {
        params: { box: node },
        query: { reason: "bench" },
      });
  }
}

/** A voter hears of a new box a moment after the one that let it in. */
function unlessNew(error: unknown): undefined {
  if (!(error instanceof RequestRejected) || error.code !== "no-member") throw error;
}

async function readAll(feed: Feed): Promise<void> {
  await feed.head();
  const { items } = await feed.snapshot();
  for await (const _ of items);
}

async function follow(boxes: Boxes, members: readonly Member[]): Promise<Figure[]> {
  const id = boxes.at(followed).ready.box;
  await quiet();
  const before = (await resident(boxes, followed)).daemon;
  const stop = new AbortController();
  const sent = new Map<string, number>();
  const lags: number[] = [];
  const following = members.map(async ({ peers }) => {
    const feed = peerFeed(peers, () => id);
    const head = await feed.head();
    for await (const next of feed.changes(head, stop.signal)) {
      if ("beat" in next) continue;
      for (const { key, value } of next.changes) {
        const at = key.startsWith("/k/row/")
          ? sent.get(/"reason":"(heard-\d+)"/.exec(value ?? "")?.[1] ?? "")
          : undefined;
        if (at !== undefined) lags.push(systemClock.monotonic() - at);
      }
    }
  });
  const ended = Promise.allSettled(following);
  await quiet();
  let most = 0;
  for (let n = 0; n < crowd.changes; n++) {
    const reason = `heard-${n}`;
    sent.set(reason, systemClock.monotonic());
    const paid = {
      params: { login: department },
      once: `top-up-${reason}`,
      body: { amount: money(100), reason },
    };
    await boxes.at(0).client.call("POST /api/v1/users/{login}/top-ups", paid);
    most = Math.max(most, (await resident(boxes, followed)).daemon);
    await systemClock.sleep(crowd.everyMs);
  }
  const all = crowd.changes * members.length;
  for (let i = 0; lags.length < all && i < 100; i++) await systemClock.sleep(100);
  stop.abort();
  await ended;
  if (lags.length < all) throw new Error(`${all - lags.length} of ${all} changes were not heard`);
  const name = `${members.length} observers on one voter`;
  const p99 = quantile(lags, 0.99) / 1_000;
  const note = `at most; from asking for the change; p50 ${Math.round(median(lags))} ms over ${lags.length}`;
  return [
    {
      name: `${name}, behind, p99`,
      value: Math.round(p99 * 1_000) / 1_000,
      unit: "s",
      bound: 2,
      ratio: p99 / 2,
      note,
    },
    atMost(
      `${name}, resident`,
      Math.max(0, most - before),
      "MB",
      64,
      "at most; its most, more than before they came",
    ),
  ];
}
