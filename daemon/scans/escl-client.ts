// Scans with a scanner that speaks eSCL over HTTP: asks what it can, orders a scan, and fetches page after page.
import { type IncomingMessage, request as httpRequest } from "node:http";
import { type BlockList, connect as connectPlain, isIP, type Socket } from "node:net";
import { connect as connectTls, type TLSSocket } from "node:tls";
import { type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import { orderOf, readAbilities, readStatus, type ScannerAbilities, type ScannerStatus, type ScanWish } from "./escl-messages.ts";

export interface EsclParts {
  readonly clock: Clock;
  /** Addresses that a connection to a port must not reach. */
  readonly closed: (port: number) => BlockList;
  /** Says whether a certificate may speak for host:port: scanners sign their own. */
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
}

/** Scanners asleep need up to 20 s; a page in colour at 300 dpi takes 10 s on the slowest. */
const [answerMs, pageMs] = [30_000, 90_000];
const busyAgainMs = 1_000;
const mostTextBytes = 1024 * 1024;
/** A3 in colour at 300 dpi, hardly compressed. */
const mostPageBytes = 64 * 1024 * 1024;
/** A feeder that never ends is broken. */
const mostPages = 2_000;

interface EsclRequest {
  readonly method?: "GET" | "POST" | "DELETE";
  readonly body?: string;
  readonly signal: AbortSignal;
}

const notMade = (why: "busy" | "jam" | "silent"): Refusal => refuse("scan-not-made", { detail: `scan-${why}` });

export class EsclScanner {
  readonly #parts: EsclParts;
  readonly #base: URL;

  /** `address` as in the settings of the scanner: http://192.0.2.9/eSCL */
  constructor(address: string, parts: EsclParts) {
    this.#base = new URL(`${address.replace(/\/+$/, "")}/`);
    this.#parts = parts;
  }

  /** Reads its abilities, and whether it is free. */
  async look(signal: AbortSignal): Promise<{ readonly abilities: ScannerAbilities; readonly status: ScannerStatus } | Refusal> {
    const read = async <T>(path: string, reading: (text: string) => T): Promise<T | undefined> => {
      const { status, body } = await this.#ask(new URL(path, this.#base), { signal }, mostTextBytes);
      return status === 200 ? reading(body.toString()) : undefined;
    };
    try {
      const abilities = await read("ScannerCapabilities", readAbilities);
      const status = abilities && (await read("ScannerStatus", readStatus));
      return abilities && status ? { abilities, status } : refuse("scan-not-made");
    } catch {
      return notMade("silent");
    }
  }

  /** Begins a scan and answers its pages, each a JPEG, as they come. The pages throw where it breaks off. */
  async scan(wish: ScanWish, signal: AbortSignal): Promise<AsyncIterable<Uint8Array> | Refusal> {
    const found = await this.look(signal);
    if ("refused" in found) return found;
    const { abilities, status } = found;
    if (status.isJammed) return notMade("jam");
    const order = status.isBusy ? undefined : orderOf(wish, abilities, status);
    if (order === undefined) return status.isBusy ? notMade("busy") : refuse("scan-not-made");
    try {
      const begun = await this.#ask(new URL("ScanJobs", this.#base), { method: "POST", body: order, signal }, mostTextBytes);
      if (begun.status === 503 || begun.status === 409) return notMade("busy");
      const location = begun.location ?? "";
      if (begun.status !== 201 || !URL.canParse(location, this.#base.href)) return refuse("scan-not-made");
      // Some scanners name another host than the one that they were asked at.
      return this.#pages(new URL(new URL(location, this.#base).pathname.replace(/\/*$/, "/"), this.#base), signal);
    } catch {
      return notMade("silent");
    }
  }

  async *#pages(job: URL, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const { clock } = this.#parts;
    let ended = false;
    try {
      for (let pages = 0; pages < mostPages; ) {
        const until = clock.monotonic() + pageMs;
        let page = await this.#ask(new URL("NextDocument", job), { signal }, mostPageBytes);
        while (page.status === 503 && clock.monotonic() < until) {
          await clock.sleep(busyAgainMs, signal);
          page = await this.#ask(new URL("NextDocument", job), { signal }, mostPageBytes);
        }
        ended = page.status === 404 || page.status === 410;
        if (ended) return;
        if (page.status !== 200 || page.body.length === 0) throw new Error(`the scanner answered with HTTP status ${page.status}`);
        pages++;
        yield page.body;
      }
    } finally {
      // Without this, the scanner would hold the rest for a user who left.
      if (!ended) await this.#ask(job, { method: "DELETE", signal: clock.timeout(answerMs) }, mostTextBytes).catch(() => undefined);
    }
  }

  async #ask(url: URL, { method = "GET", body, signal }: EsclRequest, mostBytes: number) {
    // The scan may have been stopped between two pages: a listener added after this would miss that.
    signal.throwIfAborted();
    const late = AbortSignal.any([signal, this.#parts.clock.timeout(url.pathname.endsWith("/NextDocument") ? pageMs : answerMs)]);
    const socket = await this.#connect(url, late);
    const abort = (): void => void socket.destroy(new Error("the scanner did not answer in time"));
    late.addEventListener("abort", abort, { once: true });
    try {
      const answer = await new Promise<IncomingMessage>((resolve, reject) => {
        const headers = { host: url.host, connection: "close", ...(body === undefined ? {} : { "content-type": "text/xml" }) };
        const request = httpRequest({ createConnection: () => socket, method, path: url.pathname.replace(/\/$/, ""), headers });
        request.once("response", resolve).once("error", reject).end(body);
      });
      const chunks: Buffer[] = [];
      let bytes = 0;
      for await (const chunk of answer as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        if (bytes > mostBytes) throw new Error("the scanner's answer is too long");
        chunks.push(chunk);
      }
      return { status: answer.statusCode ?? 0, location: answer.headers.location, body: Buffer.concat(chunks) };
    } finally {
      late.removeEventListener("abort", abort);
      socket.destroy();
    }
  }

  /** Connects, and with TLS checks that it is the scanner of before. */
  async #connect({ protocol, hostname, port: typed }: URL, signal: AbortSignal): Promise<Socket> {
    const isSecure = protocol === "https:";
    const port = typed === "" ? (isSecure ? 443 : 80) : Number(typed);
    const host = hostname.replace(/^\[|\]$/g, "");
    const plain = connectPlain({ host, port, blockList: this.#parts.closed(port) });
    const socket = isSecure
      ? connectTls({ socket: plain, ...(isIP(host) === 0 ? { servername: host } : {}), rejectUnauthorized: false })
      : plain;
    await new Promise<void>((resolve, reject) => {
      const abort = (): void => reject(new Error("the scanner did not answer in time"));
      signal.addEventListener("abort", abort, { once: true });
      for (const each of new Set<Socket>([plain, socket])) each.on("error", reject);
      socket.once(isSecure ? "secureConnect" : "connect", resolve);
    }).catch((error: unknown) => {
      plain.destroy();
      throw error;
    });
    const { fingerprint256 } = isSecure ? (socket as TLSSocket).getPeerCertificate() : { fingerprint256: "" };
    if (!isSecure || (await this.#parts.accept(`${hostname}:${port}`, fingerprint256))) return socket;
    socket.destroy();
    throw new Error("the scanner shows another certificate than before");
  }
}
