// Decides changes of the site's and the boxes' settings. The box that sends a value has validated it.
import { signatureOf } from "#domain/access/actor.ts";
import {
  fileLayerOf,
  type SettingsHead,
  type SettingsLayer,
  type SettingsReport,
  type StoredSetting,
  type StoredSettings,
} from "#domain/boxes/stored-settings.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

/** A new value. Without `value`, `sealed` and `from`, the setting returns to its default. */
export interface SettingWrite {
  readonly setting: string;
  readonly value?: unknown;
  readonly sealed?: string;
  /** Copies the value from this layer. */
  readonly from?: SettingsLayer;
  /** The detail of the audit row. A write that changes nothing has none, and leaves no row. */
  readonly audit?: string;
  /** Among a box's writes: the setting is the site's, and this value holds at that box only. */
  readonly isOverride?: true;
}

/** Overrides of one box that have the same values as the site. */
export interface NeedlessOverrides {
  readonly box: BoxId;
  readonly settings: readonly string[];
}

export type ReportedSetting = Pick<SettingWrite, "setting" | "value" | "sealed"> &
  Partial<Pick<StoredSetting, "revision" | "at" | "by" | "where">>;

export type AgreedSetting = Pick<SettingWrite, "setting" | "from"> & Pick<StoredSetting, "fileOf">;

export interface SettingsCommands {
  "change-settings": {
    input: {
      ofSite: readonly SettingWrite[];
      box: BoxId;
      ofBox: readonly SettingWrite[];
      /** True if `box` is the sender. */
      isOwn: boolean;
      /** Refuses the change if one of the settings in `dependsOn` has changed after this revision. */
      checkedAt: number;
      dependsOn: readonly string[];
      /** The ledger's new currency. The sender has checked that no money has moved. */
      currency?: string;
      /** Ends every box's overrides of the settings in `dependsOn`. */
      isChoice?: true;
    };
    answer: Done;
  };
  /**
   * A box reports the state of its settings. `brought` are the values that it had before its first report,
   * `file` is all that its --config file sets, and `revision` also counts the changes of its local settings.
   */
  "report-settings": {
    input: {
      box: BoxId;
      report: SettingsReport;
      revision: number;
      brought?: readonly ReportedSetting[];
      file?: readonly ReportedSetting[];
      /** Its own earlier values that the site's values have replaced. */
      dropped?: readonly string[];
    };
    answer: Done;
  };
  /** The site takes values on which the boxes agree. One without `from` is no longer set anywhere. */
  "agree-settings": {
    input: { agreed: readonly AgreedSetting[]; needless?: NeedlessOverrides; checkedAt: number };
    answer: Done;
  };
}

type Command<N extends keyof SettingsCommands> = CommandOf<SettingsCommands, N>;

/** A box is master of its own settings, as it is of its files. Its routes say who may change them. */
const concernsOnlySender = ({ isOwn, ofSite, isChoice }: Command<"change-settings">): boolean =>
  isOwn && ofSite.length === 0 && !isChoice;

export const settingsCommands: CommandTable<SettingsCommands> = {
  "change-settings": {
    decide: changeSettings,
    observer: (command) => (concernsOnlySender(command) ? "itself" : "administrator"),
    permission: (command) => (concernsOnlySender(command) ? "none" : "settings.change"),
    offline: "never",
    repeat: "by-id",
  },
  "report-settings": {
    decide: reportSettings,
    ...usualRules.ownBox("administrator"),
    repeat: "idempotent",
  },
  "agree-settings": { decide: agreeSettings, ...usualRules.voter("administrator") },
};

/**
 * Gives a box's name and settings to the box that replaces it, with its secrets and what its file set. The new
 * box applies them by itself.
 */
export function handOverSettings(view: View, fromBox: BoxId, toBox: BoxId): void {
  if (fromBox === toBox) return;
  for (const from of [fromBox, fileLayerOf(fromBox)]) {
    for (const [setting, { isOverride }] of Object.entries(entriesOf(view, from)))
      putSetting(view, toBox, { setting, from }, defined({ isOverride }));
    view.deleteExisting(keys.settings(from), keys.settingSecrets(from));
  }
  view.deleteExisting(keys.settingsReport(fromBox));
  const name = view.get(keys.box(fromBox))?.name;
  if (name && entriesOf(view, toBox)["box.name"]?.value !== name)
    putSetting(view, toBox, { setting: "box.name", value: name }, {});
}

