// The site of a box: its network, the trust in its clock, its language, currency and time zone, and what the API needs of them.
import type { Config } from "../../../config/index.ts";
import type { Deps } from "../../deps.ts";
import { openDiskKey } from "./updates/disk-key.ts";
import { openUpdates } from "./updates/updates.ts";
import type { LocaleService, SiteNetwork } from "../../deps-site.ts";
import { refuse } from "../../domain/refusal.ts";
import { networkFacts } from "../network/facts.ts";
import { type Network, openNetwork } from "../network/network.ts";
import { hostAndPort, tryBoxName, tryName, tryProxy, tryTime } from "../network/tests.ts";
import { testDocument } from "../../printing/printers/calibration.ts";
import { createDiscovery } from "../../printing/printers/discovery/index.ts";
import {
  allInterfaces,
  loopback,
  type SearchedInterfaces,
} from "../../printing/printers/discovery/interfaces.ts";
import type { Printing } from "../../printing/start.ts";
import { processor } from "../../runtime/machine.ts";
import { type ClockWatch, watchClock } from "../../runtime/clock-watch.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, systemRandom } from "../../runtime/random.ts";
import type { Shutdown } from "../../runtime/shutdown.ts";
import type { BoxSettings } from "../../settings.ts";
import { isReachable, type ListenAddresses } from "../../listen-addresses.ts";

interface SiteParts {
  readonly data: string;
  readonly config: Pick<Config, "network">;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

interface Site {
  readonly network: Network;
  readonly time: ClockWatch;
}

/** Starts watching the clock and opens the network; both stop with the box. */
export async function openSite({ data, config, clock, random, log, shutdown }: SiteParts): Promise<Site> {
  const time = await watchClock({ data, clock, log: log.child("clock") });
  shutdown.add("clock", () => time.stop());
  const network = await openNetwork({
    directory: config.network.directory,
    clock,
    random,
    log: log.child("network"),
  });
  shutdown.add("network", () => network.stop());
  return { network, time };
}

/** Time zone of the site: from the settings, or the machine's own. */
export const zoneOf = ({ timeZone }: Pick<Config, "timeZone">): string =>
  timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

interface SiteDepsParts extends LocaleParts, Site {
  readonly data: string;
  readonly config: Config;
  readonly listen: ListenAddresses;
  readonly settings: Pick<BoxSettings, "change" | "waits" | "wanted">;
  readonly printing: Pick<Printing, "guard" | "monitor">;
  readonly log: Log;
}

/** Interfaces on which a box looks for printers: one that only its own machine reaches never searches the network. */
export const searchedBy = ({
  listen,
  config,
}: Pick<SiteDepsParts, "listen" | "config">): SearchedInterfaces =>
  isReachable(listen, config) ? allInterfaces : loopback;

/** Parts of the API that concern the site: discovery, network, clock, locale, updates, the disk's key and the test document. */
export const siteDeps = (
  parts: SiteDepsParts,
): Pick<Deps, "discovery" | "network" | "time" | "place" | "testDocument" | "updates" | "diskKey"> => ({
  discovery: createDiscovery({
    clock: parts.clock,
    random: systemRandom,
    access: parts.config.snmp,
    guard: parts.printing.guard,
    interfaces: searchedBy(parts),
    readers: () => parts.printing.monitor.readers(),
    log: parts.log.child("discovery"),
  }),
  network: siteNetwork(parts.network, () => parts.settings.wanted, parts.clock),
  time: parts.time,
  updates: openUpdates({
    directory: parts.config.updates.directory,
    trialMinutes: () => parts.settings.wanted.updates.trialMinutes,
    architecture: processor,
  }),
  diskKey: openDiskKey({ data: parts.data }),
  place: localeOf(parts),
  testDocument: async function* () {
    yield testDocument("Quoin");
  },
});

/** Reserved for such uses (RFC 2606), and known to every proxy that reaches the internet. */
const target = "example.org";

/** `wanted`: what the settings say now. */
const siteNetwork = (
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
    (await import("../network/syslog.ts")).trySyslog({ address, boxName: () => wanted().box.name, clock }),
  tryTime: (server) => tryTime(server, clock),
  tryProxy: (asked) => tryProxy(asked, target, clock),
});

/** Says whether any amount has moved, so that the currency stays; assumed until the ledger is open. */
export interface MoneyMovement {
  moved: () => boolean;
}

interface LocaleParts {
  readonly config: Pick<Config, "language" | "currency" | "timeZone">;
  readonly settings: Pick<BoxSettings, "change" | "waits">;
  readonly restart: () => void;
  readonly moneyMoved: () => boolean;
  readonly clock: Clock;
}

/** Changes language, currency and time zone: settings of the box, in effect from its next start. */
const localeOf = ({ config, settings, restart, moneyMoved, clock }: LocaleParts): LocaleService => ({
  moneyMoved,
  change: async ({ language, currency, zone }, by) => {
    if (currency !== config.currency && moneyMoved()) return refuse("currency-fixed");
    const values = {
      ...(language === config.language ? {} : { language }),
      ...(currency === config.currency ? {} : { currency }),
      ...(zone === config.timeZone ? {} : { timeZone: zone }),
    };
    const refused =
      Object.keys(values).length === 0 ? undefined : await settings.change({ values, by, at: clock.now() });
    if (refused) return refused;
    if (settings.waits) restart();
    return { restarts: settings.waits };
  },
});
