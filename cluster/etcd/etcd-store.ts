// Implements StateStore on etcd, for the boxes that are etcd members (voters). An empty etcd is at revision
// 1, but an empty StateStore is at 0, so etcd's revision numbers are always one higher than the ones reported
// here.

import { checkTransaction } from "../draft.ts";
import {
  type Change,
  type CommitResult,
  type KeyValue,
  type Revision,
  type RevisionChanges,
  RevisionCompacted,
  type StateStore,
  type StoreStatus,
  StoreUnavailable,
  type Transaction,
} from "../store.ts";
import { findAppliedRevision, isSurelyNotApplied } from "../transaction-fate.ts";
import { isSupportedEtcdVersion, supportedVersions } from "./etcd-binary.ts";
import { EtcdClient, type EtcdClientOptions } from "./etcd-client.ts";
import { NoSpace, RevisionGone, type WatchAnswer, type WireKeyValue, type WireRange } from "./etcd-wire.ts";

/**
 * Keys per response when reading a range. A longer range is read in several requests at the same revision.
 */
const rangePageSize = 1_000;

const toWire = (revision: Revision): number => revision + 1;
const fromWire = (revision: string): Revision => Math.max(0, Number(revision) - 1);

/** Enum values from etcd's rpc.proto. */
const wireEnums = { equal: 0, modRevision: 2, deleted: 1 } as const;

/** A key that no transaction writes. It is used for compares whose result must be known in advance. */
const neverWrittenKey = "\0quoin";

/**
 * Connects, and checks that etcd evaluates compares as expected. Throws {@link StoreUnavailable} if it does
 * not answer, is an unsupported version, or fails that check.
 */
export async function openEtcdStore(options: EtcdClientOptions): Promise<StateStore> {
  const client = new EtcdClient(options);
  try {
    await checkVersion(client);
    await checkCompares(client);
  } catch (error) {
    client.close();
    throw error;
  }
  return new EtcdStore(client);
}

async function checkVersion(client: EtcdClient): Promise<void> {
  const { version } = await client.status();
  if (!isSupportedEtcdVersion(version))
    throw new StoreUnavailable(`this etcd is version ${version}; Quoin needs ${supportedVersions}`);
}

/**
 * Checks that etcd evaluates transaction conditions (compares) correctly. Sends one that must hold and one
 * that must fail, on a key that is never written. If our message encoder dropped a field of the condition,
 * both would give the same result.
 */
async function checkCompares(client: EtcdClient): Promise<void> {
  const holds = async (mod_revision: number): Promise<boolean> => {
    const compare = [
      {
        key: Buffer.from(neverWrittenKey),
        target: wireEnums.modRevision,
        result: wireEnums.equal,
        mod_revision,
      },
    ];
    return (await client.transact({ compare, success: [], failure: [] })).succeeded;
  };
  if (!(await holds(0)) || (await holds(1)))
    throw new StoreUnavailable("this etcd does not compare revisions as Quoin asks it to");
}

class EtcdStore implements StateStore {
  readonly #client: EtcdClient;
  readonly #closed = new AbortController();

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  async commit(transaction: Transaction): Promise<CommitResult> {
    checkTransaction(transaction);
    try {
      return await this.#commit(transaction);
    } catch (error) {
      if (error instanceof NoSpace) return this.#resolveAmbiguousCommit(transaction, error);
      throw error;
    }
  }

