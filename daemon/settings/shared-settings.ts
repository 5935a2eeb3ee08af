// Keeps a box's settings in step with the replicated state: sends changes there, takes what changed, and reports
// which settings this box could not take or needs a restart for.
import { isDeepStrictEqual } from "node:util";
import type { Accounting } from "#accounting.ts";
import { settings as allSettings, isSameSettingValue, liveSettingNames } from "#config/index.ts";
import { type Actor, identityOf, type Signed, signerOf } from "#domain/access/actor.ts";
import { fileLayerOf, type SettingsReport } from "#domain/boxes/stored-settings.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { ReportedSetting } from "#state/decide/boxes/settings.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { createRecordReader, type ReadableKeys } from "#state/storage/records.ts";
import { findNeedlessOverrides, listAgreed, listDifferences, type SettingDifference } from "./agreement.ts";
import { listHandEdits } from "./hand-edits.ts";
import type { BoxSettings, SettingsChange, SettingsRefusal } from "./layered-settings.ts";
import { type ReceivingParts, receiveSettings } from "./receiving.ts";
import { findNoticeValue } from "./recorded-settings.ts";
import { isRestartDueFor } from "./restart-order.ts";
import { openSetting, toSettingWrite } from "./setting-secrets.ts";
import {
  type FoundSetting,
  familyOf,
  SettingsInState,
  sharedSettings,
  siteSettings,
} from "./settings-in-state.ts";
import { buildModel } from "./settings-model.ts";
import { planChange, planChoice, planUnsent, type SharedWrites } from "./shared-changes.ts";
import { listJoiningValues, listUnsent, listWithFamilies, markSent, markUnsent } from "./unsent-changes.ts";

interface SharedParts extends ReceivingParts {
  /** This box's copy of the state. It is read directly, because a box needs its settings before all else. */
  readonly copy: ReadableKeys;
  readonly execute: Accounting["execute"];
  /** Whether this box is the one that decides commands. */
  readonly decides: () => boolean;
  readonly clock: Pick<Clock, "now" | "sleep">;
  readonly log: Log;
}

/** After a conflict, a change is checked again once this box's copy has had time to get the other change. */
const retry = { times: 3, afterMs: 200 } as const;

export class SharedSettings {
  readonly #parts: SharedParts;
  readonly #records: Pick<StateReader, "get" | "scan">;
  readonly #enqueue = createSerialQueue();
  #read: { readonly revision: number; readonly state: SettingsInState } | undefined;
  #startedWith = 0;
  #refused: readonly string[] = [];
  #isFileReported = false;
  #hasReadOwnFile = false;
  #replacedCurrency: SettingsReport["replacedCurrency"];

  constructor(parts: SharedParts) {
    this.#parts = parts;
    this.#records = createRecordReader(parts.copy);
  }

