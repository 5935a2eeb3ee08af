// Records in the ledger what it holds of a box's settings: those of a lone box, and the notifications that a cluster shares.
import type { Config } from "../config/index.ts";
import type { BoxAccounting } from "./accounting.ts";
import type { BoxId } from "./domain/ids.ts";
import type { Actor } from "./domain/ledger.ts";
import type { NoticeDefaults } from "./domain/message.ts";
import { money, unit } from "./domain/money.ts";
import { isRefusal, type Refusal } from "./domain/refusal.ts";
import type { Clock } from "./runtime/clock.ts";
import type { Log } from "./runtime/log.ts";
import type { BoxSettings } from "./settings.ts";

export interface SettingsRecord {
  readonly accounting: Pick<BoxAccounting, "query" | "execute">;
  readonly box: BoxId;
  readonly config: Config;
  /** Fingerprints of those with which people's secrets are stored. */
  readonly keys: Readonly<Record<string, string>>;
  readonly newId: () => string;
}

/** Records all that the ledger holds of a lone box's settings. */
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
 * Records the default notifications of the settings.
 * In a cluster only those that were changed: the others may have been set at another box.
 */
export async function recordNotices(
  { accounting, box, config }: SettingsRecord,
  changed: readonly string[],
): Promise<Refusal | undefined> {
  const notices = noticesAfter(accounting.query({ name: "notices" }), noticesOf(config), changed);
  if (notices === undefined) return undefined;
  const done = await accounting.execute({ name: "set-notices", by: { kind: "box", name: box }, notices });
  return isRefusal(done) ? done : undefined;
}

/** Default notification preferences, from the settings. */
const noticesOf = ({ messages: { creditLow, lowCreditHundredths, ...events } }: Config): NoticeDefaults => ({
  events: { ...events, "credit-low": creditLow },
  lowCredit: money(lowCreditHundredths * (unit / 100)),
});

function noticesAfter(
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

/** The answer to a change waits so long for the ledger; what is in force is no error. */
const patienceMs = 2_000;
const againMs = 10_000;

/** Records each change, and tries again until that is done or refused. A box that does not vote may not change what all share. */
export function recordChanges(
  settings: Pick<BoxSettings, "follow">,
  record: (changed: readonly string[]) => Promise<Refusal | undefined>,
  { clock, log }: { readonly clock: Pick<Clock, "after" | "sleep">; readonly log: Log },
): { stop(): void } {
  const left = new Set<string>();
  let last = Promise.resolve();
  let stopTimer = (): void => undefined;
  const attempt = async (): Promise<void> => {
    const changed = [...left];
    if (changed.length === 0) return;
    left.clear();
    try {
      const refused = await record(changed);
      if (refused)
        log.warn("changed settings count for this box alone", {
          settings: changed,
          refused: refused.refused,
        });
    } catch (error) {
      for (const name of changed) left.add(name);
      log.warn("changed settings are in force and not recorded yet", { settings: changed, error });
      stopTimer();
      stopTimer = clock.after(againMs, () => void next());
    }
  };
  const next = (): Promise<void> => (last = last.then(attempt));
  settings.follow((changed) => {
    for (const name of changed) left.add(name);
    return Promise.race([next(), clock.sleep(patienceMs)]);
  });
  return { stop: () => stopTimer() };
}
