// Decides the command that sets up sign-in on a copier's own panel.

import type { CopierName } from "#domain/ids.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { PanelSetup } from "#domain/printers/copier-panel.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale } from "../optimistic-locking.ts";
import { auditChange } from "./setup-changes.ts";

export interface CopierPanelCommands {
  /**
   * Turns sign-in at the panel on, changes it, or turns it off. Omitted fields stay unchanged. The copier's
   * version does not rise, so its open form can still be saved.
   */
  "set-copier-panel": {
    input: { copier: CopierName; panel: Partial<PanelSetup> | "off" } & SeenVersion;
    answer: Copier;
  };
}

export const copierPanelCommands: CommandTable<CopierPanelCommands> = {
  "set-copier-panel": { decide: setCopierPanel, ...usualRules.operator("settings.change") },
};

function setCopierPanel(command: CommandOf<CopierPanelCommands>, view: View): Copier | Refusal {
  const { copier: name, panel: change } = command;
  const before = view.get(keys.copier(name));
  if (!before) return notFound("copier", name);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "copier", name });
  const { panel, ...copier } = before;
  const save = (saved: Copier): Copier => {
    view.put(keys.copier(name), saved);
    auditChange(view, command, saved.panel ? "copier panel set" : "copier panel removed", name);
    return saved;
  };
  if (change === "off") return panel ? save(copier) : before;
  if (copier.interface !== "counters") return refuse("panel-needs-counters");
  const secretHash = change.secretHash ?? panel?.secretHash;
  if (secretHash === undefined) return refuse("panel-off");
  return save({ ...copier, panel: { make: "other", cards: "same", ...panel, ...change, secretHash } });
}
