// Nodes of a cluster for the transport: an authority, a certificate each, and a listener on loopback each.
import { openPeers, type KnownNode, type Peers } from "../../cluster/peers.ts";
import {
  fingerprintOf,
  type KeyAndCertificate,
  makeCa,
  makeRequest,
  type NodeIdentity,
  sign,
  type SigningTools,
} from "../../cluster/pki.ts";
import { dateOf, systemClock } from "../../daemon/runtime/clock.ts";
import { systemRandom } from "../../daemon/runtime/random.ts";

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
  const { key, csr } = await makeRequest();
  return {
    node,
    key,
    certificate: await sign(ca, csr, { node, addresses: ["127.0.0.1"], voter }, at),
    ca: ca.certificate,
  };
}

export interface Nodes extends AsyncDisposable {
  readonly ca: KeyAndCertificate;
  readonly identities: ReadonlyMap<string, NodeIdentity>;
  readonly ledger: Map<string, KnownNode>;
  readonly said: { readonly event: string; readonly facts: object | undefined }[];
  peers(node: string): Peers;
  /** Opens a door with another identity, or of a node that the ledger does not know. */
  open(identity: NodeIdentity): Promise<Peers>;
}

/** Each knows all the others. */
export async function startNodes(...names: string[]): Promise<Nodes> {
  const ca = await makeCa("Quoin test", tools);
  const identities = new Map<string, NodeIdentity>();
  const ledger = new Map<string, KnownNode>();
  const opened: Peers[] = [];
  const byName = new Map<string, Peers>();
  const said: Nodes["said"] = [];
  const log = {
    info: (event: string, facts?: object) => void said.push({ event, facts }),
    warn: (event: string, facts?: object) => void said.push({ event, facts }),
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
    said,
    open,
    peers: (node) => byName.get(node) as Peers,
    [Symbol.asyncDispose]: async () => void (await Promise.all(opened.map((peers) => peers.close()))),
  };
}
