// Queries about the boxes of the cluster.

import type { BoxRecord } from "#domain/boxes/box.ts";
import { withDistinctNames, withOwnName } from "#domain/boxes/box-names.ts";
import type { CutPlan } from "#domain/boxes/cut-plan.ts";
import type { JoinToken } from "#domain/boxes/join-token.ts";
import type { DayTakings } from "#domain/boxes/observer-takings-limit.ts";
import type { Rollout, UpdateReport } from "#domain/boxes/rollout.ts";
import type { BoxId } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { HeldPayment } from "#domain/money/held-payment.ts";
import type { KeptAct } from "#domain/undo.ts";
import { listPostParts, type PostPart } from "#state/box-post.ts";
import {
  type BoxForecast,
  computePlanExposure,
  type ForecastRequest,
  forecastCuts,
} from "#state/cut-forecast.ts";
import { featureLevelOf, isEveryBoxUpdated } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";
import { emptyInScope } from "../scope-rules.ts";

export interface ClusterQueries {
  /** Every box of the cluster, removed ones included. */
  boxes: { input: object; answer: readonly BoxRecord[] };
  box: { input: { id: BoxId }; answer: BoxRecord | undefined };
  /** The box whose UUIDs `box` gives under a shared name: to its queues, or to the personal address of this hash. */
  "shared-uuid-box": { input: { box: BoxId; hash?: string | undefined }; answer: BoxId };
  /** What is still set up for a box. */
  post: { input: { box: BoxId }; answer: readonly PostPart[] };
  /** Join tokens, including expired ones that have not been deleted yet. */
  "join-tokens": { input: object; answer: readonly JoinToken[] };
  /** The payments of returned boxes that wait for an administrator, by box and oldest first. */
  "held-payments": { input: object; answer: readonly HeldPayment[] };
  "cut-plan": { input: object; answer: CutPlan | undefined };
  /** Who could print at each box if it were cut off now. */
  "cut-forecast": { input: ForecastRequest; answer: LongWork<readonly BoxForecast[]> };
  /** The most that the plan for a cut lets people draw at a box in one outage. */
  "cut-plan-exposure": { input: { box: BoxId }; answer: number };
  takings: { input: { box: BoxId }; answer: DayTakings | undefined };
  rollout: { input: object; answer: Rollout | undefined };
  "update-report": { input: { box: BoxId }; answer: UpdateReport | undefined };
  /** The feature level that every box supports. */
  level: { input: object; answer: number };
  /** Whether what this release adds is switched on. */
  "every-box-updated": { input: object; answer: boolean };
  "kept-act": { input: { act: string }; answer: KeptAct | undefined };
  incarnation: { input: object; answer: string };
}

export const clusterQueries: QueryTable<ClusterQueries> = {
  boxes: { answer: (state) => withDistinctNames(state.scan("/q/box/")), scope: "unscoped" },
  box: {
    answer: (state, query) => {
      const box = state.get(keys.box(query.id));
      return box && withOwnName(box);
    },
    scope: "unscoped",
  },
  "shared-uuid-box": {
    answer: (state, { box, hash }) => {
      const { box: shared = box, since = 0 } = state.get(keys.meta)?.sharedUuids ?? {};
      const token = hash === undefined ? undefined : state.get(keys.token(hash));
      const record = state.get(keys.box(box));
      // A box that restored another's backup has never joined.
      const joinedAt = record?.joinedAt ?? (record?.replaces ? since : 0);
      // Android refuses a saved printer whose UUID changes, and a phone may have saved the one of this box.
      const mayBeSaved = token && Math.max(token.createdAt, joinedAt) < since;
      return mayBeSaved ? box : shared;
    },
    scope: "unscoped",
  },
  post: { answer: (state, { box }) => [...listPostParts(state, box)], scope: emptyInScope },
  "join-tokens": { answer: (state) => [...state.scan("/q/join/")], scope: "unscoped" },
  "held-payments": { answer: (state) => [...state.scan("/q/held-payment/")], scope: emptyInScope },
  "cut-plan": { answer: (state) => state.get(keys.cutPlan), scope: "unscoped" },
  "cut-forecast": { answer: forecastCuts, scope: { whole: "It names nobody, and is about all boxes." } },
  "cut-plan-exposure": { answer: (state, { box }) => computePlanExposure(state, box), scope: "unscoped" },
  takings: { answer: (state, { box }) => state.get(keys.taken(box)), scope: "unscoped" },
  rollout: { answer: (state) => state.get(keys.rollout), scope: "unscoped" },
  "update-report": { answer: (state, { box }) => state.get(keys.updateReport(box)), scope: "unscoped" },
  level: { answer: (state) => featureLevelOf(state.get(keys.meta)), scope: "unscoped" },
  "every-box-updated": { answer: (state) => isEveryBoxUpdated(state), scope: "unscoped" },
  "kept-act": { answer: (state, { act }) => state.get(keys.keptAct(act)), scope: "unscoped" },
  incarnation: { answer: (state) => state.get(keys.meta)?.incarnation ?? "", scope: "unscoped" },
};
