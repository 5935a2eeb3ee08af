// Runs the etcd of this box, by its role and its settings.
import { join } from "node:path";
import { votersName, type VoterOptions } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { ownAddress } from "./addresses.ts";
import { clusterFiles, type StoredRole } from "./box-role.ts";

/** Address at which the other members reach this etcd. */
export function peerUrlOf(config: Config): string {
  const { etcdAddress, etcdPeers } = config.cluster;
  return `https://${etcdAddress ?? `${ownAddress(config)}:${etcdPeers.port}`}`;
}

/** Describes this box's etcd member: its directory, addresses, first members and certificates. */
export function memberOf(
  data: string,
  config: Config,
  { node, etcd, step }: StoredRole,
): VoterOptions["member"] {
  const { ca, own, crl } = clusterFiles(data);
  const { etcdClient, etcdPeers } = config.cluster;
  return {
    name: node,
    directory: join(data, "etcd"),
    client: `https://127.0.0.1:${etcdClient}`,
    peer: { listen: `https://${etcdPeers.host}:${etcdPeers.port}`, advertised: peerUrlOf(config) },
    members: etcd?.members ?? { [node]: peerUrlOf(config) },
    joins: etcd?.joins ?? false,
    token: etcd?.token ?? node,
    alone: step === "alone",
    tls: { ca, certificate: own, key: own, peersName: votersName, crl },
  };
}
