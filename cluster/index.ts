// The public interface of `cluster/`: a replicated key-value store and the links between boxes. It knows
// nothing about printing.

export { fetchEtcd, findEtcd } from "./etcd/etcd-binary.ts";
export type { StoreSize } from "./etcd/etcd-database-file.ts";
export { tunnelUrlOf } from "./etcd/etcd-tunnels.ts";
export {
  createExecutor,
  type DecidedOutcome,
  type Decision,
  type Executor,
  maxQueuedCommands,
  type ReadKey,
} from "./executor.ts";
export { type Feed, storeFeed } from "./feed/feed.ts";
export { Relay } from "./feed/feed-relay.ts";
export { type FollowedProjection, followProjection } from "./feed/followed-keys.ts";
export { openProjection, openProjectionFile, type Replica } from "./feed/local-replica.ts";
export type { Position, ProjectionFile } from "./feed/local-replica-file.ts";
export { peerFeed } from "./feed/peer-feed.ts";
export { type EmbeddedStore, openEmbeddedStore } from "./lmdb/embedded-store.ts";
export type { MirrorOptions } from "./lmdb/mirror.ts";
export {
  type Admission,
  type JoinRefusal,
  joinCluster,
  type Request as JoinRequest,
  serveJoin,
} from "./members/join.ts";
export {
  decodeJoinToken,
  encodeJoinToken,
  hashJoinSecret,
  secretBytes,
  type Token,
} from "./members/join-token.ts";
export type { RaftProgress } from "./members/membership.ts";
export type { RunningVoter, VoterOptions } from "./members/voter.ts";
export {
  addressesOf,
  buildRevocationList,
  type Credential,
  chooseNewerCa,
  expiryOf,
  fingerprintOf,
  isCaDueForRenewal,
  isDueForRenewal,
  isValidAt,
  isValidIdentity,
  isVoterCertificate,
  type KeyAndCertificate,
  makeCa,
  makeCertificateRequest,
  type NodeIdentity,
  portOf,
  renewCa,
  type SigningTools,
  serialOf,
  signCertificate,
  votersDnsName,
} from "./peers/certificate-authority.ts";
export { createForwarder, type ForwardedCommand, serveCommands } from "./peers/forward.ts";
export { PeerClient } from "./peers/peer-client.ts";
export { RequestRejected } from "./peers/peer-reply.ts";
export {
  type KnownNode,
  openPeers,
  type PeerAnswer,
  type PeerCall,
  type Peers,
  readJson,
} from "./peers/peer-server.ts";
export { callRenewalRoute, renewalPath } from "./peers/renewal-call.ts";
export {
  AmbiguousOutcome,
  type CommitResult,
  type KeyValue,
  type Projection,
  type Revision,
  type RevisionChanges,
  RevisionCompacted,
  type StateStore,
  StoreDamaged,
  StoreInUse,
  type StoreStatus,
  StoreUnavailable,
  storeLimits,
  type Transaction,
} from "./store.ts";
export { type OtherMember, StoreUpkeep } from "./store-compaction.ts";
export { dumpItems, dumpStore, loadDump, readDump, restoreEngine } from "./store-dump.ts";
export { moveToEtcd } from "./store-migration.ts";

/** Starts a voter. Imported lazily, because gRPC takes 30 MB that boxes which do not vote can save. */
export const startVoter = async (
  options: import("./members/voter.ts").VoterOptions,
): Promise<import("./members/voter.ts").RunningVoter> =>
  (await import("./members/voter.ts")).startVoter(options);
