// Adapts the network module for the API, which shows, tests and changes the site's network.

import type { Config } from "#config/index.ts";
import type { Clock } from "#runtime/clock.ts";
import { type NetworkTestResult, parseHostAndPort } from "#runtime/network/network-test.ts";
import { applianceTimeService, testBoxName, testNameLookup, testTimeServer } from "./connectivity-tests.ts";
import type { Network } from "./network-changes.ts";
import { type NetworkFacts, readMaxRootDistanceMs, readNetworkFacts } from "./network-config-reader.ts";

/** The site's network settings and connectivity tests. */
export interface SiteNetwork extends Pick<Network, "mayChange" | "plan" | "pending" | "apply" | "confirm"> {
  facts(): Promise<NetworkFacts>;
  /** The configured proxy, if any. */
  proxy(): string | undefined;
  tryName(name: string, server: string | undefined): Promise<NetworkTestResult>;
  /** Tests whether a name resolves to the boxes. `others` lists the `host:port` of the cluster's boxes. */
  tryBoxName(name: string, others: readonly string[]): Promise<NetworkTestResult>;
  trySyslog(address: string): Promise<NetworkTestResult>;
  tryTime(server: string): Promise<NetworkTestResult>;
}

/** Creates the network service. `currentConfig` returns the latest settings. */
export const createSiteNetwork = (
  network: Network,
  currentConfig: () => Pick<Config, "network" | "box">,
  clock: Clock,
): SiteNetwork => ({
  mayChange: network.mayChange,
  plan: () => network.plan(),
  pending: () => network.pending(),
  apply: (plan) => network.apply(plan),
  confirm: (token) => network.confirm(token),
  facts: readNetworkFacts,
  proxy: () => currentConfig().network.proxy,
  tryName: testNameLookup,
  tryBoxName: async (name, others) => {
    const own = (await readNetworkFacts()).interfaces.flatMap(({ addresses }) =>
      addresses.map((address) => address.replace(/\/.*/, "")),
    );
    return testBoxName(name, [...own, ...others.map((address) => parseHostAndPort(address, 0).host)]);
  },
  trySyslog: async (address) =>
    (await import("#runtime/logs/syslog.ts")).testSyslog({
      address,
      boxName: () => currentConfig().box.name,
      clock,
    }),
  tryTime: async (server) =>
    testTimeServer(
      server,
      clock,
      network.mayChange
        ? applianceTimeService
        : { maxRootDistanceMs: await readMaxRootDistanceMs(), takesPort: true },
    ),
});
