// Format of the lines in which a feed goes from box to box.
import type { Heartbeat } from "./feed.ts";
import type { Revision, RevisionChanges } from "./store.ts";

export const paths = { feed: "feed", snapshot: "snapshot", head: "head" } as const;

/** r: revision; c: key and value of each change, the value absent where it is gone; b: nothing changed up to here; e: who decides. */
export type Line =
  | { readonly r: Revision; readonly c: readonly (readonly [string, string?])[] }
  | { readonly b: Revision; readonly e?: string };

/** The `executor` field of a heartbeat, left out where none is known. */
export const executorOf = (executor: string | undefined): { executor?: string } =>
  executor === undefined ? {} : { executor };

/** Encodes the changes of a revision, or a heartbeat, as one line of JSON. */
export function lineOf(next: RevisionChanges | Heartbeat): string {
  const line: Line =
    "beat" in next
      ? { b: next.beat, ...(next.executor === undefined ? {} : { e: next.executor }) }
      : {
          r: next.revision,
          c: next.changes.map(({ key, value }) => (value === undefined ? [key] : [key, value])),
        };
  return `${JSON.stringify(line)}\n`;
}
