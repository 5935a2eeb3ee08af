// Queries about copiers, and what a person may do and pays there.

import { outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import { defined } from "#domain/defined.ts";
import { type BoxId, type CopierName, type UserId, userAccount } from "#domain/ids.ts";
import { priceOneCopy, quoteCopies, type UserPrices } from "#domain/jobs/charges/price.ts";
import { addToTally, type Tally } from "#domain/jobs/document.ts";
import type { Offer } from "#domain/limits/offer.ts";
import { sumOfferedSlices } from "#domain/limits/offered-pages.ts";
import { type Purse, toPurseField } from "#domain/limits/purse.ts";
import type { QuotaUnit } from "#domain/limits/quota.ts";
import { spendableCredit } from "#domain/money/account.ts";
import { sumSlicesAgainst } from "#domain/money/copier-slice.ts";
import type { Money } from "#domain/money/money.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import {
  type Copier,
  type CopierFunction,
  type CopierTerms,
  copierFunctions,
} from "#domain/printers/copier.ts";
import type { Refusal } from "#domain/refusal.ts";
import { type CopyCheck, isCopierOpenAt, judgeCopies } from "#state/decide/printers/copier-rules.ts";
import { computeOfferRoom, listOfferCounters } from "#state/limits/offering-quotas.ts";
import { countingAccountOf, quotaLimitsFor } from "#state/limits/remaining-quota.ts";
import { waitsForActivity } from "#state/money/offered-activities.ts";
import { checkPages, type PagesToPay } from "#state/money/purse-funds.ts";
import { toRecalledAccount } from "#state/money/usable-accounts.ts";
import {
  copierNamed,
  machineOf,
  mayUseCopierFunction,
  type PricedCopies,
  priceCopies,
} from "#state/prices/copy-pricing.ts";
import { extendCopierTerms } from "#state/prices/planned-copies.ts";
import { pricesAtMachine } from "#state/prices/pricing.ts";
import { imagineVisitor } from "#state/prices/visitor-prices.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { describePurse } from "../limits/budgets.ts";
import type { OperatorScope, QueryOf, QueryTable } from "../query-table.ts";
import { ifUserInScope } from "../scope-rules.ts";

interface ScanPrice {
  readonly price: Money;
  readonly offer?: Offer;
}

export interface CopierQueries {
  copiers: { input: object; answer: readonly Copier[] };
  /** The user whose copier code has this hash. */
  "copier-code-owner": { input: { index: string }; answer: UserId | undefined };
  /** Undefined if the copier or the user is unknown, or if the user is closed, leaving or expired. */
  "copier-terms": {
    input: {
      copier: CopierName;
      user: UserId;
      /** Activity that the person chose. */
      activity?: string;
      /** Who the person chose to pay. */
      purse?: Purse;
      /** Sides that the user has copied in this session, which rules may limit. */
      made?: Tally;
      /** The sides of the run that is not booked yet, on whose number its price may depend. */
      run?: Tally;
      /** Boxes that do not answer, and so would not give back what is set aside for them. */
      silentBoxes?: readonly BoxId[] | undefined;
    };
    answer: CopierTerms | undefined;
  };
  /** The terms of a visitor of this group whose visit has not begun. */
  "visitor-copier-terms": { input: { copier: CopierName; group?: string }; answer: CopierTerms | undefined };
  /** The price of a scan. `copier` is the name of the scanner. */
  "scan-price": { input: { copier: CopierName; user: UserId; pages: number }; answer: ScanPrice };
}

export const copierQueries: QueryTable<CopierQueries> = {
  copiers: {
    answer: (state) => [...state.scan("/q/copier/")],
    scope: { filter: (all, scope) => all.filter((copier) => isCopierInScope(copier, scope)) },
  },
  "copier-code-owner": {
    answer: (state, query) => state.get(keys.copierCode(query.index))?.user,
    scope: { whole: "A code has to be unique among all sites." },
  },
  "copier-terms": { answer: computeCopierTerms, scope: ifUserInScope(undefined) },
  "visitor-copier-terms": {
    answer: computeVisitorTerms,
    scope: { whole: "A terminal shows these prices to everybody." },
  },
  "scan-price": {
    answer: scanPrice,
    scope: { whole: "It is asked at a terminal, for the user who is signed in there." },
  },
};

