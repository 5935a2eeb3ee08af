// Runs etcd beside the daemon of a voter: in a directory of its own, started again when it ends, its last words kept. An etcd that outlived
// a killed daemon is known by its command line, and ended first.
import { type ChildProcess, spawn } from "node:child_process";
import { chmodSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { supportedVersionOf } from "./etcd-binary.ts";
import { dataOf, endOrphans, type EtcdMember, flags } from "./etcd-member.ts";
import { endOf, type EtcdEnd, read, type EtcdLogLine } from "./etcd-words.ts";

export interface EtcdProcessOptions {
  readonly binary: string;
  readonly member: EtcdMember;
  /** Limit of its heap, in bytes. */
  readonly memoryBytes?: number;
  /** Ends a process of this machine at once. */
  readonly kill: (pid: number) => void;
  /** Called each time etcd ended by itself; where it is damaged or removed it is not started again. Must not throw. */
  readonly ended?: (end: EtcdEnd) => void;
  readonly clock: { monotonic(): number; after(ms: number, act: () => void): () => void };
  readonly log: {
    info(event: string, facts?: object): void;
    warn(event: string, facts?: object): void;
    error(event: string, facts?: object): void;
  };
}

export interface EtcdProcess {
  /** Number of starts, and the last end, where there was one. */
  state(): { readonly running: boolean; readonly starts: number; readonly ended?: EtcdEnd };
  /** SIGTERM, then SIGKILL; resolves once it is gone. */
  stop(): Promise<void>;
}

const usualMemory = 192 * 1024 * 1024;
/** Percent by which its heap grows before it is collected. Go's own 100 held 85 MB after 1 500 batches where this holds 70, and was no faster. */
const heapGrowth = 50;
/** The same of a large store, whose index fills the heap: with 100 000 people it is 20 MB smaller, and has as much room as a small one. */
const largeBytes = 32 * 1024 * 1024;
const heapGrowthOfLarge = 15;

/** Until it is started again: doubled with each end that comes soon. */
const firstPauseMs = 500;
const lastPauseMs = 30_000;
/** Running time after which the next restart begins from the first pause again. */
const livedMs = 60_000;
const stopWithinMs = 5_000;
/** A cry and the calls that led to it. */
const lastLines = 60;

/** Starts etcd and restarts it when it ends. Throws {@link StoreUnavailable} when the binary is none, too old or too new. */
export function runEtcd(options: EtcdProcessOptions): EtcdProcess {
  const { binary, member } = options;
  const version = supportedVersionOf(binary);
  mkdirSync(member.directory, { recursive: true, mode: 0o700 });
  chmodSync(member.directory, 0o700);
  return new SupervisedEtcd(options, version);
}

class SupervisedEtcd implements EtcdProcess {
  readonly #options: EtcdProcessOptions;
  readonly #version: string;
  readonly #pidFile: string;
  #child: ChildProcess | undefined;
  #starts = 0;
  #pauseMs = firstPauseMs;
  #ended: EtcdEnd | undefined;
  #stopping = false;
  #cancelPause: () => void = () => undefined;
  #warned = "";

  constructor(options: EtcdProcessOptions, version: string) {
    this.#options = options;
    this.#version = version;
    this.#pidFile = join(options.member.directory, "etcd.pid");
    this.#start();
  }

  state(): { running: boolean; starts: number; ended?: EtcdEnd } {
    return {
      running: this.#child !== undefined,
      starts: this.#starts,
      ...(this.#ended ? { ended: this.#ended } : {}),
    };
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    this.#cancelPause();
    const child = this.#child;
    if (!child) return;
    const gone = new Promise<void>((resolve) => child.once("close", () => resolve()));
    child.kill("SIGTERM");
    const cancel = this.#options.clock.after(stopWithinMs, () => child.kill("SIGKILL"));
    await gone;
    cancel();
  }

  #start(): void {
    const { binary, member, memoryBytes = usualMemory, kill, clock } = this.#options;
    endOrphans(member.directory, kill);
    const startedAt = clock.monotonic();
    const said: EtcdLogLine[] = [];
    const child = spawn(binary, flags(member, this.#version), {
      stdio: ["ignore", "ignore", "pipe"],
      env: { GOGC: `${heapGrowthOf(member.directory)}`, GOMEMLIMIT: `${memoryBytes}` },
    });
    this.#child = child;
    this.#starts++;
    if (child.pid !== undefined) writeFileSync(this.#pidFile, `${child.pid}\n`, { mode: 0o600 });
    createInterface({ input: child.stderr }).on("line", (line) => this.#heard(read(line), said));
    child.on("error", (error) => said.push({ level: "fatal", words: error.message }));
    child.once("close", (code, signal) => {
      this.#child = undefined;
      rmSync(this.#pidFile, { force: true });
      if (!this.#stopping) this.#over(endOf(said, `exit ${code ?? signal}`), clock.monotonic() - startedAt);
    });
  }

  #over(end: EtcdEnd, livedForMs: number): void {
    const { clock, log, ended } = this.#options;
    this.#ended = end;
    ended?.(end);
    if (end.why === "removed" || end.why === "damaged") return log.error("etcd ended for good", end);
    if (livedForMs >= livedMs) this.#pauseMs = firstPauseMs;
    log.error("etcd ended and is started again", { ...end, inMs: this.#pauseMs });
    this.#cancelPause = clock.after(this.#pauseMs, () => this.#start());
    this.#pauseMs = Math.min(this.#pauseMs * 2, lastPauseMs);
  }

  /** Once: whom it turns away knocks ten times a second. */
  #warns(words: string): void {
    if (words !== this.#warned) this.#options.log.info("etcd warns", { words });
    this.#warned = words;
  }

  /** Keeps what could be its last words, and passes on what its operator should know: of a stack of calls, the first line. */
  #heard(line: EtcdLogLine | undefined, said: EtcdLogLine[]): void {
    if (!line) return;
    const inDespair = line.level === "panic" && said.some(({ level }) => level === "panic");
    said.push(line);
    if (said.length > lastLines) said.splice(0, 1);
    if (line.level === "warn") this.#warns(line.words);
    else if (!inDespair) this.#options.log.warn("etcd reports", line);
  }
}

/** Growth of its heap: the part of every key that it keeps in memory grows with its file. */
function heapGrowthOf(directory: string): number {
  const file = statSync(join(dataOf(directory), "member/snap/db"), { throwIfNoEntry: false });
  return file && file.size >= largeBytes ? heapGrowthOfLarge : heapGrowth;
}