function changeSettings(command: Command<"change-settings">, view: View): Done | Refusal {
  const { box, ofSite, ofBox, checkedAt, dependsOn } = command;
  const record = view.get(keys.box(box));
  if (!record || record.removed) return notFound("box", box);
  if (ofBox.some(isCopy)) return refuse("bad-input", { field: "from" });
  const before = { ...entriesOf(view, box), ...entriesOf(view, "site") };
  const conflicting = dependsOn.find((name) => (before[name]?.revision ?? 0) > checkedAt);
  if (conflicting !== undefined)
    return refuse("settings-changed", { setting: conflicting, by: before[conflicting]?.by ?? "" });
  const head = headOf(view);
  const revision = head.revision + 1;
  const chosenAt = command.isChoice && {
    ...head.chosenAt,
    ...Object.fromEntries(dependsOn.map((name) => [name, revision])),
  };
  view.put(keys.settingsHead, { ...head, revision, ...defined({ chosenAt }) });
  const meta = view.get(keys.meta);
  // A box that works alone records its currency when it starts with it.
  if (meta && record.role && command.currency && ofSite.length > 0)
    view.put(keys.meta, { ...meta, currency: command.currency });
  const change = { revision, at: view.at, ...signatureOf(command.by), via: view.box };
  for (const write of [...ofSite, ...ofBox]) {
    const isOfBox = ofBox.includes(write);
    putSetting(view, isOfBox ? box : "site", write, {
      ...change,
      ...defined({ isOverride: write.isOverride }),
    });
    // An override would hide the new value at the very box for which it was typed.
    if (!isOfBox && entriesOf(view, box)[write.setting]?.isOverride) storeEntry(view, box, write.setting, {});
    if (write.audit === undefined) continue;
    const detail = [isOfBox && record.role && record.name, write.audit].filter(Boolean).join(": ");
    appendAuditRow(view, command, "setting changed", write.setting, detail || undefined);
  }
  return done;
}

function reportSettings(command: Command<"report-settings">, view: View): Done | Refusal {
  const { box, report, brought = [], file } = command;
  if ([...brought, ...(file ?? [])].some(isCopy)) return refuse("bad-input", { field: "from" });
  const head = headOf(view);
  const revision = Math.max(head.revision, Math.min(command.revision, head.revision + maxRevisionStep));
  if (revision > head.revision) view.put(keys.settingsHead, { ...head, revision });
  const before = view.get(keys.settingsReport(box));
  view.put(keys.settingsReport(box), { ...before, ...report });
  for (const each of before ? [] : brought) {
    const change = {
      revision: Math.min(each.revision ?? 0, revision),
      ...defined({ at: each.at, by: each.by }),
    };
    if (!entriesOf(view, box)[each.setting]) putSetting(view, box, each, change);
  }
  for (const setting of command.dropped ?? []) storeEntry(view, box, setting, {});
  if (!file) return done;
  const layer = fileLayerOf(box);
  for (const setting of Object.keys(entriesOf(view, layer))) storeEntry(view, layer, setting, {});
  for (const each of file) putSetting(view, layer, each, { at: view.at, ...defined({ where: each.where }) });
  return done;
}

/** Keeps a box with a damaged file from raising the revision to where counting ends. */
const maxRevisionStep = 1_000_000;

function agreeSettings(command: Command<"agree-settings">, view: View): Done | Refusal {
  const head = headOf(view);
  if (head.revision !== command.checkedAt) return refuse("changed-meanwhile");
  view.put(keys.settingsHead, { ...head, isCompared: true });
  const { needless } = command;
  if (needless) for (const setting of needless.settings) storeEntry(view, needless.box, setting, {});
  // Nothing changes for a box that works alone, so its audit log has nothing to say.
  const isAudited = view.get(keys.box(view.box))?.role !== undefined;
  for (const { fileOf, ...write } of command.agreed) {
    if (write.from === undefined) storeEntry(view, "site", write.setting, {});
    else putSetting(view, "site", write, defined({ fileOf }));
    if (isAudited && write.from !== "site") appendAuditRow(view, command, "setting changed", write.setting);
  }
  return done;
}

/** No box may copy into its own settings, or an observer could fetch the secrets of others. */
const isCopy = ({ from }: SettingWrite): boolean => from !== undefined;

const headOf = (view: View): SettingsHead => view.get(keys.settingsHead) ?? { revision: 0 };

const entriesOf = (view: View, layer: SettingsLayer): StoredSettings["entries"] =>
  view.get(keys.settings(layer))?.entries ?? {};

/** A copied value keeps its author, unless `change` names another. */
function putSetting(
  view: View,
  layer: SettingsLayer,
  write: SettingWrite,
  change: Partial<StoredSetting>,
): void {
  const { setting, from } = write;
  const source: Partial<StoredSetting> = from
    ? (entriesOf(view, from)[setting] ?? {})
    : { value: write.value };
  const sealed = from ? view.get(keys.settingSecrets(from))?.[setting] : write.sealed;
  const { value, revision = 0, at = 0, by = "" } = source;
  const isSealed = sealed === undefined ? undefined : (true as const);
  const entry = { ...defined({ value, isSealed }), revision, at, by, ...change };
  storeEntry(view, layer, setting, { entry, ...defined({ sealed }) });
}

function storeEntry(
  view: View,
  layer: SettingsLayer,
  setting: string,
  { entry, sealed }: { readonly entry?: StoredSetting; readonly sealed?: string },
): void {
  const { [setting]: former, ...entries } = entriesOf(view, layer);
  view.put(keys.settings(layer), {
    ...view.get(keys.settings(layer)),
    entries: entry ? { ...entries, [setting]: entry } : entries,
  });
  if (sealed === undefined && !former?.isSealed) return;
  const { [setting]: _former, ...secrets } = view.get(keys.settingSecrets(layer)) ?? {};
  view.put(keys.settingSecrets(layer), sealed === undefined ? secrets : { ...secrets, [setting]: sealed });
}
