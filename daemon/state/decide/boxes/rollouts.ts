// Decides the commands of a rollout: its files, whose turn it is, and when it stops.
import {
  isFailure,
  isNewOffer,
  isOverdue,
  isRolloutOpen,
  isSameKind,
  isSameRelease,
  type Rollout,
  type RolloutFile,
  type RolloutRelease,
  reportedStages,
  type UpdateReport,
} from "#domain/boxes/rollout.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

interface NewFile {
  box: BoxId;
  release: RolloutRelease;
  file: Omit<RolloutFile, "from">;
}

export interface RolloutCommands {
  /** Begins a rollout, or adds a file to the open one of the same release. */
  "start-rollout": { input: NewFile; answer: Done };
  /** The same for a file from the site's server. It never resumes a rollout. */
  "offer-rollout": { input: NewFile; answer: Done };
  "steer-rollout": { input: { state: "running" | "stopped" | "canceled" }; answer: Done };
  "take-update-turn": { input: { box: BoxId; round: number; statusAt: number }; answer: Done };
  /** The box whose turn it is ends that turn, which it names by its time. */
  "report-update": { input: UpdateReport & { turnAt?: number }; answer: Done };
  "finish-rollout": { input: { round: number }; answer: Done };
}

export const rolloutCommands: CommandTable<RolloutCommands> = {
  "start-rollout": { decide: addFile, ...usualRules.operator("settings.change") },
  "offer-rollout": { decide: addFile, ...usualRules.ownBox("administrator") },
  "steer-rollout": { decide: steerRollout, ...usualRules.operator("settings.change") },
  "take-update-turn": { decide: takeTurn, ...usualRules.ownBox("administrator") },
  "report-update": { decide: reportUpdate, ...usualRules.ownBox("administrator") },
  "finish-rollout": { decide: finishRollout, ...usualRules.voter("administrator") },
};

/** More than there are architectures and editions. */
const maxFiles = 16;

/** A box without an image has no key to check a file with, so a header may hold anything. */
function isWellFormed({ release, file }: NewFile): boolean {
  const words = [release.version, file.architecture, file.edition ?? "none"];
  return (
    words.every((word) => typeof word === "string" && /^[\w.+~-]{1,64}$/.test(word)) &&
    Number.isInteger(release.built) &&
    release.built >= 0 &&
    release.built < 2 ** 32 &&
    /^[0-9a-f]{64}$/.test(file.sha256)
  );
}

function withoutTurn({ turn: _, ...rollout }: Rollout): Rollout {
  return rollout;
}

function addFile(
  command: CommandOf<RolloutCommands, "start-rollout" | "offer-rollout">,
  view: View,
): Done | Refusal {
  if (!isWellFormed(command)) return refuse("update-unusable", { detail: "update-no-bundle" });
  const { version, built } = command.release;
  const { architecture, edition, sha256 } = command.file;
  const file = { architecture, ...defined({ edition }), sha256, from: command.box };
  const isOffer = command.name === "offer-rollout";
  const before = view.get(keys.rollout);
  const continued =
    before && isRolloutOpen(before) && isSameRelease(before.release, command.release) ? before : undefined;
  if (isOffer && !isNewOffer(before, command.release, file)) return refuse("update-under-way");
  if (before?.turn && !continued) return refuse("update-under-way");
  const otherFiles = continued?.files.filter((other) => !isSameKind(other, file)) ?? [];
  view.put(keys.rollout, {
    ...before,
    round: (before?.round ?? 0) + 1,
    release: { version, built },
    files: [...otherFiles, file].slice(-maxFiles),
    state: "running",
    atNight: isOffer && (continued?.atNight ?? true),
  });
  appendAuditRow(view, command, "update asked", version);
  return done;
}

const steeringActs = {
  running: "update resumed",
  stopped: "update stopped",
  canceled: "update canceled",
} as const;

/** Only a person gives up on a box that has not returned, by resuming or canceling. Time alone frees no turn. */
function steerRollout(command: CommandOf<RolloutCommands, "steer-rollout">, view: View): Done | Refusal {
  const { state } = command;
  const before = view.get(keys.rollout);
  if (!before || !isRolloutOpen(before)) return refuse("update-none");
  const isInstalling = before.turn !== undefined && !isOverdue(before.turn, view.at);
  if (state === "canceled" && isInstalling) return refuse("update-under-way");
  view.put(keys.rollout, {
    ...(isInstalling || state === "stopped" ? before : withoutTurn(before)),
    state,
    round: state === "running" ? before.round + 1 : before.round,
  });
  appendAuditRow(view, command, steeringActs[state], before.release.version);
  return done;
}

function takeTurn(
  { box, round, statusAt }: CommandOf<RolloutCommands, "take-update-turn">,
  view: View,
): Done | Refusal {
  const rollout = view.get(keys.rollout);
  if (rollout?.state !== "running" || rollout.round !== round) return refuse("changed-meanwhile");
  if (rollout.turn) return refuse("update-under-way");
  view.put(keys.rollout, { ...rollout, turn: { box, at: view.at, statusAt } });
  return done;
}

function reportUpdate(
  { box, round, stage, turnAt }: CommandOf<RolloutCommands, "report-update">,
  view: View,
): Done | Refusal {
  if (!reportedStages.includes(stage)) return refuse("bad-input", { field: "stage" });
  const rollout = view.get(keys.rollout);
  const ownTurn = rollout?.turn?.box === box ? rollout.turn : undefined;
  // A box that has just restarted may judge by an old copy of the state.
  if (!rollout || rollout.round !== round || ownTurn?.at !== turnAt) return refuse("changed-meanwhile");
  view.put(keys.updateReport(box), { ...view.get(keys.updateReport(box)), box, round, stage });
  if (ownTurn)
    view.put(keys.rollout, { ...withoutTurn(rollout), state: isFailure(stage) ? "stopped" : rollout.state });
  return done;
}

function finishRollout({ round }: CommandOf<RolloutCommands, "finish-rollout">, view: View): Done | Refusal {
  const rollout = view.get(keys.rollout);
  if (!rollout || rollout.round !== round || rollout.turn || !isRolloutOpen(rollout))
    return refuse("changed-meanwhile");
  view.put(keys.rollout, { ...rollout, state: "done" });
  return done;
}
