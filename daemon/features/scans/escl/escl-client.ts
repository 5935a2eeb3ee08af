// An eSCL (HTTP) scanner client: reads the scanner's capabilities, starts a scan job and fetches its pages.
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { type BlockList, connect as connectPlain, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { readAtMost } from "#runtime/network/whole-body.ts";
import { ScanCutOff } from "../incomplete-scans.ts";
import { judgeMissingPage } from "./escl-feeder.ts";
import {
  buildScanTicket,
  jobIdOf,
  parseScannerCapabilities,
  parseScannerStatus,
  type ScannerAbilities,
  type ScannerStatus,
  type ScanOptions,
} from "./escl-messages.ts";
import { findQuirks, type ScannerQuirks } from "./escl-quirks.ts";

export interface EsclParts {
  readonly clock: Clock;
  /** Returns the IP addresses that the box must not connect to on the given port. */
  readonly closed: (port: number) => BlockList;
  /** Says whether to trust a certificate for host:port. Scanners use self-signed ones. */
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
  /** The most pages accepted in one scan. Defaults to `defaultMaxPages`. */
  readonly maxPages?: number;
}

/** A sleeping scanner needs up to 20 s to respond, and the slowest take 10 s per colour page at 300 dpi. */
const requestTimeoutMs = 30_000;
const pageTimeoutMs = 90_000;
const busyRetryMs = 1_000;
const maxXmlBytes = 1024 * 1024;
/** Enough for a barely compressed colour A3 page at 300 dpi. */
const maxPageBytes = 64 * 1024 * 1024;
/** The page limit, which stops a broken feeder that never reports its end. */
const defaultMaxPages = 2_000;

interface EsclRequest {
  readonly method?: "GET" | "POST" | "DELETE";
  readonly body?: string;
  readonly signal: AbortSignal;
  /** Overrides the Host header. */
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

const refuseScan = (reason: "busy" | "jam" | "silent" | "size"): Refusal =>
  refuse("scan-not-made", { detail: `scan-${reason}` });

const portOf = ({ protocol, port }: URL): number =>
  port === "" ? (protocol === "https:" ? 443 : 80) : Number(port);

export class EsclScanner {
  readonly #parts: EsclParts;
  readonly #base: URL;
  /** Value of the Host header. */
  #host: string;

  /** `address` is the scanner's eSCL URL, such as http://192.0.2.9/eSCL */
  constructor(address: string, parts: EsclParts) {
    this.#base = new URL(`${address.replace(/\/+$/, "")}/`);
    this.#host = this.#base.host;
    this.#parts = parts;
  }

  /** Starts a scan and returns its pages as a stream of JPEGs. The stream throws if the scan is cut off. */
  async scan(options: ScanOptions, signal: AbortSignal): Promise<AsyncIterable<Uint8Array> | Refusal> {
    try {
      const state = await this.#readState(signal);
      if (!state) return refuse("scan-not-made");
      const { abilities, status, quirks } = state;
      if (status.isJammed) return refuseScan("jam");
      if (status.isBusy) return refuseScan("busy");
      const ticket = buildScanTicket(options, abilities, status);
      if (typeof ticket === "string")
        return ticket === "too-large" ? refuseScan("size") : refuse("scan-not-made");
      if (quirks.needsPortInHost) this.#host = `${this.#base.hostname}:${portOf(this.#base)}`;
      const host = quirks.needsLocalhost ? "localhost" : undefined;
      const created = await this.#request(
        new URL("ScanJobs", this.#base),
        { method: "POST", body: ticket.xml, host, signal },
        0,
      );
      if (created.status === 503 || created.status === 409) return refuseScan("busy");
      // Use only the path of the Location header, since scanners may report a different host or a truncated
      // IPv6 address.
      const path = (created.headers.location ?? "").replace(/^(https?:)?\/\/[^/]*/i, "");
      if (created.status !== 201 || path === "") return refuse("scan-not-made");
      const url = new URL(this.#base);
      url.pathname = new URL(path, this.#base).pathname.replace(/(?<!\/)\/*$/, "/");
      return this.#readPages({ url, isFromFeeder: ticket.isFromFeeder, quirks, signal });
    } catch {
      return refuseScan("silent");
    }
  }

  /** Fetches the scanner's two documents for a recording, and its Server header if that calls for a quirk. */
  async record(
    signal: AbortSignal,
  ): Promise<{ capabilities: string; status: string; server: string | undefined }> {
    const fetchXml = (name: string) => this.#request(new URL(name, this.#base), { signal }, maxXmlBytes);
    const { body, headers } = await fetchXml("ScannerCapabilities");
    const status = await fetchXml("ScannerStatus").catch(() => undefined);
    const hasQuirk = Object.values(findQuirks("", headers.server)).includes(true);
    return {
      capabilities: String(body),
      status: String(status?.body ?? ""),
      server: hasQuirk ? String(headers.server) : undefined,
    };
  }

  /** Reads capabilities and status. Returns undefined if the server responds but is not a scanner. */
  async #readState(signal: AbortSignal): Promise<ScannerState | undefined> {
    const response = await this.#request(new URL("ScannerCapabilities", this.#base), { signal }, maxXmlBytes);
    const abilities =
      response.status === 200 ? parseScannerCapabilities(response.body.toString()) : undefined;
    const status = abilities && (await this.#readStatus(signal));
    return (
      abilities &&
      status && { abilities, status, quirks: findQuirks(abilities.model, response.headers.server) }
    );
  }

  async #readStatus(signal: AbortSignal): Promise<ScannerStatus | undefined> {
    const { status, body } = await this.#request(
      new URL("ScannerStatus", this.#base),
      { signal },
      maxXmlBytes,
    );
    return status === 200 ? parseScannerStatus(body.toString()) : undefined;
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
        const pauseMs = Math.min(busyRetryMs, (clock.monotonic() - start) / 2);
        yield page;
        if (job.isFromFeeder && job.quirks.needsPause) await clock.sleep(pauseMs, job.signal);
      }
    } finally {
      // Delete the job, or the scanner would stay busy holding the remaining pages.
      if (!isComplete || !job.quirks.keepsEndedJobs)
        await this.#request(job.url, { method: "DELETE", signal: clock.timeout(requestTimeoutMs) }, 0).catch(
          () => undefined,
        );
    }
  }

  /** Ends a flatbed scan by requesting one more page. There is only one page, so errors are ignored. */
  async #endGlassScan({ url, signal }: ScanJob): Promise<undefined> {
    await this.#request(new URL("NextDocument", url), { signal }, 0).catch(() => undefined);
    return undefined;
  }

  /** Fetches the next page, waiting for it if necessary. Returns undefined at the end of the scan. */
  async #readPage({ url, quirks, signal }: ScanJob): Promise<Uint8Array | undefined> {
    for (let tries = 1; ; tries++) {
      const response = await this.#request(new URL("NextDocument", url), { signal }, maxPageBytes);
      if (response.status === 200 && response.body.length > 0) return response.body;
      // A busy scanner may not respond to the status request.
      const status = await this.#readStatus(signal).catch(() => undefined);
      const job = status?.jobs.find(({ id }) => id === jobIdOf(url.pathname));
      const verdict = judgeMissingPage({ httpStatus: response.status, status, job, tries, quirks });
      if (verdict === "end") return undefined;
      if (verdict !== "wait")
        throw new ScanCutOff(verdict, `the scanner answered with HTTP status ${response.status} for a page`);
      await this.#parts.clock.sleep(busyRetryMs, signal);
    }
  }

  /**
   * Sends a request to the scanner. If `maxBytes` is 0, the response body is not read. This is for Kyocera
   * scanners, which drop the TLS connection before sending the body of their response to a new scan job.
   */
  async #request(
    url: URL,
    { method = "GET", body, host = this.#host, signal }: EsclRequest,
    maxBytes: number,
  ): Promise<EsclResponse> {
    // Check first: if the scan was aborted between pages, the listener added below would never fire.
    signal.throwIfAborted();
    const deadline = AbortSignal.any([
      signal,
      this.#parts.clock.timeout(url.pathname.endsWith("/NextDocument") ? pageTimeoutMs : requestTimeoutMs),
    ]);
    const socket = await this.#connect(url, deadline);
    const abort = (): void => void socket.destroy(new Error("the scanner did not answer in time"));
    deadline.addEventListener("abort", abort, { once: true });
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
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
      const answer = maxBytes === 0 ? Buffer.alloc(0) : await readAtMost(response, maxBytes);
      if (!answer) throw new Error("the scanner's answer is too long");
      return { status: response.statusCode ?? 0, headers: response.headers, body: answer };
    } finally {
      deadline.removeEventListener("abort", abort);
      socket.destroy();
    }
  }

  /** Connects, and with TLS checks that the certificate is the one accepted before. */
  async #connect(url: URL, signal: AbortSignal): Promise<Socket> {
    const { protocol, hostname } = url;
    const isSecure = protocol === "https:";
    const port = portOf(url);
    const host = hostname.replace(/^\[|\]$/g, "");
    const plain = connectPlain({ host, port, blockList: this.#parts.closed(port) });
    const waitFor = (socket: Socket, event: string): Promise<void> =>
      new Promise<void>((resolve, reject) => {
        const abort = (): void => reject(new Error("the scanner did not answer in time"));
        signal.addEventListener("abort", abort, { once: true });
        for (const each of new Set([plain, socket])) each.on("error", reject);
        socket.once(event, resolve);
      }).catch((error: unknown) => {
        plain.destroy();
        throw error;
      });
    // Node crashes if it changes to a name's next address under a TLS socket.
    await waitFor(plain, "connect");
    if (!isSecure) return plain;
    const name = isIP(host) === 0 ? { servername: host } : {};
    const socket = connectTls({ socket: plain, ...name, rejectUnauthorized: false });
    await waitFor(socket, "secureConnect");
    const { fingerprint256 } = socket.getPeerCertificate();
    if (await this.#parts.accept(`${hostname}:${port}`, fingerprint256)) return socket;
    socket.destroy();
    throw new Error("the scanner shows another certificate than before");
  }
}
