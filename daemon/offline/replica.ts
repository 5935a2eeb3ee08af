// The state as this box shows it: its copy of the keys, the additions of its journal, and accounts as they can be spent here; with every
// change, in order. Revisions of the box's own are fractions after the revision of the copy that they followed, so that code that waits for
// a revision need not know of journals.
import type { AccountId } from "../domain/ids.ts";
import { keys } from "../state/keys.ts";
import {
  type Changes,
  type Copy,
  epochIn,
  type OfflineContext,
  type KeyChange,
  type KeyText,
  type Text,
} from "./copy.ts";
import type { Overlay } from "./overlay.ts";
import { accountOf, type LocalHoldings, type LocalCredit } from "./local-credit.ts";

/** A million changes of its own fit between two revisions, and revisions up to 8 billion are exact. */
const step = 2 ** -20;
/** Rows and receipts are real once they are booked: before that they are neither kept nor forgotten. */
const unbooked = "/k/";

export interface ReplicaParts extends OfflineContext {
  readonly overlay: Overlay;
  readonly localCredit: LocalCredit;
  readonly own: () => LocalHoldings;
  /** No voter can be asked now. */
  readonly alone: () => boolean;
  /** The copy shows something new of this box: how far it is booked; what is set aside for it; that its cluster began another life. */
  readonly booked: () => void;
  readonly allowed: (account: AccountId) => void;
  readonly reborn: () => void;
}

/** The copy of the state that the rest of the box reads and follows, with the journal laid over it. */
export class OwnReplica implements Copy {
  readonly #parts: ReplicaParts;
  readonly #followers = new Set<(changes: Changes) => void>();
  readonly #unfollow: () => void;
  readonly #allowancePrefix: string;
  /** Last revision of the copy that was passed on. */
  #told: number;
  #steps = 0;
  /** Revision at which the view of all accounts changed. */
  #turned = 0;

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
    this.#told = parts.copy.revision;
    this.#allowancePrefix = keys.allowance(parts.box, "" as AccountId);
    this.#unfollow = parts.copy.follow((changes) => this.#copied(changes));
  }

  get revision(): number {
    return this.#told + this.#steps * step;
  }

  get(key: string): Text | undefined {
    const found = key.startsWith(unbooked) ? this.#parts.copy.get(key) : this.#parts.overlay.read(key);
    const account = accountOf(key);
    return found && account !== undefined ? this.#seen(account, found) : found;
  }

  *scan(
    prefix: string,
    options: { readonly after?: string; readonly limit?: number } = {},
  ): Iterable<KeyText> {
    let left = options.limit ?? Number.POSITIVE_INFINITY;
    for (const item of this.#merged(prefix, options.after)) {
      if (left-- <= 0) return;
      const account = accountOf(item.key);
      yield account === undefined ? item : { key: item.key, ...this.#seen(account, item) };
    }
  }

  *#merged(prefix: string, after: string | undefined): Generator<KeyText> {
    const { copy, overlay } = this.#parts;
    const from = after === undefined ? {} : { after };
    const laid = prefix.startsWith(unbooked) ? [] : [...overlay.keysUnder(prefix)];
    if (laid.length === 0) return yield* copy.scan(prefix, from);
    const own = laid
      .filter((key) => !key.startsWith(unbooked) && (after === undefined || key > after))
      .sort(byBytes);
    let next = 0;
    const ownUpTo = function* (end: string | undefined): Generator<KeyText> {
      for (; next < own.length; next++) {
        const key = own[next] as string;
        if (end !== undefined && byBytes(key, end) > 0) return;
        const found = overlay.read(key);
        if (found) yield { key, ...found };
      }
    };
    const covered = new Set(own);
    for (const item of copy.scan(prefix, from)) {
      yield* ownUpTo(item.key);
      if (!covered.has(item.key)) yield item;
    }
    yield* ownUpTo(undefined);
  }

  #seen(account: AccountId, found: Text): Text {
    const { localCredit, copy, box, own, alone } = this.#parts;
    const granted = copy.get(keys.allowance(box, account))?.revision ?? 0;
    return {
      value: localCredit.viewAccount(found, own(), alone()),
      revision: Math.max(found.revision, granted, this.#turned),
    };
  }

  follow(tell: (changes: Changes) => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  /** The number of the next change of the box's own. */
  next(): number {
    this.#steps += 1;
    return this.revision;
  }

  /** Passes on what the journal just added, readable as of `revision`. */
  publishJournalChanges(revision: number, written: readonly KeyChange[]): void {
    this.#turned = revision; // what is held of an allowance is seen in its account, which did not change
    const changes = written.map(({ key, value }) => ({
      key,
      value: accountOf(key) === undefined ? value : this.get(key)?.value,
    }));
    // A row tells followers how a job ended; the ledger gets it when it is booked.
    const rows = changes
      .filter(({ key }) => key.startsWith("/k/row/"))
      .map(({ key }) => ({ key, value: undefined }));
    this.#tell({
      revision,
      changes: [...changes.filter(({ key }) => !key.startsWith("/k/receipt/")), ...rows],
    });
  }

  /** Accounts are seen another way from now on. */
  publishViewChange(): void {
    this.#turned = this.next();
    this.#tell({ revision: this.#turned, changes: [] });
  }

  /** The journal was read anew. */
  reset(uncovered: readonly KeyChange[]): void {
    const revision = this.next();
    this.#turned = revision;
    this.#tell({ revision, changes: uncovered.map(({ key }) => ({ key, value: this.get(key)?.value })) });
  }

  async close(): Promise<void> {
    this.#unfollow();
  }

  #copied({ revision, changes }: Changes): void {
    const { overlay, box, copy, booked, allowed, reborn } = this.#parts;
    this.#told = revision;
    this.#steps = 0;
    const isEpoch = changes.some(({ key }) => key === keys.epoch(box));
    const uncovered = isEpoch ? overlay.uncover(epochIn(copy, box).drained) : [];
    if (isEpoch) this.#turned = revision;
    const told = new Map<string, string | undefined>();
    const shows = new Set(uncovered.map(({ key }) => key)); // told only where it is another than what lay over it
    for (const { key, value } of changes) {
      const account = this.#accountOf(key);
      if (account !== undefined) told.set(keys.account(account), this.get(keys.account(account))?.value);
      if (
        accountOf(key) === undefined &&
        (key.startsWith(unbooked) || (!overlay.covers(key) && !shows.has(key)))
      )
        told.set(key, value);
    }
    for (const { key, was } of uncovered) {
      const now = this.get(key)?.value;
      if (!key.startsWith(unbooked) && now !== was) told.set(key, now);
    }
    this.#tell({ revision, changes: [...told].map(([key, value]) => ({ key, value })) });
    if (isEpoch) booked();
    for (const { key } of changes)
      if (key.startsWith(this.#allowancePrefix))
        allowed(key.slice(this.#allowancePrefix.length) as AccountId);
    if (changes.some(({ key }) => key === keys.meta)) reborn();
  }

  /** Account whose credit changes with this key. */
  #accountOf(key: string): AccountId | undefined {
    return key.startsWith(this.#allowancePrefix)
      ? (key.slice(this.#allowancePrefix.length) as AccountId)
      : accountOf(key);
  }

  #tell(changes: Changes): void {
    for (const tell of this.#followers) tell(changes);
  }
}

/** Keys are ASCII but for logins and names; stores order them by their UTF-8 bytes. */
const byBytes = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b));
