// Properties that every act on a box gets.
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";

/** Restart of this box that the page waits for. `since`: it had started at this time. */
export interface Restart {
  readonly act: "begin" | "join" | "leave" | "demote" | "recover";
  readonly since: number;
}

export interface ActProps {
  readonly cluster: ClusterView;
  readonly back: () => void;
  readonly restarts: (restart: Restart) => void;
}
