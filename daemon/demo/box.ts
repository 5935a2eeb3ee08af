// Runs the demo's box as a child process and drives it through its public interfaces: IPP, the `quoin`
// command and the API.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { flushCompileCache } from "node:module";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import type { Row } from "#domain/money/ledger.ts";
import { charsetAndLanguage, group, groupOf, mime, nameValue, numberOf, uri } from "#ipp-protocol/build.ts";
import { sendIppRequest } from "#ipp-protocol/client.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom, uuidv7 } from "#runtime/random.ts";

interface BoxAddresses {
  readonly box: string;
  readonly http: string;
  readonly ipp: string;
}

const main = join(import.meta.dirname, "../main.ts");
const run = promisify(execFile);
/** Timeout for each demo step. A step takes a second or two, or up to a minute on a busy machine. */
const timeoutMs = 120_000;

export type PrintLine = (line: string) => void;

/** The headers that identify a signed-in person or a terminal's screen. */
export type DemoSession = Readonly<Record<string, string>>;

const cookieOf = (response: Response): string => response.headers.get("set-cookie")?.split(";")[0] ?? "";

export class DemoBox {
  readonly data: string;
  readonly log: string;
  readonly #node: string;
  readonly #program: string;
  readonly #printLine: PrintLine;
  #process: ChildProcess | undefined;
  #ready: BoxAddresses | undefined;
  #pagesBuilt: Promise<number | null> | undefined;

  /** `node` is the path of the Node.js executable that runs the box. */
  constructor(data: string, node: string, printLine: PrintLine, program = main) {
    this.#node = node;
    this.#program = program;
    this.data = data;
    this.log = join(data, "box.log");
    this.#printLine = printLine;
  }

