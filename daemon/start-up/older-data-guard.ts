// Holds commands back while a box's data is older than the previous release.
import type { Propose } from "#boxes/engine.ts";
import { refuse } from "#domain/refusal.ts";
import { Fault } from "#runtime/faults.ts";
import { offlineRuleOf, runsOnOlderData } from "#state/commands.ts";

/**
 * What even a cut-off box carries out, such as the charge of a finished print, fails instead of being refused.
 * Its sender would take a refusal as final, and tries again after a fault.
 */
export const guardOlderData =
  (propose: Propose, revision: () => number): Propose =>
  async (command, sessionToken) => {
    if (runsOnOlderData(command.name)) return propose(command, sessionToken);
    if (offlineRuleOf(command.name).startsWith("journal"))
      throw new Fault("store-unavailable", "the data of an older version is not raised yet", {
        retry: "later",
      });
    return { outcome: refuse("upgrade-under-way"), revision: revision() };
  };
