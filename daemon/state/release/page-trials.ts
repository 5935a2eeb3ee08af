// Finds how many black A4 pages a person could pay for, by pricing and holding them on a scratch view.
import { type AccountId, userAccount } from "#domain/ids.ts";
import { isBudgetAccount, type Purse } from "#domain/limits/purse.ts";
import { fundsOf, spendableCredit } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { holdPages } from "../decide/money/holds.ts";
import { listOwnPurses } from "../money/purse-choice.ts";
import { readPurse, readPurseOfAccount } from "../money/purse-funds.ts";
import { checkCutOffBound } from "../money/usable-accounts.ts";
import { pricePages } from "../prices/pricing.ts";
import { type Key, keys } from "../storage/keys.ts";
import { spendableBy } from "../storage/plan-room.ts";
import type { StateReader } from "../storage/reader.ts";
import { toTrialStamp, View } from "../storage/transaction-view.ts";

export type TrialState = Pick<StateReader, "get" | "at" | "today" | "isAlone" | "unlimitedLeft">;

/** What pages take of a budget or a quota that other people use too. */
interface SharedUse {
  readonly account: AccountId;
  readonly amount: number;
  /** What the box was lent of it, and what it holds in all. */
  readonly lent: number;
  readonly funds: number;
}

export interface PayablePages {
  readonly pages: number;
  readonly shared: readonly SharedUse[];
}

interface PageSearch {
  readonly user: User;
  /** What a print of one page costs. Each page counts as such a print. */
  readonly price: number;
  /** The likely answer. If it is right, two trials prove it. */
  readonly guess: number;
  readonly max: number;
}

const accountPrefix = "/q/account/";
const none: PayablePages = { pages: 0, shared: [] };

/** What was found for the last person with some units. */
interface Precedent {
  readonly found: PayablePages;
  /** Absent if the person had records of their own, such as a quota's usage. */
  readonly terms?: string;
  /** The keys of such records that the trials looked for, split at the person's id. */
  readonly ownKeys: readonly (readonly string[])[];
  readonly sharedAccounts: readonly Key[];
}

/** Tries people at one box. Those whose trials would read the same as the last of their units share its answer. */
export class PageTrials {
  readonly #precedents = new Map<object | undefined, Precedent>();

  find(state: TrialState, units: object | undefined, search: Omit<PageSearch, "guess">): PayablePages {
    const { id, limited, lastActivity } = search.user;
    const account = state.get(keys.account(userAccount(id)));
    const funds = readPurse(state, id);
    const spendable =
      funds &&
      [spendableCredit(funds.payable), spendableBy(state, id, funds)].map((each) =>
        Math.min(each, search.max * search.price),
      );
    const bounds = [account?.planRoom?.left, account?.nextGrant, state.unlimitedLeft?.(userAccount(id))];
    const terms = [limited, lastActivity, search.price, spendable, ...bounds].join();
    // The keys of quotas hold the id in folded form.
    const spellings = [...new Set([id, foldForSearch(id)])];
    const lacks = (parts: readonly string[]): boolean =>
      spellings.every((each) => state.get(parts.join(each) as Key) === undefined);
    const last = this.#precedents.get(units);
    if (last?.terms === terms && last.ownKeys.every(lacks)) {
      // The caller learns from these reads which allowances matter.
      for (const key of last.sharedAccounts) state.get(key);
      return last.found;
    }
    const read = new Set<Key>();
    const get: TrialState["get"] = (key) => {
      read.add(key);
      return state.get(key);
    };
    const found = findPayablePages({ ...state, get }, { ...search, guess: last?.found.pages ?? 0 });
    read.delete(keys.user(id));
    read.delete(keys.account(userAccount(id)));
    const ownKeys = [...read]
      .flatMap((key) => spellings.map((each) => key.split(each)))
      .filter((parts) => parts.length > 1);
    const sharedAccounts = [...read].filter(
      (key) => key.startsWith(accountPrefix) && !isPersonal(key.slice(accountPrefix.length)),
    );
    this.#precedents.set(units, {
      found,
      ownKeys,
      sharedAccounts,
      ...(ownKeys.every(lacks) ? { terms } : {}),
    });
    return found;
  }
}

/** Returns the most pages that the first of a person's purses which pays for any would pay for. */
function findPayablePages(state: TrialState, search: PageSearch): PayablePages {
  if (search.price === Number.POSITIVE_INFINITY) return none;
  for (const purse of listOwnPurses(state, search.user)) {
    let best = none;
    let refused = search.max + 1;
    const likely = [search.guess, search.guess + 1, 1];
    while (refused - best.pages > 1) {
      const pages =
        likely.find((each) => each > best.pages && each < refused) ??
        Math.min(4 * best.pages, Math.floor((best.pages + refused) / 2));
      const shared = tryPages(state, search, purse, pages);
      if (shared) best = { pages, shared };
      else refused = pages;
    }
    if (best.pages > 0) return best;
  }
  return none;
}

/** A person's credit, their own quota, or their share of a budget. */
const isPersonal = (account: string): boolean => /^(quota\.)?user\.|@/.test(account);

/** Returns undefined if the pages are refused. The person agrees to any price that a cut has raised. */
function tryPages(
  state: TrialState,
  { user, price }: PageSearch,
  purse: Purse,
  count: number,
): readonly SharedUse[] | undefined {
  const view = new View((key) => ({ value: state.get(key as Key), revision: 0 }), toTrialStamp(state));
  const quoted = pricePages(view, {
    payer: user,
    named: { purse },
    listed: {
      lines: [],
      total: money(price * count),
      impressions: count,
      impressionsColor: 0,
      sheets: count,
    },
    listSides: () => ({
      sides: [{ color: false, size: "a4" }],
      count,
      sidesPerSheet: 1,
      priceOf: ({ sides: [black] }) => money(price * (black?.count ?? 0)),
    }),
    shortfall: "refuse",
  });
  if (isRefusal(quoted)) return undefined;
  const decided = holdPages(view, quoted, { shown: quoted.quote.total, recalled: true });
  if (isRefusal(decided) || checkCutOffBound(state, decided.priced)) return undefined;
  const { holds, quotas = [] } = decided.held;
  return [...holds, ...quotas].flatMap(({ account, amount }) => {
    const after = isPersonal(account) ? undefined : view.get(keys.account(account));
    if (!after?.limited || amount === 0) return [];
    const before = view.getStored(keys.account(account));
    const funds =
      isBudgetAccount(account) && readPurseOfAccount(view, account)?.isUnlimited
        ? Number.POSITIVE_INFINITY
        : fundsOf(after) + amount;
    return { account, amount, lent: before ? spendableCredit(before) : 0, funds };
  });
}
