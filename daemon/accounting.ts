// The only interface to the replicated state: execute a command, run a query, or subscribe to changes. It is
// deliberately small and generic.
import {
  AmbiguousOutcome,
  type DecidedOutcome,
  type FollowedProjection,
  type KeyValue,
  type RevisionChanges,
  type StateStore,
  StoreUnavailable,
} from "#cluster/index.ts";
import { assert } from "./domain/bug.ts";
import { defined } from "./domain/defined.ts";
import type { AccountId, BoxId, JobId, UserId } from "./domain/ids.ts";
import type { ConversionEngine } from "./domain/jobs/conversion-plan.ts";
import type { Job } from "./domain/jobs/job.ts";
import type { PrintRoomOrder } from "./domain/jobs/print-room-order.ts";
import { isQuotaAccount } from "./domain/limits/quota.ts";
import type { Account } from "./domain/money/account.ts";
import type { Row } from "./domain/money/ledger.ts";
import type { Domains } from "./domain/people/login.ts";
import { isRefusal, type RefusalCode } from "./domain/refusal.ts";
import { findCallerProof } from "./runtime/caller-proof.ts";
import { yieldToEventLoop } from "./runtime/event-loop.ts";
import { Fault } from "./runtime/faults.ts";
import { sendGuarded } from "./state/access/request-safeguards.ts";
import type { Command, CommandName, Outcome } from "./state/commands.ts";
import { type Fact, isLimitKey } from "./state/facts.ts";
import { prepareRights } from "./state/limits/rights.ts";
import { People } from "./state/people/people.ts";
import { type Answer, answerQuery, type Query, type QueryName } from "./state/queries.ts";
import { type EndedJob, JobIndex } from "./state/release/job-index.ts";
import { KeptRecords } from "./state/storage/kept-records.ts";
import { keys, type OutboxRow, type Records } from "./state/storage/keys.ts";
import { listTextWrites, parseStored } from "./state/storage/long-records.ts";
import type { StateReader } from "./state/storage/reader.ts";
import { type DecideLocally, startRehearsal } from "./state/storage/rehearsal.ts";

export interface Accounting {
  /**
   * Commits a command and returns its outcome. If the command is refused, the refusal is returned only after
   * checking that the stored data it was based on has not changed. Within a request, the command goes
   * with its caller's proof. Throws a store-unavailable or store-ambiguous Fault.
   */
  execute<N extends CommandName>(command: Command<N>): Promise<Outcome<N>>;
  /** Answers a query synchronously from this box's copy of the state. */
  query<N extends QueryName>(query: Query<N>): Answer<N>;
  /** Begins a rehearsal, whose commands are decided as real ones are, and stored nowhere. */
  rehearse(): Accounting;
  /**
   * Calls `listener` for every change committed from now on, and returns an unsubscribe function. The
   * listener must not throw or block.
   */
  follow(listener: (fact: Fact) => void): () => void;
  /**
   * Returns the ledger rows that wait in the outbox, the part of the store from which they are copied to the
   * ledger file. They come oldest first, each with the store revision that committed it. Reads the whole
   * outbox. In a rehearsal, they are the rows that its last command would write.
   */
  rows(limit: number): readonly WaitingRow[];
  readonly revision: number;
}

/**
 * A ledger row that is committed to the store and waits there (in the outbox) to be copied to the ledger
 * file.
 */
export interface WaitingRow {
  readonly row: Row;
  readonly revision: number;
  /** The position of this ledger row among those committed in the same store revision. */
  readonly index: number;
}

/** Number of waiting ledger rows to scan before yielding to the event loop (about 10 ms). */
const outboxScanBatchSize = 2_000;
/**
 * Number of store records that `trim` checks before yielding to the event loop. That takes about 30 ms,
 * because each is parsed and old ones are looked up in the ledger.
 */
const trimScanBatchSize = 1_000;
/** Records that `amend` looks at before it lets other work run. Searching one for names is slow. */
const amendBatchSize = 100;
/** Keys deleted per transaction, far below the store's limit on operations. */
const deleteBatchSize = 256;

/**
 * How long to wait for this box's copy of the state to show a commit, and how often to poll it. The wait is
 * needed because the client is likely to read its own change next.
 */
const maxReplicaLagMs = 2_000;
const pollIntervalMs = 50;
const configKeys: ReadonlySet<string> = new Set([keys.config, keys.meta, keys.establishment]);

