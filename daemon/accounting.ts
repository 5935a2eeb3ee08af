// The only way to the replicated state: propose a command, ask a query, follow the changes. Small and generic on purpose.
import {
  AmbiguousOutcome,
  type DecidedOutcome,
  type FollowedProjection,
  type KeyValue,
  type RevisionChanges,
  type StateStore,
  StoreUnavailable,
} from "../cluster/index.ts";
import type { Account } from "./domain/account.ts";
import type { Engine } from "./domain/conversion.ts";
import { defined } from "./domain/defined.ts";
import type { BoxId, JobId, UserId } from "./domain/ids.ts";
import type { Job } from "./domain/job.ts";
import type { Row } from "./domain/ledger.ts";
import type { Domains } from "./domain/login.ts";
import type { PrintRoomOrder } from "./domain/order.ts";
import { isQuotaAccount } from "./domain/quota.ts";
import { isRefusal } from "./domain/refusal.ts";
import { Fault } from "./runtime/faults.ts";
import type { Command, CommandName, Outcome } from "./state/commands.ts";
import { type EndedJob, JobIndex } from "./state/job-index.ts";
import { keys, type OutboxRow, type Records } from "./state/keys.ts";
import { People } from "./state/people.ts";
import { answer, type Answer, type Query, type QueryName } from "./state/queries.ts";
import type { StateReader } from "./state/reader.ts";
import { recordsOf } from "./state/records.ts";

/** Change of the state, in the order of commits. A closed union. */
export type Fact =
  /** Change of a job; `before`: its former owner, where that is another one. */
  | {
      readonly kind: "job";
      readonly revision: number;
      readonly job: Job;
      readonly ended: boolean;
      readonly before?: UserId;
    }
  | { readonly kind: "config"; readonly revision: number }
  /** A box came, went, or is another than it was. */
  | { readonly kind: "boxes"; readonly revision: number }
  /** A user got a message, or confirmed one; or an order of theirs changed. */
  | { readonly kind: "message"; readonly revision: number; readonly user: UserId }
  /** Rows for the ledger were left in the outbox. `users`: those whose account or jobs they tell of. */
  | { readonly kind: "rows"; readonly revision: number; readonly users: ReadonlySet<UserId> };

export interface Accounting {
  /**
   * Commits, then answers. A refusal too is answered only after the keys it read were compared. `shown`: the token of the browser it was asked for
   * with, which is never kept. Throws Fault store-unavailable or store-ambiguous.
   */
  execute<N extends CommandName>(command: Command<N>, shown?: string): Promise<Outcome<N>>;
  /** Answers a query at once, from this box's projection. */
  query<N extends QueryName>(query: Query<N>): Answer<N>;
  /** Every fact committed from now on. The answer stops the calls. `tell` must not throw and must not wait. */
  follow(tell: (fact: Fact) => void): () => void;
  /** Rows not yet in the ledger, oldest first, with the revision they were committed at. Reads the whole outbox. */
  rows(limit: number): readonly WaitingRow[];
  readonly revision: number;
}

/** Adds this browser's token to all requests. */
export const shownWith = (accounting: Accounting, shown: string): Accounting => ({
  execute: (command) => accounting.execute(command, shown),
  query: (query) => accounting.query(query),
  follow: (tell) => accounting.follow(tell),
  rows: (limit) => accounting.rows(limit),
  get revision() {
    return accounting.revision;
  },
});

/** A row on its way to the ledger. */
export interface WaitingRow {
  readonly row: Row;
  readonly revision: number;
  /** Its place among the rows of that revision. */
  readonly index: number;
}

/** Rows of the outbox looked at before others get their turn: some 10 ms. */
const lookedAtAtOnce = 2_000;
/** Records a trim looks at before others get their turn: each is parsed, and the ledger is asked for the old ones. Some 30 ms. */
const judgedAtOnce = 1_000;
/** Keys written by one trim; far below the engine's limit of operations. */
const trimAtOnce = 256;

/** Longest wait for a copy that lags behind an answer, and the interval of looks: the client reads the copy next. */
const copyLagsMs = 2_000;
const lookEveryMs = 50;

/** Records that are kept for a while only. */
type TrimmedPrefix =
  | ("/k/receipt/" | "/q/lock/" | "/q/session/" | "/q/delegation/" | "/q/account/" | "/q/allowance/")
  | ("/q/payment/" | "/q/paid/" | "/q/refund/" | "/q/user/" | "/q/order/")
  | ("/q/token/" | "/q/linked/" | "/q/usage/");

/** Records of which a part is kept for a while only. */
type AmendedPrefix = "/q/message/" | "/q/erased/";

