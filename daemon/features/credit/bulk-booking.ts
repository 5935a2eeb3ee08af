// Records one amount on the account of each person in a list. Used for paying out credit and for settling
// debts.
import type { Core } from "#core.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumMoney } from "#http/approvals/request-size.ts";
import { noSuchUser } from "#http/find-user.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

interface BulkRequest {
  /**
   * The request's idempotency key. Each person's command gets a key derived from it, so a retry books nothing
   * twice.
   */
  readonly id: CommandId;
  readonly people: readonly { readonly id: UserId; readonly amount: Money }[];
  readonly language: Language;
}

interface Booking {
  readonly id: CommandId;
  readonly user: UserId;
  readonly amount: Money;
}

interface BulkResult {
  readonly count: number;
  readonly amount: number;
  readonly failed: { name: string; sentence: string }[];
}

/** Calls `book` for each person in turn. A refusal is reported and does not stop the others. */
export async function bookForEach(
  { accounting, currency }: Core,
  { id, people, language }: BulkRequest,
  book: (booking: Booking) => Promise<object>,
): Promise<BulkResult> {
  const failed: BulkResult["failed"] = [];
  let total = 0;
  for (const { id: user, amount } of people) {
    const name = accounting.query({ name: "user", id: user })?.name;
    const outcome =
      name === undefined ? noSuchUser(user) : await book({ id: `${id}.${user}` as CommandId, user, amount });
    if (isRefusal(outcome))
      failed.push({ name: name ?? user, sentence: refusalSentence(language, outcome, currency) });
    else total += amount;
  }
  return { count: people.length - failed.length, amount: total, failed };
}

export const sumBookings = (people: readonly { readonly amount: Money }[]): Money =>
  sumMoney(people.map(({ amount }) => amount));
