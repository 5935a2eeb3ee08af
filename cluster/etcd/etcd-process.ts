// Supervises a voter's etcd process: runs it in its own directory, restarts it when it exits, and keeps its
// last log lines. First kills any etcd that outlived a killed daemon.

import { type ChildProcess, spawn } from "node:child_process";
import { chmodSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve as resolvePath } from "node:path";
import { createInterface } from "node:readline";
import type { Log } from "../log.ts";
import { requireSupportedEtcd } from "./etcd-binary.ts";
import {
  announcesLeaderChange,
  diagnoseEtcdExit,
  type EtcdExit,
  type EtcdLogLine,
  parseEtcdLogLine,
} from "./etcd-log.ts";
import { buildEtcdFlags, type EtcdMember, etcdDataPath, killOrphanedEtcds } from "./etcd-member.ts";

export interface EtcdProcessOptions {
  readonly binary: string;
  readonly member: EtcdMember;
  /** Limit of etcd's heap, in bytes. */
  readonly memoryBytes?: number;
  /** Kills a local process at once. */
  readonly kill: (pid: number) => void;
  /**
   * Called whenever etcd exits on its own. It is not restarted if it is damaged or was removed from the
   * cluster. Must not throw.
   */
  readonly ended?: (end: EtcdExit) => void;
  /** Called when etcd logs a change of leader, and whenever it exits. Must not throw. */
  readonly leaderMayHaveChanged?: () => void;
  readonly clock: { monotonic(): number; after(ms: number, act: () => void): () => void };
  readonly log: Log;
}

export interface EtcdProcess {
  /** Whether etcd is running, how often it was started, and why it last exited. */
  state(): { readonly running: boolean; readonly starts: number; readonly ended?: EtcdExit };
  /** Ends etcd and starts it again at once. */
  restart(): void;
  /** Sends SIGTERM, then SIGKILL; resolves once etcd has exited. */
  stop(): Promise<void>;
}

const defaultMemoryBytes = 192 * 1024 * 1024;
/**
 * The GOGC setting for etcd: the percentage by which its heap may grow before garbage is collected. With this
 * value, etcd used 70 MB after 1 500 batches of commands. With Go's default of 100 it used 85 MB and was no
 * faster.
 */
const heapGrowth = 50;
/**
 * From this file size on, etcd runs with a lower GOGC (the percentage by which its heap may grow between
 * garbage collections), because the index of its keys then fills most of the heap. With 100 000 users that
 * saves 20 MB. A lower percentage of the larger heap still leaves as much room to grow as a small store has.
 */
const largeBytes = 32 * 1024 * 1024;
const heapGrowthOfLarge = 15;
/** One daemon sends etcd one batch at a time. With more processors, Go wakes a spare thread for each message. */
const processors = 1;

/** Delay before a restart. It doubles each time etcd exits soon after starting. */
const firstPauseMs = 500;
const maxPauseMs = 30_000;
/** After etcd has run this long, the restart delay is reset. */
const stableUptimeMs = 60_000;
const stopWithinMs = 5_000;
/** Enough for a panic message and its stack trace. */
const maxRecentLines = 60;

/**
 * Starts etcd and restarts it when it exits. Throws {@link StoreUnavailable} if the binary is not etcd, too
 * old or too new.
 */
