// Adds, changes and removes price profiles.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { PriceName } from "#domain/ids.ts";
import { refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { removeWithSuccessor } from "#http/successors.ts";
import { beginningOf } from "#runtime/days.ts";
import type { Outcome } from "#state/commands.ts";
import { setsNewPrice } from "#state/fields/money.ts";
import type { priceRoutes } from "./routes/prices.ts";

type PriceChange = Call<(typeof priceRoutes)["PUT /api/v1/prices/{price}"]>["body"];

/** Saves a price profile. Prices for a later day apply from its beginning in the site's time zone. */
export async function savePrice(
  core: Core,
  name: PriceName,
  change: PriceChange,
  by: Actor,
): Promise<Outcome<"set-price">> {
  const { version, from: day, tariff = {}, ...prices } = change;
  if (setsNewPrice(prices) && !core.accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  const expectedVersion = version === undefined ? {} : { version };
  const from =
    day === undefined ? {} : ({ from: day === "never" ? "never" : beginningOf(day, core.zone) } as const);
  return core.accounting.execute({
    name: "set-price",
    by,
    profile: { name, ...prices, tariff, ...from },
    ...expectedVersion,
  });
}

export function removePrice(
  core: Core,
  price: PriceName,
  { successor }: { readonly successor?: PriceName },
  by: Actor,
): Promise<Outcome<"remove-price">> {
  return removeWithSuccessor(core, { kind: "price", name: price }, successor, by, ({ accounting }, by) =>
    accounting.execute({ name: "remove-price", by, price }),
  );
}
