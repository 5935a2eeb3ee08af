// Notices reverse proxies that are not set up as the box needs, for `quoin doctor`.
import { unknownAddress } from "#domain/access/network-address.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Clock } from "../clock.ts";
import {
  type ArrivedRequest,
  clientAddressOf,
  clientUsesTls,
  isReverseProxy,
  peerAddressOf,
  type ReverseProxies,
} from "./client-address.ts";

const forwardingHeaders = ["x-forwarded-for", "forwarded", "x-real-ip"] as const;
/** Paths that a proxy asks for on its own behalf, and so without a client's address. */
const probePaths: ReadonlySet<string> = new Set(["/healthz", "/readyz", "/metrics"]);
/** The most addresses that are remembered, since any client can send a forwarding header. */
const maxAddresses = 200;

/** The addresses that did something within the last day, least recent first. */
class RecentAddresses {
  readonly #seenAt = new Map<string, number>();

  add(address: string, now: number): void {
    this.#seenAt.delete(address);
    this.#seenAt.set(address, now);
    const [oldest] = this.#seenAt.keys();
    if (this.#seenAt.size > maxAddresses && oldest !== undefined) this.#seenAt.delete(oldest);
  }

  list(now: number): string[] {
    return [...this.#seenAt].filter(([, at]) => now - at < dayMs).map(([address]) => address);
  }
}

export class ProxyWatch {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #unnamed = new RecentAddresses();
  readonly #withClient = new RecentAddresses();
  readonly #withoutClient = new RecentAddresses();
  readonly #origins = new RecentAddresses();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  observe(request: ArrivedRequest & { readonly url?: string | undefined }, proxies: ReverseProxies): void {
    const peer = peerAddressOf(request.socket);
    const now = this.#clock.monotonic();
    if (!isReverseProxy(peer, proxies)) {
      if (peer !== "" && forwardingHeaders.some((name) => name in request.headers))
        this.#unnamed.add(peer, now);
    } else if (clientAddressOf(request, proxies) !== unknownAddress) this.#withClient.add(peer, now);
    else if (!probePaths.has(request.url ?? "")) this.#withoutClient.add(peer, now);
  }

  /** Notes the origin at which a named proxy's client asked for a page or a route. */
  observeOrigin(request: ArrivedRequest, proxies: ReverseProxies): void {
    if (!isReverseProxy(peerAddressOf(request.socket), proxies)) return;
    if (clientAddressOf(request, proxies) === unknownAddress) return;
    const url = URL.parse(`${clientUsesTls(request, proxies) ? "https" : "http"}://${request.headers.host}`);
    if (url) this.#origins.add(url.origin, this.#clock.monotonic());
  }

  /** Says whether clients came through a named proxy in the last day, and none of them by this origin. */
  isOriginUnused(origin: string): boolean {
    const seen = this.#origins.list(this.#clock.monotonic());
    return seen.length > 0 && !seen.includes(origin);
  }

  /** Lists the addresses that sent forwarding headers in the last day and are not named, latest first. */
  listUnnamed(proxies: ReverseProxies): string[] {
    const seen = this.#unnamed.list(this.#clock.monotonic());
    return seen.filter((address) => !isReverseProxy(address, proxies)).reverse();
  }

  /** Lists the named proxies that passed on requests in the last day and never said for which client. */
  listSilent(proxies: ReverseProxies): string[] {
    const now = this.#clock.monotonic();
    const working = this.#withClient.list(now);
    return this.#withoutClient
      .list(now)
      .filter((address) => isReverseProxy(address, proxies) && !working.includes(address));
  }
}
