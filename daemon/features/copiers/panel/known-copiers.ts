// The copiers whose panels this box answers: their IP addresses, their last requests, and the pace of look-ups.
import { lookup } from "node:dns/promises";
import { isIP, SocketAddress } from "node:net";
import type { Core } from "#core.ts";
import type { CopierName } from "#domain/ids.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { Fault } from "#runtime/faults.ts";
import type { PanelView } from "../routes/panel.ts";

export type LastRequest = NonNullable<PanelView["lastRequest"]>;

/** An address gets this many look-ups at once, and then one in `lookUpMs`: enough for people, slow for a program. */
export const lookUpBurst = 20;
export const lookUpMs = 3_000;
const maxLookUpWaitMs = 30_000;

export class KnownCopiers {
  readonly #core: Pick<Core, "clock" | "config">;
  #copiers: readonly Copier[] = [];
  #addressesByHost = new Map<string, readonly string[]>();
  readonly #lastRequests = new Map<CopierName, LastRequest>();
  /** When each address has its whole burst again, on the monotonic clock. */
  readonly #restedAt = new Map<string, number>();

  constructor(core: Pick<Core, "clock" | "config">) {
    this.#core = core;
  }

  /** Takes effect at once. A copier that is known by a new host name is answered after `resolve`. */
  set(copiers: readonly Copier[]): void {
    this.#copiers = copiers;
    this.#addressesByHost = new Map(
      copiers.map(({ address }) => [
        address,
        this.#addressesByHost.get(address) ?? this.#parse(address) ?? [],
      ]),
    );
    const names = new Set(copiers.map(({ name }) => name));
    for (const name of this.#lastRequests.keys()) if (!names.has(name)) this.#lastRequests.delete(name);
  }

  /** Looks host names up, which a stranger's connection never causes. While DNS fails, the last answer holds. */
  async resolve(which: "all" | "new"): Promise<void> {
    for (const [host, before] of this.#addressesByHost) {
      if ((which === "new" && before.length > 0) || this.#parse(host)) continue;
      const found = await lookup(host, { all: true }).catch(() => undefined);
      if (found)
        this.#addressesByHost.set(
          host,
          found.map(({ address }) => address),
        );
    }
  }

  at(address: string): readonly Copier[] {
    return this.#copiers.filter((copier) => this.#addressesByHost.get(copier.address)?.includes(address));
  }

  note(name: CopierName, request: Omit<LastRequest, "at">): void {
    this.#lastRequests.set(name, { ...request, at: this.#core.clock.now() });
  }

  lastRequestOf(name: CopierName): LastRequest | undefined {
    return this.#lastRequests.get(name);
  }

  /** Waits until the address's rate limit allows a request. Throws Fault overloaded if the wait would be long. */
  async slowDown(address: string): Promise<void> {
    const { clock } = this.#core;
    const now = clock.monotonic();
    const restedAt = Math.max(now, this.#restedAt.get(address) ?? now) + lookUpMs;
    const waitMs = restedAt - now - lookUpBurst * lookUpMs;
    if (waitMs > maxLookUpWaitMs)
      throw new Fault("overloaded", "too many look-ups by a copier", { retry: "later" });
    this.#restedAt.set(address, restedAt);
    if (waitMs > 0) await clock.sleep(waitMs);
  }

  /** Returns undefined for a host name. A simulated copier is on this machine. */
  #parse(host: string): readonly string[] | undefined {
    if (host.startsWith("simulated:")) return this.#core.config.devices.simulated ? ["127.0.0.1"] : [];
    const address = host.replace(/^\[(.*)\]$/, "$1");
    if (isIP(address) === 6) return [new SocketAddress({ address, family: "ipv6" }).address];
    return isIP(address) === 4 ? [address] : undefined;
  }
}