/** Key prefixes of records that expire. */
type TrimmedPrefix =
  | ("/k/receipt/" | "/q/lock/" | "/q/session/" | "/q/delegation/" | "/q/account/" | "/q/allowance/")
  | ("/q/payment/" | "/q/paid/" | "/q/refund/" | "/q/user/" | "/q/order/" | "/q/noticed-address/")
  | ("/q/token/" | "/q/linked/" | "/q/usage/" | "/q/received-mail/" | "/q/received-mails")
  | ("/q/kept-act/" | "/k/kept-step/")
  | ("/q/mail-order/mail/" | "/q/mail-order/push/" | "/q/mail-orders" | "/q/voucher/" | "/q/voucher-batch/");

/** The records that `amend` can rewrite. "/q/" stands for all that every box has. */
type AmendedRecords = Records & { readonly "/q/": unknown };
/** How often `amend` tries a record that commands keep changing. */
const maxAmendAttempts = 5;

export interface AccountingDeps extends Pick<StateReader, "isBoxSilent"> {
  /** This box's id, if it is part of a cluster. */
  readonly box?: BoxId;
  /** `isCutOff` is absent where no box can be cut off. */
  readonly replica: FollowedProjection & { readonly isCutOff?: boolean } & Pick<StateReader, "unlimitedLeft">;
  /**
   * The state as the cluster has booked it; defaults to `replica`. Cleanup must decide from this state,
   * because `replica` shows what this box may spend, with different values and revisions.
   */
  readonly booked?: Pick<FollowedProjection, "scan" | "get">;
  /** The current time in ms since 1970. */
  readonly now: () => number;
  /** The time by which decisions count periods. Defaults to `now`. */
  readonly today?: () => number;
  /** The document converters installed on this box. Defaults to none. */
  readonly engines?: readonly ConversionEngine[];
  /** The domains accepted in domain-qualified user names. Defaults to any domain. */
  readonly domains?: Domains;
  /** Throws Unavailable when nothing was written, Ambiguous when the outcome is unknown. */
  readonly propose: (command: Command, browserToken?: string) => Promise<DecidedOutcome<Outcome>>;
  /** Decides the commands of rehearsals. */
  readonly decide?: DecideLocally;
  /** Called for each command that is refused. */
  readonly onRefusal?: (command: Command, code: RefusalCode) => void;
  /** Sleeps between polls while the local copy catches up. */
  readonly sleep?: (ms: number) => Promise<void>;
  /** The store, needed to delete expired records. Set only on boxes with direct access to it. */
  readonly store?: Pick<StateStore, "commit">;
}

/**
 * {@link Accounting} over this box's copy of the state, with the indexes of jobs and users that queries need.
 */
export class BoxAccounting implements Accounting {
  readonly #deps: AccountingDeps;
  readonly #index: JobIndex;
  readonly #listeners = new Set<(fact: Fact) => void>();
  readonly #unfollow: () => void;
  readonly #reader: StateReader;
  readonly #records: KeptRecords;
  readonly #people: People;
  #applied: number;
  #rowsWaiting = 0;
  #closed = false;
  readonly #waiting: { readonly revision: number; readonly resolve: () => void }[] = [];

