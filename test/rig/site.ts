// The rig's site: real boxes with real etcd that can be killed, paused and cut off, and one printer that logs
// what it really printed.
import { readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterView } from "#domain/boxes/cluster-view.ts";
import { defined } from "#domain/defined.ts";
import { systemClock } from "#runtime/clock.ts";
import {
  type BoxProcess,
  newDirectory,
  removeDirectory,
  startBoxProcess,
} from "#test/e2e/support/box-process.ts";
import { type FakePrinter, startFakePrinter } from "#test/fakes/printer.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import type { Links } from "./links.ts";
import { type Answer, sendRigRequest } from "./request.ts";
import type { Members } from "./statements/causes.ts";

/** Timeout that allows for three boxes, three etcds and other tests sharing two cores. */
const timeoutMs = 120_000;
/** Time to print one side, long enough that a box can be killed during a job. */
const pageMs = 60;
const pollMs = 100;
export const simulatedDevices = "version: 1\ndevices: { simulated: true }\n";

export interface Station {
  readonly name: string;
  readonly data: string;
  readonly ipp: string;
  /** The box's current process; undefined while it is down. */
  box: BoxProcess | undefined;
  /** The box's id in the ledger. */
  id: string;
}

/** What one box has that the others do not. */
export interface Machine {
  /** An empty data directory. */
  readonly data?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly settings?: string;
}

export interface SiteOptions {
  readonly boxes: number;
  readonly links: Links;
  /** Entry point to run instead of ours, such as another checkout's `daemon/main.ts`. */
  readonly program?: string;
  /** The settings that all boxes share. By default, only simulated devices. */
  readonly settings?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly machine?: (i: number, name: string) => Promise<Machine>;
  /** Fills the data directory of the named box before its first start. */
  readonly fill?: (name: string, data: string) => Promise<void>;
}

export async function until<T>(
  poll: () => Promise<T | undefined | false>,
  description: string,
  withinMs = timeoutMs,
): Promise<T> {
  const end = systemClock.monotonic() + withinMs;
  for (let last: unknown; ;) {
    try {
      const found = await poll();
      if (found) return found;
    } catch (error) {
      last = error;
    }
    if (systemClock.monotonic() > end) throw new DeadlineError(`never: ${description}`, { cause: last });
    await systemClock.sleep(pollMs);
  }
}

export class Site implements AsyncDisposable {
  readonly stations: Station[] = [];
  readonly links: Links;
  readonly printer: FakePrinter;
  readonly #starts = new Map<string, (program?: string) => Promise<BoxProcess>>();
  /** All processes that each box has had, by box name, kept for their logs. */
  readonly #logs = new Map<string, BoxProcess[]>();

  #voters = 0;

  constructor(links: Links, printer: FakePrinter) {
    this.links = links;
    this.printer = printer;
  }

  /** Starts each box standalone, with one printer and no users. */
  static async start({
    boxes,
    links,
    program,
    settings = simulatedDevices,
    env,
    machine,
    fill,
  }: SiteOptions): Promise<Site> {
    const site = new Site(links, await startFakePrinter({ pageMs, host: links.outside }));
    const etcd = etcdBinary();
    for (let i = 0; i < boxes; i++) {
      const { config, listen, under } = await links.place(i);
      const name = `box${i + 1}`;
      const own = (await machine?.(i, name)) ?? {};
      const data = own.data ?? (await newDirectory());
      await fill?.(name, data);
      const start = (main = program): Promise<BoxProcess> =>
        startBoxProcess({
          data,
          config: `${settings}${own.settings ?? ""}box: { name: ${name} }\n${config}`,
          under,
          listen,
          ...defined({ program: main }),
          env: { ...env, ...own.env, ...defined({ QUOIN_ETCD: etcd }) },
        });
      site.#starts.set(name, start);
      const box = await start();
      site.#logs.set(name, [box]);
      links.trackProcesses(i, () => [box.pid, etcdOf(data)]);
      const scheme = listen.ipp.startsWith("127.") ? "ipp" : "ipps";
      site.stations.push({ name, data, ipp: `${scheme}://${listen.ipp}/ipp/print`, box, id: box.ready.box });
    }
    return site;
  }

  at(i: number): Station {
    return this.stations[i] as Station;
  }

