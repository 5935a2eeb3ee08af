// Messages between the daemon and the updater: an order in the daemon's data, and the state of the update, which only root writes.
import { type BundleProblem, isOlder, type Release } from "../../../update-format/bundle.ts";
import type { Lack } from "./trial.ts";

/** Belongs to the daemon. */
export const updateFolder = "/var/lib/quoin/updates";
export const orderFile = "order.json";
/** Belongs to root; everybody may read it. */
export const stateFile = "/var/lib/quoin-system/update.json";

export interface Order {
  /** The bundle; deleted when the order is done. */
  readonly file: string;
  readonly trialMinutes: number;
}

/** The cluster learns what is new 10 minutes after its last box was updated; from then on none can go back. */
const longestTrial = 8;

/** Reads an order, and keeps the length of its trial within bounds. Throws unless it names an update in the folder of updates. */
export function orderIn(text: string): Order {
  const { file, trialMinutes } = JSON.parse(text) as Partial<Order>;
  if (typeof file !== "string" || !/^\/var\/lib\/quoin\/updates\/[\w-]+\.update$/.test(file))
    throw new Error("the order names no update");
  const minutes = Number(trialMinutes ?? 5);
  return { file, trialMinutes: Math.min(longestTrial, Math.max(1, Number.isFinite(minutes) ? minutes : 5)) };
}

export interface UpdateState extends Partial<Release> {
  readonly state: "writing" | "trying" | "installed" | "went-back" | "refused" | "failed";
  /** ms since 1970. */
  readonly at: number;
  readonly refused?: BundleProblem;
  /** Reasons why the old system came back. */
  readonly lacks?: readonly Lack[];
  readonly problem?: string;
}

/** Says of an update that comes by itself whether to take it: a release that did not work is not tried again, nor the one that runs. */
export function isWorthTrying(release: Release, running: Release, last: UpdateState | undefined): boolean {
  const isLast = last !== undefined && last.version === release.version && last.built === release.built;
  return !isLast && isOlder(running, release);
}
