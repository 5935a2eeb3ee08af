// A real box in the walk's process, on the walk's clock, with a window on its state and its log.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Box, type BoxOptions, startBox } from "#box.ts";
import { formatOwnSettings, noOwnSettings } from "#config/index.ts";
import type { Core } from "#core.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { type LogFileLine, parseLogLine } from "#runtime/logs/log-line.ts";
import { writeOwnSettings } from "#settings/settings-file.ts";
import { freePort } from "#test/fakes/free-port.ts";
import type { Ground } from "./ground.ts";
import type { Json } from "./steps.ts";

const host = "127.0.0.1";
const devices = ["reader", "keypad"].map((kind) => ({ driver: `simulated-${kind}` }));
/** A box sends these by itself, but in the name of whoever released the job. */
const commandsOfRunningPrint = ["begin-print", "settle", "settle-late-pages", "void"];

export class WalkedBox {
  readonly data: string;
  readonly httpPort: number;
  /** The port at which the other boxes reach this one. */
  readonly peerPort: number;
  /** The text of every shared record, by its key. */
  readonly records = new Map<string, string>();
  /** Set while the box's services are there. */
  core!: Core;
  commandsUnderWay = 0;
  /** Every command, and whether the box sent it by itself. */
  readonly commands: { readonly name: string; readonly isOwn: boolean; readonly input: Json }[] = [];
  readonly #options: BoxOptions;
  #box!: Box;
  #starting: Promise<void> = Promise.resolve();
  readonly #logRead = new Map<string, number>();

  private constructor(options: BoxOptions, peerPort: number) {
    this.data = options.data;
    this.httpPort = options.http?.port ?? 0;
    this.peerPort = peerPort;
    this.#options = { ...options, onOpened: (core, replica) => this.#watch(core, replica) };
  }

  /** The box has a terminal of its own name, beside the printer `hall`. */
  static async start(
    name: string,
    folder: string,
    clock: Clock,
    { fence, inspection }: Ground,
  ): Promise<WalkedBox> {
    const data = join(folder, name);
    mkdirSync(data);
    const ports = await Promise.all(Array.from({ length: 5 }, () => freePort()));
    for (const port of ports) fence.open(port);
    const [http = 0, ipp = 0, peer = 0, etcdPeers, etcdClient] = ports;
    const cluster = {
      listen: `${host}:${peer}`,
      address: host,
      etcdPeers: `${host}:${etcdPeers}`,
      etcdClient,
    };
    const config = join(data, "quoin.yaml");
    const site = { language: "en", timeZone: "Europe/Paris", devices: { simulated: true } };
    writeFileSync(config, JSON.stringify({ version: 1, ...site, box: { name }, cluster }));
    // Terminals in the box's own settings can be changed through the API.
    const values = { terminals: [{ name, printers: ["hall"], devices }] };
    await writeOwnSettings(data, formatOwnSettings({ ...noOwnSettings, values }));
    const machine = {
      up: clock.monotonic,
      boot: async () => "walk",
      synchronised: async () => true,
      chip: async () => true,
    };
    const options = { data, config, inspection, http: { host, port: http }, ipp: { host, port: ipp } };
    const box = new WalkedBox(
      { ...options, hashCost: { ln: 4, r: 8, p: 1 }, time: { clock, machine } },
      peer,
    );
    await box.#start();
    return box;
  }

  get ipp(): string {
    return this.#box.ready.ipp;
  }

  async #start(before?: Box["before"]): Promise<void> {
    const box = await startBox(this.#options, before);
    this.#box = box;
    void box.restartAsked.then(() => {
      this.#starting = box.stop().then(() => this.#start(box.before));
    });
  }

  #watch(...[core, replica]: Parameters<NonNullable<BoxOptions["onOpened"]>>): void {
    this.core = core;
    this.records.clear();
    for (const { key, value } of replica.scan("/q/")) this.records.set(key, value);
    replica.follow(({ changes }) => {
      for (const { key, value } of changes)
        if (value === undefined) this.records.delete(key);
        else if (key.startsWith("/q/")) this.records.set(key, value);
    });
    const execute = core.accounting.execute.bind(core.accounting);
    core.accounting.execute = (command) => {
      this.commandsUnderWay++;
      const isOwn = command.by.kind === "box" || commandsOfRunningPrint.includes(command.name);
      this.commands.push({ name: command.name, isOwn, input: command });
      return execute(command).finally(() => this.commandsUnderWay--);
    };
  }

  scan(prefix: string): Json[] {
    const found: Json[] = [];
    for (const [key, value] of this.records) if (key.startsWith(prefix)) found.push(JSON.parse(value));
    return found;
  }

  /** Returns the lines of the general log that were written since the last call. */
  takeLog(): LogFileLine[] {
    const folder = join(this.data, "log");
    return readdirSync(folder)
      .filter((file) => !/^(sign-ins|failures)\./.test(file))
      .flatMap((file) => {
        const lines = readFileSync(join(folder, file), "utf8").split("\n").slice(0, -1);
        const unread = lines.slice(this.#logRead.get(file) ?? 0);
        this.#logRead.set(file, lines.length);
        return unread.flatMap((line) => parseLogLine(line) ?? []);
      });
  }

  /** Waits until the work that a step has set off is over, as far as it needs no time on the box's clock. */
  async rest(): Promise<void> {
    const isBusy = (): boolean =>
      this.commandsUnderWay > 0 || process.getActiveResourcesInfo().some((kind) => kind.startsWith("FSReq"));
    for (let quietTurns = 0; quietTurns < 3; quietTurns++) {
      await new Promise(setImmediate);
      if (!isBusy()) continue;
      quietTurns = -1;
      await systemClock.sleep(1);
    }
  }

  async stop(): Promise<void> {
    await this.#starting;
    await this.#box.stop();
  }
}