  get members(): Members {
    const boxes = this.stations.map(({ name }) => name);
    return { boxes, voters: boxes.slice(0, this.#voters) };
  }

  /** Returns the process of box `i`, which has to be running. */
  running(i: number): BoxProcess {
    const { box, name } = this.at(i);
    if (!box) throw new Error(`${name} is down`);
    return box;
  }

  /** Cuts every link of box `i`, and waits until the box has noticed. */
  async cutOff(i: number): Promise<void> {
    for (const other of [...this.stations.keys()].filter((each) => each !== i)) {
      await this.links.cut(i, other);
      await this.links.cut(other, i);
    }
    const hasNoticed = async () => (await this.sendRequest(i, "GET", "outage")).body?.["since"] !== undefined;
    await until(hasNoticed, `${this.at(i).name} knows that it is cut off`);
  }

  /** Restores all links, and waits until the cluster has booked every box's journal. */
  async reconnect(): Promise<void> {
    await this.links.heal();
    await this.waitUntilConnected();
    for (const [i, { name }] of this.stations.entries()) {
      const isBack = async () => {
        const { outcome, body } = await this.sendRequest(i, "GET", "outage");
        return outcome === "done" && body?.["since"] === undefined;
      };
      await until(isBack, `${name} is no longer cut off`);
    }
  }

  /** Sends one request to box `i`, without retries. */
  sendRequest(
    i: number,
    method: string,
    path: string,
    more: { body?: object; once?: string; timeoutMs?: number } = {},
  ): Promise<Answer> {
    return sendRigRequest({
      socket: join(this.at(i).data, "quoin.sock"),
      method,
      path: `/api/v1/${path}`,
      ...more,
    });
  }

  /** Retries a request until it succeeds; throws if it is definitely refused. */
  async sendWithRetries(
    i: number,
    method: string,
    path: string,
    body?: object,
    once?: string,
  ): Promise<Record<string, unknown>> {
    const what = `${method} ${path} at ${this.at(i).name}`;
    let why = "";
    return until(async () => {
      const answer = await this.sendRequest(i, method, path, {
        ...(body ? { body } : {}),
        ...(once ? { once } : {}),
      });
      why = `${answer.code}: ${answer.body?.["detail"]}`;
      return answer.outcome === "done" && answer.body;
    }, what).catch((error: Error) => {
      throw new Error(`${error.message} (${why})`, { cause: error });
    });
  }

  async view(i: number): Promise<ClusterView | undefined> {
    return (await this.sendRequest(i, "GET", "cluster")).body as ClusterView | undefined;
  }

  /**
   * Tells whether the box shows only its local view instead of the cluster's state. That is the case while it
   * is cut off, or while its local journal has entries that the cluster has not yet booked.
   */
  async isAlone(i: number): Promise<boolean> {
    const view = await this.view(i);
    return view?.linked !== true || (view.boxes.find(({ here }) => here)?.undrained ?? 0) > 0;
  }

  /** Finds the leading voter, as the running boxes report it. */
  async findLeader(): Promise<number | undefined> {
    for (const [i, { box }] of this.stations.entries()) {
      if (!box) continue;
      const { body } = await this.sendRequest(i, "GET", "cluster", { timeoutMs: 2_000 });
      const found = (body as ClusterView | undefined)?.boxes?.find(({ executor }) => executor);
      const at = this.stations.findIndex(({ id }) => id === found?.id);
      if (at >= 0) return at;
    }
    return undefined;
  }

  /** Joins all boxes into one cluster, and makes the first `voters` of them voters. */
  async formCluster(voters: number): Promise<void> {
    this.#voters = voters;
    // A second try would be refused if the first was only slow.
    const founded = await this.sendRequest(0, "POST", "cluster", { timeoutMs });
    if (founded.outcome !== "done") await this.sendWithRetries(0, "POST", "cluster");
    await until(async () => (await this.view(0))?.role === "voter", "the first box founds a cluster");
    for (let i = 1; i < this.stations.length; i++) {
      await this.#join(i, {});
      if (i < voters) {
        const vote = async (): Promise<boolean> =>
          (await this.view(0))?.boxes.filter(({ role }) => role === "voter").length === i + 1;
        await this.sendWithRetries(0, "POST", `cluster/boxes/${this.at(i).name}/vote`)
          .then(() => until(vote, `${i + 1} boxes vote`))
          .catch((error: Error) => {
            const logs = this.logs().map(({ name, text }) => `${name}: ${text.slice(-4000)}`);
            throw new Error([error.message, ...logs].join("\n"), { cause: error });
          });
      }
    }
    await this.waitUntilConnected();
  }

  /** Cuts the power of box `i` for good, and has an empty box of the same name and address take its place. */
  async replace(i: number, program: string): Promise<void> {
    const station = this.at(i);
    await this.kill(i, "etcd");
    await removeDirectory(station.data);
    await mkdir(station.data, { mode: 0o700 });
    await this.restart(i, program);
    station.id = this.running(i).ready.box;
    await this.#join(i, { replaces: station.name });
  }

  async #join(i: number, invitation: { readonly replaces?: string }): Promise<void> {
    const { token } = await this.sendWithRetries(0, "POST", "cluster/tokens", invitation);
    await this.sendWithRetries(i, "POST", "cluster/membership", { token });
    await until(async () => (await this.view(i))?.role === "observer", `${this.at(i).name} joins`);
  }

  /** Waits until every box runs and reaches every other. */
  async waitUntilConnected(withinMs = timeoutMs): Promise<void> {
    for (const [i, { name }] of this.stations.entries()) {
      const reaches = async (): Promise<boolean> => {
        const seen = await this.view(i);
        return (
          seen?.linked === true && seen.boxes.every(({ state, removed }) => state === "reached" || removed)
        );
      };
      await until(reaches, `${name} reaches every other box`, withinMs).catch(async (error: Error) => {
        const seen = await Promise.all(
          [...this.stations.keys()].map(async (at) => JSON.stringify(await this.view(at))),
        );
        const logs = this.stations.map((station) => `${station.name}: ${station.box?.log().slice(-2_000)}`);
        throw new Error([error.message, ...seen, ...logs].join("\n"), { cause: error });
      });
    }
  }

  /** Kills the daemon with SIGKILL. With "etcd", also kills its etcd, as a power cut does. */
  async kill(i: number, etcd?: "etcd"): Promise<void> {
    const station = this.at(i);
    const pid = etcdOf(station.data);
    const { box } = station;
    station.box = undefined;
    const gone = box?.kill();
    if (etcd && pid !== undefined) signal(pid, "SIGKILL");
    await gone;
  }

  /** Stops the box as an operator does. */
  async stop(i: number): Promise<void> {
    const { box } = this.at(i);
    this.at(i).box = undefined;
    await box?.stop();
  }

  /** Restarts a box. `program` selects another version for this start only. */
  async restart(i: number, program?: string): Promise<void> {
    const station = this.at(i);
    if (station.box) return;
    const box = await (this.#starts.get(station.name) as (program?: string) => Promise<BoxProcess>)(program);
    station.box = box;
    this.#logs.get(station.name)?.push(box);
    this.links.trackProcesses(i, () => [box.pid, etcdOf(station.data)]);
  }

  /** Sends a signal to the box's daemon, its etcd, or both. */
  signal(i: number, to: "daemon" | "etcd" | "both", name: "SIGSTOP" | "SIGCONT" | "SIGKILL"): void {
    const { box, data } = this.at(i);
    const etcd = etcdOf(data);
    if (to !== "etcd" && box) signal(box.pid, name);
    if (to !== "daemon" && etcd !== undefined) signal(etcd, name);
  }

  logs(): { readonly name: string; readonly text: string }[] {
    return [...this.#logs].map(([name, boxes]) => ({
      name,
      text: boxes.map((box) => box.log()).join("\n— started again —\n"),
    }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const i of this.stations.keys()) this.signal(i, "both", "SIGCONT");
    await Promise.all(this.stations.map(async (_, i) => this.kill(i, "etcd")));
    await this.printer.close();
    await this.links.close();
    for (const { data } of this.stations) await removeDirectory(data);
  }
}

/**
 * Returns the pid of the etcd that serves this directory, after checking that the pid has not been reused.
 */
function etcdOf(data: string): number | undefined {
  try {
    const pid = Number(readFileSync(join(data, "etcd/etcd.pid"), "utf8"));
    return pid > 1 && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(join(data, "etcd"))
      ? pid
      : undefined;
  } catch {
    return undefined;
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // the process has already exited
  }
}
