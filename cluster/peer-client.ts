// Sends requests to other boxes: kept connections to each, certified both ways, to the node that is meant and no other.
import { Agent, request } from "node:https";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { fingerprintOf, hostOf, nameOf, type NodeIdentity } from "./pki.ts";
import { type PeerReply, replyOf, RequestRejected } from "./peer-reply.ts";
import { StoreUnavailable } from "./store.ts";

export interface PeerRequest {
  /** An object goes as JSON. */
  readonly body?: object | AsyncIterable<Uint8Array>;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** Until the answer begins. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

interface AskingOptions {
  readonly identity: NodeIdentity;
  readonly known: (
    node: string,
  ) => { readonly addresses: readonly string[]; readonly fingerprints: readonly string[] } | undefined;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

const usualMs = 10_000;
/** Less than the other side keeps it: none is closed there amid a request. */
const keepsMs = 20_000;

/** HTTPS client for other boxes: tries the addresses of a node in turn, and keeps its connections. */
export class PeerClient {
  readonly #options: AskingOptions;
  #identity: NodeIdentity;
  readonly #agents = new Map<string, Agent>();

  constructor(options: AskingOptions) {
    this.#options = options;
    this.#identity = options.identity;
  }

  async call(node: string, path: string, asked: PeerRequest): Promise<PeerReply> {
    const known = this.#options.known(node);
    if (!known || known.addresses.length === 0)
      throw new StoreUnavailable(`the box ${node} is not known, or was removed`);
    let why: unknown;
    for (const address of known.addresses) {
      try {
        return await this.#ask(node, address, path, asked);
      } catch (error) {
        // Another address only where this one surely heard nothing.
        if (!(error instanceof StoreUnavailable) || error instanceof RequestRejected) throw error;
        why = error;
      }
    }
    throw why;
  }

  cut(node: string): void {
    this.#agents.get(node)?.destroy();
    this.#agents.delete(node);
  }

  renew(identity: NodeIdentity): void {
    this.close();
    this.#identity = identity;
  }

  close(): void {
    for (const agent of this.#agents.values()) agent.destroy();
    this.#agents.clear();
  }

  async #ask(node: string, address: string, path: string, asked: PeerRequest): Promise<PeerReply> {
    const { body, query = {}, headers = {}, timeoutMs = usualMs, signal } = asked;
    const json =
      body === undefined || Symbol.asyncIterator in body ? undefined : Buffer.from(JSON.stringify(body));
    const search = new URLSearchParams(query).toString();
    const sending = request({
      agent: this.#agentFor(node),
      host: hostOf(address),
      port: Number(/:(\d+)$/.exec(address)?.[1] ?? 443),
      method: body === undefined ? "GET" : "POST",
      path: `/${path}${search === "" ? "" : `?${search}`}`,
      headers: {
        ...headers,
        ...(json ? { "content-type": "application/json", "content-length": json.length } : {}),
      },
      ...(signal ? { signal } : {}),
    });
    const reply = replyOf(sending, { clock: this.#options.clock, timeoutMs, node });
    // The reply reports the failure; here it is only handled, so that the process does not end.
    if (body !== undefined && json === undefined)
      pipeline(Readable.from(body as AsyncIterable<Uint8Array>), sending).catch(() => undefined);
    else sending.end(json);
    return reply;
  }

  #agentFor(node: string): Agent {
    const made = this.#agents.get(node);
    if (made) return made;
    const { key, certificate, ca } = this.#identity;
    const agent = new Agent({
      keepAlive: true,
      timeout: keepsMs,
      maxCachedSessions: 0, // every connection shows its certificate anew
      minVersion: "TLSv1.3",
      key,
      cert: `${certificate.trimEnd()}\n${ca}`,
      ca,
      servername: nameOf(node),
      // Not any certificate of the cluster's: that node's own.
      checkServerIdentity: (_host, shown) => {
        const fingerprint = fingerprintOf(pemOf(shown.raw));
        if (shown.subject.CN === node && this.#options.known(node)?.fingerprints.includes(fingerprint))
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
