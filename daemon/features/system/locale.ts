// Changes the language, currency and time zone of the site.
import type { Config } from "../../../config/index.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { BoxSettings } from "../../settings.ts";

interface LocaleParts {
  readonly config: Pick<Config, "language" | "currency" | "timeZone">;
  readonly settings: Pick<BoxSettings, "change" | "waits">;
  readonly restart: () => void;
  readonly moneyMoved: () => boolean;
  readonly clock: Clock;
}

/** Changes language, currency and time zone: settings of the box, in effect from its next start. */
export const localeOf = ({ config, settings, restart, moneyMoved, clock }: LocaleParts): LocaleService => ({
  moneyMoved,
  change: async ({ language, currency, zone }, by) => {
    if (currency !== config.currency && moneyMoved()) return refuse("currency-fixed");
    const values = {
      ...(language === config.language ? {} : { language }),
      ...(currency === config.currency ? {} : { currency }),
      ...(zone === config.timeZone ? {} : { timeZone: zone }),
    };
    const refused =
      Object.keys(values).length === 0 ? undefined : await settings.change({ values, by, at: clock.now() });
    if (refused) return refused;
    if (settings.waits) restart();
    return { restarts: settings.waits };
  },
});

/** Settings of the site (`daemon/features/system/locale.ts`). */
export interface LocaleService {
  /** Amounts are booked: under another currency they would be relabelled. */
  moneyMoved(): boolean;
  /** `restarts`: the box starts again with it, a moment after the answer. */
  change(
    place: { readonly language: string; readonly currency: string; readonly zone: string },
    by: string,
  ): Promise<Refusal | { readonly restarts: boolean }>;
}
