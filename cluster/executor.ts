// Runs commands in order and commits them in batches. The `decide` callback computes each command's writes,
// so this file knows no particular command. A batch is one transaction, which succeeds only if none of the
// store keys that its commands read has changed. It is therefore safe for two executors to run at once; that
// only lowers throughput.
import { Batch } from "./batch.ts";
import {
  AmbiguousOutcome,
  type CommitResult,
  type KeyValue,
  type Projection,
  type Revision,
  type StateStore,
  StoreUnavailable,
  type Transaction,
} from "./store.ts";
import { findAppliedRevision } from "./transaction-fate.ts";

/**
 * Reads a store key for the command being decided. The returned revision is −1 if an earlier command in the
 * same batch wrote the key.
 */
export type ReadKey = (key: string) => { readonly value: string; readonly revision: Revision } | undefined;

export interface Decision<Outcome> {
  readonly outcome: Outcome;
  /**
   * Every key whose value or absence the decision depends on, with the revision that `read` returned (0 if
   * absent).
   */
  readonly reads: ReadonlyMap<string, Revision>;
  /**
   * The keys in `reads` that guard other keys, which the decision read without listing them. A command that
   * writes a guarded key must write its guard too.
   */
  readonly guards?: readonly string[];
  /** The keys to write; a value of undefined deletes the key. */
  readonly writes: ReadonlyMap<string, string | undefined>;
}

export interface ExecutorOptions<Command, Outcome, Stamp> {
  readonly store: Pick<StateStore, "commit">;
  readonly projection: Projection;
  /**
   * Computes a command's outcome and writes. Must be pure and synchronous. If it throws, only that command
   * fails.
   */
  readonly decide: (command: Command, read: ReadKey, stamp: Stamp) => Decision<Outcome>;
  /**
   * Creates the metadata that `decide` gets with a command, such as the time. `order` is the command's place
   * in its batch. `isMixed` says that it may read newer values of some keys beside older ones of others. Such
   * records can contradict each other, and its commit would then fail. `pendingKeys` lists the keys that it reads in
   * a newer state than the projection has, which a search of the projection would miss.
   */
  readonly stamp: (order: number, isMixed: boolean, pendingKeys: () => readonly string[]) => Stamp;
  /** Called with each committed batch before its commands resolve. Must not throw or block. */
  readonly committed?: (revision: Revision, writes: ReadonlyMap<string, string | undefined>) => void;
  /**
   * Waits before a commit is retried, while the store has no leader or the local copy lacks a guard's change.
   */
  readonly pause?: () => Promise<void>;
}

export interface Executor<Command, Outcome> {
  /**
   * Resolves after the commit. Rejects with {@link StoreUnavailable} when nothing was written,
   * {@link AmbiguousOutcome} when the outcome is unknown, and with whatever `decide` threw.
   */
  propose(command: Command): Promise<Outcome>;
  /**
   * Like `propose`, but also returns the store revision at which the outcome was valid. That is the revision
   * of the commit or, if nothing was written, the revision at which the keys read were checked.
   */
  decided(command: Command): Promise<DecidedOutcome<Outcome>>;
}

export interface DecidedOutcome<Outcome> {
  readonly outcome: Outcome;
  readonly revision: Revision;
}

/**
 * Maximum number of queued commands. That many take seconds to commit on the slowest disk. When the queue is
 * full, further commands fail at once with an overload error.
 */
export const maxQueuedCommands = 10_000;
/** After this many conflicts in a row with other writers, the store is too contended and the batch fails. */
const maxConflicts = 8;
/** Maximum number of times that a commit is sent, with the same compares, while its outcome is unknown. */
const maxCommitAttempts = 3;
/**
 * Maximum number of calls to `pause` while a commit with an unknown outcome waits for the store to have a
 * leader. Long enough for two elections.
 */
const maxPauses = 60;

interface Proposal<Command, Outcome> {
  readonly command: Command;
  readonly resolve: (decided: DecidedOutcome<Outcome>) => void;
  readonly reject: (error: unknown) => void;
}

