// An API client for a box in a virtual machine, acting as its administrator's browser.
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { buffer, text as readText } from "node:stream/consumers";
import { systemClock as clock } from "#runtime/clock.ts";
import { scaleDeadline } from "./guest.ts";

/** Timeouts for a response from the emulated machine, and for uploading an update to it. */
const answerMs = scaleDeadline(60_000);
const documentMs = scaleDeadline(900_000);

/** The box signs its own certificate, which `encrypted-printing.ts` verifies. */
const connection = { agent: false, rejectUnauthorized: false };

interface Credentials {
  readonly login: string;
  readonly password: string;
}

export class RemoteBox {
  readonly #origin: string;
  #cookie = "";
  #credentials: Credentials | undefined;
  #csrf = "";

  constructor(port: number) {
    this.#origin = `https://127.0.0.1:${port}`;
  }

  /** Waits until the box responds. */
  async waitUntilUp(withinMs: number): Promise<void> {
    const until = clock.monotonic() + withinMs;
    for (;;) {
      const isThere = await this.download("/api/v1/setup", scaleDeadline(10_000)).then(
        () => true,
        () => false,
      );
      if (isThere) return;
      if (clock.monotonic() > until) throw new Error("the box does not answer");
      await clock.sleep(500);
    }
  }

  async download(path: string, withinMs = documentMs): Promise<Buffer> {
    const options = {
      ...connection,
      signal: AbortSignal.timeout(withinMs),
      headers: { cookie: this.#cookie },
    };
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`${this.#origin}${path}`, options, resolve).on("error", reject).end();
    });
    if (answer.statusCode !== 200) throw new Error(`${path}: ${answer.statusCode} ${await readText(answer)}`);
    return buffer(answer);
  }

  /**
   * Sends a request, and throws the box's message if it is refused. If the machine restarts, a request hangs
   * until its timeout.
   */
  async sendRequest<Answer = Record<string, unknown>>(
    route: string,
    body?: unknown,
    headers: Record<string, string> = {},
    isRetry = false,
  ): Promise<Answer> {
    const [method = "GET", path = ""] = route.split(" ");
    const isFile = body instanceof Uint8Array;
    // fetch gives up after five minutes, which the upload of an update can take.
    const outgoing = request(`${this.#origin}${path}`, {
      method,
      ...connection,
      signal: AbortSignal.timeout(method === "GET" ? answerMs : documentMs),
      headers: {
        cookie: this.#cookie,
        "quoin-csrf": this.#csrf,
        origin: this.#origin,
        ...(body === undefined
          ? {}
          : { "content-type": isFile ? "application/octet-stream" : "application/json" }),
        ...headers,
      },
    });
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.on("response", resolve).on("error", reject);
      outgoing.end(isFile ? body : JSON.stringify(body));
    });
    const { statusCode = 0 } = answer;
    const text = await readText(answer);
    // On a slow host, an update outlasts the session, or the recent sign-in that a sensitive change needs.
    const isExpired = (statusCode === 401 && method === "GET") || text.includes('"proof-needed"');
    if (isExpired && this.#credentials && !isRetry) {
      await this.sendRequest("POST /api/v1/session", this.#credentials);
      return this.sendRequest(route, body, headers, true);
    }
    if (statusCode >= 300) throw new Error(`${route}: ${statusCode} ${text.slice(0, 500)}`);
    if (/^POST \/api\/v1\/(session|setup)$/.test(route)) {
      const { login, password } = body as Credentials;
      this.#credentials = { login, password };
    }
    const cookies = (answer.headers["set-cookie"] ?? []).map((each) => each.split(";")[0] ?? "");
    if (cookies.length > 0) this.#cookie = cookies.join("; ");
    const parsed = JSON.parse(text) as { csrf?: string };
    if (typeof parsed.csrf === "string") this.#csrf = parsed.csrf;
    return parsed as Answer;
  }
}
