// Finds and triggers every point at which the daemon can crash while it releases a job. A dry run under
// strace lists the daemon's write, sync, rename, remove and send calls. Each later run is killed as it enters
// one of those calls. strace counts `when=N` per thread, so only one thread is traced at a time.
// UV_THREADPOOL_SIZE=1 keeps all file work on one pool thread.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { cp, readdir, readFile, stat } from "node:fs/promises";
import { join, relative } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { untilEqual, untilMatch } from "#test/runner/deadline.ts";
import { type BoxProcess, newDirectory, removeDirectory, startBoxProcess, until } from "./box-process.ts";

export type ThreadName = "main" | "pool";

/** The n-th system call of one kind on a thread, counted from the key press that starts the release. */
export interface CrashPoint {
  readonly thread: ThreadName;
  readonly call: string;
  readonly n: number;
  /**
   * The file or network peer that the system call used in the dry run. Undefined for the one extra crash
   * point that is added after the dry run's last call; it is no error if a test run never reaches that point.
   */
  readonly place?: string;
}

export const nameOf = ({ thread, call, n }: CrashPoint): string => `${thread} thread, ${call} ${n}`;

/**
 * System calls that make a step durable or visible elsewhere, including ones that only a future Node version
 * might use.
 */
const calls = [
  "fsync",
  "fdatasync",
  "msync",
  "sync_file_range",
  "rename",
  "renameat",
  "renameat2",
  "unlink",
  "unlinkat",
  "truncate",
  "ftruncate",
  "sendto",
  "sendmsg",
  "sendmmsg",
  "write",
  "writev",
  "pwrite64",
  "pwritev",
  "pwritev2",
];

/** A data directory with one held, priced job; each run works on a copy of it. */
export interface PreparedData {
  readonly data: string;
  readonly job: { readonly id: string; readonly number: number };
  readonly printerPort: number;
}

const env = { UV_THREADPOOL_SIZE: "1" };

/**
 * Starts a box on a copy of the prepared directory, waits for the printer's status, and signs the job's owner
 * in at the terminal.
 */
export async function startSignedInBox(prepared: PreparedData): Promise<BoxProcess> {
  const data = await newDirectory();
  await cp(prepared.data, data, { recursive: true });
  const box = await startBoxProcess({ data, env });
  await untilEqual(
    "the printer's state",
    async () => {
      const { printers } = await box.client.call("GET /api/v1/printers", {});
      return printers[0]?.state;
    },
    "idle",
  );
  const params = { terminal: "hall" };
  await box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: "C0FFEE" } });
  await untilMatch(
    "the list at the terminal",
    async () => {
      const { state, lines } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", { params });
      return `${state}: ${lines.join(" ")}`;
    },
    /^list: .*0\.30/,
  );
  return box;
}

/** Presses "select all" and "print". The box may die before it responds. */
export const pressPrintAll = (box: BoxProcess): Promise<void> =>
  box.client
    .call("POST /api/v1/terminals/{terminal}/keys", {
      params: { terminal: "hall" },
      body: { keys: "##" },
    })
    .then(
      () => undefined,
      () => undefined,
    );

/**
 * Lists every traced call of a complete release in order, plus one point after the last call of each kind.
 */
export async function listCrashPoints(prepared: PreparedData): Promise<CrashPoint[]> {
  const box = await startSignedInBox(prepared);
  const trace = join(box.data, "trace");
  try {
    const strace = await attach(box.pid, ["-f", "-yy", "-o", trace, "-e", `trace=${calls.join(",")}`]);
    await pressPrintAll(box);
    await waitForRelease(box, prepared, trace);
    await detach(strace);
    return parseCrashPoints(await readFile(trace, "utf8"), box, prepared);
  } finally {
    await box.kill();
    await removeDirectory(box.data);
  }
}

interface TracedPoint {
  readonly point: CrashPoint;
  /**
   * True if the system call writes a frame of the ledger's write-ahead log. Such frames take effect only once
   * the last of them is written and synced.
   */
  readonly frame: boolean;
}

/** The pool's writes to a file lie among a varying number of wake-ups, so strace counts only that file's. */
const isCountedByFile = ({ thread, call }: Pick<CrashPoint, "thread" | "call">): boolean =>
  thread === "pool" && call === "write";

