// Runs several real boxes on loopback, and joins them into a cluster with the same commands that an operator
// uses. Each voting box runs a real etcd.
import { AssertionError } from "node:assert";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterView } from "#domain/boxes/cluster-view.ts";
import { systemClock } from "#runtime/clock.ts";
import { DeadlineError, pauseAfter } from "#test/runner/deadline.ts";
import { buildClusterSettings } from "./box-pair.ts";
import { type BoxProcess, hallConfig, removeDirectory, startBoxProcess } from "./box-process.ts";
import { startHostedBox } from "./hosted-box.ts";

/** Timeout that allows for three boxes, three etcds and other tests sharing two cores. */
const timeoutMs = 90_000;

export interface BoxPlan {
  readonly name: string;
  readonly data: string;
  readonly config: string;
  readonly env: Readonly<Record<string, string>>;
  /** Command prefix for the box's next start, such as a wrapper that sets resource limits. */
  under?: readonly string[];
  /** The box's current process. */
  box: BoxProcess;
}

export interface Boxes extends AsyncDisposable {
  readonly all: readonly BoxPlan[];
  at(i: number): BoxProcess;
  /** Restarts box `i` after it was stopped or killed. */
  restart(i: number): Promise<BoxProcess>;
  /** Kills box `i` and its etcd, as a power cut does. */
  cutPower(i: number): Promise<void>;
  view(i: number): Promise<ClusterView>;
  /** Waits until box `i`'s view of the cluster satisfies `holds`. */
  waitForView(i: number, holds: (view: ClusterView) => boolean, description: string): Promise<ClusterView>;
}

/** Resumes a process that a test has suspended, because a suspended process does not handle SIGTERM. */
function resumeProcess(pid: number): void {
  try {
    process.kill(pid, "SIGCONT");
  } catch {
    // The process has already exited, or the box has no process of its own.
  }
}

/**
 * Polls until a condition holds in a cluster. A box that refuses or does not answer is asked again, because
 * it might be restarting or the cluster might be electing a leader.
 */
export async function until<T>(poll: () => Promise<T | undefined | false>, description: string): Promise<T> {
  const start = systemClock.monotonic();
  for (let last: unknown; ;) {
    try {
      const found = await poll();
      if (found) return found;
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      last = error;
    }
    const waited = systemClock.monotonic() - start;
    if (waited > timeoutMs) throw new DeadlineError(`never: ${description}`, { cause: last });
    await systemClock.sleep(Math.max(100, pauseAfter(waited)));
  }
}

/**
 * A "hosted" box shares a process with others, which is much cheaper. Use "own" if the test kills or pauses
 * the box, sets its environment or reads its log. A restarted box always gets its own process.
 */
type Housing = "own" | "hosted";

/** Appends the end of each box's log to an error. */
function withLogs(error: unknown, all: readonly BoxPlan[], ...more: readonly string[]): Error {
  const logs = all.map(({ name, box }) => `${name}: ${box.log().slice(-4000)}`);
  return new Error([(error as Error).message, ...more, ...logs].join("\n"), { cause: error });
}

async function startHosted(config: string): Promise<BoxProcess> {
  const box = await startHostedBox(config);
  const { promise: exited, resolve } = Promise.withResolvers<number>();
  return {
    ...box,
    exited,
    pid: Number.NaN,
    kill: () => Promise.reject(new Error("a hosted box cannot be killed")),
    stop: async () => {
      await box.stop();
      resolve(0);
      return exited;
    },
  };
}

/**
 * Starts boxes that are not yet a cluster. `wanted` says for each box whether it shares a process; if
 * `wanted` is a number, that many boxes start in their own processes. `settings` gives each box's extra
 * settings, which replace the hall's if they begin with `version:`, and `env` the environment of boxes with
 * their own process.
 */
export async function startBoxes(
  wanted: number | readonly Housing[],
  settings: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
): Promise<Boxes> {
  const housings = typeof wanted === "number" ? Array.from({ length: wanted }, (): Housing => "own") : wanted;
  const all: BoxPlan[] = [];
  for (let i = 1; i <= housings.length; i++) {
    const config = `${settings[i - 1]?.startsWith("version:") ? "" : hallConfig}box: { name: box${i} }
${await buildClusterSettings()}${settings[i - 1] ?? ""}
`;
    const box =
      housings[i - 1] === "hosted" ? await startHosted(config) : await startBoxProcess({ config, env });
    all.push({ name: `box${i}`, data: box.data, config, env, box });
  }
  return controlBoxes(all);
}

/** Takes charge of boxes that are running. */
export function controlBoxes(all: readonly BoxPlan[]): Boxes {
  const at = (i: number): BoxProcess => (all[i] as BoxPlan).box;
  const view = (i: number): Promise<ClusterView> => at(i).client.call("GET /api/v1/cluster", {});
  return {
    all,
    at,
    view,
    restart: async (i) => {
      const placed = all[i] as BoxPlan;
      placed.box = await startBoxProcess(placed);
      return placed.box;
    },
    cutPower: async (i) => {
      const { data, box } = all[i] as BoxPlan;
      const pid = Number(await readFile(join(data, "etcd/etcd.pid"), "utf8").catch(() => "0"));
      await box.kill();
      if (pid > 1) process.kill(pid, "SIGKILL");
    },
    waitForView: async (i, holds, description) => {
      let seen: ClusterView | undefined;
      const look = async () => holds((seen = await view(i))) && seen;
      try {
        return await until(look, `box ${i + 1} sees that ${description}`);
      } catch (error) {
        throw withLogs(error, all, JSON.stringify(seen));
      }
    },
    [Symbol.asyncDispose]: async () => {
      for (const { box } of all) resumeProcess(box.pid);
      await Promise.all(all.map(({ box }) => box.stop()));
      for (const { data } of all) await removeDirectory(data);
    },
  };
}

/** Forms a cluster: the first box founds it, the others join, and `voters` of them become voters. */
export async function formCluster(boxes: Boxes, voters: number): Promise<void> {
  await boxes.at(0).quoin("cluster", "init");
  for (let i = 1; i < boxes.all.length; i++) {
    const { token } = await boxes.at(0).quoin("cluster", "token");
    await boxes.at(i).quoin("cluster", "join", String(token));
  }
  for (let i = 1; i < voters; i++) {
    await boxes
      .at(0)
      .quoin("cluster", "promote", `box${i + 1}`)
      .catch((error: unknown) => Promise.reject(withLogs(error, boxes.all)));
  }
  for (let i = 0; i < boxes.all.length; i++)
    await boxes.waitForView(
      i,
      ({ linked, boxes: all }) => linked && all.every(({ state }) => state === "reached"),
      "all are there",
    );
}