export interface AccountingDeps {
  /** This one, where there are others. */
  readonly box?: BoxId;
  readonly replica: FollowedProjection;
  /** ms since 1970. */
  readonly now: () => number;
  /** Converters of this box. Absent: none. */
  readonly engines?: readonly Engine[];
  /** Domains whose users are known here by a name with its domain. Absent: any. */
  readonly domains?: Domains;
  /** Throws Unavailable when nothing was written, Ambiguous when the outcome is unknown. */
  readonly propose: (command: Command, shown?: string) => Promise<DecidedOutcome<Outcome>>;
  /** Waits for a copy that may lag. */
  readonly sleep?: (ms: number) => Promise<void>;
  /** Store for trimming; only where it is at hand. */
  readonly store?: Pick<StateStore, "commit">;
}

/** {@link Accounting} over this box's copy of the state, with the indexes of jobs and users that queries need. */
export class BoxAccounting implements Accounting {
  readonly #deps: AccountingDeps;
  readonly #index: JobIndex;
  readonly #followers = new Set<(fact: Fact) => void>();
  readonly #unfollow: () => void;
  readonly #reader: StateReader;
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
    const records = recordsOf(deps.replica);
    const people = new People(records);
    this.#people = people;
    this.#reader = {
      ...records,
      jobs: this.#index,
      engines: deps.engines ?? [],
      domains: deps.domains ?? "any",
      get at() {
        return deps.now();
      },
      get people() {
        return people.index;
      },
    };
    this.#unfollow = deps.replica.follow((changes) => this.#apply(changes));
  }

  async execute<N extends CommandName>(command: Command<N>, shown?: string): Promise<Outcome<N>> {
    try {
      const { outcome, revision } = await this.#deps.propose(command as Command, shown);
      // A refusal changed nothing that could be looked for.
      if (!isRefusal(outcome)) await this.#reached(revision);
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
    return answer(query, this.#reader);
  }

  follow(tell: (fact: Fact) => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  rows(limit: number): readonly WaitingRow[] {
    return [...this.#deps.replica.scan("/k/row/")].map(waitingRow).sort(inOrder).slice(0, limit);
  }

  /** Reads all users, so that lists of them answer at once; others work in between. */
  learnPeople(breathe: () => Promise<void>): Promise<void> {
    return this.#people.preload(breathe, { aborted: () => this.#closed });
  }

  /** Number of rows that are not yet in the ledger. */
  get rowsWaiting(): number {
    return this.#rowsWaiting;
  }

  /**
   * Rows on their way to the ledger, oldest first, in batches of `atOnce` rows or as many more as its last revision has. The outbox is read
   * once, whatever its length, and others work in between; later rows are left for the next time. `after`: of later revisions only.
   */
  async *outbox(
    atOnce: number,
    breathe: () => Promise<void>,
    after = 0,
  ): AsyncGenerator<readonly WaitingRow[]> {
    const { replica: projection } = this.#deps;
    const upTo = projection.revision;
    const places: Pick<KeyValue, "key" | "revision">[] = [];
    for (const { key, revision } of projection.scan("/k/row/")) {
      if (revision > upTo || revision <= after) continue;
      places.push({ key, revision });
      if (places.length % lookedAtAtOnce === 0) await breathe();
    }
    places.sort((a, b) => a.revision - b.revision);
    for (let start = 0, end = 0; start < places.length; start = end) {
      end = Math.min(start + atOnce, places.length);
      while (places[end] && places[end]?.revision === places[end - 1]?.revision) end++;
      yield places
        .slice(start, end)
        .flatMap(({ key }) => {
          const found = projection.get(key);
          return found ? waitingRow(found) : [];
        })
        .sort(inOrder);
    }
  }

  /** Removes rows from the outbox that are durable in the ledger. */
  async trimRows(rows: readonly Pick<WaitingRow, "row" | "revision">[]): Promise<void> {
    await this.#forget(rows.map(({ row, revision }) => ({ key: keys.row(row.id), revision })));
  }

  /**
   * Forgets the records under a prefix that are `stale`; `name` is what follows the prefix.
   * Others work in between, and a record that changes then is left for the next time.
   */
  async trim<P extends TrimmedPrefix>(
    prefix: P,
    stale: (record: Records[P], name: string, revision: number) => boolean,
    breathe: () => Promise<void>,
  ): Promise<number> {
    const old: Pick<KeyValue, "key" | "revision">[] = [];
    let judged = 0;
    for (const { key, value, revision } of this.#deps.replica.scan(prefix)) {
      if (stale(JSON.parse(value), key.slice(prefix.length), revision)) old.push({ key, revision });
      if (++judged % judgedAtOnce === 0) await breathe();
    }
    return this.#forget(old);
  }

  /** Changes records that are kept for a while only: `change` answers the record as it is to be, or undefined to delete it. */
  async amend<P extends AmendedPrefix>(
    prefix: P,
    change: (record: Records[P]) => Records[P] | undefined,
  ): Promise<number> {
    const { store, replica } = this.#deps;
    if (!store) return 0;
    let amended = 0;
    for (const { key, value, revision } of [...replica.scan(prefix)]) {
      const after = change(JSON.parse(value));
      const text = after === undefined ? undefined : JSON.stringify(after);
      if (text === value) continue;
      const answer = await store.commit({ compares: [{ key, revision }], writes: [{ key, value: text }] });
      if (answer.committed) amended += 1;
    }
    return amended;
  }

  /** Forgets titles of ended jobs that clients could still ask for. */
  forgetTitles(isOver: (ended: EndedJob) => boolean): void {
    this.#index.forgetTitles(isOver);
  }

  async #forget(records: readonly Pick<KeyValue, "key" | "revision">[]): Promise<number> {
    const { store } = this.#deps;
    if (!store)
      throw new Fault("store-unavailable", "only a box that keeps the store forgets", { retry: "never" });
    let forgotten = 0;
    for (let i = 0; i < records.length; i += trimAtOnce) {
      const compares = records.slice(i, i + trimAtOnce).map(({ key, revision }) => ({ key, revision }));
      const answer = await store.commit({
        compares,
        writes: compares.map(({ key }) => ({ key, value: undefined })),
      });
      if (answer.committed) forgotten += compares.length;
    }
    return forgotten;
  }

  /** Lists every account of money with its current balance. */
  *accounts(): Iterable<Account> {
    for (const { value } of this.#deps.replica.scan("/q/account/")) {
      const account = JSON.parse(value) as Account;
      if (!isQuotaAccount(account.id)) yield account;
    }
  }

  get revision(): number {
    return this.#deps.replica.revision;
  }

  close(): void {
    this.#closed = true;
    this.#unfollow();
    for (const { resolve } of this.#waiting.splice(0)) resolve();
  }

  /** Resolves once the index and the followers have seen `revision`, or the copy lags behind it for long. */
  async #reached(revision: number): Promise<void> {
    const { sleep, replica } = this.#deps;
    if (this.#applied >= revision || replica.revision >= revision || this.#closed) return;
    const told = new Promise<void>((resolve) => this.#waiting.push({ revision, resolve }));
    if (!sleep) return told;
    // A revision that changed nothing which is shown here is not told of: the copy is looked at as well.
    for (
      let waitedMs = 0;
      waitedMs < copyLagsMs && replica.revision < revision && !this.#closed;
      waitedMs += lookEveryMs
    )
      if (await Promise.race([told.then(() => true), sleep(lookEveryMs)])) return;
  }

  #apply({ revision, changes }: RevisionChanges): void {
    const rows = changes
      .filter((change) => change.key.startsWith("/k/row/") && change.value !== undefined)
      .map((change) => JSON.parse(change.value as string) as Row);
    for (const { key, value } of changes) {
      // Ids of rows are derived from their acts: one is never written over another.
      if (key.startsWith("/k/row/")) this.#rowsWaiting += value === undefined ? -1 : 1;
      else if (key.startsWith("/q/job/"))
        this.#jobChanged(revision, key.slice("/q/job/".length) as JobId, value, rows);
      else if (key.startsWith("/q/order/") && value !== undefined)
        this.#tell({ kind: "message", revision, user: (JSON.parse(value) as PrintRoomOrder).user });
      else if (key.startsWith("/q/message/"))
        this.#tell({ kind: "message", revision, user: key.slice("/q/message/".length) as UserId });
      else if (key.startsWith("/q/box/")) this.#tell({ kind: "boxes", revision });
      else if (key === "/q/config") this.#tell({ kind: "config", revision });
      else if (value !== undefined || key.startsWith("/q/user/")) this.#people.changed(key);
    }
    if (rows.length > 0) this.#tell({ kind: "rows", revision, users: usersOf(rows) });
    this.#applied = revision;
    // Answers come from several boxes, and not in the order of their revisions.
    for (const waiting of this.#waiting.filter((one) => one.revision <= revision)) {
      this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
      waiting.resolve();
    }
  }

  #jobChanged(revision: number, id: JobId, value: string | undefined, rows: readonly Row[]): void {
    if (value !== undefined) {
      const job = JSON.parse(value) as Job;
      const before = this.#index.put(job);
      this.#tell({ kind: "job", revision, job, ended: false, ...defined({ before }) });
      return;
    }
    const row = rows.find((row) => row.kind === "job" && row.job === id);
    const job = this.#index.end(id, row?.kind === "job" ? row : undefined);
    if (job) this.#tell({ kind: "job", revision, job, ended: true });
  }

  #tell(fact: Fact): void {
    for (const tell of this.#followers) tell(fact);
  }
}

const usersOf = (rows: readonly Row[]): ReadonlySet<UserId> =>
  new Set(rows.flatMap((row) => ("user" in row && row.user !== undefined ? [row.user] : [])));

function waitingRow({ value, revision }: Pick<KeyValue, "value" | "revision">): WaitingRow {
  const { index, ...row } = JSON.parse(value) as OutboxRow;
  return { row: row as Row, revision, index };
}

const inOrder = (a: WaitingRow, b: WaitingRow): number => a.revision - b.revision || a.index - b.index;