type Query<N extends keyof CopierQueries> = QueryOf<CopierQueries, N>;

function computeVisitorTerms(
  state: StateReader,
  { copier, group }: Query<"visitor-copier-terms">,
): CopierTerms | undefined {
  const visitor = imagineVisitor(group ?? "");
  return computeTermsOf(visitor, state, { name: "copier-terms", copier, user: visitor.id });
}

export function computeCopierTerms(
  state: StateReader,
  query: Query<"copier-terms">,
): CopierTerms | undefined {
  return computeTermsOf(state.get(keys.user(query.user)), state, query);
}

function computeTermsOf(
  user: User | undefined,
  state: StateReader,
  { copier: name, user: id, made = [], run = [], silentBoxes = [], ...chosen }: Query<"copier-terms">,
): CopierTerms | undefined {
  const copier = state.get(keys.copier(name));
  if (!copier || !user || !isUserActive(user, state.at)) return undefined;
  // A copier still makes a few sheets after it is locked. Count those too, so that a page-limit rule locks
  // the copier in time.
  const nextCopies = 1 + (copier.trial?.runsOn ?? 0);
  const priceNext = (color: boolean): PricedCopies =>
    priceCopies(state, copier, user, {
      ...chosen,
      service: "copy",
      sides: addToTally(made, [{ color, size: "a4" }], nextCopies),
    });
  const [black, colored] = [priceNext(false), priceNext(true)];
  const {
    activity,
    quote: { purse = "credit" },
  } = black;
  const limits = quotaLimitsFor(state, user, activity);
  const leftIn = (unit: QuotaUnit): number | undefined => {
    const remainders = limits
      .filter((each) => each.unit === unit && !each.quota.offered)
      .map((each) =>
        toRecalledAccount(state, countingAccountOf(state, each), (box) => silentBoxes.includes(box)),
      )
      .map((account) =>
        Math.max(
          0,
          spendableCredit(account) -
            sumSlicesAgainst(account, state.at, defined({ user: id, box: copier.box })),
        ),
      );
    return remainders.length === 0 ? undefined : Math.min(...remainders);
  };
  const isAllowed = (each: CopierFunction): boolean =>
    mayUseCopierFunction(state, copier, user, each, (each === "copy-color" ? colored : black).verdict);
  const credit = describePurse(state, id, purse, { box: copier.box, silentBoxes }).spendable;
  const terms: CopierTerms = {
    functions: isCopierOpenAt(state, copier, state.at, user) ? copierFunctions.filter(isAllowed) : [],
    ...priceRun(state, { copier, user, sides: run, activity: chosen.activity }, nextCopies, purse),
    ...toPurseField(purse),
    ...(state.isAlone || describePurse(state, id, purse).usable?.reason === "box-away"
      ? { isCutOff: true }
      : {}),
    ...defined({
      refusal: black.verdict?.refusal,
      credit,
      owed: purse === "credit" ? state.get(keys.account(userAccount(id)))?.owed : undefined,
      sitePaysRunOn: copier.sitePaysRunOn,
      countedActivity: activity,
      offer: purse === "credit" ? describeOffer(state, copier, user, activity) : undefined,
      pages: leftIn("pages"),
      colorPages: leftIn("color"),
      amount: leftIn("amount"),
    }),
    ...(limits.some(({ owner }) => owner.kind !== "user") ? { sharesQuota: true } : {}),
    ...(black.question &&
      (waitsForActivity(state, user) ? { asksActivity: true } : { offersActivity: true })),
  };
  return extendCopierTerms(state, terms, user, activity);
}