type QueuedProposal<Command, Outcome> = {
  readonly proposal: Proposal<Command, Outcome>;
  readonly outcome: Outcome;
};

/** Creates an executor, which decides commands in order and commits them in batches. */
export const createExecutor = <Command, Outcome, Stamp>(
  options: ExecutorOptions<Command, Outcome, Stamp>,
): Executor<Command, Outcome> => new BatchExecutor(options);

class BatchExecutor<Command, Outcome, Stamp> implements Executor<Command, Outcome> {
  readonly #options: ExecutorOptions<Command, Outcome, Stamp>;
  #waiting: Proposal<Command, Outcome>[] = [];
  #running = false;
  #conflicts = 0;
  /**
   * Values of store keys that this box's local copy of the store may not have caught up with. They come from
   * our own commits, and from the current values that the store returns when it rejects a transaction.
   */
  readonly #newerValues = new Map<
    string,
    { readonly value: string | undefined; readonly revision: Revision }
  >();
  #newerUpTo: Revision = 0;
  readonly #guards = new Set<string>();

  constructor(options: ExecutorOptions<Command, Outcome, Stamp>) {
    this.#options = options;
  }

  async propose(command: Command): Promise<Outcome> {
    return (await this.decided(command)).outcome;
  }

  decided(command: Command): Promise<DecidedOutcome<Outcome>> {
    return new Promise((resolve, reject) => {
      if (this.#waiting.length >= maxQueuedCommands)
        return reject(new StoreUnavailable(`${maxQueuedCommands} commands are already waiting`));
      this.#waiting.push({ command, resolve, reject });
      if (this.#running) return;
      this.#running = true;
      queueMicrotask(() => void this.#run());
    });
  }

  /** Commits one batch at a time; the next batch accumulates meanwhile. */
  async #run(): Promise<void> {
    while (this.#waiting.length > 0) {
      const batch = new Batch(this.#read);
      const decided = this.#fill(batch);
      if (decided.length === 0) continue;
      try {
        const result = await commitWithRetry(this.#options, batch.transaction());
        this.#finish(batch, decided, result);
        if (!result.committed && this.#lacksGuardedKeys(batch, result.found)) await this.#options.pause?.();
      } catch (error) {
        for (const { proposal } of decided) proposal.reject(error);
      }
    }
    this.#running = false;
  }

  /**
   * Decides queued commands until the batch is full. A command whose `decide` throws is rejected and left
   * out.
   */
  #fill(batch: Batch): QueuedProposal<Command, Outcome>[] {
    const { projection, decide, stamp } = this.#options;
    if (projection.revision >= this.#newerUpTo) this.#newerValues.clear();
    const decided: QueuedProposal<Command, Outcome>[] = [];
    const pendingKeys = (): string[] => [...this.#newerValues.keys(), ...batch.writes.keys()];
    let taken = 0;
    for (const proposal of this.#waiting) {
      try {
        const decision = decide(
          proposal.command,
          batch.read,
          stamp(decided.length, this.#newerValues.size > 0, pendingKeys),
        );
        if (!batch.add(decision.reads, decision.writes)) {
          if (decided.length > 0) break; // the batch is full, so this command is run again in the next one
          throw new RangeError("one command reads or writes more than a transaction takes");
        }
        for (const key of decision.guards ?? []) this.#guards.add(key);
        decided.push({ proposal, outcome: decision.outcome });
      } catch (error) {
        proposal.reject(error);
      }
      taken++;
    }
    this.#waiting = this.#waiting.slice(taken);
    return decided;
  }

  #finish(batch: Batch, decided: readonly QueuedProposal<Command, Outcome>[], result: CommitResult): void {
    if (result.committed) {
      this.#conflicts = 0;
      if (batch.writes.size > 0) this.#announceCommit(result.revision, batch.writes);
      for (const { proposal, outcome } of decided) proposal.resolve({ outcome, revision: result.revision });
      return;
    }
    if (++this.#conflicts >= maxConflicts) {
      this.#conflicts = 0;
      throw new StoreUnavailable(
        `what these commands read changed ${maxConflicts} times before they could be committed`,
      );
    }
    // Do not remember a guard's newer value. A decision based on it would commit although the local copy
    // still has old values for the guarded keys.
    for (const [i, key] of batch.comparedKeys().entries())
      if (!this.#guards.has(key))
        this.#rememberNewer(key, result.found[i]?.value, result.found[i]?.revision ?? result.revision);
    this.#waiting = [...decided.map(({ proposal }) => proposal), ...this.#waiting];
  }

  /** Whether the store has a newer guard than the local copy, which then needs time to catch up. */
  #lacksGuardedKeys(batch: Batch, found: readonly (KeyValue | undefined)[]): boolean {
    const isNewer = (key: string, i: number): boolean =>
      this.#guards.has(key) && (found[i]?.revision ?? 0) > (this.#read(key)?.revision ?? 0);
    return batch.comparedKeys().some(isNewer);
  }

  #announceCommit(revision: Revision, writes: ReadonlyMap<string, string | undefined>): void {
    const { projection, committed } = this.#options;
    if (projection.revision < revision)
      for (const [key, value] of writes) this.#rememberNewer(key, value, revision);
    try {
      committed?.(revision, writes);
    } catch (error) {
      // The batch is committed, so its commands must still resolve. Rethrow the listener's error outside this
      // call, where it crashes the process.
      queueMicrotask(() => {
        throw error;
      });
    }
  }

  readonly #read: ReadKey = (key) => {
    const stored = this.#options.projection.get(key);
    if (this.#newerValues.size === 0) return stored;
    const newer = this.#newerValues.get(key);
    if (newer === undefined || (stored?.revision ?? 0) >= newer.revision) return stored;
    // The local copy may have gone past that revision and deleted the key since.
    if (this.#options.projection.revision >= newer.revision) return stored;
    return newer.value === undefined ? undefined : { value: newer.value, revision: newer.revision };
  };

  #rememberNewer(key: string, value: string | undefined, revision: Revision): void {
    this.#newerValues.set(key, { value, revision });
    this.#newerUpTo = Math.max(this.#newerUpTo, revision);
  }
}

type CommitOptions = Pick<ExecutorOptions<never, never, never>, "store" | "pause">;

/**
 * Commits a transaction, and sends it again unchanged if the outcome is unknown. This is safe when the
 * transaction writes a key whose revision it also checks. If the first attempt was applied, that revision has
 * changed, so the retry fails instead of writing twice. For any other transaction, the AmbiguousOutcome is
 * rethrown.
 */
async function commitWithRetry(
  { store, pause }: CommitOptions,
  transaction: Transaction,
): Promise<CommitResult> {
  const compared = new Set(transaction.compares.map(({ key }) => key));
  const isRetrySafe = transaction.writes.some(({ key }) => compared.has(key));
  let ambiguity: AmbiguousOutcome | undefined;
  for (let attempts = 1, paused = 0; ;) {
    try {
      // On a retry, ask for the written keys: they show whether the earlier attempt was applied.
      const result = await store.commit(
        ambiguity ? { ...transaction, otherwise: transaction.writes.map(({ key }) => key) } : transaction,
      );
      if (result.committed || ambiguity === undefined) return result;
      const revision = findAppliedRevision(transaction, result.found);
      if (revision !== undefined) return { committed: true, revision };
      throw ambiguity;
    } catch (error) {
      if (ambiguity === undefined && !(error instanceof AmbiguousOutcome)) throw error;
      ambiguity ??= error as AmbiguousOutcome;
      if (!isRetrySafe) throw ambiguity;
      if (!(error instanceof StoreUnavailable)) {
        if (++attempts > maxCommitAttempts) throw ambiguity;
        continue;
      }
      // There is no leader. This attempt wrote nothing, but the outcome of the first is still unknown.
      if (!pause || ++paused > maxPauses) throw ambiguity;
      await pause();
    }
  }
}
