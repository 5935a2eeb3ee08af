// Arguments with which one etcd of a cluster starts, and the contents of its directory.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isSince } from "./etcd-binary.ts";

/** Files in PEM, read by etcd itself whenever they change. */
export interface EtcdTls {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** Name that other members need in their certificate. */
  readonly peersName?: string;
  /** Certificates that are worth nothing any more; read with every connection. */
  readonly crl?: string;
}

export interface EtcdMember {
  readonly name: string;
  /** Directory of this member alone; made, and closed to others. */
  readonly directory: string;
  /** `http(s)://host:port` where the daemon reaches it. */
  readonly client: string;
  /** Addresses for the other members: where it listens, and how they reach it. */
  readonly peer: { readonly listen: string; readonly advertised: string };
  /** Every member's name and peer address, this one's included. Heard only while its directory is empty. */
  readonly members: Readonly<Record<string, string>>;
  /** false: these members begin a cluster; true: it joins one that is there. */
  readonly joins: boolean;
  /** Tells clusters apart that begin with the same members. */
  readonly token: string;
  /** Forget the other members and go on alone: for the last one left, once. */
  readonly alone?: boolean;
  /** Certificates for both ports; clients without one of this authority are turned away. */
  readonly tls?: EtcdTls;
  /** ms between two signs of life of the leader, and without any until another is elected; more over slow lines. */
  readonly pace?: { readonly heartbeat: number; readonly election: number };
  /** Largest size of its file; usually {@link usualStoreBytes}. */
  readonly storeBytes?: number;
}

/** Far above what our state grows to while its history is compacted; a store that reaches it refuses writes and says so. */
export const usualStoreBytes = 2 * 1024 ** 3;
/**
 * Transactions kept in memory for members that lag, and as many more until they are dropped; members that lag further are sent the whole
 * store. On a busy day 10 000 hold some hundred megabytes, far above the limit of its heap.
 */
const keptForOthers = 500;
const usualPace = { heartbeat: 100, election: 1_000 };

/** Command-line flags for an etcd of that version. */
export function flags(member: EtcdMember, version: string): string[] {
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
    pace = usualPace,
    storeBytes = usualStoreBytes,
  } = member;
  const named = {
    name,
    "data-dir": dataOf(directory),
    "listen-client-urls": client,
    "advertise-client-urls": client,
    "listen-peer-urls": peer.listen,
    "initial-advertise-peer-urls": peer.advertised,
    "initial-cluster": Object.entries(members)
      .map(([of, at]) => `${of}=${at}`)
      .join(","),
    "initial-cluster-state": joins ? "existing" : "new",
    "initial-cluster-token": token,
    "heartbeat-interval": pace.heartbeat,
    "election-timeout": pace.election,
    "max-txn-ops": 512,
    "quota-backend-bytes": storeBytes,
    "snapshot-count": keptForOthers,
    ...byVersion(version),
    // A second interface, in JSON, that is not used.
    "enable-grpc-gateway": false,
    ...(alone ? { "force-new-cluster": true } : {}),
    ...(tls ? secured("", tls) : {}),
    ...(tls ? secured("peer-", tls) : {}),
    ...(tls?.peersName === undefined ? {} : { "peer-cert-allowed-hostname": tls.peersName }),
    ...(tls?.crl === undefined ? {} : { "client-crl-file": tls.crl, "peer-crl-file": tls.crl }),
  };
  return Object.entries(named).map(([of, value]) => `--${of}=${value}`);
}

/**
 * The source address of a peer is not compared with its certificate: behind NAT, on a second interface or after a new DHCP lease it is another one.
 * The cluster's own authority, the voters' name and the list of revoked certificates say who may speak.
 */
const byVersion = (version: string): Record<string, unknown> =>
  isSince(version, "3.6.0")
    ? {
        "snapshot-catchup-entries": keptForOthers,
        "feature-gates": "InitialCorruptCheck=true",
        "peer-skip-client-san-verification": true,
      }
    : {
        "experimental-snapshot-catchup-entries": keptForOthers,
        "experimental-initial-corrupt-check": true,
        "experimental-peer-skip-client-san-verification": true,
      };

const secured = (door: "" | "peer-", { ca, certificate, key }: EtcdTls): Record<string, unknown> => ({
  [`${door}trusted-ca-file`]: ca,
  [`${door}cert-file`]: certificate,
  [`${door}key-file`]: key,
  [`${door}client-cert-auth`]: true,
});

/** Path of etcd's own data inside a member's directory. */
export const dataOf = (directory: string): string => join(directory, "data");

/**
 * Kills the etcds that outlived a killed daemon and hold the directory and its ports; each is known as ours by its command line.
 * Answers their ids.
 */
export function endOrphans(directory: string, kill: (pid: number) => void): readonly number[] {
  const orphans = readdirSync("/proc")
    .map(Number)
    .filter(
      (pid) =>
        Number.isSafeInteger(pid) && pid > 1 && commandOf(pid).includes(`--data-dir=${dataOf(directory)}`),
    );
  for (const pid of orphans) kill(pid);
  return orphans;
}

function commandOf(pid: number): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0");
  } catch {
    return [];
  }
}
