// Releases and the state of an update as the API shows them.
import { type BoxStage, isRolloutOpen, missingFiles } from "#domain/boxes/rollout.ts";
import { defined } from "#domain/defined.ts";
import type { Release } from "#update-format/bundle.ts";
import { type Language, say } from "#words/index.ts";
import type { TrialFailure } from "./boot-health-check.ts";
import { findCulprit } from "./rollout-progress.ts";
import type { RolloutView } from "./routes/rollout.ts";
import type { UpdatesContext } from "./service.ts";
import type { UpdateState } from "./updater-requests.ts";

/** Converts the build time from the update bundle's seconds to the API's milliseconds. */
export const toReleaseView = ({ version, built }: Release) => ({ version, built: built * 1000 });

export function toUpdateStateView(update: UpdateState, language: Language) {
  const { state, at, version, built } = update;
  const release =
    version === undefined || built === undefined ? undefined : toReleaseView({ version, built });
  return { state, at, sentence: describeUpdateState(update, language), ...defined({ release }) };
}

function describeUpdateState(
  { state, version = "", lacks = [], refused }: UpdateState,
  language: Language,
): string {
  if (state === "refused") return say(language, `detail.update-${refused ?? "no-bundle"}`);
  if (state !== "went-back") return say(language, `update.${state}`, { version });
  return say(language, "update.went-back", {
    version,
    why: lacks.map((lack) => describeFailedCheck(lack, language)).join(", "),
  });
}

const describeFailedCheck = (lack: TrialFailure, language: Language): string =>
  lack.is === "printer"
    ? say(language, "update.lacks.printer", { name: lack.name })
    : say(language, `update.lacks.${lack.is}`);

export function toRolloutView({ accounting, rollouts }: UpdatesContext, language: Language): RolloutView {
  if (!rollouts) return { state: "alone", sentence: say(language, "refused.update-alone"), boxes: [] };
  const rollout = accounting.query({ name: "rollout" });
  if (!rollout) return { state: "none", sentence: say(language, "refused.update-none"), boxes: [] };
  const boxes = isRolloutOpen(rollout) ? rollouts.listBoxes(rollout) : [];
  const state = findCulprit(boxes) ? "stopped" : rollout.state;
  const { version } = rollout.release;
  const hasAny = (stages: readonly BoxStage[]): boolean => boxes.some(({ stage }) => stages.includes(stage));
  const needsFile = hasAny(missingFiles) && !hasAny(["fetching", "ready", "held", "installing"]);
  const progress = needsFile ? "needs-file" : rollout.atNight ? "at-night" : "running";
  return {
    state,
    sentence: say(language, `rollout.${state === "running" ? progress : state}`, { version }),
    release: toReleaseView(rollout.release),
    boxes: boxes.map((box) => ({ ...box, sentence: say(language, `rollout.box.${box.stage}`) })),
  };
}
