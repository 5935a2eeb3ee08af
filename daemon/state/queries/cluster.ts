// Queries about the boxes of the cluster.
import type { BoxRecord, JoinToken } from "../../domain/box.ts";
import type { BoxId } from "../../domain/ids.ts";
import { keys } from "../keys.ts";
import { levelOf } from "../levels.ts";
import type { QueryTable } from "./query-table.ts";

export interface ClusterQueries {
  /** Every box of the ledger, the removed ones too. */
  boxes: { input: object; answer: readonly BoxRecord[] };
  box: { input: { id: BoxId }; answer: BoxRecord | undefined };
  /** Join tokens, also those whose time is over and that were not ended yet. */
  "join-tokens": { input: object; answer: readonly JoinToken[] };
  /** Feature level that every box has. */
  level: { input: object; answer: number };
  /** Life of the state: a restore or a recovery begins the next. */
  incarnation: { input: object; answer: string };
}

export const clusterQueries: QueryTable<ClusterQueries> = {
  boxes: { answer: (state) => [...state.scan("/q/box/")], scope: "unscoped" },
  box: { answer: (state, query) => state.get(keys.box(query.id)), scope: "unscoped" },
  "join-tokens": { answer: (state) => [...state.scan("/q/join/")], scope: "unscoped" },
  level: { answer: (state) => levelOf(state.get(keys.meta)), scope: "unscoped" },
  incarnation: { answer: (state) => state.get(keys.meta)?.incarnation ?? "", scope: "unscoped" },
};
