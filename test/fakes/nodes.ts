// Starts cluster nodes for transport tests: one CA, and a certificate and a loopback listener for each node.

import {
  fingerprintOf,
  type KeyAndCertificate,
  makeCa,
  makeCertificateRequest,
  type NodeIdentity,
  type SigningTools,
  signCertificate,
} from "#cluster/peers/certificate-authority.ts";
import { type KnownNode, openPeers, type Peers } from "#cluster/peers/peer-server.ts";
import { dateOf, systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";

export const tools: SigningTools = {
  now: systemClock.now,
  random: (length) => systemRandom.bytes(length),
  dateOf,
};

export async function identityOf(
  ca: KeyAndCertificate,
  node: string,
  voter = false,
  at: SigningTools = tools,
): Promise<NodeIdentity> {
  const { key, csr } = await makeCertificateRequest();
  return {
    node,
    key,
    certificate: await signCertificate(ca, csr, { node, addresses: ["127.0.0.1"], voter }, at),
    ca: ca.certificate,
  };
}

export interface Nodes extends AsyncDisposable {
  readonly ca: KeyAndCertificate;
  readonly identities: ReadonlyMap<string, NodeIdentity>;
  readonly ledger: Map<string, KnownNode>;
  readonly logged: { readonly event: string; readonly facts: object | undefined }[];
  peers(node: string): Peers;
  /** Opens a listener with any identity, such as that of a node that is not a member. */
  open(identity: NodeIdentity): Promise<Peers>;
}

/** Starts one node per name; each knows all the others. */
export async function startNodes(...names: string[]): Promise<Nodes> {
  const ca = await makeCa("Quoin test", tools);
  const identities = new Map<string, NodeIdentity>();
  const ledger = new Map<string, KnownNode>();
  const opened: Peers[] = [];
  const byName = new Map<string, Peers>();
  const logged: Nodes["logged"] = [];
  const log = {
    info: (event: string, facts?: object) => void logged.push({ event, facts }),
    warn: (event: string, facts?: object) => void logged.push({ event, facts }),
  };
  const open = async (identity: NodeIdentity): Promise<Peers> => {
    const peers = await openPeers({
      identity,
      listen: { host: "127.0.0.1", port: 0 },
      known: (node) => ledger.get(node),
      clock: systemClock,
      log,
    });
    opened.push(peers);
    return peers;
  };
  for (const name of names) {
    const identity = await identityOf(ca, name);
    const peers = await open(identity);
    identities.set(name, identity);
    byName.set(name, peers);
    ledger.set(name, { addresses: [peers.address], fingerprints: [fingerprintOf(identity.certificate)] });
  }
  return {
    ca,
    identities,
    ledger,
    logged,
    open,
    peers: (node) => byName.get(node) as Peers,
    [Symbol.asyncDispose]: async () => void (await Promise.all(opened.map((peers) => peers.close()))),
  };
}
