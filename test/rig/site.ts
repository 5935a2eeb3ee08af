// Real boxes with real etcd, each of which can be killed, paused and cut off; and one printer, whose paper log tells the truth.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ClusterView } from "../../daemon/domain/cluster-view.ts";
import { defined } from "../../daemon/domain/defined.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { type BoxProcess, newDirectory, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { type FakePrinter, startFakePrinter } from "../fakes/printer.ts";
import { etcdBinary } from "../setup/etcd.ts";
import { ask, type Answer } from "./asking.ts";
import type { Links } from "./links.ts";

/** On a machine that runs three boxes, three etcds and other tests on two cores. */
const patienceMs = 120_000;
/** A side of paper takes this long, so that a box can be killed amid a job. */
const pageMs = 60;
const lookEveryMs = 100;

export interface Station {
  readonly name: string;
  readonly data: string;
  readonly ipp: string;
  /** The one that runs now; undefined: it is down. */
  box: BoxProcess | undefined;
  /** Its id in the ledger. */
  readonly id: string;
}

export interface SiteOptions {
  readonly boxes: number;
  readonly links: Links;
  /** Another checkout's `daemon/main.ts`. */
  readonly program?: string;
}

export async function until<T>(
  look: () => Promise<T | undefined | false>,
  what: string,
  withinMs = patienceMs,
): Promise<T> {
  const end = systemClock.monotonic() + withinMs;
  for (let last: unknown; ; ) {
    try {
      const found = await look();
      if (found) return found;
    } catch (error) {
      last = error;
    }
    if (systemClock.monotonic() > end) throw new Error(`never: ${what}`, { cause: last });
    await systemClock.sleep(lookEveryMs);
  }
}

export class Site implements AsyncDisposable {
  readonly stations: Station[] = [];
  readonly links: Links;
  readonly printer: FakePrinter;
  readonly #starts = new Map<string, (program?: string) => Promise<BoxProcess>>();
  /** Logs of every box that ever ran here, by its name. */
  readonly #logs = new Map<string, BoxProcess[]>();

  constructor(links: Links, printer: FakePrinter) {
    this.links = links;
    this.printer = printer;
  }

  /** Starts every box alone, with one printer and no users. */
  static async start({ boxes, links, program }: SiteOptions): Promise<Site> {
    const site = new Site(links, await startFakePrinter({ pageMs, host: links.outside }));
    const etcd = etcdBinary();
    for (let i = 0; i < boxes; i++) {
      const { config, listen, under } = await links.place(i);
      const data = await newDirectory();
      const name = `box${i + 1}`;
      const settings = `version: 1\nbox: { name: ${name} }\ndevices: { simulated: true }\n${config}`;
      const start = (main = program): Promise<BoxProcess> =>
        startBoxProcess({
          data,
          config: settings,
          under,
          listen,
          ...defined({ program: main }),
          env: etcd === undefined ? {} : { QUOIN_ETCD: etcd },
        });
      site.#starts.set(name, start);
      const box = await start();
      site.#logs.set(name, [box]);
      links.trackProcesses(i, () => [box.pid, etcdOf(data)]);
      site.stations.push({ name, data, ipp: `ipp://${listen.ipp}/ipp/print`, box, id: box.ready.box });
    }
    return site;
  }

  at(i: number): Station {
    return this.stations[i] as Station;
  }

  /** Sends a request once, as a user of this box would. */
  sendRequest(
    i: number,
    method: string,
    path: string,
    more: { body?: object; once?: string; timeoutMs?: number } = {},
  ): Promise<Answer> {
    return ask({ socket: join(this.at(i).data, "quoin.sock"), method, path: `/api/v1/${path}`, ...more });
  }

  /** Again until it is done; throws when it is refused for good. */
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
      return answer.fate === "done" && answer.body;
    }, what).catch((error: Error) => {
      throw new Error(`${error.message} (${why})`, { cause: error });
    });
  }

  async view(i: number): Promise<ClusterView | undefined> {
    return (await this.sendRequest(i, "GET", "cluster")).body as ClusterView | undefined;
  }

  /** Says whether the box is cut off, or not done with booking its journal: it shows what it knows. */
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

  /** All of them one ledger, and the first so many decide. */
  async formCluster(voters: number): Promise<void> {
    await this.sendWithRetries(0, "POST", "cluster");
    await until(async () => (await this.view(0))?.role === "voter", "the first box founds a cluster");
    for (let i = 1; i < this.stations.length; i++) {
      const { token } = await this.sendWithRetries(0, "POST", "cluster/tokens", {});
      await this.sendWithRetries(i, "POST", "cluster/membership", { token });
      await until(async () => (await this.view(i))?.role === "observer", `${this.at(i).name} joins`);
      if (i < voters) {
        await this.sendWithRetries(0, "POST", `cluster/boxes/${this.at(i).name}/vote`);
        const vote = async (): Promise<boolean> =>
          (await this.view(0))?.boxes.filter(({ role }) => role === "voter").length === i + 1;
        await until(vote, `${i + 1} boxes vote`).catch((error: Error) => {
          const logs = this.logs().map(({ name, text }) => `${name}: ${text.slice(-4000)}`);
          throw new Error([error.message, ...logs].join("\n"), { cause: error });
        });
      }
    }
    await this.waitUntilConnected();
  }

  /** Every box runs and reaches every other. */
  async waitUntilConnected(withinMs = patienceMs): Promise<void> {
    for (const [i, { name }] of this.stations.entries()) {
      const reaches = async (): Promise<boolean> => {
        const seen = await this.view(i);
        return seen?.linked === true && seen.boxes.every(({ state }) => state === "reached");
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

  /** kill −9 of the daemon; `etcd`: of its etcd too, as a power cut does. */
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

  /** `program`: of another version from now on, until it starts again. */
  async restart(i: number, program?: string): Promise<void> {
    const station = this.at(i);
    if (station.box) return;
    const box = await (this.#starts.get(station.name) as (program?: string) => Promise<BoxProcess>)(program);
    station.box = box;
    this.#logs.get(station.name)?.push(box);
    this.links.trackProcesses(i, () => [box.pid, etcdOf(station.data)]);
  }

  /** A signal to this box's daemon, its etcd, or both. */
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

/** The etcd that serves this very directory: a number alone may be another process's by now. */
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
    // it ended by itself
  }
}
