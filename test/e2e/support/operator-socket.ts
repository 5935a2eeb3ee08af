// Stands in for the Unix socket of an ordinary box, which by design has no operator's rights. It passes each request
// to that box's HTTP port with an administrator's API key. What only a main box may do then goes to the main box.
import { once } from "node:events";
import { lstatSync, renameSync, symlinkSync } from "node:fs";
import {
  createServer,
  type IncomingMessage,
  type RequestOptions,
  request,
  type ServerResponse,
} from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { until } from "#test/runner/deadline.ts";

/** The refusals at which an administrator walks over to the main box. The last is that of a route for the socket. */
const leadToMainBox = /"code":"(box-observes|box-takes-no-more|not-authorized)"/;

const socketOf = (data: string): string => join(data, "quoin.sock");

interface SocketParts {
  /** The directory in which this socket lies. */
  readonly directory: string;
  /** The directory to which the ordinary box's real socket is moved. */
  readonly ownDirectory: string;
  readonly mainData: string;
  readonly ordinaryData: string;
  readonly token: string;
}

export class OperatorSocket {
  readonly #parts: SocketParts;
  readonly #server = createServer((asked, answer) => {
    this.#relay(asked, answer).catch(() => answer.destroy());
  });
  #ordinary: RequestOptions = {};

  constructor(parts: SocketParts) {
    this.#parts = parts;
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(socketOf(this.#parts.directory)).unref(), "listening");
  }

  /** Leads to the ordinary box that has just started at this address. */
  leadTo(http: string): void {
    this.#ordinary = { host: "127.0.0.1", port: new URL(http).port };
    this.#replaceOwnSocket();
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** Waits until the ordinary box's copy of the state has all that the main box has now. */
  async waitForCopy(): Promise<void> {
    const revision = await fetchRevision({ socketPath: socketOf(this.#parts.mainData) });
    const hasCaughtUp = async () => (await fetchRevision(this.#ordinary).catch(() => 0)) >= revision;
    await until("the ordinary box to catch up", async () => (await hasCaughtUp()) || undefined);
  }

  /** Tests also find the socket by the box's data directory, where the box makes its own at every start. */
  #replaceOwnSocket(): void {
    const own = socketOf(this.#parts.ordinaryData);
    if (!lstatSync(own, { throwIfNoEntry: false })?.isSocket()) return;
    renameSync(own, socketOf(this.#parts.ownDirectory));
    symlinkSync(socketOf(this.#parts.directory), own);
  }

  async #relay(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    this.#replaceOwnSocket();
    const gone = new AbortController();
    answer.once("close", () => gone.abort());
    const body = await buffer(asked);
    const { host: _host, ...headers } = asked.headers;
    const sent = { method: asked.method, path: asked.url, headers, signal: gone.signal };
    const withKey = { ...headers, authorization: `Bearer ${this.#parts.token}` };
    let answered = await send({ ...sent, ...this.#ordinary, headers: withKey }, body);
    if ((answered.statusCode ?? 0) >= 400) {
      const problem = await buffer(answered);
      if (!leadToMainBox.test(problem.toString()))
        return void answer.writeHead(answered.statusCode ?? 0, answered.headers).end(problem);
      answered = await send({ ...sent, socketPath: socketOf(this.#parts.mainData) }, body);
      await this.waitForCopy();
    }
    answer.writeHead(answered.statusCode ?? 0, answered.headers).flushHeaders();
    await pipeline(answered, answer);
  }
}

const send = (options: RequestOptions, body?: Buffer): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    request({ ...options, agent: false }, resolve)
      .on("error", reject)
      .end(body);
  });

async function fetchRevision(box: RequestOptions): Promise<number> {
  return Number((await send({ ...box, path: "/healthz" })).resume().headers["quoin-revision"]);
}
