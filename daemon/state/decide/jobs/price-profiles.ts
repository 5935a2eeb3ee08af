// Sets and removes price profiles.
import { defined } from "#domain/defined.ts";
import { isName, type PriceName } from "#domain/ids.ts";
import {
  neutralPrices,
  type PriceProfile,
  type Prices,
  priceAmounts,
  pricesAt,
} from "#domain/jobs/charges/price.ts";
import { type PriceChange, rebaseScheduledPrices, toTariffField } from "#domain/jobs/charges/price-change.ts";
import { inks } from "#domain/jobs/charges/size-price.ts";
import { plainPaper } from "#domain/jobs/options/print-options.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { setsNewPrice } from "#state/fields/money.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { auditChange, versionConflict } from "../printers/setup-changes.ts";

export interface PriceCommands {
  /** Sets a price profile; omitted paper sizes keep their prices. */
  "set-price": { input: { profile: PriceChange } & SeenVersion; answer: PriceProfile };
  "remove-price": { input: { price: PriceName }; answer: Done };
}

export const priceCommands: CommandTable<PriceCommands> = {
  "set-price": { decide: setPrice, ...usualRules.operator("local.change") },
  "remove-price": { decide: removePrice, ...usualRules.operator("local.change") },
};

type Command<N extends keyof PriceCommands> = CommandOf<PriceCommands, N>;

export const defaultPrice = "default" as PriceName;
/** Maximum price factor in permille: 100 times the base price. */
const maxPermille = 100_000;

function setPrice(command: Command<"set-price">, view: View): PriceProfile | Refusal {
  const { name, from, ...change } = command.profile;
  if (!isName(name)) return badInput("price", "name");
  const stored = view.get(keys.price(name));
  const before = stored && pricesAt(stored, view.at);
  if (isStale(command, before)) return versionConflict(command, "price", name);
  if (setsNewPrice(change) && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  const isLater = typeof from === "number" && from > view.at;
  /** The prices in force when this change takes effect. */
  const basis = stored && pricesAt(stored, isLater ? from : view.at);
  const { mono = basis?.mono, color = basis?.color } = change;
  if (mono === undefined || color === undefined || (isLater && !before))
    return badInput("price", "new-price", { name });
  const { largeFormat, tariff: _tariff, ...merged } = { ...pricesOf(basis), ...change };
  const factors = Object.entries({ ...basis?.sizes, ...change.sizes });
  const prices: Prices = {
    ...merged,
    ...(largeFormat ? { largeFormat } : {}),
    ...toTariffField({ ...basis?.tariff, ...change.tariff }),
    mono,
    color,
    sizes: Object.fromEntries(factors.filter(([, factor]) => factor !== null)),
  };
  const problem = validatePrices(prices);
  // A job whose paper type is `auto` names none, so this surcharge would never apply.
  if (change.paperTypes?.["auto"] !== undefined) return badInput("paperType", "plain-paper");
  if (problem) return problem;
  const planned = from !== "never" && stored?.next && stored.next.from > view.at ? stored.next : undefined;
  const scheduled = isLater
    ? { ...prices, from }
    : planned && before && rebaseScheduledPrices(before, prices, planned);
  const profile: PriceProfile = {
    name,
    ...(isLater && before ? pricesOf(before) : prices),
    version: nextVersion(before),
    ...defined({ within: stored?.within }),
    ...(scheduled ? { next: scheduled } : {}),
  };
  view.put(keys.price(profile.name), profile);
  auditChange(view, command, "price set", profile.name);
  return profile;
}

function pricesOf<P extends Partial<PriceProfile>>(
  profile: P | undefined,
): Omit<P, "name" | "version" | "next" | "within"> {
  const { name: _name, version: _version, next: _next, within: _within, ...prices } = profile ?? ({} as P);
  return prices;
}

const maxPricedPaperTypes = 64;

const isShare = (permille: number): boolean =>
  Number.isSafeInteger(permille) && permille >= 0 && permille <= maxPermille;

function validatePrices(typed: Prices): Refusal | undefined {
  const prices = { ...neutralPrices, ...typed };
  const { duplex, sizes, tariff = {}, largeFormat, finishes, paperTypes, copier, groups, vat } = prices;
  const amounts = [
    ...inks.flatMap((ink) => [prices[ink], largeFormat?.[ink] ?? 0]),
    ...priceAmounts.map((name) => prices[name]),
    ...[copier, finishes, paperTypes, tariff].flatMap((byName) => Object.values(byName)),
  ];
  if (amounts.some((amount) => amount < 0)) return badInput("price", "too-small", { n: 0 });
  if (!Object.values(groups).every(isShare)) return badInput("groups", "times");
  if (!isShare(vat) || vat > 1000) return badInput("vat", "percent");
  const isFactor = (permille: number): boolean => isShare(permille) && permille > 0;
  if (![...Object.values(sizes), duplex].every(isFactor)) return badInput("size", "times");
  if (Object.keys(paperTypes).length > maxPricedPaperTypes)
    return badInput("paperType", "too-many", { n: maxPricedPaperTypes });
  return Object.hasOwn(paperTypes, plainPaper) ? badInput("paperType", "plain-paper") : undefined;
}

function removePrice(command: Command<"remove-price">, view: View): Done | Refusal {
  if (!view.get(keys.price(command.price))) return notFound("price", command.price);
  view.delete(keys.price(command.price));
  return auditChange(view, command, "price removed", command.price);
}
