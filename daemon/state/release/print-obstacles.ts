// Finds who cannot print one black A4 page now, and whose quota is used up. People of one kind whose credit and quotas
// have the same room for a page share one decision.

import { defined } from "#domain/defined.ts";
import { testsQuota } from "#domain/limits/print-rule.ts";
import type { Obstacle } from "#domain/limits/print-terms.ts";
import type { Purse } from "#domain/limits/purse.ts";
import {
  parseQuotaAccountId,
  type QuotaAccount,
  type QuotaUnit,
  spanAt,
  termsOf,
} from "#domain/limits/quota.ts";
import { measureOf, noUse, usageInPeriod } from "#domain/limits/quota-usage.ts";
import type { LongWork } from "#domain/long-work.ts";
import { fundsOf } from "#domain/money/account.ts";
import { refuseIfBlocked } from "#domain/people/patron.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import { isUserActive } from "#domain/people/user.ts";
import { type CountedLimit, describeShare, quotaAccountOf } from "../limits/remaining-quota.ts";
import { budgetOfPurse } from "../money/budgets.ts";
import { listOwnPurses } from "../money/purse-choice.ts";
import { readCredit } from "../money/purse-funds.ts";
import type { IndexedPerson } from "../people/people-index.ts";
import { createPrepayTest, PersonKinds } from "../people/person-kinds.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { SamplePrints } from "./sample-prints.ts";
import { SampleSite } from "./sample-site.ts";

/** A limit, with what it has left for somebody who has not printed in this period. */
interface Limit extends CountedLimit {
  readonly isIdle: boolean;
  readonly left: number;
  readonly first: string;
  readonly next: string;
}

interface Kind {
  /** The prices of a black page at the printers that these people may use, lowest first. */
  readonly prices: readonly number[];
  readonly limits: readonly Limit[];
  /** Their budgets that give each member a share. */
  readonly shared: readonly Purse[];
  readonly prepays: boolean;
  /** What was decided, by the room that a person had. */
  readonly decided: Map<string, Obstacle | undefined>;
}

export interface Standing {
  readonly obstacle?: Obstacle;
  /** Set if only credit is missing, where people add it when they print. */
  readonly prepays?: true;
  readonly isQuotaUsedUp: boolean;
  /** The page or sheet quota of which the user has the least left. Absent if no quota counts pages. */
  readonly pages?: { readonly left: number; readonly limit: number };
}

/** Judges people by the state as it is now. Make a new one for each query. */
export class PrintObstacles {
  readonly #state: StateReader;
  readonly #site: SampleSite;
  readonly #kinds: PersonKinds<Kind>;
  /** Set if a rule reads what a quota has left, so that every figure can make a difference. */
  readonly #needsFigures: boolean;
  #quotaAccounts: Map<string, QuotaAccount> | undefined;

