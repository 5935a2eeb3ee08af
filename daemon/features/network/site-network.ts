// The network of the site, as the API shows, tests and changes it.
import { networkFacts, type NetworkFacts } from "./facts.ts";
import type { Network } from "./network.ts";
import { tryBoxName, tryName, tryProxy, tryTime } from "./tests.ts";
import { hostAndPort, type NetworkTestResult } from "../../runtime/network-test.ts";
import type { Config } from "../../../config/index.ts";
import type { Clock } from "../../runtime/clock.ts";

/** The network of the site (network/). */
export interface SiteNetwork extends Pick<Network, "mayChange" | "plan" | "pending" | "apply" | "confirm"> {
  facts(): Promise<NetworkFacts>;
  /** Proxy of the settings; absent: none. */
  proxy(): string | undefined;
  tryName(name: string, server: string | undefined): Promise<NetworkTestResult>;
  /** `others`: `host:port` of the boxes of its cluster. */
  tryBoxName(name: string, others: readonly string[]): Promise<NetworkTestResult>;
  trySyslog(address: string): Promise<NetworkTestResult>;
  tryTime(server: string): Promise<NetworkTestResult>;
  tryProxy(proxy: string): Promise<NetworkTestResult>;
}

/** Reserved for such uses (RFC 2606), and known to every proxy that reaches the internet. */
const target = "example.org";

/** `wanted`: what the settings say now. */
export const siteNetwork = (
  network: Network,
  wanted: () => Pick<Config, "network" | "box">,
  clock: Clock,
): SiteNetwork => ({
  mayChange: network.mayChange,
  plan: () => network.plan(),
  pending: () => network.pending(),
  apply: (plan) => network.apply(plan),
  confirm: (token) => network.confirm(token),
  facts: networkFacts,
  proxy: () => wanted().network.proxy,
  tryName,
  tryBoxName: async (name, others) => {
    const own = (await networkFacts()).interfaces.flatMap(({ addresses }) =>
      addresses.map((address) => address.replace(/\/.*/, "")),
    );
    return tryBoxName(name, [...own, ...others.map((address) => hostAndPort(address, 0).host)]);
  },
  trySyslog: async (address) =>
    (await import("../../runtime/syslog.ts")).trySyslog({ address, boxName: () => wanted().box.name, clock }),
  tryTime: (server) => tryTime(server, clock),
  tryProxy: (asked) => tryProxy(asked, target, clock),
});
