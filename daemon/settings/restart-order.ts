// Decides when a box restarts by itself for a setting that was changed elsewhere.
import type { BoxId } from "#domain/ids.ts";
import { type SettingsInState, sharedSettings } from "./settings-in-state.ts";

/**
 * Whoever changes a setting restarts the box that they are at. The other boxes take a setting of the site only
 * after one box has started with it, so that a bad one cannot stop them all.
 */
export function isRestartDueFor(state: SettingsInState, box: BoxId, name: string): boolean {
  if (!sharedSettings.some((setting) => setting.name === name)) return false;
  const found = state.resolve(box, name);
  if (found?.via === undefined) return true;
  if (found.layer !== "site") return found.via !== box;
  return state.members.some(({ id }) => {
    const report = state.reportOf(id);
    if (!report || state.findOwn(id, name)) return false;
    return report.startedWith >= found.revision && ![...report.refused, ...report.waiting].includes(name);
  });
}

/** Voters restart one after the other, and only while all the others answer. */
export function hasRestartTurn(
  state: SettingsInState,
  box: BoxId,
  isSilent: (box: BoxId) => boolean,
): boolean {
  if (!state.reportOf(box)?.isRestartDue) return false;
  const voters = state.members.flatMap(({ id, role }) => (role === "voter" ? id : []));
  if (!voters.includes(box)) return true;
  return voters.every(
    (id) => id === box || !(isSilent(id) || (id < box && state.reportOf(id)?.isRestartDue)),
  );
}
