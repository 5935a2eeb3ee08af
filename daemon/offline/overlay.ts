// The state as it will be once this box's journal is booked: its copy of the keys, and over it the changes of entries that the copy does
// not show yet. Calculated by the very command that books them.
import { isRefusal } from "../domain/refusal.ts";
import type { DrainPosition, JournalEntry } from "../state/journal.ts";
import { epochIn, type OfflineContext, type KeyChange, type ReadText, type Text } from "./copy.ts";
import { isSum, Sum } from "./summed-records.ts";

interface OverlayValue {
  /** undefined: deleted. */
  readonly value: string | undefined;
  /** The entry that wrote it last. */
  readonly by: number;
  readonly revision: number;
}

interface OverlayEntry {
  readonly sequence: number;
  readonly keys: readonly string[];
}

/** An entry that is only being decided, with what it leaves. */
interface DraftEntry extends OverlayEntry {
  readonly writes: ReadonlyMap<string, string | undefined>;
  readonly before: ReadonlyMap<string, string | undefined>;
}

/** Revision of an unfinished decision: it is not readable yet. */
const undecided = -1;

export class Overlay {
  readonly #here: OfflineContext;
  readonly #laid = new Map<string, OverlayValue>();
  readonly #sums = new Map<string, { readonly sum: Sum; revision: number }>();
  /** The writes of each entry, oldest first. */
  #layers: OverlayEntry[] = [];
  #draft = new Map<string, string | undefined>();
  #drafted: DraftEntry[] = [];

  constructor(here: OfflineContext) {
    this.#here = here;
  }

  /** Reads the state that clients see: durable. */
  readonly read: ReadText = (key) => {
    if (isSum(key)) return this.#summed(key);
    const laid = this.#laid.get(key);
    if (!laid) return this.#here.copy.get(key);
    return laid.value === undefined ? undefined : { value: laid.value, revision: laid.revision };
  };

  /** Reads the state for the next decision, after all that were decided before it. */
  readonly readDraft: ReadText = (key) => {
    if (!this.#draft.has(key)) return this.read(key);
    const value = this.#draft.get(key);
    return value === undefined ? undefined : { value, revision: undecided };
  };

  #summed(key: string): Text | undefined {
    const { copy, box } = this.#here;
    const found = copy.get(key);
    const own = this.#sums.get(key);
    if (!own) return found;
    const record = own.sum.applyTo(found && JSON.parse(found.value), epochIn(copy, box).drained);
    return { value: JSON.stringify(record), revision: Math.max(found?.revision ?? 0, own.revision) };
  }

  covers(key: string): boolean {
    return this.#laid.has(key);
  }

  /** Keys under a prefix that are laid over the copy, in no order. */
  *keysUnder(prefix: string): Generator<string> {
    for (const keys of [this.#laid, this.#sums])
      for (const key of keys.keys()) if (key.startsWith(prefix)) yield key;
  }

  /** Books one more entry, for the decisions behind it. False: it does not follow on what the copy has of this journal. */
  applyEntry(entry: JournalEntry): boolean {
    const { box, decide } = this.#here;
    const by = { kind: "box", name: box } as const;
    const stamp = { at: entry.at, box, order: 0, preview: true } as const;
    const { outcome, writes } = decide({ name: "drain", by, box, entries: [entry] }, this.readDraft, stamp);
    if (isRefusal(outcome) || (outcome as DrainPosition).drained !== entry.sequence) return false;
    const keys = [...writes.keys()];
    const before = new Map(keys.filter(isSum).map((key) => [key, this.readDraft(key)?.value]));
    for (const [key, value] of writes) this.#draft.set(key, value);
    this.#drafted.push({ sequence: entry.sequence, keys, writes, before });
    return true;
  }

  /** Makes the draft durable: it is readable from now on as of `revision`, which is the answer. */
  commitDraft(revision: number): readonly KeyChange[] {
    const settled = [...this.#draft].map(([key, value]) => ({ key, value }));
    for (const { sequence, keys, writes, before } of this.#drafted) {
      for (const [key, value] of writes) {
        if (isSum(key)) this.#add(key, { sequence, before: before.get(key), after: value, revision });
        else this.#laid.set(key, { value, by: sequence, revision });
      }
      this.#layers.push({ sequence, keys });
    }
    this.dropDraft();
    return settled;
  }

  #add(
    key: string,
    {
      sequence,
      before,
      after,
      revision,
    }: { sequence: number; before?: string | undefined; after?: string | undefined; revision: number },
  ): void {
    if (after === undefined) return; // what an epoch left is the account's again: the copy shows it when it is booked
    const made = JSON.parse(after);
    const own = this.#sums.get(key) ?? { sum: new Sum(made), revision };
    own.sum.add(sequence, before === undefined ? undefined : JSON.parse(before), made);
    own.revision = revision;
    this.#sums.set(key, own);
  }

  /** Drops a draft that never became durable. */
  dropDraft(): void {
    this.#draft = new Map();
    this.#drafted = [];
  }

  /** The copy shows by now what entries up to this one did. Answers the keys it is seen through at from now on, with what lay over them. */
  uncover(drained: number): readonly { readonly key: string; readonly was: string | undefined }[] {
    const uncovered: { key: string; was: string | undefined }[] = [];
    let done = 0;
    for (const { sequence, keys: written } of this.#layers) {
      if (sequence > drained) break;
      for (const key of written) {
        const laid = this.#laid.get(key);
        if (laid?.by !== sequence) continue;
        this.#laid.delete(key);
        uncovered.push({ key, was: laid.value });
      }
      done++;
    }
    this.#layers = this.#layers.slice(done);
    if (this.#layers.length === 0) this.#sums.clear();
    return uncovered;
  }

  /** Nothing is laid over the copy any more. Answers what was. */
  clear(): readonly KeyChange[] {
    const was = [...this.#laid].map(([key, { value }]) => ({ key, value }));
    this.#laid.clear();
    this.#sums.clear();
    this.#layers = [];
    this.dropDraft();
    return was;
  }
}
