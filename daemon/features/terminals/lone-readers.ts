// Terminals with a reader but no screen or keypad, where nobody can confirm a document or read why it waits.

import type { StartupCore } from "#core.ts";
import { listDrivers } from "#devices/index.ts";
import type { TerminalName } from "#domain/ids.ts";
import { hasStrength, type Job } from "#domain/jobs/job.ts";
import { refuse } from "#domain/refusal.ts";
import { listTerminalParts } from "#settings/terminal-boxes.ts";

type Sources = Parameters<typeof listTerminalParts>[0];

/** Returns the check of whether a terminal has a device of some kind. Simulated devices do not count. */
function createDeviceCheck(core: Sources): (name: string, kind: string) => boolean {
  const known = listDrivers({ simulated: false });
  const parts = listTerminalParts(core);
  return (name, kind) =>
    parts.some(
      ({ terminal, drivers }) =>
        terminal === name && known.some((each) => each.kind === kind && drivers?.includes(each.name)),
    );
}

const hasScreen = ({ accounting }: Sources, terminal: TerminalName): boolean =>
  accounting.query({ name: "screens", terminal }).length > 0;

export function listLoneReaders(core: Sources) {
  const has = createDeviceCheck(core);
  return core.accounting
    .query({ name: "terminals" })
    .filter(({ name }) => has(name, "reader") && !has(name, "keypad") && !hasScreen(core, name));
}

/** Whether a terminal can show a question and take its answer. */
export function canAskAt(core: Sources, name: TerminalName): boolean {
  if (hasScreen(core, name)) return true;
  const has = createDeviceCheck(core);
  return has(name, "display") && has(name, "keypad");
}

/** Tells the owner of these jobs which of them their card leaves waiting, because they bear only a user name. */
export function tellOfUnconfirmed(
  { accounting, box, log }: Pick<StartupCore, "accounting" | "box" | "log">,
  jobs: readonly Job[],
): void {
  const refusal = refuse("strength-too-low", { atReader: 1 });
  for (const { id: job, title, sender } of jobs)
    if (sender.user && !hasStrength(sender.strength, "bound"))
      accounting
        .execute({
          name: "tell-refusal",
          user: sender.user,
          job,
          title,
          refusal,
          by: { kind: "box", name: box },
        })
        .catch((error: unknown) => log.warn("a waiting job was not told", { error }));
}
