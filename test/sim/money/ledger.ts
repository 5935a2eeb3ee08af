// The money simulation's ledger: the rows of each commit in order, each with the command that wrote it.

import { BooksFile } from "#books/ledger-database.ts";
import type { LedgerReader } from "#books/ledger-reader.ts";
import type { RevisionChanges } from "#cluster/index.ts";
import type { CommandId } from "#domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import type { RecordParts } from "#features/payments/payment-records.ts";
import type { EarlierRows } from "#state/storage/transaction-view.ts";
import { partial } from "#test/fakes/partial.ts";
import type { DecideAll } from "../boxes/cluster.ts";
import type { Booking } from "./audit/observations.ts";

type Entry = NonNullable<ReturnType<LedgerReader["entry"]>>;

const outbox = "/k/row/";

export class SimLedger {
  readonly rows: Row[] = [];
  readonly #rowsByAct = new Map<string, { readonly row: Row; readonly revision: number }[]>();
  /**
   * New ledger rows are first written to the store, under outbox keys. This map holds, for each such key, the
   * last command result (decision) that wrote it. The last one is the one that was committed.
   */
  readonly #decisions = new Map<string, Omit<Booking, "rows">>();
  /** The product's database of the first `#copied` rows. It is opened only when it is read. */
  #books: BooksFile | undefined;
  #copied = 0;

  /**
   * Wraps the executor's `decide` function so that commands can read this ledger. Also records which command
   * wrote which ledger row.
   */
  attach(decide: DecideAll): DecideAll {
    const past = this.upTo(() => Number.POSITIVE_INFINITY);
    return (command, read, stamp) => {
      const decision = decide(command, read, stamp, past);
      const source = { command, outcome: decision.outcome };
      for (const key of decision.writes.keys()) if (key.startsWith(outbox)) this.#decisions.set(key, source);
      return decision;
    };
  }

  /** Returns the ledger as seen by a box whose replica has reached the given revision. */
  upTo(revision: () => number): EarlierRows {
    return (id) =>
      (this.#rowsByAct.get(id) ?? []).filter((entry) => entry.revision <= revision()).map(({ row }) => row);
  }

  /** Returns the payment service's ledger queries, limited to the given revision. */
  booksUpTo(revision: () => number): RecordParts["books"] {
    const findCommand = this.upTo(revision);
    const credits = (): readonly MoneyRow[] =>
      [...this.#rowsByAct.keys()]
        .filter((act) => act.startsWith("payment."))
        .flatMap((act) => findCommand(act as CommandId) as MoneyRow[]);
    return {
      findCommand,
      countPayments: () => credits().length,
      paymentIds: ({ from = "", before = "~", user, reference, limit }) =>
        credits()
          .filter(
            (row) =>
              (user ?? row.user) === row.user &&
              (reference === undefined || reference === row.provider?.reference),
          )
          .flatMap(({ payment }) =>
            payment !== undefined && payment >= from && payment < before ? [payment] : [],
          )
          .toSorted()
          .toReversed()
          .slice(0, limit),
    };
  }

  /** Returns the ledger queries from which a visitor's receipt is made. */
  get receiptBooks(): LedgerReader {
    return partial<LedgerReader>({
      statement: (account) =>
        this.rows
          .filter(isMoneyRow)
          .filter(({ legs }) => legs.some((leg) => leg.account === account))
          .toReversed(),
      entry: (id) => partial<Entry>({ seq: this.rows.findIndex((row) => row.id === id) + 1 }),
    });
  }

  get books(): BooksFile {
    this.#books ??= new BooksFile(":memory:");
    this.#books.append(this.rows.slice(this.#copied), { incarnation: "i", revision: this.rows.length });
    this.#copied = this.rows.length;
    return this.#books;
  }

  /** Goes back to the first `count` rows, and returns the others. */
  rewind(count: number): readonly Row[] {
    const lost = this.rows.splice(count);
    for (const [act, entries] of this.#rowsByAct)
      this.#rowsByAct.set(
        act,
        entries.filter(({ row }) => !lost.includes(row)),
      );
    return lost;
  }

  close(): void {
    this.#books?.close();
  }

  /** Appends a commit's rows, and returns them grouped by command. */
  append({ revision, changes }: RevisionChanges): readonly Booking[] {
    const written = changes
      .filter(({ key, value }) => key.startsWith(outbox) && value !== undefined)
      .map(({ value }) => JSON.parse(value as string) as Row & { index: number })
      .toSorted((a, b) => a.index - b.index);
    for (const row of written) {
      this.rows.push(row);
      const act = row.id.slice(0, row.id.lastIndexOf("/"));
      this.#rowsByAct.set(act, [...(this.#rowsByAct.get(act) ?? []), { row, revision }]);
    }
    const byDecision = Map.groupBy(
      written,
      ({ id }) => this.#decisions.get(`${outbox}${id}`) as Omit<Booking, "rows">,
    );
    return [...byDecision].map(([source, rows]) => ({ ...source, rows }));
  }
}