  /**
   * Reads the keys to find out whether the transaction was applied, because etcd may report "no space" after
   * applying it.
   */
  async #resolveAmbiguousCommit(transaction: Transaction, ambiguity: NoSpace): Promise<CommitResult> {
    const otherwise = transaction.writes.map(({ key }) => key);
    const { compares } = transaction;
    // Read the keys with a transaction that has no writes, which etcd answers even when it is full. The
    // compare always fails, which makes etcd return the `otherwise` keys.
    const never = { key: neverWrittenKey, revision: 1 };
    const probe = await this.#commit({ compares: [never], writes: [], otherwise }).catch(() => undefined);
    if (!probe || probe.committed) throw ambiguity;
    if (isSurelyNotApplied({ compares, writes: transaction.writes }, probe.found))
      throw new StoreUnavailable("the ledger's store is full, and nothing was written", { cause: ambiguity });
    const revision = compares.length > 0 ? findAppliedRevision(transaction, probe.found) : undefined;
    if (revision === undefined) throw ambiguity;
    return { committed: true, revision };
  }

  async #commit({ compares, writes, otherwise = [] }: Transaction): Promise<CommitResult> {
    const { header, succeeded, responses } = await this.#client.transact({
      compare: compares.map(({ key, revision }) => ({
        key: Buffer.from(key),
        target: wireEnums.modRevision,
        result: wireEnums.equal,
        mod_revision: revision === 0 ? 0 : toWire(revision),
      })),
      success: writes.map(({ key, value }) =>
        value === undefined
          ? { request_delete_range: { key: Buffer.from(key) } }
          : { request_put: { key: Buffer.from(key), value: Buffer.from(value) } },
      ),
      failure: otherwise.map((key) => ({ request_range: { key: Buffer.from(key) } })),
    });
    const revision = fromWire(header.revision);
    if (succeeded) return { committed: true, revision };
    return {
      committed: false,
      revision,
      found: responses.map(({ response_range }) => response_range?.kvs.map(toKeyValue)[0]),
    };
  }

  async get(key: string): Promise<KeyValue | undefined> {
    const { kvs } = await this.#client.range({ key: Buffer.from(key) });
    return kvs.map(toKeyValue)[0];
  }

  async range(
    prefix: string,
    { at, limit = Number.POSITIVE_INFINITY, after }: { at?: Revision; limit?: number; after?: string } = {},
  ): Promise<{ revision: Revision; items: readonly KeyValue[] }> {
    const prefixRange = rangeOfPrefix(prefix);
    const items: KeyValue[] = [];
    let revision = at;
    let key = after === undefined ? prefixRange.key : maxKey(prefixRange.key, keyAfter(Buffer.from(after)));
    for (;;) {
      const pageLimit = Math.min(limit - items.length, rangePageSize);
      // Past the end of the prefix there are no keys left, but a count-only request still returns the
      // revision.
      const request = isBeforeRangeEnd(key, prefixRange)
        ? { ...prefixRange, key, limit: pageLimit }
        : { key: prefixRange.key, count_only: true };
      const { header, kvs } = await this.#readAtRevision(
        () =>
          this.#client.range({
            ...request,
            ...(revision === undefined ? {} : { revision: toWire(revision) }),
          }),
        at,
      );
      revision ??= fromWire(header.revision);
      for (const kv of kvs) items.push(toKeyValue(kv));
      if (kvs.length < pageLimit || items.length >= limit) return { revision, items };
      key = keyAfter(kvs.at(-1)?.key ?? key);
    }
  }

  /**
   * Watches the keys under a prefix. When the connection is lost, it throws {@link StoreUnavailable} instead
   * of reconnecting. The caller can then check that the store was not replaced before it watches again.
   */
  watch(prefix: string, from: Revision, signal: AbortSignal): AsyncIterable<RevisionChanges> {
    const stop = AbortSignal.any([signal, this.#closed.signal]);
    // Start one revision early: etcd before 3.5.18 omits deletions at the compacted revision if a watch
    // starts exactly there.
    return groupByRevision(
      this.#client.watch(rangeOfPrefix(prefix), Math.max(1, toWire(from) - 1), stop),
      from,
    );
  }

  async compact(revision: Revision): Promise<void> {
    await this.#client.compact(toWire(revision)).catch((error: unknown) => {
      if (!(error instanceof RevisionGone)) throw error; // already compacted
    });
  }

  async status(): Promise<StoreStatus> {
    const { dbSize } = await this.#client.status();
    const { header, count } = await this.#client.range({ ...rangeOfPrefix(""), count_only: true });
    return {
      engine: "etcd",
      revision: fromWire(header.revision),
      compacted: await this.#oldestRevision(),
      keys: Number(count),
      bytes: Number(dbSize),
    };
  }

  async close(): Promise<void> {
    this.#closed.abort();
    this.#client.close();
  }

  /** Reads at a past revision; throws {@link RevisionCompacted} if it has been compacted. */
  async #readAtRevision<A>(read: () => Promise<A>, at: Revision | undefined): Promise<A> {
    try {
      return await read();
    } catch (error) {
      throw error instanceof RevisionGone
        ? new RevisionCompacted(await this.#oldestRevisionAbove(at ?? 0))
        : error;
    }
  }

  async #oldestRevision(): Promise<Revision> {
    try {
      await this.#client.range({ key: Buffer.from("\0"), count_only: true, revision: toWire(0) });
      return 0;
    } catch (error) {
      if (error instanceof RevisionGone) return this.#oldestRevisionAbove(0);
      throw error;
    }
  }

  /**
   * Finds the oldest revision that is left. etcd reveals it only to a watch that asks for a compacted
   * revision.
   */
  async #oldestRevisionAbove(compactedRevision: Revision): Promise<Revision> {
    const stop = new AbortController();
    try {
      for await (const { compact_revision } of this.#client.watch(
        { key: Buffer.from("\0") },
        toWire(compactedRevision),
        stop.signal,
      ))
        if (compact_revision !== "0") return fromWire(compact_revision);
      return compactedRevision;
    } finally {
      stop.abort();
    }
  }
}