  get state(): SettingsInState {
    const { revision } = this.#parts.copy;
    if (this.#read?.revision !== revision)
      this.#read = { revision, state: new SettingsInState(this.#records) };
    return this.#read.state;
  }

  listDifferences(): SettingDifference[] {
    return listDifferences(this.state, this.#parts.secrets);
  }

  /** Whether a box has its own value of a site setting. For this box, one that is not sent yet counts too. */
  isOverridden(name: string, box = this.#parts.box): boolean {
    if (!siteSettings.some((each) => each.name === name)) return false;
    const isUnsent = box === this.#parts.box && this.#parts.settings.own.changed[name]?.unsent;
    return (isUnsent && !this.state.worksAlone(box)) || this.state.findOverride(box, name) !== undefined;
  }

  async fetchEncrypted(found: FoundSetting): Promise<string | undefined> {
    if (!this.#parts.isObserver) return this.state.ciphertextOf(found);
    const handed = (await this.#parts.fetchSecrets())[found.name];
    return handed?.revision === found.revision ? handed.sealed : undefined;
  }

  /** Returns the settings of any box. Those of another box lack its local settings and its secrets. */
  async of(box: BoxId): Promise<BoxSettings> {
    const { settings, box: here } = this.#parts;
    if (box === here) return settings;
    const { state } = this;
    return buildModel(
      state,
      (name) => state.find(fileLayerOf(box), name) ?? state.resolve(box, name),
      settings.judge,
    );
  }

  /** Puts the stored settings in force, before the parts of the box read them. */
  async start(): Promise<void> {
    // At its first start, a box has not created the state yet.
    if (!this.#records.get(keys.meta)) return;
    this.#startedWith = this.state.head.revision;
    const { box, settings, log } = this.#parts;
    const before = settings.own;
    await this.#receive(true);
    const { values, changed } = settings.own;
    const isNew = this.state.reportOf(box) === undefined;
    const replaced = Object.keys(before.values).filter(
      (name) =>
        !isSameSettingValue(name, before.values[name], values[name]) &&
        (isNew || !before.changed[name] || isDeepStrictEqual(before.changed[name], changed[name])),
    );
    if (replaced.length > 0)
      log.warn("the shared settings replace values that this box had saved", { settings: replaced });
  }

  /** Applies the shared settings at this box, and reports the result. Returns false if it must be retried. */
  synchronize(): Promise<boolean> {
    return this.#enqueue(async () => {
      const isComplete = await this.#receive();
      const refusal = (await this.#report()) ?? (await this.#agree());
      return isComplete && !refusal;
    });
  }

  /**
   * Changes settings in the state, and local ones in this box's file. If the box is cut off, or is an observer that
   * cannot prove who is asking, the change holds at this box only. A cut-off box refuses a password instead, since
   * the other boxes would go on with the old one.
   */
  change(request: SettingsChange): Promise<SettingsRefusal | undefined> {
    const { settings, secrets, box: here } = this.#parts;
    const { box = here, values } = request;
    const local = Object.entries(values).filter(([name]) =>
      allSettings.some((each) => each.name === name && each.scope === "local"),
    );
    const hasSecret = allSettings.some(({ name, secret }) => secret && name in values);
    return this.#enqueue(async () => {
      if (box !== here && local[0]) return refuse("setting-local", { setting: local[0][0] });
      if (local.length < Object.keys(values).length) {
        const refusal = await this.#write({ ...request, box }, async (state) =>
          planChange(state, secrets, { box, settings: await this.of(box) }, request),
        ).catch((error: unknown) => {
          // If the change did arrive, the override that follows equals the site's value and is removed.
          if (isFault(error, "store-ambiguous") && !hasSecret && this.#mayKeepHere(request))
            return refuse("box-cut-off");
          throw error;
        });
        const isOutOfReach =
          (refusal?.refused === "box-cut-off" && !hasSecret) || refusal?.refused === "browser-needed";
        if (refusal) return isOutOfReach && this.#mayKeepHere(request) ? this.#keepHere(request) : refusal;
      }
      return local.length === 0
        ? undefined
        : settings.changeOwn({ ...request, values: Object.fromEntries(local) });
    });
  }

  /** Makes one box's value of a setting the site's, or without a box confirms the site's. */
  choose(setting: string, request: Pick<SettingsChange, "box" | keyof Signed>): Promise<Refusal | undefined> {
    return this.#enqueue(() => this.#write(request, (state) => planChoice(state, setting, request.box)));
  }

  /** A box has no currency of its own, and an observer has no say in the messages to people. */
  #mayKeepHere({ values, box: meant }: SettingsChange): boolean {
    const { box, settings, isObserver } = this.#parts;
    if ((meant ?? box) !== box || this.state.worksAlone(box)) return false;
    return Object.entries(values).every(([name, text]) =>
      name === "currency"
        ? isSameSettingValue(name, text ?? undefined, settings.wanted.currency)
        : !(isObserver && name.startsWith("messages.")),
    );
  }

  async #keepHere(request: SettingsChange): Promise<SettingsRefusal | undefined> {
    const { settings, log } = this.#parts;
    const checked = await settings.check(request);
    if (isRefusal(checked)) return checked;
    const changed = Object.keys(checked.values).filter((name) => name !== "currency");
    const names = listWithFamilies(this.#parts, this.state, changed);
    const problems = await settings.replaceOwn(markUnsent(checked.own, names, request), false);
    if (problems[0]) return { ...refuse("bad-input", { field: problems[0].setting }), problems };
    await this.#sendUnsent().catch((error: unknown) =>
      log.warn("changed settings will be sent later", { error }),
    );
    return undefined;
  }

