// Changes the language, currency and time zone of the site.

import type { Config } from "#config/index.ts";
import type { Signed } from "#domain/access/actor.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { BoxSettings } from "#settings/layered-settings.ts";

interface LocaleParts {
  readonly config: Pick<Config, "language" | "currency" | "timeZone">;
  readonly settings: Pick<BoxSettings, "change" | "waits">;
  readonly restart: () => void;
  readonly moneyMoved: () => boolean;
  readonly clock: Clock;
}

/**
 * Creates the service that changes the box's language, currency and time zone. These settings take effect
 * only when the box starts, so changing them restarts the box.
 */
export const createLocaleService = ({
  config,
  settings,
  restart,
  moneyMoved,
  clock,
}: LocaleParts): LocaleService => ({
  moneyMoved,
  change: async ({ language, currency, zone }, asker) => {
    if (currency !== config.currency && moneyMoved()) return refuse("currency-fixed");
    const values = {
      ...(language === config.language ? {} : { language }),
      ...(currency === config.currency ? {} : { currency }),
      ...(zone === config.timeZone ? {} : { timeZone: zone }),
    };
    const refused =
      Object.keys(values).length === 0
        ? undefined
        : await settings.change({ values, ...asker, at: clock.now() });
    if (refused) return refused;
    if (settings.waits) restart();
    return { restarts: settings.waits };
  },
});

/** Changes the site's language, currency and time zone. */
export interface LocaleService {
  /**
   * Whether any money has been booked. If so the currency cannot change, because that would relabel the
   * existing amounts.
   */
  moneyMoved(): boolean;
  /**
   * Saves the settings. `restarts` says that the box will restart to apply them, shortly after the response.
   */
  change(
    place: { readonly language: string; readonly currency: string; readonly zone: string },
    asker: Signed,
  ): Promise<Refusal | { readonly restarts: boolean }>;
}
