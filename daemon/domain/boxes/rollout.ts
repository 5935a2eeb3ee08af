// A rollout: one update that all boxes of a cluster install, one after the other.
import type { BoxId } from "../ids.ts";

export interface RolloutRelease {
  readonly version: string;
  /** The build time in seconds since 1970. */
  readonly built: number;
}

/** What an update file must have in common with the box that installs it. */
export interface SystemKind {
  readonly architecture: string;
  readonly edition?: string;
}

export interface RolloutFile extends SystemKind {
  /** The hash of the system in the file, in hex. Boxes ask each other for the file by it. */
  readonly sha256: string;
  /** The box that received the file first. */
  readonly from: BoxId;
}

/** The right to install, which one box has at a time. */
export interface UpdateTurn {
  readonly box: BoxId;
  readonly at: number;
  /**
   * The time of the updater's last status before this box began to install. Any other status is the result of
   * that installation.
   */
  readonly statusAt: number;
}

export interface Rollout {
  /** Rises with each file and each resumption. The boxes' reports of earlier rounds do not count. */
  readonly round: number;
  readonly release: RolloutRelease;
  /** One file for each kind of system. */
  readonly files: readonly RolloutFile[];
  readonly state: "running" | "stopped" | "canceled" | "done";
  /** True for an update from the site's server, which is installed only at night. */
  readonly atNight: boolean;
  readonly turn?: UpdateTurn;
}

/** Which file a box needs, if the rollout has none for it. */
export const missingFiles = ["no-pc-file", "no-arm-file", "other-edition"] as const;
/** Why a box cannot take the update. `by-system`: it is a package or a container. */
export const updateObstacles = ["by-system", ...missingFiles, "unsigned", "no-room", "no-file"] as const;
export const reportedStages = ["ready", "installed", "went-back", "failed", ...updateObstacles] as const;
export type ReportedStage = (typeof reportedStages)[number];

export const boxStages = [
  ...reportedStages,
  "fetching",
  "installing",
  "overdue",
  "silent",
  "too-old",
  "held",
] as const;
/** `held`: a voter that is ready, while another voter is silent. */
export type BoxStage = (typeof boxStages)[number];

/** How far one box has come, by its own report. */
export interface UpdateReport {
  readonly box: BoxId;
  readonly round: number;
  readonly stage: ReportedStage;
}

/** Longer than writing an update, restarting, testing the new system and rolling back take together. */
export const turnMs = 20 * 60_000;

export const isOverdue = ({ at }: UpdateTurn, now: number): boolean => now - at > turnMs;

export const isRolloutOpen = ({ state }: Rollout): boolean => state === "running" || state === "stopped";

export const isFailure = (stage: string | undefined): boolean => stage === "went-back" || stage === "failed";

export const isSameRelease = (a: RolloutRelease, b: RolloutRelease): boolean =>
  a.version === b.version && a.built === b.built;

export const isSameKind = (a: SystemKind, b: SystemKind): boolean =>
  a.architecture === b.architecture && a.edition === b.edition;

export function nameMissingFile({ files }: Rollout, architecture: string): (typeof missingFiles)[number] {
  if (files.some((file) => file.architecture === architecture)) return "other-edition";
  return architecture === "arm64" ? "no-arm-file" : "no-pc-file";
}

/** Says whether a file on the site's server is news. A release that was stopped or canceled is not. */
export function isNewOffer(rollout: Rollout | undefined, release: RolloutRelease, kind: SystemKind): boolean {
  if (!rollout || rollout.state === "done" || !isSameRelease(rollout.release, release)) return true;
  return rollout.state === "running" && !rollout.files.some((file) => isSameKind(file, kind));
}
