// Scans with a scanner that speaks eSCL over HTTP: asks what it can, orders a scan, and fetches page after page.
import { type IncomingHttpHeaders, type IncomingMessage, request as httpRequest } from "node:http";
import { type BlockList, connect as connectPlain, isIP, type Socket } from "node:net";
import { connect as connectTls, type TLSSocket } from "node:tls";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { judgeMissingPage } from "./escl-feeder.ts";
import { findQuirks, type ScannerQuirks } from "./escl-quirks.ts";
import { ScanCutOff } from "./scan-cut-off.ts";
import {
  jobIdOf,
  orderOf,
  readAbilities,
  readStatus,
  type ScannerAbilities,
  type ScannerStatus,
  type ScanWish,
} from "./escl-messages.ts";

export interface EsclParts {
  readonly clock: Clock;
  /** Addresses that a connection to a port must not reach. */
  readonly closed: (port: number) => BlockList;
  /** Says whether a certificate may speak for host:port: scanners sign their own. */
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
  /** Default: `defaultMaxPages`. */
  readonly maxPages?: number;
}

/** Scanners asleep need up to 20 s; a page in colour at 300 dpi takes 10 s on the slowest. */
const answerMs = 30_000;
const pageMs = 90_000;
const busyAgainMs = 1_000;
const mostTextBytes = 1024 * 1024;
/** A3 in colour at 300 dpi, hardly compressed. */
const mostPageBytes = 64 * 1024 * 1024;
/** A feeder that never ends is broken. */
const defaultMaxPages = 2_000;

interface EsclRequest {
  readonly method?: "GET" | "POST" | "DELETE";
  readonly body?: string;
  readonly signal: AbortSignal;
  /** The Host header, where it is not that of the address. */
  readonly host?: string | undefined;
}

interface EsclResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

interface ScannerState {
  readonly abilities: ScannerAbilities;
  readonly status: ScannerStatus;
  readonly quirks: ScannerQuirks;
}

interface ScanJob {
  readonly url: URL;
  readonly isFromFeeder: boolean;
  readonly quirks: ScannerQuirks;
  readonly signal: AbortSignal;
}

const notMade = (why: "busy" | "jam" | "silent" | "size"): Refusal =>
  refuse("scan-not-made", { detail: `scan-${why}` });

const portOf = ({ protocol, port }: URL): number =>
  port === "" ? (protocol === "https:" ? 443 : 80) : Number(port);

export class EsclScanner {
  readonly #parts: EsclParts;
  readonly #base: URL;
  /** Value of the Host header. */
  #host: string;

  /** `address` as in the settings of the scanner: http://192.0.2.9/eSCL */
  constructor(address: string, parts: EsclParts) {
    this.#base = new URL(`${address.replace(/\/+$/, "")}/`);
    this.#host = this.#base.host;
    this.#parts = parts;
  }

