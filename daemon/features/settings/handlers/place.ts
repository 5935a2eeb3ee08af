// Language, currency and time zone of the site.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { placeRoutes } from "../routes/place.ts";
import type { SettingsContext } from "../service.ts";

export const placeHandlers: Handlers<typeof placeRoutes, SettingsContext> = {
  "GET /api/v1/place": (context) => ({
    language: context.config.language,
    currency: context.currency,
    zone: context.zone,
    currencyFixed: context.locale.moneyMoved(),
  }),

  "PUT /api/v1/place": async (context, { body, by }) => {
    const changed = await context.locale.change(body, by.name);
    return isRefusal(changed) ? changed : { restarts: changed.restarts };
  },
};