  constructor(state: StateReader) {
    this.#state = state;
    this.#site = new SampleSite(state);
    this.#needsFigures = this.#site.rules.some(({ when }) => testsQuota(when));
    const prepays = createPrepayTest(this.#site.state);
    const summarize = (samples: SamplePrints): Kind => ({
      prices: samples.listBlackPrices(),
      limits: samples.listLimits().map((limit) => ({
        ...limit,
        ...spanAt(limit.quota, state.today),
        left: limit.owner.kind === "user" ? limit.limit : this.#readLeft(limit),
      })),
      shared: [samples.choice.purse, ...listOwnPurses(state, samples.user)].filter(
        (purse, n, all) => all.indexOf(purse) === n && budgetOfPurse(state, purse)?.share,
      ),
      prepays: prepays(samples.choice),
      decided: new Map(),
    });
    this.#kinds = new PersonKinds(this.#site, summarize, undefined, "verdicts");
  }

  /**
   * Reads all quota accounts in one scan. For thousands of people that is faster than reading theirs by key.
   */
  *prepareForMany(): LongWork<void> {
    this.#quotaAccounts = yield* readPersonalQuotaAccounts(this.#state);
  }

  /** Says what keeps a person from printing one black page, whichever of their purses they choose. */
  find(person: IndexedPerson): Obstacle | undefined {
    const state = this.#state;
    const kind = this.#kinds.find(person);
    const user = state.get(keys.user(person.id));
    if (!kind || !user || !this.#site.hasPrinters) return "right";
    if (suspensionOf(user, state.at)) return "suspension";
    const cap = (left: number, need = kind.prices.at(-1) ?? 0): number =>
      this.#needsFigures ? left : Math.max(0, Math.min(left, Math.max(1, need)));
    const credit = user.limited && readCredit(state, user.id, user);
    const room = [
      isUserActive(user, state.at) && !refuseIfBlocked(user),
      credit && cap(fundsOf(credit.payable)),
      kind.limits.map((limit) => cap(this.#leftOf(person, limit), limit.unit === "amount" ? undefined : 1)),
      kind.shared.map((purse) =>
        cap(describeShare(state, state.today, user.id, purse)?.left ?? Number.POSITIVE_INFINITY),
      ),
    ].join();
    if (!kind.decided.has(room))
      kind.decided.set(room, new SamplePrints(this.#site, user).findBlocker()?.obstacle);
    return kind.decided.get(room);
  }

  /** Whether one of the limits that count a person's prints, other than a limit of 0, has no room for one more page. */
  hasUsedUpQuota(person: IndexedPerson): boolean {
    const { prices = [], limits = [] } = this.#kinds.find(person) ?? {};
    const page = prices[0] || 1;
    return limits.some(
      (limit) =>
        !limit.isIdle &&
        limit.limit > 0 &&
        this.#leftOf(person, limit) < (limit.unit === "amount" ? page : 1),
    );
  }

  describe(person: IndexedPerson): Standing {
    const { limits = [], prepays } = this.#kinds.find(person) ?? {};
    const [pages] = limits
      .filter(({ unit, isIdle }) => unit === "pages" && !isIdle)
      .map((limit) => {
        const owner =
          limit.owner.kind === "user" ? ({ kind: "user", name: person.id } as const) : limit.owner;
        const account = quotaAccountOf(this.#state, this.#state.today, owner, limit);
        return { left: Math.max(0, account.balance - account.reserved), limit: account.limit };
      })
      .sort((a, b) => a.left - b.left);
    const obstacle = this.find(person);
    return {
      isQuotaUsedUp: this.hasUsedUpQuota(person),
      ...defined({ obstacle, pages }),
      ...(prepays && obstacle === "credit" ? { prepays } : {}),
    };
  }

  #readLeft(limit: CountedLimit): number {
    const { balance, reserved } = quotaAccountOf(this.#state, this.#state.today, limit.owner, limit);
    return balance - reserved;
  }

  /** Takes what is left from the quota's stored account, unless the quota's period or unit has changed since. */
  #leftOf({ id }: IndexedPerson, limit: Limit): number {
    if (limit.owner.kind !== "user") return limit.left;
    const { unit, quota, first, next } = limit;
    const owner = { kind: "user", name: id } as const;
    if (!this.#quotaAccounts) return this.#readLeft({ ...limit, owner });
    const stored = this.#quotaAccounts.get(accountKeyOf(id, unit));
    const terms = termsOf(limit, next, stored);
    const isCurrent = stored?.next === next && stored.id.endsWith(first);
    if (isCurrent && measureOf(unit, terms) === measureOf(unit, stored))
      return terms.limit - (stored.limit - stored.balance) - stored.reserved;
    const usage = this.#state.get(keys.quotaUsage(owner));
    const isUnused = usage ? usageInPeriod(usage, quota.span, first) === noUse : true;
    return isUnused && !(stored && stored.next > first) ? limit.left : this.#readLeft({ ...limit, owner });
  }
}

const accountKeyOf = (user: string, unit: QuotaUnit): string => `${unit} ${user}`;

/** Reads the latest quota account of each person and unit. Their keys are adjacent, and sort by period. */
function* readPersonalQuotaAccounts(state: StateReader): LongWork<Map<string, QuotaAccount>> {
  const accounts = new Map<string, QuotaAccount>();
  for (const account of state.scan("/q/account/", { after: "/q/account/quota.user." })) {
    const parts = parseQuotaAccountId(account.id);
    if (!parts) break;
    accounts.set(accountKeyOf(parts.owner.name, parts.unit), account as QuotaAccount);
    yield;
  }
  return accounts;
}
