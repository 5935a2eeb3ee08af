// Puts the obstacles of a release into the form that the API returns.
import { defined } from "#domain/defined.ts";
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import { isQuestion, missingCreditOf } from "#domain/jobs/release-step.ts";
import type { Obstacle } from "#domain/limits/print-terms.ts";
import { lacksOnlyColorRight, type Refusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import { obstacleSentences } from "#words/problems/obstacle-sentences.ts";
import type { ObstacleView } from "./obstacles.ts";

const remedyByObstacle: Readonly<Partial<Record<Obstacle, ObstacleView["remedy"]>>> = {
  budget: "budget",
  "stopped-budget": "budget",
  suspension: "suspension",
  rule: "rule",
};

function remedyOf(refusal: Refusal): ObstacleView["remedy"] {
  const { remedy, obstacle, lacks } = reasonOfRefusal(refusal.refused);
  if (missingCreditOf(refusal) !== undefined) return "credit";
  if (lacks === "request" || lacks === "answer") return "approval";
  return remedy === "release" ? undefined : (remedy ?? remedyByObstacle[obstacle]);
}

export function toObstaclesField(
  { currency, zone }: { readonly currency: string; readonly zone: string },
  obstacles: readonly Refusal[] | undefined,
  language: Language,
  write = obstacleSentences,
): { obstacles?: ObstacleView[] } {
  if (!obstacles?.length) return {};
  const sentences = write(language, obstacles, currency, zone);
  return {
    obstacles: obstacles.map((each, n) => ({
      code: each.refused,
      sentence: sentences[n] ?? "",
      ...(isQuestion(each) ? { isQuestion: true } : {}),
      ...(lacksOnlyColorRight(each) ? { isColor: true } : {}),
      ...defined({ missing: missingCreditOf(each), remedy: remedyOf(each) }),
    })),
  };
}
