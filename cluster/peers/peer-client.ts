// Sends requests to other boxes over keep-alive connections with mutual TLS, and verifies that the intended
// node is the one that answers.
import { Agent, request } from "node:https";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { StoreUnavailable } from "../store.ts";
import { fingerprintOf, hostOf, type NodeIdentity, nodeDnsName, portOf } from "./certificate-authority.ts";
import { awaitReply, type PeerReply, RequestRejected } from "./peer-reply.ts";

export interface PeerRequest {
  /** An object is sent as JSON. */
  readonly body?: object | AsyncIterable<Uint8Array>;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** Timeout until the response starts. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

interface PeerClientOptions {
  readonly identity: NodeIdentity;
  readonly known: (
    node: string,
  ) => { readonly addresses: readonly string[]; readonly fingerprints: readonly string[] } | undefined;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

const defaultTimeoutMs = 10_000;
/**
 * Shorter than the server's keep-alive timeout, so that the server never closes a connection during a
 * request.
 */
const keepAliveMs = 20_000;

/** HTTPS client for other boxes: tries the addresses of a node in turn, and keeps its connections. */
export class PeerClient {
  readonly #options: PeerClientOptions;
  #identity: NodeIdentity;
  readonly #agents = new Map<string, Agent>();
  /** The agents that use a replaced certificate, each with its node. Their idle connections time out. */
  readonly #retired = new Map<Agent, string>();
  #isClosed = false;

  constructor(options: PeerClientOptions) {
    this.#options = options;
    this.#identity = options.identity;
  }

  async call(node: string, path: string, peerRequest: PeerRequest): Promise<PeerReply> {
    const known = this.#options.known(node);
    if (!known || known.addresses.length === 0)
      throw new StoreUnavailable(`the box ${node} is not known, or was removed`);
    let lastError: unknown;
    for (const address of known.addresses) {
      try {
        return await this.#send(node, address, path, peerRequest);
      } catch (error) {
        // Try the next address only if the request certainly did not reach this one.
        if (!(error instanceof StoreUnavailable) || error instanceof RequestRejected) throw error;
        lastError = error;
      }
    }
    throw lastError;
  }

  cut(node: string): void {
    this.#agents.get(node)?.destroy();
    this.#agents.delete(node);
    for (const [agent, of] of this.#retired) if (of === node) agent.destroy();
  }

  /** Uses a new certificate for new requests. Requests that are under way, such as a document's, go on. */
  renew(identity: NodeIdentity): void {
    this.#identity = identity;
    for (const agent of this.#retired.keys())
      if (Object.keys(agent.sockets).length === 0) this.#retired.delete(agent);
    for (const [node, agent] of this.#agents) this.#retired.set(agent, node);
    this.#agents.clear();
  }

  close(): void {
    this.#isClosed = true;
    for (const agent of [...this.#agents.values(), ...this.#retired.keys()]) agent.destroy();
    this.#agents.clear();
    this.#retired.clear();
  }

  async #send(node: string, address: string, path: string, peerRequest: PeerRequest): Promise<PeerReply> {
    // The handshake would look the node up in a copy of the state that is closed by then.
    if (this.#isClosed) throw new StoreUnavailable("this box is stopping");
    const { body, query = {}, headers = {}, timeoutMs = defaultTimeoutMs, signal } = peerRequest;
    const json =
      body === undefined || Symbol.asyncIterator in body ? undefined : Buffer.from(JSON.stringify(body));
    const search = new URLSearchParams(query).toString();
    const outgoing = request({
      agent: this.#agentFor(node),
      host: hostOf(address),
      port: portOf(address),
      method: body === undefined ? "GET" : "POST",
      path: `/${path}${search === "" ? "" : `?${search}`}`,
      headers: {
        ...headers,
        ...(json ? { "content-type": "application/json", "content-length": json.length } : {}),
      },
      ...(signal ? { signal } : {}),
    });
    const reply = awaitReply(outgoing, { clock: this.#options.clock, timeoutMs, node });
    // `reply` reports any failure; this catch only prevents an unhandled rejection.
    if (body !== undefined && json === undefined)
      pipeline(Readable.from(body as AsyncIterable<Uint8Array>), outgoing).catch(() => undefined);
    else outgoing.end(json);
    return reply;
  }

  #agentFor(node: string): Agent {
    const existing = this.#agents.get(node);
    if (existing) return existing;
    const { key, certificate, ca } = this.#identity;
    const agent = new Agent({
      keepAlive: true,
      timeout: keepAliveMs,
      maxCachedSessions: 0, // no session resumption, so every connection presents its certificate
      minVersion: "TLSv1.3",
      key,
      cert: `${certificate.trimEnd()}\n${ca}`,
      ca,
      servername: nodeDnsName(node),
      // Require that node's own certificate, not just any certificate of the cluster.
      checkServerIdentity: (_host, presented) => {
        const fingerprint = fingerprintOf(pemOf(presented.raw));
        if (presented.subject.CN === node && this.#options.known(node)?.fingerprints.includes(fingerprint))
          return undefined;
        return new Error(`what answers there is not the box ${node}`);
      },
    });
    this.#agents.set(node, agent);
    return agent;
  }
}

const pemOf = (der: Buffer): string =>
  `-----BEGIN CERTIFICATE-----\n${der.toString("base64")}\n-----END CERTIFICATE-----\n`;
