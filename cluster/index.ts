// The interface of `cluster/`: keys, revisions, boxes. It knows nothing of printing.
export { dump, load, restoring } from "./backup.ts";
export { type EmbeddedStore, openEmbeddedStore } from "./embedded-store.ts";
export {
  createExecutor,
  type DecidedOutcome,
  type Decision,
  type Executor,
  mostWaitingCommands,
  type ReadKey,
} from "./executor.ts";
export { type FollowedProjection, followed } from "./followed-keys.ts";
export {
  AmbiguousOutcome,
  type CommitResult,
  RevisionCompacted,
  StoreDamaged,
  StoreInUse,
  type KeyValue,
  type Projection,
  type Revision,
  type RevisionChanges,
  type StateStore,
  storeLimits,
  type StoreStatus,
  type Transaction,
  StoreUnavailable,
} from "./store.ts";
export { fetchEtcd, findEtcd } from "./etcd-binary.ts";
export { type Feed, storeFeed } from "./feed.ts";
export { Relay } from "./feed-relay.ts";
export { peerFeed } from "./peer-feed.ts";
export { RequestRejected } from "./peer-reply.ts";
export { forwarding, type ForwardedCommand, serveCommands } from "./forward.ts";
export { type Admission, type JoinRefusal, join, type Request as JoinRequest, serveJoin } from "./join.ts";
export { type KnownNode, openPeers, type PeerAnswer, type PeerCall, type Peers, readJson } from "./peers.ts";
export {
  crl,
  fingerprintOf,
  isDue,
  isWhole,
  type KeyAndCertificate,
  makeCa,
  makeRequest,
  type NodeIdentity,
  serialOf,
  sign,
  type SigningTools,
  votersName,
} from "./pki.ts";
export { openProjection, type Replica } from "./projection.ts";
export { moveToEtcd } from "./store-move.ts";
export { hashOf, readToken, secretBytes, type Token, writeToken } from "./token.ts";
export type { StoreSize } from "./store-file.ts";
export { type OtherMember, StoreUpkeep } from "./store-upkeep.ts";
export type { RunningVoter, VoterOptions } from "./voter.ts";

/** Starts a voter. gRPC is loaded only with the first: 30 MB that no other box needs. */
export const startVoter = async (
  options: import("./voter.ts").VoterOptions,
): Promise<import("./voter.ts").RunningVoter> => (await import("./voter.ts")).startVoter(options);
