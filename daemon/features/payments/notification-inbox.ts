// Keeps each acknowledged payment notification on disk until it is booked or recorded as a problem for an
// administrator, because providers never resend some notifications. They are stored encrypted, since they
// name the payer.
import { z } from "zod";
import type { ContractName } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { parseJsonFile, storedObject } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import { type DurableFolder, type FolderParts, openDurableFolder } from "./folder.ts";
import type { NotificationResult, PaymentNotification } from "./provider-interface.ts";
import type { LoggedReport } from "./report-log.ts";

/**
 * The content of a verified notification, or a payment report replayed from this box's own log of reports.
 */
export type CheckedContent = Exclude<NotificationResult, string> | LoggedReport;

export interface InboxEntry {
  readonly contract: ContractName;
  /**
   * The version stamp that the payment contract had when the notification arrived. Absent if the notification
   * was stored by an earlier version of Quoin.
   */
  readonly contractStamp?: string;
  /**
   * Set if this box verified the notification's signature itself. The stored notification then stays valid
   * even if the payment contract's secret is changed later.
   */
  readonly checked?: CheckedContent;
}

export interface StoredNotification extends InboxEntry, Partial<PaymentNotification> {
  readonly id: string;
  /** Time of arrival, ms since 1970. */
  readonly at: number;
  /** The original notification, encrypted. Earlier versions stored its fields unencrypted instead. */
  readonly sealed?: string;
}
const storedNotification = storedObject<StoredNotification>({
  id: z.string(),
  at: z.number(),
  contract: z.string(),
});

export interface InboxBacklog {
  /** How many payment notifications have waited too long to be processed (`overdueMs`) or cannot be read. */
  readonly overdue: number;
  readonly isFull: boolean;
}

interface InboxParts extends FolderParts {
  readonly secrets: Pick<Secrets, "encrypt" | "decrypt">;
  readonly clock: Pick<Clock, "now">;
  readonly random: Random;
  readonly log: Pick<Log, "error">;
}

/**
 * Inbox size limits, enough for weeks of a large site's notifications. A notification that does not fit gets
 * HTTP 503; the provider resends it later, or polling finds the payment's status.
 */
const defaultLimits = { count: 10_000, bytes: 64 * 1024 * 1024 };
const overdueMs = 2 * 60_000;

const sizeOf = ({ sealed, body }: StoredNotification): number => (sealed ?? body ?? "").length;

export class NotificationInbox {
  readonly #parts: InboxParts;
  readonly #folder: DurableFolder;
  readonly #limits: typeof defaultLimits;
  readonly #entries = new Map<string, StoredNotification>();
  readonly #ready: Promise<void>;
  #bytes = 0;
  #damaged = 0;

  constructor(parts: InboxParts, limits = defaultLimits) {
    this.#parts = parts;
    this.#folder = openDurableFolder(parts);
    this.#limits = limits;
    this.#ready = this.#read();
  }

  /**
   * Stores a notification and resolves once it is on disk. Returns false if the inbox is full. `share` lowers
   * the limit: with 0.5, the notification is turned away once the inbox is half full.
   */
  async keep(entry: InboxEntry, notification: PaymentNotification, share = 1): Promise<boolean> {
    await this.#ready;
    if (this.#fillRatio() >= share) return false;
    const { clock, random, secrets } = this.#parts;
    const at = clock.now();
    const stored = {
      ...entry,
      id: uuidv7(at, random),
      at,
      sealed: secrets.encrypt(JSON.stringify(notification)),
    };
    await this.#folder.replace(`${stored.id}.json`, JSON.stringify(stored));
    this.#add(stored);
    return true;
  }

  /** Lists the stored notifications, oldest first. */
  async waiting(): Promise<readonly StoredNotification[]> {
    await this.#ready;
    return [...this.#entries.values()];
  }

  has(id: string): boolean {
    return this.#entries.has(id);
  }

  /**
   * Decrypts a stored notification. One encrypted with another site's key comes back empty and so fails
   * verification.
   */
  open({ sealed, query = "", body = "", signature = "" }: StoredNotification): PaymentNotification {
    const text = sealed === undefined ? undefined : this.#parts.secrets.decrypt(sealed);
    return text === undefined ? { query, body, signature } : (JSON.parse(text) as PaymentNotification);
  }

  async forget(stored: StoredNotification): Promise<void> {
    if (this.#entries.delete(stored.id)) this.#bytes -= sizeOf(stored);
    await this.#folder.remove(`${stored.id}.json`);
  }

  backlog(): InboxBacklog {
    const now = this.#parts.clock.now();
    const late = [...this.#entries.values()].filter(({ at }) => Math.abs(now - at) >= overdueMs);
    return { overdue: late.length + this.#damaged, isFull: this.#fillRatio() >= 1 };
  }

  #fillRatio = (): number =>
    Math.max(this.#entries.size / this.#limits.count, this.#bytes / this.#limits.bytes);

  #add(stored: StoredNotification): void {
    this.#entries.set(stored.id, stored);
    this.#bytes += sizeOf(stored);
  }

  async #read(): Promise<void> {
    const { log } = this.#parts;
    for (const name of (await this.#folder.names()).filter((each) => each.endsWith(".json")))
      try {
        this.#add(parseJsonFile(name, await this.#folder.read(name), storedNotification));
      } catch (error) {
        this.#damaged += 1;
        log.error("a payment notification cannot be read", { file: name, error });
      }
  }
}
