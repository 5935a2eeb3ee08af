// Books the credit column of an imported list. Each user gets one ledger row per product, however often that
// product's user list is imported.
import type { Accounting } from "../../accounting.ts";
import { type CommandId, undoIdOf, type UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/money/ledger.ts";
import { type Money, money } from "../../domain/money/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { inTurns } from "../../runtime/event-loop.ts";
import { bookCredit, type CreditTerms, undoCredit } from "../credit/index.ts";
import { type CreditChoice, canBook } from "./credit-choice.ts";
import type { ImportPlan, PersonRow } from "./user-import-plan.ts";

export interface OpeningCreditDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  /** Says whether the command with this id has been booked in the ledger. */
  readonly isBooked: (id: CommandId) => boolean;
  /** Resolves once the ledger has caught up with all earlier commands. */
  readonly caughtUp: () => Promise<void>;
}

/** The total credit of the users in a list, in ten-thousandths of the currency unit. */
export interface CreditSums {
  /** The total according to the list. `before` and `after` are the balances in Quoin around the import. */
  readonly listed: number;
  readonly before: number;
  readonly after: number;
}

export interface CreditSource extends CreditChoice {
  /** The print-management product that exported the user list. */
  readonly from: string;
  /** The reason shown on the users' account statements. */
  readonly reason: string;
}

/** One user's imported credit, as stored in the import's record. */
export interface ImportedCredit {
  readonly user: UserId;
  readonly id: string;
  readonly amount: number;
}

/** Books users' imported balances, each only once. */
export class OpeningCredits {
  readonly #deps: OpeningCreditDeps;

  constructor(context: OpeningCreditDeps) {
    this.#deps = context;
  }

  /** Computes the totals for the rows in `people`. Credit that was already imported is not counted again. */
  async sums(people: readonly PersonRow[], from: string): Promise<CreditSums> {
    let listed = 0;
    let before = 0;
    let toBook = 0;
    for await (const { login, credit = 0 } of inTurns(people)) {
      const user = this.#deps.accounting.query({ name: "user-by-login", login });
      listed += credit;
      before += user ? this.#balance(user.id) : 0;
      if (!user || this.#nextCommandId(from, user.id) !== undefined) toBook += credit;
    }
    return { listed, before, after: before + toBook };
  }

  /** Returns the credit to book for a user, or undefined if it is zero or already booked. */
  due(user: UserId, { credit = 0 }: PersonRow, from: string): ImportedCredit | undefined {
    const id = this.#nextCommandId(from, user);
    return id === undefined || credit === 0 ? undefined : { user, id, amount: credit };
  }

  /**
   * Books one user's imported balance. Returns the refusal, for example of a negative balance for a
   * user with a credit limit.
   */
  async give(
    { user, id, amount }: ImportedCredit,
    terms: CreditTerms,
    by: Actor,
    reason: string,
  ): Promise<Refusal | undefined> {
    const outcome = await bookCredit(this.#deps.accounting, terms, {
      by,
      id: id as CommandId,
      user,
      amount: money(amount),
      reason,
    });
    return isRefusal(outcome) ? outcome : undefined;
  }

  /**
   * Reverses an imported credit. Returns false if the user has printed or paid since, and undefined if it was
   * never booked.
   */
  async takeBack(
    { user, id, amount }: ImportedCredit,
    terms: CreditTerms,
    by: Actor,
    reason: string,
  ): Promise<boolean | undefined> {
    if (!this.#deps.isBooked(id as CommandId)) return undefined;
    const { accounting } = this.#deps;
    const { reserved = 0 } = accounting.query({ name: "user-credit", user }) ?? {};
    if (reserved !== 0 || this.#balance(user) !== amount) return false;
    const booking = { by, user, reason, id: id as CommandId, amount: money(amount) };
    return !isRefusal(await undoCredit(accounting, terms, booking));
  }

  #balance = (user: UserId): Money =>
    this.#deps.accounting.query({ name: "user-credit", user })?.balance ?? money(0);

  #nextCommandId = (from: string, user: UserId): string | undefined =>
    nextCreditCommandId(this.#deps.isBooked, `opening.${from}.${user}`);
}

/**
 * Returns the command id under which to book a user's imported balance: the first unused one of `prefix.1`,
 * `prefix.2` and so on. Returns undefined if a balance was already booked under this prefix and has not been
 * reversed.
 */
export function nextCreditCommandId(
  isBooked: OpeningCreditDeps["isBooked"],
  prefix: string,
): string | undefined {
  for (let nth = 1; ; nth++) {
    const id = `${prefix}.${nth}`;
    if (!isBooked(id as CommandId)) return id;
    if (!isBooked(undoIdOf(id))) return undefined;
  }
}

/** Takes the debts that these terms cannot book out of a plan, and names their rows. The people still come in. */
export function refuseUnfitCredit(plan: ImportPlan, terms: CreditTerms): ImportPlan {
  const fits = ({ credit = 0 }: PersonRow): boolean => canBook(terms, credit);
  const debts = plan.credited
    .filter((row) => !fits(row))
    .map(({ row, login }) => ({ row, why: "debt-not-carried" as const, what: login }));
  return {
    ...plan,
    credited: plan.credited.filter(fits),
    refused: [...plan.refused, ...debts].toSorted((a, b) => a.row - b.row),
  };
}
