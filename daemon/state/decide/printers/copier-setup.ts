// Decides the commands that set up copiers.

import { defined } from "#domain/defined.ts";
import { type CopierName, isName, type UserId } from "#domain/ids.ts";
import type { Copier, FoundCounters } from "#domain/printers/copier.ts";
import type { PanelSetup } from "#domain/printers/copier-panel.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { listFieldsWith } from "#state/fields/field-facts.ts";
import { copierFields } from "#state/fields/printers.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { auditChange, versionConflict } from "./setup-changes.ts";

export interface CopierCommands {
  /** Adds or changes a copier. Omitted fields stay unchanged; an empty string removes a field. */
  "set-copier": {
    input: {
      copier: Pick<Copier, "name"> & Partial<Omit<Copier, "version" | "movedAt" | "found" | "panel">>;
    } & SeenVersion;
    answer: Copier;
  };
  "remove-copier": { input: { copier: CopierName }; answer: Done };
  /**
   * Records the counters that a box found in a copier. `version` is the version of the copier's settings that
   * the box used; the command is ignored if the settings have changed since.
   */
  "report-copier": {
    input: { copier: CopierName; version: number; found: FoundCounters };
    answer: Done;
  };
  /**
   * Gives a copier code to each listed user who has none. `indexes` holds the hashes of several candidate
   * codes for the user. The first candidate that no other user has is chosen.
   */
  "give-copier-codes": {
    input: { people: readonly { readonly user: UserId; readonly indexes: readonly string[] }[] };
    answer: Done;
  };
}

export const copierCommands: CommandTable<CopierCommands> = {
  "set-copier": { decide: setCopier, ...usualRules.operator("equipment.change") },
  "remove-copier": { decide: removeCopier, ...usualRules.operator("equipment.change") },
  "report-copier": { decide: reportCopier, ...usualRules.anyBox("none") },
  "give-copier-codes": { decide: giveCopierCodes, ...usualRules.operator("cards.change") },
};

type Command<N extends keyof CopierCommands> = CommandOf<CopierCommands, N>;

/** The trial of a panel holds for one machine, and for the box that this machine asked. */
export function carryPanelOver(
  panel: PanelSetup | undefined,
  isSameMachine: boolean,
  movedAt: number | undefined,
): PanelSetup | undefined {
  if (!panel || (isSameMachine && movedAt === undefined)) return panel;
  const { trial: _discarded, ...untried } = panel;
  return untried;
}

/**
 * A new copier's counters are read by the box that saves the copier, unless the command names another box.
 */
function setCopier(command: Command<"set-copier">, view: View): Copier | Refusal {
  const { name } = command.copier;
  if (!isName(name)) return badInput("copier", "name");
  const before = view.get(keys.copier(name));
  if (isStale(command, before)) return versionConflict(command, "copier", name);
  const { trial, found, ...previousSettings } = before ?? {};
  const copier = withoutEmpty<Copier>({
    interface: "none",
    box: view.box,
    ...previousSettings,
    ...command.copier,
    version: nextVersion(before),
  });
  if (copier.address === undefined) return badInput("address", "host");
  if (copier.panel && copier.interface !== "counters") return refuse("panel-needs-counters");
  const { terminal, printer, price } = copier;
  if (!view.get(keys.box(copier.box ?? view.box))) return notFound("box", copier.box ?? view.box);
  if (terminal !== undefined && !view.get(keys.terminal(terminal))) return notFound("terminal", terminal);
  if (printer !== undefined && !view.get(keys.printer(printer))) return notFound("printer", printer);
  if (price !== undefined && !view.get(keys.price(price))) return notFound("price", price);
  const isSame = listFieldsWith(copierFields, "voidsTrial").every(
    (field) => before?.[field] === copier[field],
  );
  const movedAt = before && before.box !== copier.box ? view.at : undefined;
  const saved = {
    ...copier,
    ...defined({
      movedAt,
      trial: command.copier.trial ?? (isSame ? trial : undefined),
      found: isSame ? found : undefined,
      panel: carryPanelOver(before?.panel, isSame, movedAt),
    }),
  };
  view.put(keys.copier(name), saved);
  auditChange(view, command, "copier set", name, saved.interface);
  return saved;
}

/** The copier's version stays, so an open form can still be saved. */
function reportCopier(
  { copier: name, version, found }: Command<"report-copier">,
  view: View,
): Done | Refusal {
  const copier = view.get(keys.copier(name));
  if (!copier) return notFound("copier", name);
  if (copier.version !== version) return done;
  view.put(keys.copier(name), { ...copier, found });
  view.addToCount(keys.config, 1);
  return done;
}

function removeCopier(command: Command<"remove-copier">, view: View): Done | Refusal {
  if (!view.get(keys.copier(command.copier))) return notFound("copier", command.copier);
  view.delete(keys.copier(command.copier));
  auditChange(view, command, "copier removed", command.copier);
  return done;
}

function giveCopierCodes({ people, by }: Command<"give-copier-codes">, view: View): Done {
  let given = 0;
  for (const { user, indexes } of people) {
    const key = indexes.map(keys.copierCode).find((each) => (view.get(each)?.user ?? user) === user);
    if (key === undefined || view.get(key)) continue;
    view.put(key, { user });
    given += 1;
  }
  if (given > 0 && by.kind === "operator") appendAuditRow(view, { by }, "copier codes given", `${given}`);
  return done;
}
