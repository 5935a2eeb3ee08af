// A simulated box: it joins with a token, reports its status, and sends requests over certified connections of its own.
import { join, openPeers, type Peers, readToken, type Token } from "../../../cluster/index.ts";
import type { Health } from "../../../daemon/boxes/neighbours.ts";
import type { KnownBox } from "../../../daemon/boxes/box-role.ts";
import type { JoinAnswer } from "../../../daemon/boxes/voter-service.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { ownLevel } from "../../../daemon/state/levels.ts";
import type { Boxes } from "../../e2e/boxes.ts";
import { freePort } from "../../fakes/free-port.ts";

export interface Member {
  readonly node: string;
  readonly peers: Peers;
  /** Voters, as it was told when it joined. */
  readonly voters: readonly KnownBox[];
}

/** Each has an address of its own, as boxes have: among so many ports one would be taken meanwhile. */
let members = 0;

const silent = { info: () => undefined, warn: () => undefined };

export async function newToken(boxes: Boxes): Promise<Token> {
  const { token } = await boxes.at(0).client.call("POST /api/v1/cluster/tokens", { body: {} });
  return readToken(token) as Token;
}

/** Resolves once it was let in and its door is open. */
export async function joined(token: Token, name: string): Promise<Member> {
  const host = `127.88.${++members >> 8}.${members & 255}`;
  const port = await freePort();
  const node = `bench-${name}`;
  const applicant = { node, name, version: "0.1.0", level: ownLevel, addresses: [`${host}:${port}`] };
  const admitted = await join<JoinAnswer>(token, applicant, { clock: systemClock });
  if ("refused" in admitted) throw new Error(`${name} was not let in: ${admitted.refused}`);
  const { identity, welcome } = admitted;
  const peers = await openPeers({
    identity,
    listen: { host, port },
    known: (other) => welcome.boxes.find((box) => box.node === other),
    clock: systemClock,
    log: silent,
  });
  peers.serve("health", async () => ({
    body: { revision: 0, version: "0.1.0", undrained: 0, executor: false } satisfies Health,
  }));
  return { node, peers, voters: welcome.boxes };
}
