// Price profiles.
import { isRefusal } from "../../../domain/refusal.ts";
import type { priceRoutes } from "../routes/prices.ts";
import { beginningOf } from "../../../runtime/days.ts";
import type { Handlers } from "../../../http/handler.ts";
import { priceView } from "../views.ts";

export const priceHandlers: Handlers<typeof priceRoutes> = {
  "GET /api/v1/prices": (deps) => ({
    prices: deps.accounting.query({ name: "prices" }).map((profile) => priceView(deps, profile)),
  }),

  "PUT /api/v1/prices/{price}": async (deps, { params, body, by }) => {
    const { version, from: day, ...prices } = body;
    const seen = version === undefined ? {} : { version };
    const from =
      day === undefined ? {} : ({ from: day === "never" ? "never" : beginningOf(day, deps.zone) } as const);
    const outcome = await deps.accounting.execute({
      name: "set-price",
      by,
      profile: { name: params.price, ...prices, ...from },
      ...seen,
    });
    return isRefusal(outcome) ? outcome : priceView(deps, outcome);
  },

  "DELETE /api/v1/prices/{price}": (deps, { params, by }) => {
    const printers = deps.accounting.query({ name: "printers" }).filter(({ price }) => price === params.price);
    return deps.accounting.execute({
      name: "remove-price",
      by,
      price: params.price,
      usedBy: printers.map(({ name }) => name),
    });
  },
};
