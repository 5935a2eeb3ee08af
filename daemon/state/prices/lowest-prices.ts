// Finds the lowest price of a black A4 page at the printers where the members of some groups may print.

import { type PriceProfile, pricePlainPages, pricesFor } from "#domain/jobs/charges/price.ts";
import { hasTick, judgeRight } from "#domain/limits/access-right.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { listGroupsWithRights, readRightsOf } from "../limits/rights.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import type { StateReader } from "../storage/reader.ts";

const groupByPrice = deriveFrom("/q/printer/", (printers) => Map.groupBy(printers, ({ price }) => price));

/** Finds the lowest prices, and caches them for each set of groups. Create a new instance for each query. */
export class LowestPrices {
  readonly #state: StateReader;
  readonly #known = new Map<string, number>();
  /** The groups that a right or a price names. No other group makes a difference. */
  readonly #namedGroups: ReadonlySet<string>;
  readonly #profiles: readonly PriceProfile[];
  readonly #includes: (printer: Printer) => boolean;

  constructor(state: StateReader, includes: (printer: Printer) => boolean = () => true) {
    this.#includes = includes;
    this.#state = state;
    this.#profiles = [...state.scan("/q/price/")];
    const priced = this.#profiles.flatMap(({ groups, next }) => Object.keys({ ...groups, ...next?.groups }));
    this.#namedGroups = new Set([...priced, ...listGroupsWithRights(state)].map(foldForSearch));
  }

  /** Returns Infinity if the groups may print nowhere. */
  find(groups: readonly string[]): number {
    const named = groups.filter((name) => this.#namedGroups.has(foldForSearch(name)));
    const key = named.toSorted().join("\n");
    const lowest = this.#known.get(key) ?? this.#compute(named);
    this.#known.set(key, lowest);
    return lowest;
  }

  #compute(groups: readonly string[]): number {
    const rights = readRightsOf(this.#state, groups, "every");
    const mayBeFree = Object.values(rights).some((row) => hasTick(row, "free", true));
    const printersByPrice = groupByPrice(this.#state);
    let lowest = Number.POSITIVE_INFINITY;
    for (const profile of this.#profiles) {
      const printers = printersByPrice.get(profile.name)?.filter(this.#includes) ?? [];
      const allowsSomewhere = (...functions: readonly ("print" | "free")[]): boolean =>
        printers.some((printer) =>
          functions.every((each) => judgeRight(rights, groups, each, printer).allowed),
        );
      if (!allowsSomewhere("print")) continue;
      if (mayBeFree && allowsSomewhere("free", "print")) return 0;
      lowest = Math.min(lowest, pricePlainPages(pricesFor(profile, this.#state.at, groups), 1, 0));
    }
    return lowest;
  }
}