export function runEtcd(options: EtcdProcessOptions): EtcdProcess {
  const { binary, member } = options;
  const version = requireSupportedEtcd(binary);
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
  #ended: EtcdExit | undefined;
  #stopping = false;
  #restarting = false;
  #cancelPause: () => void = () => undefined;
  #lastWarning = "";

  constructor(options: EtcdProcessOptions, version: string) {
    this.#options = options;
    this.#version = version;
    this.#pidFile = join(options.member.directory, "etcd.pid");
    this.#start();
  }

  state(): { running: boolean; starts: number; ended?: EtcdExit } {
    return {
      running: this.#child !== undefined,
      starts: this.#starts,
      ...(this.#ended ? { ended: this.#ended } : {}),
    };
  }

  restart(): void {
    if (!this.#child) return;
    this.#restarting = true;
    void this.#endChild();
  }

  stop(): Promise<void> {
    this.#stopping = true;
    this.#cancelPause();
    return this.#endChild();
  }

  async #endChild(): Promise<void> {
    const child = this.#child;
    if (!child) return;
    const exited = new Promise<void>((resolve) => child.once("close", () => resolve()));
    child.kill("SIGTERM");
    const cancel = this.#options.clock.after(stopWithinMs, () => child.kill("SIGKILL"));
    await exited;
    cancel();
  }

  #start(): void {
    const {
      binary,
      member,
      memoryBytes = defaultMemoryBytes,
      kill,
      clock,
      leaderMayHaveChanged,
    } = this.#options;
    killOrphanedEtcds(member.directory, kill);
    const startedAt = clock.monotonic();
    const recentLines: EtcdLogLine[] = [];
    const program = binary.includes("/") ? resolvePath(binary) : binary;
    const child = spawn(program, buildEtcdFlags(member, this.#version), {
      cwd: member.directory, // where etcd looks for the sockets of `cluster/etcd/etcd-tunnels.ts`
      stdio: ["ignore", "ignore", "pipe"],
      env: {
        GOGC: `${heapGrowthOf(member.directory)}`,
        GOMEMLIMIT: `${memoryBytes}`,
        GOMAXPROCS: `${processors}`,
      },
    });
    this.#child = child;
    this.#restarting = false;
    this.#starts++;
    if (child.pid !== undefined) writeFileSync(this.#pidFile, `${child.pid}\n`, { mode: 0o600 });
    createInterface({ input: child.stderr }).on("line", (line) => {
      if (announcesLeaderChange(line)) leaderMayHaveChanged?.();
      this.#handleLogLine(parseEtcdLogLine(line), recentLines);
    });
    child.on("error", (error) => recentLines.push({ level: "fatal", words: error.message }));
    child.once("close", (code, signal) => {
      this.#child = undefined;
      rmSync(this.#pidFile, { force: true });
      leaderMayHaveChanged?.();
      if (this.#stopping) return;
      if (this.#restarting) this.#start();
      else
        this.#handleExit(
          diagnoseEtcdExit(recentLines, `exit ${code ?? signal}`),
          clock.monotonic() - startedAt,
        );
    });
  }

  #handleExit(end: EtcdExit, uptimeMs: number): void {
    const { clock, log, ended } = this.#options;
    this.#ended = end;
    ended?.(end);
    if (end.why === "removed" || end.why === "damaged") return log.error("etcd ended for good", end);
    if (uptimeMs >= stableUptimeMs) this.#pauseMs = firstPauseMs;
    log.error("etcd ended and is started again", { ...end, inMs: this.#pauseMs });
    this.#cancelPause = clock.after(this.#pauseMs, () => this.#start());
    this.#pauseMs = Math.min(this.#pauseMs * 2, maxPauseMs);
  }

  /** Logs a warning unless it repeats the last one: a rejected peer retries ten times a second. */
  #logWarning(words: string): void {
    if (words !== this.#lastWarning) this.#options.log.info("etcd warns", { words });
    this.#lastWarning = words;
  }

  /**
   * Logs a line of etcd's output for the operator, and keeps it to diagnose a later exit of etcd. Of a stack
   * trace, only the first line is logged.
   */
  #handleLogLine(line: EtcdLogLine | undefined, recentLines: EtcdLogLine[]): void {
    if (!line) return;
    const isStackTrace = line.level === "panic" && recentLines.some(({ level }) => level === "panic");
    recentLines.push(line);
    if (recentLines.length > maxRecentLines) recentLines.splice(0, 1);
    if (line.level === "warn") this.#logWarning(line.words);
    else if (!isStackTrace) this.#options.log.warn("etcd reports", line);
  }
}

/** Chooses GOGC from the size of etcd's file, because its in-memory key index grows with the file. */
function heapGrowthOf(directory: string): number {
  const file = statSync(join(etcdDataPath(directory), "member/snap/db"), { throwIfNoEntry: false });
  return file && file.size >= largeBytes ? heapGrowthOfLarge : heapGrowth;
}