  constructor(deps: AccountingDeps) {
    this.#deps = deps;
    this.#index = new JobIndex(deps.box);
    this.#applied = deps.replica.revision;
    for (const { value } of deps.replica.scan("/q/job/")) this.#index.put(JSON.parse(value));
    for (const _ of deps.replica.scan("/k/row/")) this.#rowsWaiting++;
    const records = new KeptRecords(deps.replica);
    this.#records = records;
    const people = new People(records);
    this.#people = people;
    this.#reader = {
      get: records.get,
      scan: records.scan,
      jobs: this.#index,
      engines: deps.engines ?? [],
      domains: deps.domains ?? "any",
      get at() {
        return deps.now();
      },
      get today() {
        return (deps.today ?? deps.now)();
      },
      get isAlone() {
        return deps.replica.isCutOff === true;
      },
      isBoxSilent: deps.isBoxSilent,
      unlimitedLeft: (account) => deps.replica.unlimitedLeft?.(account),
      get people() {
        return people.index;
      },
    };
    this.#unfollow = deps.replica.follow((changes) => this.#apply(changes));
  }

  async execute<N extends CommandName>(command: Command<N>): Promise<Outcome<N>> {
    try {
      const { outcome, revision } = await sendGuarded(command as Command, (guarded) =>
        this.#deps.propose(guarded, findCallerProof(command.by)),
      );
      // A refusal writes nothing, so there is no revision to wait for.
      if (isRefusal(outcome)) this.#deps.onRefusal?.(command as Command, outcome.refused);
      else await this.#waitForRevision(revision);
      return outcome as Outcome<N>;
    } catch (error) {
      if (error instanceof StoreUnavailable)
        throw new Fault("store-unavailable", error.message, { retry: "later", cause: error });
      if (error instanceof AmbiguousOutcome)
        throw new Fault("store-ambiguous", error.message, { retry: "later", cause: error });
      throw error;
    }
  }

  query<N extends QueryName>(query: Query<N>): Answer<N> {
    return answerQuery(query, this.#reader);
  }

  rehearse(): Accounting {
    const { replica, booked = replica, decide } = this.#deps;
    assert(decide !== undefined, "a box that rehearses can decide");
    const rehearsal = startRehearsal(this.#reader, (key) => booked.get(key), decide);
    // Commands that are sent together get one turn of the event loop each.
    let turn = Promise.resolve();
    return {
      execute: async <N extends CommandName>(command: Command<N>) => {
        turn = turn.then(yieldToEventLoop);
        await turn;
        return rehearsal.execute(command as Command, findCallerProof(command.by)) as Outcome<N>;
      },
      query: (query) => answerQuery(query, rehearsal.reader),
      rehearse: () => this.rehearse(),
      follow: () => () => undefined,
      rows: () => rehearsal.listLastRows().map((value) => toWaitingRow({ value, revision: this.revision })),
      revision: this.revision,
    };
  }

  follow(listener: (fact: Fact) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  rows(limit: number): readonly WaitingRow[] {
    return readComparedAccounting(this.#deps.replica).rows(limit);
  }

  /**
   * Loads the kept records and indexes all users so that lists are fast, yielding to the event loop as it
   * goes.
   */
  async learnPeople(): Promise<void> {
    for (const loading of [this.#records.preload(), prepareRights(this.#reader)])
      while (!this.#closed && !loading.next().done) await yieldToEventLoop();
    return this.#people.preload(yieldToEventLoop, { aborted: () => this.#closed });
  }

  /** Number of committed ledger rows that still wait in the store to be copied to the ledger file. */
  get rowsWaiting(): number {
    return this.#rowsWaiting;
  }

  /**
   * Yields, in batches and oldest first, the ledger rows committed after revision `after` that wait in the
   * store to be copied to the ledger (the outbox). A batch has `batchSize` rows, or more if that keeps the
   * rows of one revision together. The outbox is scanned once, with pauses for the event loop. Rows added
   * meanwhile are left for the next call.
   */
  async *outbox(batchSize: number, after = 0): AsyncGenerator<readonly WaitingRow[]> {
    const { replica: projection } = this.#deps;
    const upTo = projection.revision;
    const entries: Pick<KeyValue, "key" | "revision">[] = [];
    for (const { key, revision } of projection.scan("/k/row/")) {
      if (revision > upTo || revision <= after) continue;
      entries.push({ key, revision });
      if (entries.length % outboxScanBatchSize === 0) await yieldToEventLoop();
    }
    entries.sort((a, b) => a.revision - b.revision);
    for (let start = 0, end = 0; start < entries.length; start = end) {
      end = Math.min(start + batchSize, entries.length);
      while (entries[end] && entries[end]?.revision === entries[end - 1]?.revision) end++;
      yield entries
        .slice(start, end)
        .flatMap(({ key }) => {
          const found = projection.get(key);
          return found ? toWaitingRow(found) : [];
        })
        .sort(byCommitOrder);
    }
  }

  /**
   * Deletes the store's temporary copies of ledger rows, once those rows are safely on disk in the ledger
   * file.
   */
  async trimRows(rows: readonly Pick<WaitingRow, "row" | "revision">[]): Promise<void> {
    await this.#deleteRecords(rows.map(({ row, revision }) => ({ key: keys.row(row.id), revision })));
  }

  /** Yields the records under `prefix`, and lets other work run in between. */
  async *walk<P extends TrimmedPrefix>(prefix: P): AsyncGenerator<Records[P]> {
    let read = 0;
    for (const { value } of this.#deps.replica.scan(prefix)) {
      yield JSON.parse(value);
      if (++read % trimScanBatchSize === 0) await yieldToEventLoop();
    }
  }

  /**
   * Deletes the records under `prefix` for which `stale` returns true; `name` is the key without the prefix.
   * The scan yields to the event loop, and a record that changes meanwhile is left for the next call.
   */
  async trim<P extends TrimmedPrefix>(
    prefix: P,
    stale: (record: Records[P], name: string, revision: number) => boolean,
  ): Promise<number> {
    const old: Pick<KeyValue, "key" | "revision">[] = [];
    const { replica, booked = replica } = this.#deps;
    let checked = 0;
    for (const { key, value, revision } of booked.scan(prefix)) {
      if (stale(JSON.parse(value), key.slice(prefix.length), revision)) old.push({ key, revision });
      if (++checked % trimScanBatchSize === 0) await yieldToEventLoop();
    }
    return this.#deleteRecords(old);
  }

  /** Rewrites the records under `prefix`. `change` returns the new record, or undefined to delete it. */
  async amend<P extends keyof AmendedRecords>(
    prefix: P,
    change: (record: AmendedRecords[P], name: string) => AmendedRecords[P] | undefined,
  ): Promise<number> {
    const { replica, booked = replica } = this.#deps;
    let amended = 0;
    let checked = 0;
    for (const { key } of booked.scan(prefix)) {
      if (++checked % amendBatchSize === 0) await yieldToEventLoop();
      // A prefix without a final slash is the key of a single record.
      if (!prefix.endsWith("/") && key !== prefix) continue;
      const name = key.slice(prefix.length);
      if (await this.#amendRecord(key, (record) => change(record as AmendedRecords[P], name))) amended += 1;
    }
    return amended;
  }

  /** Stores a small record without a command, as `amend` does, unless the key has one. */
  async addIfAbsent(key: string, record: object): Promise<void> {
    const writes = [{ key, value: JSON.stringify(record) }];
    await this.#deps.store?.commit({ compares: [{ key, revision: 0 }], writes });
  }

  async #amendRecord(key: string, change: (record: unknown) => unknown): Promise<boolean> {
    const { store, sleep, replica, booked = replica } = this.#deps;
    for (let tries = 0; tries < maxAmendAttempts; tries++) {
      const found = booked.get(key);
      if (!store || !found) return false;
      const before = parseStored(key, found.value, (part) => booked.get(part));
      const was = JSON.stringify(before);
      const after = change(before);
      const text = after === undefined ? undefined : JSON.stringify(after);
      if (text === was) return false;
      const writes = listTextWrites(key, text, found.value);
      const answer = await store.commit({
        compares: [{ key, revision: found.revision }],
        writes: writes.map(([key, value]) => ({ key, value })),
      });
      if (answer.committed) return true;
      await sleep?.(pollIntervalMs);
    }
    return false;
  }

  /** Rewrites the ended jobs that are still cached for clients. */
  amendEndedJobs(change: (ended: EndedJob) => EndedJob | undefined): void {
    this.#index.amendEnded(change);
  }

  async #deleteRecords(records: readonly Pick<KeyValue, "key" | "revision">[]): Promise<number> {
    const { store } = this.#deps;
    if (!store)
      throw new Fault("store-unavailable", "only a box that keeps the store forgets", { retry: "never" });
    let deleted = 0;
    for (let i = 0; i < records.length; i += deleteBatchSize) {
      const compares = records.slice(i, i + deleteBatchSize).map(({ key, revision }) => ({ key, revision }));
      const answer = await store.commit({
        compares,
        writes: compares.map(({ key }) => ({ key, value: undefined })),
      });
      if (answer.committed) deleted += compares.length;
    }
    return deleted;
  }

  /**
   * Lists the accounts that hold money, those of `ids` or all, as the cluster has booked them: like the
   * ledger, they lack what waits in this box's journal. Accounts that track quotas are skipped.
   */
  accounts(ids?: Iterable<AccountId>): Iterable<Account> {
    const { replica, booked = replica } = this.#deps;
    return readComparedAccounting(booked).accounts(ids);
  }

  get revision(): number {
    return this.#deps.replica.revision;
  }

  close(): void {
    this.#closed = true;
    this.#unfollow();
    for (const { resolve } of this.#waiting.splice(0)) resolve();
  }

  /** Resolves once the index and the subscribers have seen `revision`, or after a timeout. */
  async #waitForRevision(revision: number): Promise<void> {
    const { sleep, replica } = this.#deps;
    if (this.#applied >= revision || replica.revision >= revision || this.#closed) return;
    const applied = new Promise<void>((resolve) => this.#waiting.push({ revision, resolve }));
    if (!sleep) return applied;
    // Short sleeps, so that no long timer outlives a command that has been answered.
    for (
      let waitedMs = 0;
      waitedMs < maxReplicaLagMs && replica.revision < revision && !this.#closed;
      waitedMs += pollIntervalMs
    )
      if (await Promise.race([applied.then(() => true), sleep(pollIntervalMs)])) return;
  }

  #apply({ revision, changes }: RevisionChanges): void {
    this.#records.apply(revision, changes);
    const rows = changes
      .filter((change) => change.key.startsWith("/k/row/") && change.value !== undefined)
      .map((change) => JSON.parse(change.value as string) as Row);
    for (const { key, value } of changes) {
      // Count the ledger rows that wait in the store under `/k/row/`. Such a key is never overwritten,
      // because the row's id is derived from its command. So every write adds one row, and every deletion
      // removes one.
      if (key.startsWith("/k/row/")) this.#rowsWaiting += value === undefined ? -1 : 1;
      else if (key.startsWith("/q/job/"))
        this.#applyJobChange(revision, key.slice("/q/job/".length) as JobId, value, rows);
      else if (key.startsWith("/q/order/") && value !== undefined)
        this.#notify({ kind: "message", revision, user: (JSON.parse(value) as PrintRoomOrder).user });
      else if (key.startsWith("/q/message/"))
        this.#notify({ kind: "message", revision, user: key.slice("/q/message/".length) as UserId });
      else if (key.startsWith("/q/box/")) this.#notify({ kind: "boxes", revision });
      else if (configKeys.has(key) || key.startsWith("/q/erased/"))
        this.#notify({ kind: "config", revision });
      else if (value !== undefined || key.startsWith("/q/user/")) this.#people.changed(key);
    }
    if (rows.length > 0)
      this.#notify({ kind: "rows", revision, users: usersOf(rows), purses: pursesOf(rows) });
    else if (changes.some(({ key }) => isLimitKey(key))) this.#notify({ kind: "limits", revision });
    this.#applied = revision;
    // Commands may be decided by different boxes and answered out of order, so the waiting callers are not
    // sorted by revision.
    for (const waiting of this.#waiting.filter((waiter) => waiter.revision <= revision)) {
      this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
      waiting.resolve();
    }
  }

  #applyJobChange(revision: number, id: JobId, value: string | undefined, rows: readonly Row[]): void {
    if (value !== undefined) {
      const job = JSON.parse(value) as Job;
      const before = this.#index.put(job);
      this.#notify({ kind: "job", revision, job, ended: false, ...defined({ before }) });
      return;
    }
    const row = rows.find((row) => row.kind === "job" && row.job === id);
    const job = this.#index.end(id, row?.kind === "job" ? row : undefined);
    if (job) this.#notify({ kind: "job", revision, job, ended: true });
  }

  #notify(fact: Fact): void {
    for (const listener of this.#listeners) listener(fact);
  }
}

const usersOf = (rows: readonly Row[]): ReadonlySet<UserId> =>
  new Set(rows.flatMap((row) => ("user" in row && row.user !== undefined ? [row.user] : [])));

const pursesOf = (rows: readonly Row[]): ReadonlySet<string> =>
  new Set(rows.flatMap((row) => ("purse" in row && row.purse !== undefined ? [row.purse] : [])));

function toWaitingRow({ value, revision }: Pick<KeyValue, "value" | "revision">): WaitingRow {
  const { index, ...row } = JSON.parse(value) as OutboxRow;
  return { row: row as Row, revision, index };
}

const byCommitOrder = (a: WaitingRow, b: WaitingRow): number => a.revision - b.revision || a.index - b.index;

/** Reads the accounts and the outbox, with which a ledger is compared, straight from a copy of the state. */
export const readComparedAccounting = (
  state: Pick<FollowedProjection, "get" | "scan">,
): Pick<BoxAccounting, "accounts" | "rows"> => ({
  *accounts(ids) {
    const records = ids
      ? [...ids].flatMap((id) => state.get(keys.account(id)) ?? [])
      : state.scan("/q/account/");
    for (const { value } of records) {
      const account = JSON.parse(value) as Account;
      if (!isQuotaAccount(account.id)) yield account;
    }
  },
  rows: (limit) => [...state.scan("/k/row/")].map(toWaitingRow).sort(byCommitOrder).slice(0, limit),
});
