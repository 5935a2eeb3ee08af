// Credit that a user can spend at this box, online and cut off. Allowances of other boxes are out of reach; while it is cut off, its own is
// all there is.
import type { Account } from "../domain/account.ts";
import { left } from "../domain/account.ts";
import type { Allowance } from "../domain/allowance.ts";
import type { AccountId } from "../domain/ids.ts";
import { type Money, money } from "../domain/money.ts";
import { isQuotaAccount } from "../domain/quota.ts";
import { keys } from "../state/keys.ts";
import type { OfflineOverdraft } from "./offline-overdraft.ts";
import type { OfflineContext, ReadText, Text } from "./copy.ts";
import type { Holdings } from "./holdings.ts";
import type { OfflinePolicy } from "./policy.ts";

/** Money of this box itself, durable or in the current decision. */
export interface LocalHoldings {
  readonly holdings: Holdings;
  readonly beyond: OfflineOverdraft;
  readonly epoch: number;
}

const accountPrefix = "/q/account/";
/** The account that a key of the state belongs to; undefined: it is no account's key. */
export const accountOf = (key: string): AccountId | undefined =>
  key.startsWith(accountPrefix) ? (key.slice(accountPrefix.length) as AccountId) : undefined;

/** Calculates spendable credit from the copy of the state, the journal and the box's policy. */
export class LocalCredit {
  readonly #here: OfflineContext;
  readonly #policy: OfflinePolicy;

  constructor(here: OfflineContext, policy: OfflinePolicy) {
    this.#here = here;
    this.#policy = policy;
  }

  /** Available allowance: grants from the copy of the state, movements from the journal. */
  available(account: AccountId, { holdings, epoch }: LocalHoldings): Money {
    return holdings.available(account, this.record(account), epoch);
  }

  record(account: AccountId): Allowance | undefined {
    const found = this.#here.copy.get(keys.allowance(this.#here.box, account));
    return found && (JSON.parse(found.value) as Allowance);
  }

  /** Record of an account as queries see it. `alone`: no voter can be asked now. */
  viewAccount(text: Text, own: LocalHoldings, alone: boolean): string {
    const account = JSON.parse(text.value) as Account;
    const held = own.holdings.held(account.id);
    const available = this.available(account.id, own);
    if (held === 0 && available === 0 && !(alone && account.limited)) return text.value;
    const reserved = money(account.reserved + held);
    const mine = money(account.allowances - held - available);
    const seen = { ...account, reserved, allowances: mine };
    if (!alone || !account.limited) return JSON.stringify(seen);
    return JSON.stringify(leaving(seen, available + this.#overdraft(account.id, own)));
  }

  /** Reads for a decision without the others: an account may spend only what is here. */
  limitReads(read: ReadText, own: LocalHoldings): ReadText {
    return (key) => {
      const found = read(key);
      const id = accountOf(key);
      return found && id !== undefined
        ? { ...found, value: this.#mine(JSON.parse(found.value) as Account, own) }
        : found;
    };
  }

  /** A quota knows no overdraft. */
  #overdraft(account: AccountId, { beyond }: LocalHoldings): number {
    return isQuotaAccount(account) ? 0 : beyond.overdraft(account, this.#policy);
  }

  #mine(account: Account, own: LocalHoldings): string {
    const held = own.holdings.held(account.id);
    const seen = { ...account, limited: true, reserved: money(account.reserved + held) };
    const spendable = account.limited
      ? this.available(account.id, own) + this.#overdraft(account.id, own)
      : own.beyond.unlimited(account.id, this.#policy);
    return JSON.stringify(leaving(seen, spendable));
  }
}

/** So much set aside elsewhere that just `spendable` is left. */
const leaving = (account: Account, spendable: number): Account => ({
  ...account,
  lent: true,
  allowances: money(account.allowances + left(account) - spendable),
});
