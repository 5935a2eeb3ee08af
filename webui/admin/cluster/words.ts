// Words for a box's role and condition.
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import type { Key } from "../../../daemon/words/index.ts";
import type { Tone } from "../../shared/theme.ts";
import type { Words } from "../../shared/words.tsx";

type State = "reached" | "silent" | "unheard" | "removed" | "waiting" | "cut-off";

/** The state of this box itself is known best. */
export function stateOf(box: ClusterBoxView, { cutOffSince }: ClusterView): State {
  if (box.here && cutOffSince !== undefined) return "cut-off";
  if (box.state === "silent" && box.seenAt === undefined) return "unheard";
  return box.state === "reached" && (box.undrained ?? 0) > 0 ? "waiting" : box.state;
}

export const toneOfState: Readonly<Record<State, Tone>> = {
  reached: "ready",
  waiting: "waiting",
  "cut-off": "cutoff",
  silent: "cutoff",
  unheard: "unknown",
  removed: "unknown",
};
/** Returns the catalogue's key for the state of a box. */
export const wordOfState = (state: State): Extract<Key, `boxes.state.${string}`> => `boxes.state.${state}`;

/** Says whether a box still belongs to the cluster: it was not removed. */
export const isMember = ({ state }: ClusterBoxView): boolean => state !== "removed";
/** Counts the voters that were not removed. */
export const votersOf = ({ boxes }: ClusterView): number =>
  boxes.filter((box) => isMember(box) && box.role === "voter").length;
/** Amount that would be free again without the box. */
export const heldOf = ({ setAside = 0, open = 0 }: ClusterBoxView): number => setAside + open;
/** Number of voters that may fail, of so many. */
export const mayFailOf = (voters: number): number => Math.max(0, Math.floor((voters - 1) / 2));

/** Sentence about the cluster with so many voters. */
export function thenOf({ say }: Pick<Words, "say">, voters: number): string {
  const then = say("boxes.then", { n: voters });
  const n = mayFailOf(voters);
  return n === 0 ? say("boxes.then.none", { then }) : say("boxes.then.fail", { then, n });
}
