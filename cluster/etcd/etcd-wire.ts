// Types of the messages in `cluster/etcd/etcd.proto`, and the mapping of etcd's errors to StateStore errors. Enum
// values are given as numbers instead of names, because an unknown name would silently be encoded as 0.
import { type ServiceError, status } from "@grpc/grpc-js";
import { AmbiguousOutcome, StoreUnavailable } from "../store.ts";

/**
 * 64-bit numbers arrive as strings, because member ids do not fit a double. Revisions do fit, and are
 * converted where they are used.
 */
type Int64 = string;

export interface Header {
  readonly revision: Int64;
  /** Member id of the server that answers. */
  readonly member_id: Int64;
  readonly raft_term: Int64;
}

export interface WireKeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly mod_revision: Int64;
}

/**
 * Keys from `key` up to, but excluding, `range_end`. A `range_end` of one zero byte means up to the last key.
 */
export interface WireRange {
  readonly key: Buffer;
  readonly range_end?: Buffer;
}

export interface RangeAnswer {
  readonly header: Header;
  readonly kvs: readonly WireKeyValue[];
  readonly count: Int64;
}

export interface WireTransaction {
  readonly compare: readonly {
    readonly key: Buffer;
    readonly target: number;
    readonly result: number;
    readonly mod_revision: number;
  }[];
  readonly success: readonly (
    | { readonly request_put: { readonly key: Buffer; readonly value: Buffer } }
    | { readonly request_delete_range: { readonly key: Buffer } }
  )[];
  readonly failure: readonly { readonly request_range: WireRange }[];
}

export interface TransactionAnswer {
  readonly header: Header;
  readonly succeeded: boolean;
  readonly responses: readonly { readonly response_range?: RangeAnswer | null }[];
}

export interface WatchAnswer {
  readonly header: Header;
  readonly created: boolean;
  readonly canceled: boolean;
  /** If not "0", the requested revision has been compacted, and this is the oldest one left. */
  readonly compact_revision: Int64;
  readonly cancel_reason: string;
  /** The response is split, and more fragments follow. */
  readonly fragment: boolean;
  readonly events: readonly { readonly type: number; readonly kv: WireKeyValue }[];
}

export interface StatusAnswer {
  readonly header: Header;
  readonly version: string;
  /** Size of etcd's file in bytes, and how much of it is in use. Defragment frees the rest. */
  readonly dbSize: Int64;
  readonly dbSizeInUse: Int64;
  /** The leader's member id, or "0" if none is known. */
  readonly leader: Int64;
  /** Index of the last committed Raft entry, and of the last one that this server applied. */
  readonly raftIndex: Int64;
  readonly raftAppliedIndex: Int64;
  /** Errors that this member reports of itself or of the cluster, such as the alarms of all members. */
  readonly errors: readonly string[];
  readonly isLearner: boolean;
}

export interface WireMember {
  readonly ID: Int64;
  /** Empty until the member's etcd has been started once. */
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly isLearner: boolean;
}

interface Members {
  readonly members: readonly WireMember[];
}

export interface WireAlarm {
  readonly memberID: Int64;
  /** 1: the member's disk or quota is full. 2: its data differs from the other members'. */
  readonly alarm: number;
}

/** Request and answer of each call. */
export interface Calls {
  readonly Range: [
    WireRange & { readonly limit?: number; readonly revision?: number; readonly count_only?: boolean },
    RangeAnswer,
  ];
  readonly Txn: [WireTransaction, TransactionAnswer];
  readonly Compact: [{ readonly revision: number; readonly physical: boolean }, { readonly header: Header }];
  readonly MemberList: [{ readonly linearizable: boolean }, Members];
  readonly MemberAdd: [{ readonly peerURLs: readonly string[]; readonly isLearner: boolean }, Members];
  readonly MemberPromote: [{ readonly ID: Int64 }, Members];
  readonly MemberRemove: [{ readonly ID: Int64 }, Members];
  readonly MemberUpdate: [{ readonly ID: Int64; readonly peerURLs: readonly string[] }, Members];
  readonly Status: [object, StatusAnswer];
  readonly MoveLeader: [{ readonly targetID: Int64 }, object];
  readonly HashKV: [
    { readonly revision: number },
    { readonly hash: number; readonly compact_revision: Int64 },
  ];
  readonly Alarm: [
    { readonly action: number; readonly alarm: number; readonly memberID?: Int64 },
    { readonly alarms: readonly WireAlarm[] },
  ];
  readonly Defragment: [object, object];
}

/** The requested revision is older than the last compaction. */
export class RevisionGone extends Error {
  override readonly name = "Gone";
}

/**
 * etcd declined the request, either temporarily or because of the cluster's current state. Nothing was
 * changed.
 */
export class RequestDeclined extends StoreUnavailable {
  readonly why: DeclineReason;
  constructor(reason: DeclineReason, message: string, cause: Error) {
    super(message, { cause });
    this.why = reason;
  }
}

/**
 * etcd's errors (rpctypes/error.go) can be told apart only by their text. This is the only place that matches
 * it.
 */
const declinePatterns = {
  /** Some voter is not connected, or has been connected for less than five seconds. */
  unhealthy: /unhealthy cluster/,
  /** The learner has not caught up. */
  behind: /in sync with leader/,
  /** Another member is still a learner. */
  crowded: /too many learner/,
  /** Too few running voters would be left for a quorum. */
  quorum: /not enough started members/,
  taken: /Peer URLs already exists|member ID already exist/,
  unknown: /member not found/,
  /** The member is already a voter. */
  decides: /only promote a learner/,
  "not-leader": /not leader/,
  /** The server is a learner, and so supports almost no requests. */
  learner: /not supported for learner/,
  /** The proposed leader does not vote. */
  "no-voter": /bad leader transferee/,
} as const;
type DeclineReason = keyof typeof declinePatterns;

/**
 * Errors that etcd returns before it proposes the request to its cluster, so the request was certainly not
 * applied.
 */
const notAppliedPattern = /^etcdserver: (no leader|too many requests|not capable)|^No connection established/;

/**
 * etcd's "no space" error. It does not tell whether the transaction was applied: etcd returns it when it
 * refuses a transaction, but also after applying one that barely fit in its file.
 */
const noSpacePattern = /mvcc: database space exceeded/;

/**
 * etcd reported that it is full. The transaction may have been applied already, but will not be applied
 * later.
 */
export class NoSpace extends AmbiguousOutcome {}

/** Converts a gRPC error to a store error, distinguishing "certainly not written" from "outcome unknown". */
export function toStoreError(error: ServiceError, writes: boolean): Error {
  const { code, details } = error;
  if (code === status.OUT_OF_RANGE)
    return /compacted/.test(details) ? new RevisionGone(details) : new RangeError(details);
  if (code === status.INVALID_ARGUMENT) return new TypeError(details);
  const message = `etcd: ${details || error.message}`;
  const reason = (Object.keys(declinePatterns) as DeclineReason[]).find(
    (name) => details.startsWith("etcdserver: ") && declinePatterns[name].test(details),
  );
  if (reason !== undefined) return new RequestDeclined(reason, message, error);
  if (writes && noSpacePattern.test(details)) return new NoSpace(message, { cause: error });
  const refused = code === status.PERMISSION_DENIED || code === status.UNAUTHENTICATED;
  return writes && !refused && !notAppliedPattern.test(details)
    ? new AmbiguousOutcome(message, { cause: error })
    : new StoreUnavailable(message, { cause: error });
}
