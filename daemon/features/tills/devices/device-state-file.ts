// The on-disk state of a payment device: its counters, the current user, and movements not yet booked. The
// file is replaced atomically, so a crash leaves either the old or the new version.
import { z } from "zod";
import type { VendingOutcome } from "#devices/index.ts";
import type { UserId } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { filesOnDisk, type StateFiles, type Stored, storedText } from "#runtime/formats/json-file.ts";
import { newSalt, type Random } from "#runtime/random.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

const user = storedText<UserId>();
const amount = z.custom<Money>(Number.isSafeInteger);
const userAtTime = z.object({ user, at: z.number() });

/**
 * An instruction to a hopper to pay out `coins` coins. `before` is the hopper's lifetime coin count before
 * the pay-out.
 */
const hopperOrder = z.object({
  hopper: z.string(),
  cents: z.number(),
  coins: z.number(),
  before: z.number(),
});
export type HopperOrder = Stored<typeof hopperOrder>;

/** A card that is being sold. */
const cardSale = z.object({
  n: z.number(),
  user,
  amount,
  /** The dispenser's lifetime card count before this sale. */
  given: z.number(),
  /** The card, once it has been dispensed and read. */
  card: z.object({ index: z.string(), ends: z.string() }).exactOptional(),
  /** Set when the sale failed and the price must be refunded. */
  failed: z.literal(true).exactOptional(),
});
export type CardSale = Stored<typeof cardSale>;

const cardPayment = z.object({
  n: z.number(),
  user,
  amount,
  at: z.number().exactOptional(),
  /**
   * How far the card payment has got; defaults to "approved". "take" and "revert" mean that the box has made
   * its final decision, to collect the money or to cancel the payment. That decision is what must be sent to
   * the card reader.
   */
  stage: z.enum(["requested", "approved", "take", "revert"]).exactOptional(),
  /** The box has asked to take the credit back, and that may have been booked. */
  isTakeBackSent: z.literal(true).exactOptional(),
});
export type CardPaymentRecord = Stored<typeof cardPayment>;

const vendingSale = z.object({
  n: z.number(),
  user,
  amount,
  reason: z.string(),
  at: z.number().exactOptional(),
  /**
   * How the sale ended. Absent while the sale is paid and approved but the machine has not reported a result.
   */
  outcome: storedText<VendingOutcome>().exactOptional(),
});
export type VendingSale = Stored<typeof vendingSale>;

const numbered = z.object({ n: z.number(), at: z.number() });
const cashMovement = z.union([
  numbered.extend({ kind: z.literal("paid"), user, amount }),
  numbered.extend({
    kind: z.literal("unclaimed"),
    amount: amount.exactOptional(),
    coins: z.number().exactOptional(),
  }),
  numbered.extend({ kind: z.literal("back"), user, amount, orders: z.array(hopperOrder) }),
]);
export type CashMovement = Stored<typeof cashMovement>;

const cashRecord = z.object({
  /** The prefix of the idempotency keys under which this device's cash movements are booked. */
  id: z.string(),
  /** The sequence number of the next cash movement. */
  next: z.number(),
  position: z.record(z.string(), z.number()).exactOptional(),
  /** The user for whom the coin slot is open. Absent once the slot has been closed. */
  owner: user.exactOptional(),
  /** Cash movements not yet booked, oldest first. */
  waiting: z.array(cashMovement),
  /** Card payments whose final outcome has not been sent to the reader yet. */
  cards: z.array(cardPayment).exactOptional(),
  /** The recent payers whose card may have been debited for nothing. */
  unsure: z.array(userAtTime).exactOptional(),
  /**
   * The temporary anonymous user to whom the last card buyer's coins were credited, and when that sale began.
   */
  buyer: userAtTime.exactOptional(),
  card: cardSale.exactOptional(),
  /** Set if the last attempt to sell a card failed. */
  cardLost: z.literal(true).exactOptional(),
  /** The vending sale in progress. */
  sale: vendingSale.exactOptional(),
});
export type CashRecord = Stored<typeof cashRecord>;

export class CashFile {
  readonly #path: string;
  readonly #files: StateFiles;
  #record: CashRecord;
  readonly #enqueue = createSerialQueue();

  private constructor(path: string, record: CashRecord, files: StateFiles) {
    this.#path = path;
    this.#files = files;
    this.#record = record;
  }

  /** Loads the file or starts a new one. A damaged file stops the box, because it may record users' money. */
  static open(path: string, random: Random, files: StateFiles = filesOnDisk): CashFile {
    const record = files.read(path, cashRecord) ?? { id: newSalt(random), next: 1, waiting: [] };
    return new CashFile(path, record, files);
  }

  get record(): CashRecord {
    return this.#record;
  }

  /**
   * Updates the record and resolves once it is on disk. If the write fails, the next write includes this
   * change.
   */
  change(change: (record: CashRecord) => CashRecord): Promise<void> {
    this.#record = change(this.#record);
    return this.#enqueue(() => this.#files.replace(this.#path, JSON.stringify(this.#record)));
  }
}