/**
 * Regroups watch responses by revision. etcd splits large responses, even within a revision, so a revision is
 * complete only once a later one begins or the last fragment arrives.
 */
async function* groupByRevision(
  answers: AsyncIterable<WatchAnswer>,
  from: Revision,
): AsyncGenerator<RevisionChanges> {
  let revision = 0;
  let changes: Change[] = [];
  for await (const { events, fragment, canceled, compact_revision, cancel_reason } of answers) {
    if (compact_revision !== "0") throw new RevisionCompacted(fromWire(compact_revision));
    if (canceled) throw new StoreUnavailable(`etcd ended the watch: ${cancel_reason}`);
    for (const { type, kv } of events) {
      const eventRevision = fromWire(kv.mod_revision);
      if (eventRevision < from) continue;
      if (eventRevision !== revision && changes.length > 0) {
        yield { revision, changes };
        changes = [];
      }
      revision = eventRevision;
      changes.push({
        key: kv.key.toString(),
        value: type === wireEnums.deleted ? undefined : kv.value.toString(),
      });
    }
    if (fragment || changes.length === 0) continue;
    yield { revision, changes };
    changes = [];
  }
}

const toKeyValue = ({ key, value, mod_revision }: WireKeyValue): KeyValue => ({
  key: key.toString(),
  value: value.toString(),
  revision: fromWire(mod_revision),
});

const zero = Buffer.from([0]);

/** Returns the key range of a prefix. UTF-8 has no byte 0xff, so the last byte can always be incremented. */
function rangeOfPrefix(prefix: string): Required<WireRange> {
  if (prefix === "") return { key: zero, range_end: zero };
  const key = Buffer.from(prefix);
  const end = Buffer.from(key);
  end[end.length - 1] = (end.at(-1) ?? 0) + 1;
  return { key, range_end: end };
}

/** The first key after this one. */
const keyAfter = (key: Buffer): Buffer => Buffer.concat([key, zero]);
const maxKey = (a: Buffer, b: Buffer): Buffer => (Buffer.compare(a, b) < 0 ? b : a);
const isBeforeRangeEnd = (key: Buffer, { range_end }: Required<WireRange>): boolean =>
  range_end.equals(zero) || Buffer.compare(key, range_end) < 0;
