// Runs the demonstration's box as a process of its own, used through its public interfaces: IPP for jobs, the `quoin` command, and the API.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { createWriteStream } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import type { JobRow, Row } from "../domain/ledger.ts";
import { group, groupOf, languageOf, mime, nameValue, numberOf, uri } from "../ipp-protocol/build.ts";
import { ippCall } from "../ipp-protocol/client.ts";
import { operations } from "../ipp-protocol/codes.ts";
import { tags } from "../ipp-protocol/message.ts";
import { systemClock } from "../runtime/clock.ts";

interface BoxAddresses {
  readonly box: string;
  readonly http: string;
  readonly ipp: string;
}

const main = join(import.meta.dirname, "../main.ts");
const run = promisify(execFile);
/** Everything here takes a second or two, and on a busy machine a minute; a demo that hangs says so. */
const patienceMs = 120_000;

export type PrintLine = (line: string) => void;

export class DemoBox {
  readonly data: string;
  readonly log: string;
  readonly #node: string;
  readonly #tell: PrintLine;
  #process: ChildProcess | undefined;
  #ready: BoxAddresses | undefined;

  /** `node`: the program that runs it. */
  constructor(data: string, node: string, tell: PrintLine) {
    this.#node = node;
    this.data = data;
    this.log = join(data, "box.log");
    this.#tell = tell;
  }

  /** `host`: where it listens, on free ports. */
  async start(settings: string, host = "127.0.0.1"): Promise<void> {
    const config = join(this.data, "quoin.yaml");
    await writeFile(config, settings);
    const args = [
      main,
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
    for await (const line of createInterface({ input: this.#process.stdout as NodeJS.ReadableStream })) {
      this.#ready = JSON.parse(line) as BoxAddresses;
      return;
    }
    throw new Error(`the box did not start; see ${this.log}`);
  }

  get ready(): BoxAddresses {
    if (this.#ready === undefined) throw new Error("the box is not started");
    return this.#ready;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Resolves when it has ended. */
  async end(): Promise<void> {
    if (this.#process?.exitCode !== null || this.#process.signalCode !== null) return;
    const gone = this.waitForExit();
    this.stop();
    await gone;
  }

  stop(): void {
    this.#process?.kill("SIGTERM");
  }

  /** Resolves when its process is gone. */
  waitForExit(): Promise<void> {
    return new Promise((resolve) => this.#process?.once("exit", () => resolve()));
  }

  /** Runs `quoin …` as a person would, and shows it. */
  quoin(...args: string[]): Promise<string> {
    const shown = args.map((arg) => (/[^\w./:-]/.test(arg) ? `"${arg}"` : arg)).join(" ");
    this.#tell(`  $ quoin ${shown}`);
    return this.#quietly(...args);
  }

  /** The same, unseen. */
  async runQuietly(...args: string[]): Promise<Record<string, unknown>> {
    return JSON.parse(await this.#quietly(...args)) as Record<string, unknown>;
  }

  async #quietly(...args: string[]): Promise<string> {
    return (
      await run(this.#node, [main, ...args, "--data", this.data, "--json"], { maxBuffer: 64 * 1024 * 1024 })
    ).stdout;
  }

  /** Calls the API as an operator, by the box's token; or with a cookie, as a screen. */
  async callApi(
    method: string,
    path: string,
    body: object,
    cookie?: string,
  ): Promise<{ json: unknown; cookie: string }> {
    const caller = cookie === undefined ? await this.#operator() : { cookie, "quoin-csrf": "kiosk" };
    const headers = { "content-type": "application/json", ...caller };
    const answer = await this.#request(path, { method, headers, body: JSON.stringify(body) });
    return { json: await answer.json(), cookie: answer.headers.get("set-cookie")?.split(";")[0] ?? "" };
  }

  /** Reads through the API: a command for each look would take half a second. */
  async #read(path: string): Promise<string> {
    return (await this.#request(path, { headers: await this.#operator() })).text();
  }

  async #operator(): Promise<{ authorization: string }> {
    const token = await readFile(join(this.data, "secrets/api-token"), "utf8");
    return { authorization: `Bearer ${token.trim()}` };
  }

  async #request(path: string, request: RequestInit): Promise<Response> {
    const answer = await fetch(new URL(path, this.ready.http), request);
    if (!answer.ok) throw new Error(`${path} was answered ${answer.status}: ${await answer.text()}`);
    return answer;
  }

  async rows(): Promise<Row[]> {
    return (await this.#read("/api/v1/ledger/rows"))
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => JSON.parse(line) as Row);
  }

  async ended(): Promise<JobRow[]> {
    return (await this.rows()).filter((row) => row.kind === "job");
  }

  async credit(login: string): Promise<number> {
    return (JSON.parse(await this.#read(`/api/v1/users/${login}`)) as { balance: number }).balance;
  }

  /** Waits until so many held jobs have their price. */
  async waitForPrices(count: number): Promise<void> {
    await this.until("the price of what waits", async () => {
      const { jobs } = JSON.parse(await this.#read("/api/v1/jobs?held=true")) as {
        jobs: { price?: number }[];
      };
      return jobs.filter((job) => job.price !== undefined).length >= count || undefined;
    });
  }

  /** Waits for what the box does by itself; every look is a real one. */
  async until<T>(what: string, look: () => Promise<T | undefined>): Promise<T> {
    const end = systemClock.monotonic() + patienceMs;
    while (systemClock.monotonic() < end) {
      const found = await look();
      if (found !== undefined) return found;
      await systemClock.sleep(100);
    }
    throw new Error(`waited ${patienceMs / 1000} s for ${what}; see ${this.log}`);
  }

  /** Print-Job with our own client. Answers IPP's job-id. */
  async submit(document: Uint8Array, login: string, title: string): Promise<number> {
    const { ipp } = this.ready;
    const attributes = [
      ...languageOf("en"),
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
    const answer = await ippCall(ipp, message, {
      clock: systemClock,
      signal: systemClock.timeout(patienceMs),
      accept: async () => true,
      document: (async function* () {
        yield document;
      })(),
    });
    const number = numberOf(groupOf(answer, tags.job), "job-id");
    if (number === undefined)
      throw new Error(`the box refused the job with IPP status 0x${answer.code.toString(16)}`);
    return number;
  }
}
