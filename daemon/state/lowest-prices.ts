// Finds the lowest price of a black A4 page at the printers where the members of some groups may print.
import { defaultRightsGroup, type GroupRights, judgeRight } from "../domain/access-right.ts";
import { type PriceProfile, pricesFor, sidePrices } from "../domain/price.ts";
import { countAlikePrinters } from "../domain/printer-access.ts";
import type { Printer } from "../domain/printing.ts";
import { foldForSearch } from "../domain/search-text.ts";
import type { StateReader } from "./reader.ts";
import { readAllRights } from "./rights.ts";

/** Reads rights, printers and prices once. Make a new one for each query. */
export class LowestPrices {
  readonly #at: number;
  readonly #known = new Map<string, number>();
  /** The rows of the rights, by the group's name without capitals and accents. */
  readonly #rows: ReadonlyMap<string, readonly [string, GroupRights][]>;
  /** The groups that a right or a price names. No other group makes a difference. */
  readonly #namedGroups: ReadonlySet<string>;
  /** Each price profile with its printers. Of those that all rights treat alike, one stands for all. */
  readonly #profiles: readonly { readonly profile: PriceProfile; readonly printers: readonly Printer[] }[];

  constructor(state: StateReader) {
    this.#at = state.at;
    const rights = readAllRights(state);
    const profiles = [...state.scan("/q/price/")];
    const printers = Map.groupBy(state.scan("/q/printer/"), ({ price }) => price);
    const priced = profiles.flatMap(({ groups, next }) => Object.keys({ ...groups, ...next?.groups }));
    this.#rows = Map.groupBy(Object.entries(rights), ([name]) => foldForSearch(name));
    this.#namedGroups = new Set([...priced.map(foldForSearch), ...this.#rows.keys()]);
    this.#profiles = profiles.map((profile) => ({
      profile,
      printers: [...countAlikePrinters(rights, printers.get(profile.name) ?? []).keys()] as Printer[],
    }));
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
    const rights = Object.fromEntries(
      [...groups, defaultRightsGroup].flatMap((name) => this.#rows.get(foldForSearch(name)) ?? []),
    );
    let lowest = Number.POSITIVE_INFINITY;
    for (const { profile, printers } of this.#profiles) {
      const open = countAlikePrinters(rights, printers)
        .keys()
        .filter((printer) => judgeRight(rights, groups, "print", printer).allowed)
        .toArray();
      if (open.length === 0) continue;
      if (open.some((printer) => judgeRight(rights, groups, "free", printer).allowed)) return 0;
      const { mono, sheet } = sidePrices(pricesFor(profile, this.#at, groups));
      lowest = Math.min(lowest, mono + sheet);
    }
    return lowest;
  }
}
