// Builds the command line for one etcd member of a cluster, and finds its data directory and orphaned
// processes.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isVersionAtLeast } from "./etcd-binary.ts";

/** Paths of PEM files. etcd reads `ca` when it starts, and the others for every connection. */
export interface EtcdTls {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** Name that other members need in their certificate. */
  readonly peersName?: string;
  /** The certificate revocation list; etcd reads it for every connection. */
  readonly crl?: string;
}

export interface EtcdMember {
  readonly name: string;
  /** This member's own directory. It is created if needed, and closed to other users. */
  readonly directory: string;
  /** The `http(s)://host:port` at which this box's daemon reaches the etcd member. */
  readonly client: string;
  /** Addresses for the other members: where it listens, and how they reach it. */
  readonly peer: { readonly listen: string; readonly advertised: string };
  /**
   * Every member's name and peer URLs, separated by commas, this one's included. etcd uses it only while its
   * directory is empty.
   */
  readonly members: Readonly<Record<string, string>>;
  /** true to join an existing cluster; false to start a new one with `members`. */
  readonly joins: boolean;
  /** Distinguishes clusters that start with the same members. */
  readonly token: string;
  /**
   * Forces a new one-member cluster, dropping the other members. Set it for one start only, when this is the
   * last surviving member.
   */
  readonly alone?: boolean;
  /** Certificates for both ports. Clients without a certificate from this authority are rejected. */
  readonly tls?: EtcdTls;
  /** Multiplies the election timeout and the timeouts that follow from it, for slow disks or links. Defaults to 1. */
  readonly patience?: number;
  /** Size limit of etcd's database file; {@link defaultStoreBytes} if absent. */
  readonly storeBytes?: number;
}

/**
 * Default size limit of etcd's database file, far above what we need as long as the history is compacted
 * regularly. At the limit, etcd refuses writes and raises an alarm.
 */
export const defaultStoreBytes = 2 * 1024 ** 3;
/**
 * Number of Raft log entries that etcd keeps in memory so that lagging members can catch up. Between
 * snapshots it keeps up to twice as many. A member that lags further is sent the whole store. The number is
 * low because on a busy day 10 000 entries would take some hundred MB, far above etcd's heap limit.
 */
const catchUpEntries = 500;
const electionTimeoutMs = 1_000;
/** Each heartbeat wakes every voter. This is the slowest that etcd allows: a fifth of the election timeout. */
const heartbeatMs = 200;
/**
 * etcd expects the same times at all members, but they take a new patience one after the other. Meanwhile a leader's
 * heartbeat has to come within the shortest election timeout that a follower can have.
 */
const maxHeartbeatMs = electionTimeoutMs / 2;

/** Command-line flags for an etcd of that version. */
export function buildEtcdFlags(member: EtcdMember, version: string): string[] {
  const {
    name,
    directory,
    client,
    peer,
    members,
    joins,
    token,
    alone = false,
    tls,
    patience = 1,
    storeBytes = defaultStoreBytes,
  } = member;
  const flagValues = {
    name,
    "data-dir": etcdDataPath(directory),
    "listen-client-urls": client,
    "advertise-client-urls": client,
    "listen-peer-urls": peer.listen,
    "initial-advertise-peer-urls": peer.advertised,
    "initial-cluster": Object.entries(members)
      .flatMap(([of, urls]) => urls.split(",").map((url) => `${of}=${url}`))
      .join(","),
    "initial-cluster-state": joins ? "existing" : "new",
    "initial-cluster-token": token,
    "heartbeat-interval": Math.min(heartbeatMs * patience, maxHeartbeatMs),
    "election-timeout": electionTimeoutMs * patience,
    "max-txn-ops": 512,
    "quota-backend-bytes": storeBytes,
    "snapshot-count": catchUpEntries,
    // Old files of the write-ahead log hold deleted records. etcd never removes a file that it needs to restart.
    "max-wals": 1,
    ...versionSpecificFlags(version),
    // Turn off etcd's JSON interface, which we do not use.
    "enable-grpc-gateway": false,
    ...(alone ? { "force-new-cluster": true } : {}),
    ...(tls ? tlsFlags("", tls) : {}),
    ...(tls ? tlsFlags("peer-", tls) : {}),
    ...(tls?.peersName === undefined ? {} : { "peer-cert-allowed-hostname": tls.peersName }),
    ...(tls?.crl === undefined ? {} : { "client-crl-file": tls.crl, "peer-crl-file": tls.crl }),
  };
  return Object.entries(flagValues).map(([of, value]) => `--${of}=${value}`);
}

/**
 * Returns the etcd flags whose names depend on its version. One of them stops etcd from checking a peer's
 * source address against the peer's certificate, because NAT, a second interface or a new DHCP lease changes
 * the address. Instead, the certificate must be signed by the cluster's authority, contain the DNS name that
 * only voters get, and not be revoked.
 */
const versionSpecificFlags = (version: string): Record<string, unknown> =>
  isVersionAtLeast(version, "3.6.0")
    ? {
        "snapshot-catchup-entries": catchUpEntries,
        "feature-gates": "InitialCorruptCheck=true",
        "peer-skip-client-san-verification": true,
      }
    : {
        "experimental-snapshot-catchup-entries": catchUpEntries,
        "experimental-initial-corrupt-check": true,
        "experimental-peer-skip-client-san-verification": true,
      };

const tlsFlags = (prefix: "" | "peer-", { ca, certificate, key }: EtcdTls): Record<string, unknown> => ({
  [`${prefix}trusted-ca-file`]: ca,
  [`${prefix}cert-file`]: certificate,
  [`${prefix}key-file`]: key,
  [`${prefix}client-cert-auth`]: true,
});

/** Path of etcd's own data inside a member's directory. */
export const etcdDataPath = (directory: string): string => join(directory, "data");

/**
 * Kills etcd processes that outlived a killed daemon and still hold the directory and its ports. Recognises
 * them by their command line, and returns their pids.
 */
export function killOrphanedEtcds(directory: string, kill: (pid: number) => void): readonly number[] {
  const orphans = readdirSync("/proc")
    .map(Number)
    .filter(
      (pid) =>
        Number.isSafeInteger(pid) &&
        pid > 1 &&
        readCommandLine(pid).includes(`--data-dir=${etcdDataPath(directory)}`),
    );
  for (const pid of orphans) kill(pid);
  return orphans;
}

function readCommandLine(pid: number): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0");
  } catch {
    return [];
  }
}
