// Language, currency and time zone of the site.
import { isRefusal } from "../../../domain/refusal.ts";
import type { placeRoutes } from "../routes/place.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";

export const placeHandlers: Handlers<typeof placeRoutes, SystemContext> = {
  "GET /api/v1/place": (deps) => ({
    language: deps.config.language,
    currency: deps.currency,
    zone: deps.zone,
    currencyFixed: deps.place.moneyMoved(),
  }),

  "PUT /api/v1/place": async (deps, { body, by }) => {
    const changed = await deps.place.change(body, by.name);
    return isRefusal(changed) ? changed : { restarts: changed.restarts };
  },
};
