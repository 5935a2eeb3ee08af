// Notifications of providers on disk, from the moment they are acknowledged until they are booked or are a finding: some are never sent
// again. Their text names the payer, and is sealed.
import type { ContractName } from "../../domain/ids.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { type Folder, folderOf, type FolderParts } from "./folder.ts";
import type { Notification, NotificationResult } from "./provider.ts";
import type { LoggedReport } from "./report-log.ts";

/** Content of a notification that was not forged, or an entry of the box's own log. */
export type CheckedContent = Exclude<NotificationResult, string> | LoggedReport;

export interface InboxEntry {
  readonly contract: ContractName;
  /** State of the contract as this box knew it on arrival. Absent in entries of earlier versions. */
  readonly contractStamp?: string;
  /** Present where this box has checked the signature itself, which a later change of the secret cannot undo. */
  readonly checked?: CheckedContent;
}

export interface KeptNotification extends InboxEntry, Partial<Notification> {
  readonly id: string;
  /** Time of arrival, ms since 1970. */
  readonly at: number;
  /** The notification as it came. Earlier versions wrote its fields in clear instead. */
  readonly sealed?: string;
}

export interface InboxBacklog {
  /** Notifications that have waited for long, or cannot be read. */
  readonly overdue: number;
  readonly isFull: boolean;
}

interface InboxParts extends FolderParts {
  readonly secrets: Pick<Secrets, "seal" | "unseal">;
  readonly clock: Pick<Clock, "now">;
  readonly random: Random;
  readonly log: Pick<Log, "error">;
}

/** Weeks of a large site's notifications. Beyond it they are answered with 503, and the provider repeats them or is asked. */
const defaultLimits = { count: 10_000, bytes: 64 * 1024 * 1024 };
const overdueMs = 2 * 60_000;

const sizeOf = ({ sealed, body }: KeptNotification): number => (sealed ?? body ?? "").length;

export class NotificationInbox {
  readonly #parts: InboxParts;
  readonly #folder: Folder;
  readonly #limits: typeof defaultLimits;
  readonly #kept = new Map<string, KeptNotification>();
  readonly #ready: Promise<void>;
  #bytes = 0;
  #damaged = 0;

  constructor(parts: InboxParts, limits = defaultLimits) {
    this.#parts = parts;
    this.#folder = folderOf(parts);
    this.#limits = limits;
    this.#ready = this.#read();
  }

  /** Resolves once it is durable. false: the inbox is full. `share`: the part of the inbox that this kind of entry may fill. */
  async keep(entry: InboxEntry, notification: Notification, share = 1): Promise<boolean> {
    await this.#ready;
    if (this.#fill() >= share) return false;
    const { clock, random, secrets } = this.#parts;
    const at = clock.now();
    const kept = { ...entry, id: uuidv7(at, random), at, sealed: secrets.seal(JSON.stringify(notification)) };
    await this.#folder.replace(`${kept.id}.json`, JSON.stringify(kept));
    this.#add(kept);
    return true;
  }

  /** Oldest first. */
  async waiting(): Promise<readonly KeptNotification[]> {
    await this.#ready;
    return [...this.#kept.values()];
  }

  has(id: string): boolean {
    return this.#kept.has(id);
  }

  /** Returns the notification as it came. One that was sealed with another site's key is empty, and so fails every check. */
  open({ sealed, query = "", body = "", signature = "" }: KeptNotification): Notification {
    const text = sealed === undefined ? undefined : this.#parts.secrets.unseal(sealed);
    return text === undefined ? { query, body, signature } : (JSON.parse(text) as Notification);
  }

  async forget(kept: KeptNotification): Promise<void> {
    if (this.#kept.delete(kept.id)) this.#bytes -= sizeOf(kept);
    await this.#folder.remove(`${kept.id}.json`);
  }

  backlog(): InboxBacklog {
    const now = this.#parts.clock.now();
    const late = [...this.#kept.values()].filter(({ at }) => Math.abs(now - at) >= overdueMs);
    return { overdue: late.length + this.#damaged, isFull: this.#fill() >= 1 };
  }

  #fill = (): number => Math.max(this.#kept.size / this.#limits.count, this.#bytes / this.#limits.bytes);

  #add(kept: KeptNotification): void {
    this.#kept.set(kept.id, kept);
    this.#bytes += sizeOf(kept);
  }

  async #read(): Promise<void> {
    const { log } = this.#parts;
    for (const name of (await this.#folder.names()).filter((each) => each.endsWith(".json")))
      try {
        this.#add(JSON.parse(await this.#folder.read(name)) as KeptNotification);
      } catch (error) {
        this.#damaged += 1;
        log.error("a payment notification cannot be read", { file: name, error });
      }
  }
}
