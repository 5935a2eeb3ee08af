// Queries about copiers, and what a person may do and pays there.
import { left, spendable } from "../../domain/account.ts";
import {
  type Copier,
  type CopierFunction,
  copierFunctions,
  type CopierTerms,
  countedSizes,
} from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import { type SizeClass, tally, type Tally } from "../../domain/document.ts";
import type { CopierName, UserId } from "../../domain/ids.ts";
import type { Money } from "../../domain/money.ts";
import { type OwnPrices, quoteCopies } from "../../domain/price.ts";
import { hasChoice } from "../../domain/unit.ts";
import { isPresent } from "../../domain/user.ts";
import { activityOf } from "../activities.ts";
import { creditNow } from "../credit.ts";
import { copierNamed, mayScan, mayUse, pricesThere } from "../decide/copies.ts";
import { isOpenAt, judgeCopies } from "../decide/copy-rules.ts";
import { keys } from "../keys.ts";
import { limitsFor, quotaAccountOf } from "../quotas.ts";
import type { StateReader } from "../reader.ts";
import type { QueryOf, QueryTable } from "./query-table.ts";

export interface CopierQueries {
  copiers: { input: object; answer: readonly Copier[] };
  /** User who has the code for copiers with this hash. */
  "copier-code-owner": { input: { index: string }; answer: UserId | undefined };
  /** undefined: the copier or the person is gone. */
  "copier-terms": {
    input: {
      copier: CopierName;
      user: UserId;
      /** Activity that the person chose. */
      activity?: string;
      /** Sides that they have copied in this visit: rules may limit them. */
      made?: Tally;
    };
    answer: CopierTerms | undefined;
  };
  /** `copier`: the name of the scanner. */
  "scan-price": { input: { copier: CopierName; user: UserId; pages: number }; answer: Money };
}

export const copierQueries: QueryTable<CopierQueries> = {
  copiers: { answer: (state) => [...state.scan("/q/copier/")], scope: "unscoped" },
  "copier-code-owner": {
    answer: (state, query) => state.get(keys.copierCode(query.index))?.user,
    scope: "unscoped",
  },
  "copier-terms": { answer: termsAt, scope: "unscoped" },
  "scan-price": { answer: scanPrice, scope: "unscoped" },
};

type Query<N extends keyof CopierQueries> = QueryOf<CopierQueries, N>;

/** Answers the query `copier-terms`. undefined: the copier or the user is unknown, or the account is closed, closing or expired. */
export function termsAt(
  state: StateReader,
  { copier: name, user: id, activity: chosen, made = [] }: Query<"copier-terms">,
): CopierTerms | undefined {
  const copier = state.get(keys.copier(name));
  const user = state.get(keys.user(id));
  if (!copier || !user || !isPresent(user, state.at)) return undefined;
  const own = pricesThere(state, copier, user);
  const priceOf = (service: "copy" | "scan" | "fax", color: boolean) =>
    quoteCopies(service, [{ color, size: "a4", count: 1 }], own).total;
  const account = creditNow(state, id, state.at)?.account;
  // A rule about many pages closes the copier before they are too many.
  const nextCopies = 1 + (copier.trial?.runsOn ?? 0);
  const judged = (color: boolean) =>
    judgeCopies(state, {
      copier,
      user,
      own,
      at: state.at,
      sides: tally(made, [{ color, size: "a4" }], nextCopies),
    });
  const activity = judged(false).activity ?? activityOf(state, user, chosen);
  const leftIn = (unit: "pages" | "color"): number | undefined => {
    const lefts = limitsFor(state, user, activity).flatMap((each) =>
      each.unit === unit ? [Math.max(0, left(quotaAccountOf(state, state.at, each.owner, each)))] : [],
    );
    return lefts.length === 0 ? undefined : Math.min(...lefts);
  };
  const isAllowed = (each: CopierFunction): boolean =>
    (each === "scan" ? mayScan(state, copier, user) : mayUse(state, copier, user, each)) &&
    (each === "scan" ||
      each === "fax" ||
      (each === "copy" ? judged(false).allowed : judged(true).allowsColor));
  return {
    functions: isOpenAt(state, copier, state.at) ? copierFunctions.filter(isAllowed) : [],
    prices: {
      copy: priceOf("copy", false),
      "copy-color": priceOf("copy", true),
      scan: priceOf("scan", false),
      fax: priceOf("fax", false),
    },
    ...(copier.interface === "counters" ? { sizePrices: sizePricesOf(own) } : {}),
    ...(account?.limited ? { credit: spendable(account) } : {}),
    ...defined({ pages: leftIn("pages"), colorPages: leftIn("color") }),
    ...(user.asksActivity && hasChoice(user) && activity === undefined ? { asksActivity: true } : {}),
  };
}

/** Price at which a scan of so many pages is booked for a person. */
function scanPrice(state: StateReader, { copier, user, pages }: Query<"scan-price">): Money {
  const own = pricesThere(state, copierNamed(state, copier), state.get(keys.user(user)));
  return quoteCopies("scan", [{ color: false, size: "a4", count: pages }], own).total;
}

function sizePricesOf(own: OwnPrices): NonNullable<CopierTerms["sizePrices"]> {
  const priceOf = (size: SizeClass, color: boolean): Money =>
    quoteCopies("copy", [{ color, size, count: 1 }], own).total;
  return Object.fromEntries(
    countedSizes.map((size) => [size, { mono: priceOf(size, false), color: priceOf(size, true) }]),
  );
}
