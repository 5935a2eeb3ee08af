// Follows people's own money through the ledger, whose rows state only the whole balance.

import { type AccountId, type UserId, userAccount } from "#domain/ids.ts";
import { ownPartOf, userLegOf } from "#domain/money/charge-funding.ts";
import { type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { totalAmount } from "#domain/sum.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { StatementOptions } from "../queries.ts";

/** A person's own money around one row; negative for a debt. */
export interface OwnBalanceChange {
  readonly before: number;
  readonly after: number;
}

export type ReadStatement = (account: AccountId, options: StatementOptions) => readonly MoneyRow[];

const rowsPerRead = 200;

/** A charge takes own money only once the grants are spent, unless it replaces or corrects another row. */
const leavesNoGrants = (row: MoneyRow): boolean =>
  row.kind === "charge" && row.corrects === undefined && ownPartOf(row) > 0;

function changeOfGrants(row: MoneyRow): number {
  const amount = userLegOf(row)?.amount ?? 0;
  return movementOfRow(row) === "grant" ? amount : Math.sign(amount) * totalAmount(row.grants ?? []);
}

export class OwnBalances {
  readonly #statement: ReadStatement;
  /** Each person's granted money after row `n` of their account. */
  readonly #granted = new Map<UserId, { readonly n: number; readonly amount: number }>();

  constructor(statement: ReadStatement) {
    this.#statement = statement;
  }

  /** Reads the ledger only if the account's previous row was not the last one asked for. */
  async around(row: MoneyRow): Promise<OwnBalanceChange> {
    const { n = 1, balance = 0, amount = 0 } = userLegOf(row) ?? {};
    const granted = leavesNoGrants(row)
      ? 0
      : Math.max(0, (await this.#grantedBefore(row, n)) + changeOfGrants(row));
    this.#granted.set(row.user, { n, amount: granted });
    return { before: balance - granted - amount + changeOfGrants(row), after: balance - granted };
  }

  async #grantedBefore({ user, id }: MoneyRow, n: number): Promise<number> {
    const known = this.#granted.get(user) ?? { n: 0, amount: 0 };
    let granted = 0;
    let before = id;
    for (let unread = n - 1 - known.n; unread > 0; unread -= rowsPerRead) {
      await yieldToEventLoop();
      for (const row of this.#statement(userAccount(user), {
        before,
        limit: Math.min(unread, rowsPerRead),
      })) {
        if (leavesNoGrants(row)) return granted;
        granted += changeOfGrants(row);
        before = row.id;
      }
    }
    return known.amount + granted;
  }
}
