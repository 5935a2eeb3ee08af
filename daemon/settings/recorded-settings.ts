// Derives from a box's settings the records that decisions read: the defaults of messages to people and, at a box
// that works alone, its name, currency and issuer of receipts.
//
// `shared-settings.ts` cannot replace this. It stores values as they were typed, without defaults, which decisions
// cannot interpret because they do not know the schema in `config/`. A change goes there first, and these records
// follow it.

import type { BoxAccounting } from "#accounting.ts";
import type { Config } from "#config/index.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { currencyUnit, money } from "#domain/money/money.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { NoticeDefaults, NoticeEvent } from "#domain/reports/user-notification.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { BoxSettings } from "./layered-settings.ts";

export interface SettingsRecord {
  readonly accounting: Pick<BoxAccounting, "query" | "execute">;
  readonly box: BoxId;
  readonly config: Config;
  /** Fingerprints of the keys that protect users' cards, codes and PINs. */
  readonly keys: Readonly<Record<string, string>>;
  readonly newId: () => string;
}

/** Records all the relevant settings of a standalone box. */
export async function recordSettings({
  accounting,
  box,
  config,
  keys,
  newId,
}: SettingsRecord): Promise<void> {
  const by: Actor = { kind: "box", name: box };
  const { currency } = config;
  await accounting.execute({
    name: "init-box",
    by,
    box,
    boxName: config.box.name,
    incarnation: newId(),
    currency,
  });
  await accounting.execute({ name: "set-notices", by, notices: noticesOf(config) });
  await accounting.execute({ name: "report-box", by, box, issuer: config.receipts.issuer ?? "", keys });
}

/**
 * Writes the notification defaults named in `changed` to the replicated state. The other defaults are left
 * alone, because they may have been set at another box.
 */
export async function recordNotices(
  { accounting, box, config }: SettingsRecord,
  changed: readonly string[],
): Promise<Refusal | undefined> {
  const notices = mergeChangedNotices(accounting.query({ name: "notices" }), noticesOf(config), changed);
  if (notices === undefined) return undefined;
  const outcome = await accounting.execute({ name: "set-notices", by: { kind: "box", name: box }, notices });
  return isRefusal(outcome) ? outcome : undefined;
}

/** Default notification preferences, from the settings. */
export const noticesOf = ({
  messages: { creditLow, lowCreditHundredths, ...events },
}: Config): NoticeDefaults => ({
  events: { ...events, "credit-low": creditLow },
  lowCredit: money(lowCreditHundredths * (currencyUnit / 100)),
});

/** Returns the recorded value of a setting under `messages`, and undefined for any other. */
export function findNoticeValue(
  notices: NoticeDefaults | undefined,
  name: string,
): string | number | undefined {
  const [section, event] = name.split(".");
  if (!notices || section !== "messages") return undefined;
  if (event === "lowCreditHundredths") return notices.lowCredit / (currencyUnit / 100);
  return notices.events[event === "creditLow" ? "credit-low" : (event as NoticeEvent)];
}

function mergeChangedNotices(
  shared: NoticeDefaults | undefined,
  own: NoticeDefaults,
  changed: readonly string[],
): NoticeDefaults | undefined {
  const names = changed.flatMap((name) =>
    name.startsWith("messages.") ? [name.slice("messages.".length)] : [],
  );
  if (names.length === 0) return undefined;
  const events = Object.entries(own.events).filter(([event]) =>
    names.includes(event === "credit-low" ? "creditLow" : event),
  );
  return {
    events: { ...(shared ?? own).events, ...Object.fromEntries(events) },
    lowCredit: names.includes("lowCreditHundredths") ? own.lowCredit : (shared ?? own).lowCredit,
  };
}

/**
 * How long saving a setting waits for the setting to reach the replicated state. A timeout is no error, since
 * the setting is already in effect on this box.
 */
const recordTimeoutMs = 2_000;
const retryDelayMs = 10_000;

/**
 * Writes each settings change to the replicated state, retrying until the write succeeds or is refused. A
 * non-voting box may not change shared settings.
 */
export function recordSettingsChanges(
  settings: Pick<BoxSettings, "follow">,
  record: (changed: readonly string[]) => Promise<Refusal | undefined>,
  { clock, log }: { readonly clock: Pick<Clock, "after" | "sleep">; readonly log: Log },
): { stop(): void } {
  const unrecorded = new Set<string>();
  let last = Promise.resolve();
  let stopTimer = (): void => undefined;
  const attempt = async (): Promise<void> => {
    const changed = [...unrecorded];
    if (changed.length === 0) return;
    unrecorded.clear();
    try {
      const refusal = await record(changed);
      if (refusal)
        log.warn("changed settings count for this box alone", {
          settings: changed,
          refused: refusal.refused,
        });
    } catch (error) {
      for (const name of changed) unrecorded.add(name);
      log.warn("changed settings are in force and not recorded yet", { settings: changed, error });
      stopTimer();
      stopTimer = clock.after(retryDelayMs, () => void scheduleAttempt());
    }
  };
  const scheduleAttempt = (): Promise<void> => (last = last.then(attempt));
  settings.follow((changed) => {
    for (const name of changed) unrecorded.add(name);
    return Promise.race([scheduleAttempt(), clock.sleep(recordTimeoutMs)]);
  });
  return { stop: () => stopTimer() };
}
