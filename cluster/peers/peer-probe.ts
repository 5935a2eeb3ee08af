// Tries the other etcd members as this box's etcd dials them: at the peer address in its list of members, and
// with its certificate. Followers exchange nothing while a leader lives, so a working cluster proves no such link.
import { Agent, get } from "node:https";
import type { ClientCertificates } from "../etcd/etcd-credentials.ts";
import type { EtcdTunnels } from "../etcd/etcd-tunnels.ts";
import type { Member, Membership } from "../members/membership.ts";
import { nodeDnsName } from "./certificate-authority.ts";

export interface PeerLinks {
  /** The other voting members that answered. */
  readonly reached: readonly string[];
  /** The number of members that vote, or 0 if this box's etcd did not answer. */
  readonly voters: number;
}

interface ProbeOptions {
  readonly name: string;
  readonly membership: Pick<Membership, "members">;
  readonly tunnels: Pick<EtcdTunnels, "resolve">;
  readonly certificates: () => ClientCertificates;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

const probeIntervalMs = 3_000;
const probeTimeoutMs = 4_000;

/** Probes until it is closed. `links` is undefined before the first round has ended. */
export function startPeerProbe({ name, membership, tunnels, certificates, clock }: ProbeOptions): {
  links(): PeerLinks | undefined;
  close(): void;
} {
  const agent = new Agent({ keepAlive: true, maxCachedSessions: 0 });
  let links: PeerLinks | undefined;
  let isClosed = false;
  const answersAt = (member: Member, url: string): Promise<boolean> =>
    new Promise<boolean>((resolve, reject) => {
      const { ca, certificate: cert, key } = certificates();
      const options = { agent, ca, cert, key, servername: nodeDnsName(member.name) };
      const request = get(`${url}/raft/probing`, options, (response) =>
        resolve(response.resume().statusCode === 200),
      );
      const cancelTimeout = clock.after(probeTimeoutMs, () => request.destroy(new Error("no answer")));
      request.on("error", reject).on("close", cancelTimeout);
    }).catch(() => false);
  const answers = async (member: Member): Promise<boolean> => {
    const urls = member.peer.split(",").flatMap((url) => tunnels.resolve(member.name, url) ?? []);
    return (await Promise.all(urls.map((url) => answersAt(member, url)))).includes(true);
  };
  const probeAll = async (): Promise<void> => {
    const voters = (await membership.members().catch(() => [])).filter(({ learner }) => !learner);
    const others = isClosed ? [] : voters.filter((member) => member.name !== name);
    const reached = await Promise.all(others.map(async (each) => ((await answers(each)) ? [each.name] : [])));
    links = { reached: reached.flat(), voters: voters.length };
    if (!isClosed) cancel = clock.after(probeIntervalMs, () => void probeAll());
  };
  let cancel = clock.after(probeIntervalMs, () => void probeAll());
  return {
    links: () => links,
    close: () => {
      isClosed = true;
      cancel();
      agent.destroy();
    },
  };
}
