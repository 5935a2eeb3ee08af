// File of a device that takes money: its counters, whose money falls in, and movements that are not in the state yet. One small file, replaced
// as a whole, so that a box that is killed finds all of it or what was before.
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import type { CashPosition, VendingOutcome } from "../../../../devices/index.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Money } from "../../../domain/money.ts";
import { makeDirectory, replaceFile } from "../../../runtime/files.ts";
import { newSalt, type Random } from "../../../runtime/random.ts";

/** Coins that a hopper is to give, and how many it had given in its life before. */
export interface HopperOrder {
  readonly hopper: string;
  readonly cents: number;
  readonly coins: number;
  readonly before: number;
}

/** A card that is being sold. */
export interface CardSale {
  readonly n: number;
  readonly user: UserId;
  readonly amount: Money;
  /** Cards that the dispenser had given in its life before. */
  readonly given: number;
  /** Card that came out and was read. */
  readonly card?: { readonly index: string; readonly ends: string };
  /** No card was sold: the price goes back. */
  readonly failed?: true;
}

export interface CardPaymentRecord {
  readonly n: number;
  readonly user: UserId;
  readonly amount: Money;
  readonly at?: number;
  /** "take" and "revert": the end that the reader is told. Absent: approved. */
  readonly stage?: "requested" | "approved" | "take" | "revert";
}

export interface VendingSale {
  readonly n: number;
  readonly user: UserId;
  readonly amount: Money;
  readonly reason: string;
  readonly at?: number;
  /** Absent: the sale is paid and approved, and the machine has not told its end. */
  readonly outcome?: VendingOutcome;
}

export type CashMovement = { readonly n: number; readonly at: number } & (
  | { readonly kind: "paid"; readonly user: UserId; readonly amount: Money }
  | { readonly kind: "unclaimed"; readonly amount?: Money; readonly coins?: number }
  | {
      readonly kind: "back";
      readonly user: UserId;
      readonly amount: Money;
      readonly orders: readonly HopperOrder[];
    }
);

export interface CashRecord {
  /** First part of the ids of its movements. */
  readonly id: string;
  /** Number of the next movement. */
  readonly next: number;
  readonly position?: CashPosition;
  /** Person for whom the slot was opened last. Absent: it was closed since. */
  readonly owner?: UserId;
  /** Oldest first. */
  readonly waiting: readonly CashMovement[];
  /** Payments by card whose end the reader does not know yet. */
  readonly cards?: readonly CardPaymentRecord[];
  /** Visit into which the coins of the last buyer of a card fell, and since when. */
  readonly buyer?: { readonly user: UserId; readonly at: number };
  readonly card?: CardSale;
  /** The last sale of a card failed. */
  readonly cardLost?: true;
  /** Sale that a vending machine has not ended. */
  readonly sale?: VendingSale;
}

export class CashFile {
  readonly #path: string;
  #record: CashRecord;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(path: string, record: CashRecord) {
    this.#path = path;
    this.#record = record;
  }

  /** A file that is damaged stops the box: it may hold money of people. */
  static open(path: string, random: Random): CashFile {
    const text = existsSync(path) ? readFileSync(path, "utf8") : undefined;
    return new CashFile(
      path,
      text === undefined ? { id: newSalt(random), next: 1, waiting: [] } : (JSON.parse(text) as CashRecord),
    );
  }

  get record(): CashRecord {
    return this.#record;
  }

  /** Resolves once the change is durable. Should the disk refuse it, the next change takes it along. */
  change(change: (record: CashRecord) => CashRecord): Promise<void> {
    this.#record = change(this.#record);
    const written = this.#writing.then(async () => {
      await makeDirectory(dirname(this.#path));
      await replaceFile(this.#path, JSON.stringify(this.#record));
    });
    this.#writing = written.catch(() => undefined);
    return written;
  }
}