function parseCrashPoints(trace: string, box: BoxProcess, prepared: PreparedData): CrashPoint[] {
  const counts = new Map<string, number>();
  const traced: TracedPoint[] = [];
  for (const line of trace.split("\n")) {
    const [, tid, call = "", rest = ""] = /^(\d+) +(\w+)\((.*)$/.exec(line) ?? [];
    if (tid === undefined) continue;
    const thread = Number(tid) === box.pid ? "main" : "pool";
    // Skip the eventfd write with which a worker wakes the main thread: it is neither durable nor visible
    // outside the process.
    if (call === "write" && thread === "pool" && /^\d+<anon_inode:\[eventfd/.test(rest)) continue;
    const place = placeOf(rest, box, prepared);
    const kind = isCountedByFile({ thread, call }) ? `${thread} ${call} ${place}` : `${thread} ${call}`;
    const n = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, n);
    traced.push({
      point: { thread, call, n, place },
      frame: /^\d+<[^>]*-wal>/.test(rest) && call === "pwrite64",
    });
  }
  const inner = ({ frame }: TracedPoint, i: number): boolean =>
    frame && traced[i - 1]?.frame === true && traced[i + 1]?.frame === true;
  const pastLastCall = [...counts].map(([key, count]): CrashPoint => {
    const [thread, call] = key.split(" ") as [ThreadName, string];
    return { thread, call, n: count + 1 };
  });
  return [...traced.filter((each, i) => !inner(each, i)).map(({ point }) => point), ...pastLastCall];
}

/** Returns the file or peer that a call's first argument refers to. */
function placeOf(rest: string, { data }: BoxProcess, { job, printerPort }: PreparedData): string {
  const path = /^(?:\d+<|")(\/[^>"]*)/.exec(rest)?.[1];
  if (path !== undefined) return relative(data, path).replace(job.id, "JOB") || "data directory";
  const sentTo = /^\d+<TCP[^>]*->[^\]]*:(\d+)\]>/.exec(rest)?.[1];
  return Number(sentTo) === printerPort ? "printer" : "client";
}

/**
 * Releases a job and kills the box at the crash point. Returns the file or network peer of the system call at
 * which the box was killed, or undefined if the release finished first. The box is dead in both cases.
 */
export async function killAt(
  box: BoxProcess,
  prepared: PreparedData,
  { thread, call, n, place }: CrashPoint,
): Promise<string | undefined> {
  const tid = thread === "main" ? box.pid : await findPoolThread(box.pid);
  const trace = join(box.data, "trace");
  const strace = await attach(tid, [
    "-yy",
    "-o",
    trace,
    ...(isCountedByFile({ thread, call }) && place ? ["-P", join(box.data, place)] : []),
    "-e",
    `trace=${call}`,
    "-e",
    `inject=${call}:signal=KILL:when=${n}`,
  ]);
  let gone = false;
  void box.exited.then(() => (gone = true));
  void pressPrintAll(box); // not awaited, because a killed box never responds
  await Promise.race([box.exited, waitForRelease(box, prepared, trace)]);
  await detach(strace);
  const killed = gone;
  await box.kill();
  const last = (await readFile(trace, "utf8")).split("\n").findLast((line) => line.startsWith(`${call}(`));
  return killed && last !== undefined ? placeOf(last.slice(call.length + 1), box, prepared) : undefined;
}

/**
 * Waits, without sending the box any request, until the job's document is destroyed, its row is in the ledger
 * and the traced thread is idle.
 */
async function waitForRelease(box: BoxProcess, { job }: PreparedData, trace: string): Promise<void> {
  const file = join(box.data, "spool", `${job.id}.job`);
  let last = -1;
  let quietSince = systemClock.monotonic();
  await until("the end of the release", async () => {
    const size = await stat(trace).then(
      (found) => found.size,
      () => 0,
    );
    if (existsSync(file) || size !== last) quietSince = systemClock.monotonic();
    last = size;
    return systemClock.monotonic() - quietSince > quietMs ? true : undefined;
  });
}

/**
 * If no system call is traced for this long, the release counts as finished. The time must outlast a normal
 * pause: the box collects new ledger rows for 50 ms before it moves them from the store to the ledger, and on
 * a busy machine that takes several times as long.
 */
const quietMs = 700;

async function findPoolThread(pid: number): Promise<number> {
  for (const tid of await readdir(`/proc/${pid}/task`)) {
    if ((await readFile(`/proc/${pid}/task/${tid}/comm`, "utf8")).trim() === "libuv-worker")
      return Number(tid);
  }
  throw new Error("the daemon has no pool thread");
}

/**
 * Attaches strace to a thread and waits for its "attached" message on stderr, from which point it counts
 * calls.
 */
async function attach(tid: number, args: readonly string[]): Promise<ChildProcess> {
  const strace = spawn("strace", [...args, "-p", String(tid)], { stdio: ["ignore", "ignore", "pipe"] });
  const stderrChunks: string[] = [];
  await new Promise<void>((resolve, reject) => {
    strace.stderr.setEncoding("utf8").on("data", (text: string) => {
      stderrChunks.push(text);
      if (stderrChunks.join("").includes("attached")) resolve();
    });
    strace.once("exit", () => reject(new Error(`strace did not attach: ${stderrChunks.join("")}`)));
  });
  return strace;
}

async function detach(strace: ChildProcess): Promise<void> {
  if (strace.exitCode !== null || strace.signalCode !== null) return;
  const exited = once(strace, "exit");
  strace.kill("SIGINT");
  await exited;
}