  /** Begins to build the pages, for which `start` then waits. */
  buildPages(script: string): void {
    const builder = spawn(this.#node, [script, "--quick"], { stdio: ["ignore", 2, 2] });
    this.#pagesBuilt = new Promise((resolve) => builder.once("exit", resolve));
  }

  /** Starts the box, listening on free ports of `host`. */
  async start(settings: string, host = "127.0.0.1"): Promise<void> {
    // The box then need not compile again what this process has loaded.
    flushCompileCache();
    if (this.#pagesBuilt && (await this.#pagesBuilt) !== 0) throw new Error("the pages could not be built");
    const config = join(this.data, "quoin.yaml");
    await writeFile(config, settings);
    const args = [
      this.#program,
      "run",
      "--data",
      this.data,
      "--config",
      config,
      "--http",
      `${host}:0`,
      "--ipp",
      `${host}:0`,
    ];
    this.#process = spawn(this.#node, args, { stdio: ["ignore", "pipe", "pipe"] });
    this.#process.stderr?.pipe(createWriteStream(this.log, { flags: "a" }));
    const lines = createInterface({ input: this.#process.stdout as NodeJS.ReadableStream });
    const [first = ""] = (await Promise.race([once(lines, "line"), once(lines, "close")])) as [string?];
    if (!first.startsWith("{")) throw new Error(`the box did not start; see ${this.log}`);
    this.#ready = JSON.parse(first) as BoxAddresses;
    lines.on("line", this.#printLine);
  }

  get ready(): BoxAddresses {
    if (this.#ready === undefined) throw new Error("the box is not started");
    return this.#ready;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Stops the box and waits for its process to exit. */
  async end(): Promise<void> {
    if (this.#process?.exitCode !== null || this.#process.signalCode !== null) return;
    const gone = this.waitForExit();
    this.stop();
    await gone;
  }

  stop(): void {
    this.#process?.kill("SIGTERM");
  }

  /** Resolves when the box's process exits. */
  waitForExit(): Promise<void> {
    return new Promise((resolve) => this.#process?.once("exit", () => resolve()));
  }

  /** Runs a `quoin` command and echoes the command line. */
  quoin(...args: string[]): Promise<string> {
    const commandLine = args.map((arg) => (/[^\w./:-]/.test(arg) ? `"${arg}"` : arg)).join(" ");
    this.#printLine(`  $ quoin ${commandLine}`);
    return this.#runCommand(...args);
  }

  /** Runs a `quoin` command without echoing it, and parses its JSON output. */
  async runQuietly(...args: string[]): Promise<Record<string, unknown>> {
    return JSON.parse(await this.#runCommand(...args)) as Record<string, unknown>;
  }

  async #runCommand(...args: string[]): Promise<string> {
    return (
      await run(this.#node, [main, ...args, "--data", this.data, "--json"], { maxBuffer: 64 * 1024 * 1024 })
    ).stdout;
  }

  /**
   * Calls the API with the box's token, or in a session. `route` is a method and a path below /api/v1, such
   * as "GET /status". A body of bytes is sent as a file.
   */
  async call<Answer = unknown>(route: string, body?: object, session?: DemoSession): Promise<Answer> {
    return (await this.#send(route, body, session ?? (await this.#operatorHeaders()))).json() as Answer;
  }

  signIn(login: string, password: string): Promise<DemoSession> {
    return this.#openSession("POST /session", { login, password, ownDevice: true });
  }

  /** The visit has the language of this shell, because a kiosk takes on that of a visitor who types their code. */
  beginVisit(): Promise<DemoSession> {
    return this.#openSession(
      "POST /visits",
      {},
      { "accept-language": new Intl.Collator().resolvedOptions().locale },
    );
  }

  async #openSession(route: string, body: object, headers = {}): Promise<DemoSession> {
    const response = await this.#send(route, body, headers);
    return { cookie: cookieOf(response), "quoin-csrf": ((await response.json()) as { csrf: string }).csrf };
  }

  /** Pairs a screen with its terminal. */
  async openKiosk(token: string): Promise<DemoSession> {
    return { cookie: cookieOf(await this.#send("POST /kiosk", { token }, {})), "quoin-csrf": "kiosk" };
  }

  #send(route: string, body: object | undefined, caller: DemoSession): Promise<Response> {
    const [method = "", path = ""] = route.split(" ");
    const headers = { ...caller, "idempotency-key": uuidv7(systemClock.now(), systemRandom) };
    const [type, content] =
      body instanceof Uint8Array
        ? ["application/octet-stream", Buffer.from(body)]
        : ["application/json", JSON.stringify(body)];
    return this.#request(
      `/api/v1${path}`,
      body === undefined
        ? { method, headers }
        : { method, headers: { ...headers, "content-type": type }, body: content },
    );
  }

  /** Reads through the API, because running a CLI command for every poll would take half a second. */
  async #read(path: string): Promise<string> {
    return (await this.#request(path, { headers: await this.#operatorHeaders() })).text();
  }

  async #operatorHeaders(): Promise<{ authorization: string }> {
    const token = await readFile(join(this.data, "secrets/api-token"), "utf8");
    return { authorization: `Bearer ${token.trim()}` };
  }

  async #request(path: string, request: RequestInit): Promise<Response> {
    const response = await fetch(new URL(path, this.ready.http), request);
    if (!response.ok) throw new Error(`${path} was answered ${response.status}: ${await response.text()}`);
    return response;
  }

  async rows(): Promise<Row[]> {
    return (await this.#read("/api/v1/ledger/rows"))
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => JSON.parse(line) as Row);
  }

  async credit(login: string): Promise<number> {
    return (JSON.parse(await this.#read(`/api/v1/users/${login}`)) as { balance: number }).balance;
  }

  /** Waits until `count` held jobs have been priced. */
  async waitForPrices(count: number): Promise<void> {
    await this.until("the price of what waits", async () => {
      const { jobs } = JSON.parse(await this.#read("/api/v1/jobs?held=true")) as {
        jobs: { price?: number }[];
      };
      return jobs.filter((job) => job.price !== undefined).length >= count || undefined;
    });
  }

  /**
   * Polls until `poll` returns a value, and throws on timeout. `description` names the awaited event in the
   * error.
   */
  async until<T>(description: string, poll: () => Promise<T | undefined>): Promise<T> {
    const end = systemClock.monotonic() + timeoutMs;
    while (systemClock.monotonic() < end) {
      const found = await poll();
      if (found !== undefined) return found;
      await systemClock.sleep(100);
    }
    throw new Error(`waited ${timeoutMs / 1000} s for ${description}; see ${this.log}`);
  }

  /** Submits a document with IPP Print-Job and returns its job-id. */
  async submit(document: Uint8Array, login: string, title: string): Promise<number> {
    const { ipp } = this.ready;
    const attributes = [
      ...charsetAndLanguage("en"),
      uri("printer-uri", ipp),
      nameValue("requesting-user-name", login),
      nameValue("job-name", title),
      mime("document-format", "application/pdf"),
    ];
    const message = {
      version: [2, 0] as const,
      code: operations.printJob,
      requestId: 1,
      groups: [group(tags.operation, attributes)],
    };
    const response = await sendIppRequest(ipp, message, {
      clock: systemClock,
      signal: systemClock.timeout(timeoutMs),
      accept: async () => true,
      document: (async function* () {
        yield document;
      })(),
    });
    const number = numberOf(groupOf(response, tags.job), "job-id");
    if (number === undefined)
      throw new Error(`the box refused the job with IPP status 0x${response.code.toString(16)}`);
    return number;
  }
}
