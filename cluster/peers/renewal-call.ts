// Calls the renewal route of another box. The caller's own certificate may have expired, its list of the
// other boxes may be years old, and its clock may be wrong. It therefore accepts any certificate that the
// cluster's authority signed, whatever its dates, and uses the connection for this one request.
import { once } from "node:events";
import { request } from "node:http";
import { type BlockList, connect as connectTcp } from "node:net";
import { connect } from "node:tls";
import { errorMessage } from "../error-message.ts";
import { StoreUnavailable } from "../store.ts";
import {
  type Credential,
  hostOf,
  type NodeIdentity,
  portOf,
  readCredential,
} from "./certificate-authority.ts";
import { awaitReply } from "./peer-reply.ts";

/** The one route that an expired certificate opens. */
export const renewalPath = "return";

export interface RenewalCall {
  readonly identity: NodeIdentity;
  /** `host:port`. */
  readonly address: string;
  readonly body: object;
  readonly timeoutMs: number;
  /** Addresses that must not be called. */
  readonly blockList?: BlockList;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

/**
 * Sends the request, and returns the answer with the certificate of the box that gave it. Throws
 * {@link StoreUnavailable} if no box of this cluster gives a whole answer in time.
 */
export async function callRenewalRoute<Answer>({
  identity,
  address,
  body,
  timeoutMs,
  blockList,
  clock,
}: RenewalCall): Promise<{ readonly from: Credential; readonly answer: Answer }> {
  const { key, certificate, ca } = identity;
  let cancel = (): void => undefined;
  let close = (): void => undefined;
  try {
    const plain = connectTcp({ host: hostOf(address), port: portOf(address), blockList });
    let current = plain;
    close = () => void current.destroy();
    cancel = clock.after(timeoutMs, () => current.destroy(new Error(`no answer within ${timeoutMs} ms`)));
    // Node crashes if it changes to a name's next address under a TLS socket.
    await once(plain, "connect");
    const socket = connect({
      socket: plain,
      key,
      cert: certificate,
      minVersion: "TLSv1.3",
      rejectUnauthorized: false, // the certificate is checked below, before anything is sent
    });
    current = socket;
    await once(socket, "secureConnect");
    const from = readCredential(socket.getPeerX509Certificate(), ca);
    if (!from) throw new Error("it belongs to another cluster");
    const outgoing = request({ createConnection: () => socket, method: "POST", path: `/${renewalPath}` });
    const reply = awaitReply(outgoing, { clock, timeoutMs, node: from.node });
    outgoing.end(JSON.stringify(body));
    return { from, answer: await (await reply).json<Answer>() };
  } catch (error) {
    throw new StoreUnavailable(`${address} did not answer: ${errorMessage(error)}`, { cause: error });
  } finally {
    cancel();
    close();
  }
}