  /** Begins a scan and answers its pages, each a JPEG, as they come. The pages throw where it breaks off. */
  async scan(wish: ScanWish, signal: AbortSignal): Promise<AsyncIterable<Uint8Array> | Refusal> {
    try {
      const state = await this.#readState(signal);
      if (!state) return refuse("scan-not-made");
      const { abilities, status, quirks } = state;
      if (status.isJammed) return notMade("jam");
      if (status.isBusy) return notMade("busy");
      const ticket = orderOf(wish, abilities, status);
      if (typeof ticket === "string")
        return ticket === "too-large" ? notMade("size") : refuse("scan-not-made");
      if (quirks.needsPortInHost) this.#host = `${this.#base.hostname}:${portOf(this.#base)}`;
      const host = quirks.needsLocalhost ? "localhost" : undefined;
      const begun = await this.#ask(
        new URL("ScanJobs", this.#base),
        { method: "POST", body: ticket.xml, host, signal },
        0,
      );
      if (begun.status === 503 || begun.status === 409) return notMade("busy");
      // Only the path counts: scanners name another host than the one that they were asked at, or half an IPv6 address.
      const path = (begun.headers.location ?? "").replace(/^(https?:)?\/\/[^/]*/i, "");
      if (begun.status !== 201 || path === "") return refuse("scan-not-made");
      const url = new URL(this.#base);
      url.pathname = new URL(path, this.#base).pathname.replace(/\/*$/, "/");
      return this.#readPages({ url, isFromFeeder: ticket.isFromFeeder, quirks, signal });
    } catch {
      return notMade("silent");
    }
  }

  /** undefined: something answers there, but no scanner. */
  async #readState(signal: AbortSignal): Promise<ScannerState | undefined> {
    const response = await this.#ask(new URL("ScannerCapabilities", this.#base), { signal }, mostTextBytes);
    const abilities = response.status === 200 ? readAbilities(response.body.toString()) : undefined;
    const status = abilities && (await this.#readStatus(signal));
    return (
      abilities &&
      status && { abilities, status, quirks: findQuirks(abilities.model, response.headers.server) }
    );
  }

  async #readStatus(signal: AbortSignal): Promise<ScannerStatus | undefined> {
    const { status, body } = await this.#ask(new URL("ScannerStatus", this.#base), { signal }, mostTextBytes);
    return status === 200 ? readStatus(body.toString()) : undefined;
  }

  async *#readPages(job: ScanJob): AsyncGenerator<Uint8Array> {
    const { clock, maxPages = defaultMaxPages } = this.#parts;
    let isComplete = false;
    try {
      for (let pages = 0; ; pages++) {
        const start = clock.monotonic();
        const page =
          pages > 0 && !job.isFromFeeder ? await this.#endGlassScan(job) : await this.#readPage(job);
        isComplete = page === undefined;
        if (page === undefined) return;
        if (pages === maxPages) throw new ScanCutOff("limit", `the scan has more than ${maxPages} pages`);
        const pauseMs = Math.min(busyAgainMs, (clock.monotonic() - start) / 2);
        yield page;
        if (job.isFromFeeder && job.quirks.needsPause) await clock.sleep(pauseMs, job.signal);
      }
    } finally {
      // Without this, the scanner would stay busy, and hold the rest for a user who left.
      if (!isComplete || !job.quirks.keepsEndedJobs)
        await this.#ask(job.url, { method: "DELETE", signal: clock.timeout(answerMs) }, 0).catch(
          () => undefined,
        );
    }
  }

  /** A glass has one page, so no answer to the request for another one is a failure. */
  async #endGlassScan({ url, signal }: ScanJob): Promise<undefined> {
    await this.#ask(new URL("NextDocument", url), { signal }, 0).catch(() => undefined);
    return undefined;
  }

  /** The next page, however late it is; undefined: there is none. */
  async #readPage({ url, quirks, signal }: ScanJob): Promise<Uint8Array | undefined> {
    for (let tries = 1; ; tries++) {
      const response = await this.#ask(new URL("NextDocument", url), { signal }, mostPageBytes);
      if (response.status === 200 && response.body.length > 0) return response.body;
      // A scanner at work may be too busy for its status.
      const status = await this.#readStatus(signal).catch(() => undefined);
      const job = status?.jobs.find(({ id }) => id === jobIdOf(url.pathname));
      const verdict = judgeMissingPage({ httpStatus: response.status, status, job, tries, quirks });
      if (verdict === "end") return undefined;
      if (verdict !== "wait")
        throw new ScanCutOff(verdict, `the scanner answered with HTTP status ${response.status} for a page`);
      await this.#parts.clock.sleep(busyAgainMs, signal);
    }
  }

  /** `maxBytes` 0: the body is not waited for. Kyocera's drop a TLS connection before they have sent that of a new job. */
  async #ask(
    url: URL,
    { method = "GET", body, host = this.#host, signal }: EsclRequest,
    maxBytes: number,
  ): Promise<EsclResponse> {
    // The scan may have been stopped between two pages: a listener added after this would miss that.
    signal.throwIfAborted();
    const late = AbortSignal.any([
      signal,
      this.#parts.clock.timeout(url.pathname.endsWith("/NextDocument") ? pageMs : answerMs),
    ]);
    const socket = await this.#connect(url, late);
    const abort = (): void => void socket.destroy(new Error("the scanner did not answer in time"));
    late.addEventListener("abort", abort, { once: true });
    try {
      const answer = await new Promise<IncomingMessage>((resolve, reject) => {
        const headers = {
          host,
          connection: "close",
          ...(body === undefined ? {} : { "content-type": "text/xml" }),
        };
        const request = httpRequest({
          createConnection: () => socket,
          method,
          path: url.pathname.replace(/\/$/, ""),
          headers,
        });
        request.once("response", resolve).on("error", reject).end(body);
      });
      const chunks: Buffer[] = [];
      let bytes = 0;
      for await (const chunk of maxBytes === 0 ? [] : (answer as AsyncIterable<Buffer>)) {
        bytes += chunk.length;
        if (bytes > maxBytes) throw new Error("the scanner's answer is too long");
        chunks.push(chunk);
      }
      return { status: answer.statusCode ?? 0, headers: answer.headers, body: Buffer.concat(chunks) };
    } finally {
      late.removeEventListener("abort", abort);
      socket.destroy();
    }
  }

  /** Connects, and with TLS checks that it is the scanner of before. */
  async #connect(url: URL, signal: AbortSignal): Promise<Socket> {
    const { protocol, hostname } = url;
    const isSecure = protocol === "https:";
    const port = portOf(url);
    const host = hostname.replace(/^\[|\]$/g, "");
    const plain = connectPlain({ host, port, blockList: this.#parts.closed(port) });
    const socket = isSecure
      ? connectTls({
          socket: plain,
          ...(isIP(host) === 0 ? { servername: host } : {}),
          rejectUnauthorized: false,
        })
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