  /** Marks edits by hand, and the values of a joining box, before those of the state can replace them. */
  async #markOwnValues(isStarting: boolean): Promise<void> {
    const { box, settings, clock, findFixedCurrency } = this.#parts;
    const { state } = this;
    const isAlone = state.worksAlone(box);
    const found = (isAlone || state.reportOf(box) ? listHandEdits : listJoiningValues)(this.#parts, state);
    // The ledger has one currency, which a file changes only at a single box where no money has moved.
    const losesCurrency = found.includes("currency") && (!isAlone || findFixedCurrency() !== undefined);
    const own = settings.own.values["currency"];
    if (losesCurrency && typeof own === "string") this.#replacedCurrency = { own, at: clock.now() };
    const kept = found.filter((name) => name !== "currency" || !losesCurrency);
    const names = isAlone ? kept : listWithFamilies(this.#parts, state, kept);
    if (names.length > 0)
      await settings.replaceOwn(markUnsent(settings.own, names, { at: clock.now(), by: box }), isStarting);
    this.#hasReadOwnFile = true;
  }

  async #write(
    { box = this.#parts.box, ...author }: Pick<SettingsChange, "box" | keyof Signed>,
    plan: (state: SettingsInState) => Promise<SharedWrites | SettingsRefusal>,
  ): Promise<SettingsRefusal | undefined> {
    const { box: here, clock, findFixedCurrency } = this.#parts;
    for (let attempt = 1; ; attempt++) {
      const unreported = await this.#report();
      if (unreported) return unreported;
      const { state } = this;
      await this.#receive();
      const writes = await plan(state);
      if (isRefusal(writes)) return writes;
      if (writes.currency !== undefined && writes.currency !== (findFixedCurrency() ?? writes.currency))
        return refuse("currency-fixed");
      const outcome = await this.#parts.execute({
        name: "change-settings",
        by: this.#actorOf(author),
        ...writes,
        box,
        isOwn: box === here,
        checkedAt: state.head.revision,
        dependsOn: [
          ...new Set([...writes.ofSite, ...writes.ofBox].flatMap(({ setting }) => familyOf(setting))),
        ],
      });
      if (!isRefusal(outcome)) return void (await this.#receive());
      if (outcome.refused !== "settings-changed" || attempt === retry.times) return outcome;
      await clock.sleep(retry.afterMs);
    }
  }

  /** Writes the state's settings to this box's file. Returns false if a secret could not be fetched. */
  async #receive(isStarting = false): Promise<boolean> {
    if (!this.#hasReadOwnFile) await this.#markOwnValues(isStarting);
    const { box, settings, log } = this.#parts;
    const { state } = this;
    const isHeldBack = (name: string): boolean =>
      settings.undone !== undefined &&
      !liveSettingNames.has(name) &&
      (state.resolve(box, name)?.revision ?? 0) <= this.#startedWith;
    const { refused, reasons, isIncomplete } = await receiveSettings(this.#parts, state, {
      isStarting,
      isHeldBack,
      unsent: listUnsent(settings.own),
    });
    if (refused.some((name) => !this.#refused.includes(name)))
      log.warn("this box keeps the former values of settings that it cannot take", {
        settings: refused,
        reasons,
      });
    this.#refused = refused;
    return !isIncomplete;
  }

  /** A change whose author is unknown or erased counts as the box's own. */
  #actorOf(author: Signed | undefined): Actor {
    const { box } = this.#parts;
    return author?.by && author.by !== box ? signerOf(author) : { kind: "box", name: box };
  }

