// Three real boxes whose clocks libfaketime moves together. etcd is a static Go program and keeps the real
// time. It accepts the boxes' certificates all the same, because the years lie in the future and every
// certificate is valid from five years before the cluster was founded.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { minuteMs } from "#domain/time-units.ts";
import { systemClock } from "#runtime/clock.ts";
import { createJumpingClock, type JumpingClock } from "#test/e2e/support/jumping-clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import type { Links } from "../links.ts";
import { Site, until } from "../site.ts";

const settings = "version: 1\ntimeZone: Europe/Paris\ndevices: { simulated: true }\n";
/** libfaketime reads its file again once more than one whole second has passed. */
const rereadMs = 2_050;

const freeAddress = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
/** No link is cut here, so the boxes call each other without the rig's proxies. */
const directLinks: Links = {
  kind: "loopback",
  outside: "127.0.0.1",
  place: async () => ({
    config: `cluster: { listen: "${await freeAddress()}", address: 127.0.0.1, etcdPeers: "${await freeAddress()}", etcdClient: ${await freePort()} }\n`,
    listen: { http: await freeAddress(), ipp: await freeAddress() },
    under: [],
  }),
  trackProcesses: () => undefined,
  cut: () => Promise.reject(new Error("a direct link cannot be cut")),
  heal: async () => undefined,
  close: async () => undefined,
};

export class MovedSite {
  readonly site: Site;
  readonly #clock: JumpingClock;
  #aheadS: number;

  private constructor(site: Site, clock: JumpingClock, aheadS: number) {
    this.site = site;
    this.#clock = clock;
    this.#aheadS = aheadS;
  }

  /** Starts a cluster of three voters from `program`, at the time `at`. */
  static async start(cleanup: AsyncDisposableStack, program: string, at: number): Promise<MovedSite> {
    const aheadS = Math.round((at - systemClock.now()) / 1000);
    const clock = await createJumpingClock(
      { after: (undo) => cleanup.defer(undo as () => Promise<void>) },
      aheadS,
    );
    const probe = pathToFileURL(join(import.meta.dirname, "box-probe.ts"));
    const env = { ...clock.env, NODE_OPTIONS: `--import=${probe}` };
    const site = cleanup.use(await Site.start({ boxes: 3, links: directLinks, program, settings, env }));
    const moved = new MovedSite(site, clock, aheadS);
    await site.formCluster(3);
    for (const i of site.stations.keys()) await moved.#confirmClock(i);
    return moved;
  }

  now(): number {
    return systemClock.now() + this.#aheadS * 1000;
  }

  /** Runs `act` while the daemons are stopped. */
  async whilePaused<Result>(act: () => Promise<Result>): Promise<Result> {
    for (const i of this.site.stations.keys()) this.site.signal(i, "daemon", "SIGSTOP");
    try {
      return await act();
    } finally {
      for (const i of this.site.stations.keys()) this.site.signal(i, "daemon", "SIGCONT");
    }
  }

  /** Lets time pass at all boxes at once. Each timer that falls due in it fires once. */
  async pass(ms: number): Promise<void> {
    const seconds = Math.round(ms / 1000);
    await this.whilePaused(async () => {
      await this.#clock.jump(seconds);
      await systemClock.sleep(rereadMs);
    });
    this.#aheadS += seconds;
    await this.site.waitUntilConnected();
    for (const [i, { name }] of this.site.stations.entries())
      await until(async () => !(await this.site.isAlone(i)), `${name} works with the others`);
  }

  /** Upgrades the boxes to `program` one by one, and waits until its feature level is in force. */
  async upgrade(program: string, level: number): Promise<void> {
    for (const i of this.site.stations.keys()) {
      await this.site.stop(i);
      await this.site.restart(i, program);
      await this.site.waitUntilConnected();
    }
    await until(async () => {
      await this.pass(11 * minuteMs);
      return (await this.site.view(0))?.level === level;
    }, `level ${level} is in force`);
  }

  async replaceBox(i: number, program: string): Promise<void> {
    await this.site.replace(i, program);
    await this.site.sendWithRetries(0, "POST", `cluster/boxes/${this.site.at(i).name}/vote`);
    const votes = async () => (await this.site.view(i))?.role === "voter";
    await until(votes, "the new box votes");
    await this.site.waitUntilConnected();
    await this.#confirmClock(i);
  }

  async #confirmClock(i: number): Promise<void> {
    await this.site.sendWithRetries(i, "POST", "clock/confirmation", { now: this.now() });
  }
}
