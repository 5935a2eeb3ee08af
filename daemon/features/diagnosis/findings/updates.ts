// Findings about updates: one that has stopped or was rolled back, and boxes that cannot take one.
import { isFailure, isRolloutOpen, updateObstacles } from "#domain/boxes/rollout.ts";
import { findCulprit, toUpdateStateView } from "#features/updates/index.ts";
import { type Language, say } from "#words/index.ts";
import type { DiagnosisContext } from "../service.ts";
import { type FindingFacts, joinNames } from "./finding.ts";

export function* checkRollout(
  { accounting, rollouts, cluster }: DiagnosisContext,
  language: Language,
): Iterable<FindingFacts> {
  if (!rollouts) return;
  const rollout = accounting.query({ name: "rollout" });
  if (!rollout || !isRolloutOpen(rollout)) return;
  const { version } = rollout.release;
  const boxes = rollouts.listBoxes(rollout);
  const culprit = findCulprit(boxes);
  if (culprit) {
    const why = say(language, `rollout.box.${culprit.stage}`);
    yield { level: "needs", code: "update-halted", facts: { version, name: culprit.name, why } };
  } else if (rollout.state === "stopped")
    yield { level: "advice", code: "update-stopped", facts: { version } };
  for (const obstacle of [...updateObstacles, "silent"] as const) {
    const names = boxes.filter(({ stage }) => stage === obstacle).map(({ name }) => name);
    if (names.length === 0) continue;
    // The boxes that a cut-off box cannot hear may well be installing the update.
    if (obstacle === "silent" && cluster.contact().cutOffSince !== undefined) continue;
    // A package is always updated by hand, and a silent box has an urgent finding of its own.
    const level = obstacle === "by-system" || obstacle === "silent" ? "advice" : "needs";
    const why = say(language, `rollout.box.${obstacle}`);
    yield {
      level,
      code: "update-left-out",
      subject: obstacle,
      facts: { version, names: joinNames(names), why },
    };
  }
}

/** Says why this box's last update failed. It is only advice, since the box works as before. */
export async function checkLastUpdate(
  { updates }: DiagnosisContext,
  language: Language,
): Promise<FindingFacts[]> {
  const last = await updates.state();
  if (!last || !isFailure(last.state)) return [];
  const { sentence } = toUpdateStateView(last, language);
  return [{ level: "advice", code: "update-failed", facts: { sentence } }];
}