  /** Sends the values that only this box's file has, in one command for each author. */
  async #sendUnsent(): Promise<Refusal | undefined> {
    const { box, settings, secrets, execute } = this.#parts;
    const { own } = settings;
    const authorOf = (name: string): Actor => this.#actorOf(own.changed[name]);
    for (const names of Map.groupBy(listUnsent(own), (name) => identityOf(authorOf(name))).values()) {
      const outcome = await execute({
        name: "change-settings",
        by: authorOf(names[0]!),
        ...planUnsent(this.state, secrets, { box, settings }, names),
        box,
        isOwn: true,
        checkedAt: this.state.head.revision,
        dependsOn: [],
      });
      if (isRefusal(outcome)) return outcome;
      await settings.replaceOwn(markSent(settings.own, names), false);
      await this.#receive();
    }
    return undefined;
  }

  /** Tells the state what is new at this box: unsent values, its --config file, and what it refuses or awaits. */
  async #report(): Promise<Refusal | undefined> {
    if (!this.#hasReadOwnFile) await this.#markOwnValues(false);
    const unsent = await this.#sendUnsent();
    if (unsent) return unsent;
    const { box, settings, execute } = this.#parts;
    const { state } = this;
    const { waiting, revision } = settings;
    const report: SettingsReport = {
      startedWith: this.#startedWith,
      waiting,
      refused: this.#refused,
      ...defined({ replacedCurrency: this.#replacedCurrency }),
      isRestartDue: waiting.length > 0 && waiting.every((name) => isRestartDueFor(state, box, name)),
    };
    const before = state.reportOf(box);
    const file = this.#isFileReported && before ? undefined : this.#listFileIfChanged();
    const dropped = siteSettings.flatMap(({ name }) =>
      state.find(box, name) && state.resolve(box, name)?.layer !== box ? name : [],
    );
    if (
      file ||
      dropped.length > 0 ||
      revision > state.head.revision ||
      !isDeepStrictEqual(before, { ...before, ...report })
    ) {
      const brought = before ? undefined : this.#listBrought();
      const by: Actor = { kind: "box", name: box };
      const outcome = await execute({
        name: "report-settings",
        by,
        box,
        report,
        revision,
        dropped,
        ...defined({ brought, file }),
      });
      if (isRefusal(outcome)) return outcome;
    }
    this.#isFileReported = true;
    return undefined;
  }

  #listFileIfChanged(): ReportedSetting[] | undefined {
    const { box, settings, secrets } = this.#parts;
    const { fixed } = settings;
    const isKnown = sharedSettings.every(({ name }) => {
      const found = this.state.find(fileLayerOf(box), name);
      return isDeepStrictEqual(
        fixed.get(name),
        found && { value: openSetting(this.state, secrets, found), where: found.where },
      );
    });
    if (isKnown) return undefined;
    return sharedSettings.flatMap((setting) => {
      const inFile = fixed.get(setting.name);
      return inFile ? { ...toSettingWrite(setting, inFile.value, secrets), where: inFile.where } : [];
    });
  }

  /**
   * Lists the values for this box's first report. Those under `messages` come from the state, because older
   * versions already shared them and the file may be out of date.
   */
  #listBrought(): ReportedSetting[] {
    const { settings, secrets } = this.#parts;
    const { own, fixed } = settings;
    const notices = this.#records.get(keys.notices);
    return sharedSettings.flatMap((setting) => {
      const { name } = setting;
      const recorded = fixed.has(name) ? undefined : findNoticeValue(notices, name);
      const value =
        recorded === undefined || isSameSettingValue(name, recorded, own.values[name])
          ? own.values[name]
          : recorded;
      if (value === undefined || !this.state.mayBring(setting)) return [];
      return { ...toSettingWrite(setting, value, secrets), ...own.changed[name] };
    });
  }

  /** At the box that decides: gives the site the values on which boxes agree, and removes needless overrides. */
  async #agree(): Promise<Refusal | undefined> {
    const { box, secrets, execute, decides } = this.#parts;
    const { state } = this;
    const agreed = decides() ? listAgreed(state, secrets) : undefined;
    const needless = agreed?.length === 0 ? findNeedlessOverrides(state, secrets) : undefined;
    if (!agreed || (agreed.length === 0 && !needless && state.head.isCompared)) return undefined;
    const outcome = await execute({
      name: "agree-settings",
      by: { kind: "box", name: box },
      agreed,
      ...defined({ needless }),
      checkedAt: state.head.revision,
    });
    return isRefusal(outcome) ? outcome : undefined;
  }
}