/** Returns the prices of a run as it stands, the highest within its next few copies, and which of these a purse declines. */
function priceRun(
  state: StateReader,
  run: Omit<CopyCheck, "own" | "at">,
  nextCopies: number,
  purse: Purse,
): Pick<CopierTerms, "profiles" | "prices" | "nextProfiles" | "declined"> {
  const own = pricesAtMachine(state, run.user, machineOf(state, run.copier));
  const extend = (count: number, color: boolean): Tally =>
    addToTally(run.sides, [{ color, size: "a4" }], count);
  const judge = (sides: Tally): UserPrices => judgeCopies(state, { ...run, own, at: state.at, sides }).prices;
  const black = judge(extend(run.sides.length > 0 ? 0 : 1, false));
  const colored = run.sides.some(({ color }) => color) ? black : judge(extend(1, true));
  const nextProfiles: Partial<Record<CopierFunction, UserPrices>> = {};
  const declined: Partial<Record<CopierFunction, Refusal>> = {};
  const checkNext = (each: CopierFunction, pages: PagesToPay): void => {
    const refusal = checkPages(state, purse, pages);
    if (refusal) declined[each] = refusal;
  };
  for (const each of ["copy", "copy-color"] as const) {
    const longest = extend(nextCopies, each !== "copy");
    const priceAt = (profile: UserPrices): Money => quoteCopies("copy", longest, profile).total;
    const [first, last] = [judge(extend(1, each !== "copy")), judge(longest)];
    const dearest = priceAt(last) > priceAt(first) ? last : first;
    if (priceAt(dearest) !== priceAt(black)) nextProfiles[each] = dearest;
    checkNext(each, quoteCopies("copy", longest, dearest));
  }
  for (const each of ["scan", "fax"] as const)
    checkNext(each, { total: priceOneCopy(each, false, own), impressions: 0, impressionsColor: 0 });
  return {
    profiles: { copy: black, "copy-color": colored, scan: own, fax: own },
    prices: {
      copy: priceOneCopy("copy", false, black),
      "copy-color": priceOneCopy("copy", true, colored),
      scan: priceOneCopy("scan", false, own),
      fax: priceOneCopy("fax", false, own),
    },
    nextProfiles,
    ...(Object.keys(declined).length > 0 && { declined }),
  };
}

/**
 * Returns what a person is offered at a copier. Nobody can be asked there whether to pay because of a cut, so
 * the pages at hand are the limit while this box is cut off, or another has not answered a recall.
 */
function describeOffer(
  state: StateReader,
  { box }: Copier,
  user: User,
  activity: string | undefined,
): CopierTerms["offer"] {
  const copying = sumOfferedSlices(
    state.get(keys.account(userAccount(user.id))),
    state.at,
    defined({ user: user.id, box }),
  );
  const counters = listOfferCounters(state, user, activity).map((counter) => {
    const unused = Math.max(0, (state.isAlone ? counter.atHand : counter.unused) - copying[counter.measure]);
    return { ...counter, unused, atHand: Math.min(unused, counter.atHand) };
  });
  if (counters.length === 0) return undefined;
  const isWithheld = counters.some(
    ({ account, unused, atHand }) =>
      atHand < unused &&
      [...state.scan("/q/box/")].some(({ id }) => {
        const lent = state.get(keys.allowance(id, account.id));
        return lent?.recalled && outstandingAllowance(lent) > 0;
      }),
  );
  if (state.isAlone || isWithheld) {
    const left = computeOfferRoom(counters, "atHand");
    return { left, binding: left };
  }
  const refusing = counters.filter(({ limit }) => limit.quota.offered?.beyond === "refuse");
  return { left: computeOfferRoom(counters, "unused"), binding: computeOfferRoom(refusing, "unused") };
}

function scanPrice(state: StateReader, { copier, user: id, pages }: Query<"scan-price">): ScanPrice {
  const scan = { service: "scan", sides: [{ color: false, size: "a4", count: pages }] } as const;
  const { total, offered } = priceCopies(
    state,
    copierNamed(state, copier),
    state.get(keys.user(id)),
    scan,
  ).quote;
  // A scan is made already, so it is paid for where a print would be refused.
  return {
    price: total,
    ...defined({ offer: offered?.beyond ? { ...offered, beyond: "credit" as const } : offered }),
  };
}

/** A copier is at the site of its printer, of its terminal and of its box. */
export function isCopierInScope({ printer, terminal, box }: Copier, scope: OperatorScope): boolean {
  return (
    (printer === undefined || scope.includesPrinter(printer)) &&
    (terminal === undefined || scope.includesTerminal(terminal)) &&
    (box === undefined || scope.includesBox(box))
  );
}
