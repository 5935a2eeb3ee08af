// Works out from the state where each box stands in a rollout.
import type { Accounting } from "#accounting.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { type BoxStage, isFailure, isOverdue, type Rollout } from "#domain/boxes/rollout.ts";
import type { BoxId } from "#domain/ids.ts";

export interface BoxProgress extends Pick<BoxRecord, "id" | "name"> {
  readonly stage: BoxStage;
}

export interface ProgressParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly isSilent: (box: BoxId) => boolean;
}

/** Lists the boxes in the order of their turns. Observers come first, so that a bad release costs no vote. */
export function listProgress(
  { accounting, isSilent }: ProgressParts,
  { round, turn }: Rollout,
  now: number,
): BoxProgress[] {
  // A box that was removed during its turn is listed until somebody gives up on it.
  const members = accounting
    .query({ name: "boxes" })
    .filter(({ id, removed }) => !removed || id === turn?.box);
  const voters = members.filter(({ role }) => role === "voter");
  const isVoterDown = voters.some(({ id }) => id !== turn?.box && isSilent(id));
  const stageOf = ({ id, role, awaited }: BoxRecord): BoxStage => {
    if (turn?.box === id) return isOverdue(turn, now) ? "overdue" : "installing";
    const report = accounting.query({ name: "update-report", box: id });
    const stage = report?.round === round ? report.stage : "fetching";
    if (stage === "installed" || isFailure(stage)) return stage;
    if (awaited || isSilent(id)) return "silent";
    return stage === "ready" && role === "voter" && isVoterDown ? "held" : stage;
  };
  return [...members.filter(({ role }) => role !== "voter"), ...voters].map((member) => ({
    id: member.id,
    name: member.name,
    stage: stageOf(member),
  }));
}

/** Nobody is next while the file is still being handed round, since a box that restarts serves no file. */
export function findNextBox(boxes: readonly BoxProgress[]): BoxId | undefined {
  if (boxes.some(({ stage }) => stage === "fetching" || stage === "no-file")) return undefined;
  return boxes.find(({ stage }) => stage === "ready")?.id;
}

/** Finds the box at which the rollout has stopped. */
export const findCulprit = (boxes: readonly BoxProgress[]): BoxProgress | undefined =>
  boxes.find(({ stage }) => isFailure(stage) || stage === "overdue");
