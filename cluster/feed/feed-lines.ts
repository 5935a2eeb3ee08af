// The line format in which the change feed is sent from box to box.

import type { Revision, RevisionChanges } from "../store.ts";
import type { Heartbeat } from "./feed.ts";

export const feedPaths = { feed: "feed", snapshot: "snapshot", head: "head" } as const;

/**
 * One line of the change feed, which is either a change or a heartbeat. In a change, `r` is the revision and
 * `c` lists each changed key with its value (no value if the key was deleted). In a heartbeat, `b` is the
 * revision up to which nothing changed and `e` is the box that executes commands.
 */
export type FeedLine =
  | { readonly r: Revision; readonly c: readonly (readonly [string, string?])[] }
  | { readonly b: Revision; readonly e?: string };

/**
 * Builds a heartbeat's `executor` field, which names the box that runs the cluster's commands. Empty if that
 * box is not known.
 */
export const executorField = (executor: string | undefined): { executor?: string } =>
  executor === undefined ? {} : { executor };

/** Encodes the changes of a revision, or a heartbeat, as one line of JSON. */
export function encodeFeedLine(next: RevisionChanges | Heartbeat): string {
  const line: FeedLine =
    "beat" in next
      ? { b: next.beat, ...(next.executor === undefined ? {} : { e: next.executor }) }
      : {
          r: next.revision,
          c: next.changes.map(({ key, value }) => (value === undefined ? [key] : [key, value])),
        };
  return `${JSON.stringify(line)}\n`;
}
