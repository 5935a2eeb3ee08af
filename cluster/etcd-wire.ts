// Messages to and from etcd, as `cluster/etcd.proto` defines them, and its failures in the terms of the store. Enums are numbers: an
// unknown name would silently be 0.
import { type ServiceError, status } from "@grpc/grpc-js";
import { AmbiguousOutcome, StoreUnavailable } from "./store.ts";

/** 64-bit numbers come as text: ids of members do not fit a double. Revisions do, and are turned into numbers where they are used. */
type Int64 = string;

export interface Header {
  readonly revision: Int64;
  /** Member id of the server that answers. */
  readonly member_id: Int64;
}

export interface WireKeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly mod_revision: Int64;
}

/** Keys from `key` up to but without `range_end`; a single zero byte there: to the last key. */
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
  /** Not "0": versions before it are gone, and with them what was asked for. */
  readonly compact_revision: Int64;
  readonly cancel_reason: string;
  /** More of the same answer follows. */
  readonly fragment: boolean;
  readonly events: readonly { readonly type: number; readonly kv: WireKeyValue }[];
}

export interface StatusAnswer {
  readonly header: Header;
  readonly version: string;
  /** Bytes of its file, and of those the ones in use; the rest is given back by Defragment. */
  readonly dbSize: Int64;
  readonly dbSizeInUse: Int64;
  /** The leader's member id; "0": none is known. */
  readonly leader: Int64;
  /** Index of the last agreed entry, and of the last one that this server applied. */
  readonly raftIndex: Int64;
  readonly raftAppliedIndex: Int64;
  /** Errors that this member reports of itself or of the cluster, such as the alarms of all members. */
  readonly errors: readonly string[];
  readonly isLearner: boolean;
}

export interface WireMember {
  readonly ID: Int64;
  /** "" until its etcd was started once. */
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly isLearner: boolean;
}

interface Members {
  readonly members: readonly WireMember[];
}

export interface WireAlarm {
  readonly memberID: Int64;
  /** 1: its disk or quota is full; 2: it does not hold what the others hold. */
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

/** A request that etcd declines now, or in its present state; nothing has changed. */
export class RequestDeclined extends StoreUnavailable {
  readonly why: DeclineReason;
  constructor(why: DeclineReason, told: string, cause: Error) {
    super(told, { cause });
    this.why = why;
  }
}

/** Its words (rpctypes/error.go) have no other sign than their text; this is the only place that reads it. */
const reasons = {
  /** Not all that decide are connected, or not for five seconds yet. */
  unhealthy: /unhealthy cluster/,
  /** The learner has not caught up. */
  behind: /in sync with leader/,
  /** Another member is still learning. */
  crowded: /too many learner/,
  /** Too few would be left, or are running, to decide. */
  quorum: /not enough started members/,
  taken: /Peer URLs already exists|member ID already exist/,
  unknown: /member not found/,
  /** The member is no learner any more. */
  decides: /only promote a learner/,
  "not-leader": /not leader/,
  /** The server only learns, and answers next to nothing. */
  learner: /not supported for learner/,
  /** The proposed leader does not vote. */
  "no-voter": /bad leader transferee/,
} as const;
type DeclineReason = keyof typeof reasons;

/** etcd refuses these before anything is proposed to its cluster. */
const surelyNotApplied = /^etcdserver: (no leader|too many requests|not capable)|^No connection established/;

/** etcd says so before it proposes a transaction, and also after it has applied one that its file had hardly any room for. */
const noSpace = /mvcc: database space exceeded/;

/** Unknown outcome of a transaction that can no longer change the store. */
export class NoSpace extends AmbiguousOutcome {}

/** Translates a failure of the connection: surely not written, or unknown. */
export function failure(error: ServiceError, writes: boolean): Error {
  const { code, details } = error;
  if (code === status.OUT_OF_RANGE)
    return /compacted/.test(details) ? new RevisionGone(details) : new RangeError(details);
  if (code === status.INVALID_ARGUMENT) return new TypeError(details);
  const told = `etcd: ${details || error.message}`;
  const why = (Object.keys(reasons) as DeclineReason[]).find(
    (name) => details.startsWith("etcdserver: ") && reasons[name].test(details),
  );
  if (why !== undefined) return new RequestDeclined(why, told, error);
  if (writes && noSpace.test(details)) return new NoSpace(told, { cause: error });
  const refused = code === status.PERMISSION_DENIED || code === status.UNAUTHENTICATED;
  return writes && !refused && !surelyNotApplied.test(details)
    ? new AmbiguousOutcome(told, { cause: error })
    : new StoreUnavailable(told, { cause: error });
}
