// Price profiles.
import { zero } from "../../../domain/money.ts";
import { type PriceProfile, type Prices, pricesAt } from "../../../domain/price.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { PriceView, priceRoutes } from "../routes/prices.ts";
import { beginningOf, dayAt } from "../../../runtime/days.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";

export const priceHandlers: Handlers<typeof priceRoutes, PrintersContext> = {
  "GET /api/v1/prices": (deps) => ({
    prices: deps.accounting.ask({ name: "prices" }).map((profile) => priceView(deps, profile)),
  }),

  "PUT /api/v1/prices/{price}": async (deps, { params, body, by }) => {
    const { version, from: day, ...prices } = body;
    const seen = version === undefined ? {} : { version };
    const from =
      day === undefined ? {} : ({ from: day === "never" ? "never" : beginningOf(day, deps.zone) } as const);
    const outcome = await deps.accounting.propose({
      name: "set-price",
      by,
      profile: { name: params.price, ...prices, ...from },
      ...seen,
    });
    return isRefusal(outcome) ? outcome : priceView(deps, outcome);
  },

  "DELETE /api/v1/prices/{price}": (deps, { params, by }) => {
    const printers = deps.accounting.ask({ name: "printers" }).filter(({ price }) => price === params.price);
    return deps.accounting.propose({
      name: "remove-price",
      by,
      price: params.price,
      usedBy: printers.map(({ name }) => name),
    });
  },
};

function priceView(
  { clock, zone }: Pick<PrintersContext, "clock" | "zone">,
  profile: PriceProfile,
): PriceView {
  const now = clock.now();
  const { name, version = 1, ...prices } = pricesAt(profile, now);
  const { next } = profile;
  const coming =
    next && next.from > now ? { next: { day: dayAt(next.from, zone), ...pricesView(next) } } : {};
  return { name, version, ...pricesView(prices), ...coming };
}

const pricesView = ({
  mono,
  color,
  sizes,
  duplex = 1000,
  sheet = zero,
  finishing = zero,
  finishes = {},
  paperTypes = {},
  copier = {},
  groups = {},
  vat = 0,
}: Prices): Omit<PriceView, "name" | "version" | "next"> => ({
  mono,
  color,
  sizes: { ...sizes },
  duplex,
  sheet,
  finishing,
  finishes: { ...finishes },
  paperTypes: { ...paperTypes },
  copier: { ...copier },
  groups: { ...groups },
  vat,
});
