// Handlers that list, set and remove price profiles.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { beginningOf } from "../../../runtime/days.ts";
import type { priceRoutes } from "../routes/prices.ts";
import { buildPriceView } from "../views.ts";

export const priceHandlers: Handlers<typeof priceRoutes> = {
  "GET /api/v1/prices": (core) => ({
    prices: core.accounting.query({ name: "prices" }).map((profile) => buildPriceView(core, profile)),
  }),

  "PUT /api/v1/prices/{price}": async (core, { params, body, by }) => {
    const { version, from: day, ...prices } = body;
    const expectedVersion = version === undefined ? {} : { version };
    const from =
      day === undefined ? {} : ({ from: day === "never" ? "never" : beginningOf(day, core.zone) } as const);
    const outcome = await core.accounting.execute({
      name: "set-price",
      by,
      profile: { name: params.price, ...prices, ...from },
      ...expectedVersion,
    });
    return isRefusal(outcome) ? outcome : buildPriceView(core, outcome);
  },

  "DELETE /api/v1/prices/{price}": (core, { params, by }) => {
    const printers = core.accounting
      .query({ name: "printers" })
      .filter(({ price }) => price === params.price);
    return core.accounting.execute({
      name: "remove-price",
      by,
      price: params.price,
      usedBy: printers.map(({ name }) => name),
    });
  },
};
