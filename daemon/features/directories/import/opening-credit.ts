// Credit that people had in another product: one correction for each of them and each source, however often its list is imported.
import type { Accounting } from "../../../accounting.ts";
import type { CommandId, UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money } from "../../../domain/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { PersonRow } from "./plan.ts";

export interface OpeningCreditDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  /** Says whether the ledger holds a row of this command. */
  readonly isBooked: (id: CommandId) => boolean;
  /** Resolves when the ledger holds what was done before. */
  readonly caughtUp: () => Promise<void>;
}

/** Sums of the people in a list, in ten-thousandths of the currency unit. */
export interface CreditSums {
  /** Sum that the list names. */
  readonly listed: number;
  readonly before: number;
  readonly after: number;
}

export interface CreditSource {
  /** Product that the list comes from. */
  readonly from: string;
  /** Reason on people's statements. */
  readonly reason: string;
}

/** Credit of one person, as the record of an import keeps it. */
export interface GivenCredit {
  readonly user: UserId;
  readonly id: string;
  readonly amount: number;
}

/** Gives users the credit of a list, as corrections that are booked once. */
export class OpeningCredits {
  readonly #deps: OpeningCreditDeps;

  constructor(deps: OpeningCreditDeps) {
    this.#deps = deps;
  }

  /** `people`: rows with a credit. What a person was given before is not given again. */
  sums(people: readonly PersonRow[], from: string): CreditSums {
    let listed = 0;
    let before = 0;
    let given = 0;
    for (const { login, credit = 0 } of people) {
      const user = this.#deps.accounting.query({ name: "user-by-login", login });
      listed += credit;
      before += user ? this.#balance(user.id) : 0;
      if (!user || this.#next(from, user.id) !== undefined) given += credit;
    }
    return { listed, before, after: before + given };
  }

  /** undefined: they have it already, or there is nothing to give. */
  due(user: UserId, { credit = 0 }: PersonRow, from: string): GivenCredit | undefined {
    const id = this.#next(from, user);
    return id === undefined || credit === 0 ? undefined : { user, id, amount: credit };
  }

  /** Books one credit. false: refused, as a debt of a limited user is. */
  async give({ user, id, amount }: GivenCredit, by: Actor, reason: string): Promise<boolean> {
    const given = await this.#deps.accounting.execute({
      name: "adjust",
      by,
      id: id as CommandId,
      user,
      amount: money(amount),
      reason,
      own: true,
    });
    return !isRefusal(given);
  }

  /** false: they printed or paid since. undefined: it was never given. */
  async takeBack({ user, id, amount }: GivenCredit, by: Actor, reason: string): Promise<boolean | undefined> {
    if (!this.#deps.isBooked(id as CommandId)) return undefined;
    const { accounting } = this.#deps;
    const { reserved = 0 } = accounting.query({ name: "user-credit", user }) ?? {};
    if (reserved !== 0 || this.#balance(user) !== amount) return false;
    const back = {
      name: "adjust",
      by,
      user,
      reason,
      id: backOf(id),
      amount: money(-amount),
      own: true,
    } as const;
    return !isRefusal(await accounting.execute(back));
  }

  #balance = (user: UserId): Money =>
    this.#deps.accounting.query({ name: "user-credit", user })?.balance ?? money(0);

  #next = (from: string, user: UserId): string | undefined =>
    nextGift(this.#deps.isBooked, `opening.${from}.${user}`);
}

/** Id of the next gift of this kind; undefined: the last one still counts. */
export function nextGift(isBooked: OpeningCreditDeps["isBooked"], kind: string): string | undefined {
  for (let nth = 1; ; nth++) {
    const id = `${kind}.${nth}`;
    if (!isBooked(id as CommandId)) return id;
    if (!isBooked(backOf(id))) return undefined;
  }
}

const backOf = (id: string): CommandId => `${id}.back` as CommandId;
