// Copiers, as the operator sets them up.
import type { Copier, FoundCounters } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import { type CopierName, isName, type UserId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import { fullCopierTrialFrom, levelOf } from "../levels.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { withoutEmpty } from "./emptied.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface CopierCommands {
  /** Adds or changes a copier. A field that is not given stays as it is; an empty text takes it away. */
  "set-copier": {
    input: {
      copier: Pick<Copier, "name"> & Partial<Omit<Copier, "version" | "movedAt" | "found">>;
    } & SeenVersion;
    answer: Copier;
  };
  "remove-copier": { input: { copier: CopierName }; answer: { done: true } };
  /** Records the counters that were found at the copier as `version` set it up. A report about another version is dropped. */
  "report-copier": {
    input: { copier: CopierName; version: number; found: FoundCounters };
    answer: { done: true };
  };
  /** Gives each user the first of their codes for copiers that is free, unless they have one. `indexes`: hashes of these codes. */
  "give-copier-codes": {
    input: { people: readonly { readonly user: UserId; readonly indexes: readonly string[] }[] };
    answer: { done: true };
  };
}

export const copierCommands: CommandTable<CopierCommands> = {
  "set-copier": {
    decide: setCopier,
    level: 2,
    observer: "administrator",
    permission: "queues.change",
    offline: "never",
    repeat: "by-id",
  },
  "remove-copier": {
    decide: removeCopier,
    level: 2,
    observer: "administrator",
    permission: "queues.change",
    offline: "never",
    repeat: "by-id",
  },
  "report-copier": {
    decide: reportCopier,
    level: 3,
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "give-copier-codes": {
    decide: giveCopierCodes,
    level: 2,
    observer: "administrator",
    permission: "cards.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof CopierCommands> = CommandOf<CopierCommands, N>;

const unknown = (kind: string, name: string): Refusal => refuse("no-such-thing", { kind, name });

const usesFullTrial = ({ ignoreScans, trial }: Partial<Copier>): boolean =>
  ignoreScans === true || (trial?.color ?? trial?.scan ?? trial?.a3) !== undefined;

/** Adds or changes a copier. A new one is counted by the box that saves it, unless another is named. */
function setCopier(command: Command<"set-copier">, view: View, { box }: Stamp): Copier | Refusal {
  const { name } = command.copier;
  if (!isName(name)) return refuse("bad-input", { field: "copier", detail: "name" });
  if (usesFullTrial(command.copier) && levelOf(view.get(keys.meta)) < fullCopierTrialFrom)
    return refuse("upgrade-under-way");
  const before = view.get(keys.copier(name));
  if (isStale(command, before))
    return refuse(command.version === 0 ? "already-exists" : "changed-meanwhile", { kind: "copier", name });
  const { trial, found, ...known } = before ?? {};
  const copier = withoutEmpty<Copier>({
    interface: "none",
    box,
    ...known,
    ...command.copier,
    version: nextVersion(before),
  });
  if (copier.address === undefined) return refuse("bad-input", { field: "address", detail: "host" });
  const { terminal, printer, price } = copier;
  if (!view.get(keys.box(copier.box ?? box))) return unknown("box", copier.box ?? box);
  if (terminal !== undefined && !view.get(keys.terminal(terminal))) return unknown("terminal", terminal);
  if (printer !== undefined && !view.get(keys.printer(printer))) return unknown("printer", printer);
  if (price !== undefined && !view.get(keys.price(price))) return unknown("price", price);
  // Trial copies say nothing of another machine, or of another way to count.
  const isSame = (["address", "interface", "profile", "module", "ignoreScans"] as const).every(
    (field) => before?.[field] === copier[field],
  );
  const movedAt = before && before.box !== copier.box ? view.at : undefined;
  const saved = {
    ...copier,
    ...defined({
      movedAt,
      trial: command.copier.trial ?? (isSame ? trial : undefined),
      found: isSame ? found : undefined,
    }),
  };
  view.put(keys.copier(name), saved);
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  audit(view, command, "copier set", name, saved.interface);
  return saved;
}

/** Records the counters that a box found. The copier's version stays, so that a form which is open can still be saved. */
function reportCopier(
  { copier: name, version, found }: Command<"report-copier">,
  view: View,
): { done: true } | Refusal {
  const copier = view.get(keys.copier(name));
  if (!copier) return unknown("copier", name);
  if (copier.version !== version) return { done: true };
  view.put(keys.copier(name), { ...copier, found });
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  return { done: true };
}

/** Removes a copier from the state; refuses an unknown one. */
function removeCopier(command: Command<"remove-copier">, view: View): { done: true } | Refusal {
  if (!view.get(keys.copier(command.copier))) return unknown("copier", command.copier);
  view.delete(keys.copier(command.copier));
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  audit(view, command, "copier removed", command.copier);
  return { done: true };
}

/** Gives each user the first of their codes that no other user has. */
function giveCopierCodes({ people }: Command<"give-copier-codes">, view: View): { done: true } {
  for (const { user, indexes } of people) {
    const key = indexes.map(keys.copierCode).find((each) => (view.get(each)?.user ?? user) === user);
    if (key !== undefined && !view.get(key)) view.put(key, { user });
  }
  return { done: true };
}
