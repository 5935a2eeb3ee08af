// Describes this box's queues for DNS-SD: for multicast on the local network, and as records for a DNS
// server.
import { hostname } from "node:os";
import type { Core } from "#core.ts";
import { isExternalHost } from "#domain/access/external-host.ts";
import {
  checkDiscoveryZone,
  type ExpectedService,
  findUuidBox,
  type ZoneFinding,
} from "#features/network/index.ts";
import { type AdvertisedQueue, buildAdvertisement, formatZoneLines } from "#ipp/server/dns-sd-records.ts";
import { getQueueOffer } from "#ipp/server/queue-capabilities.ts";
import type { Printing } from "#printing/start.ts";
import { type Addresses, portOf } from "#runtime/network/addresses.ts";
import type { BoxSettings } from "#settings/layered-settings.ts";

interface Parts extends Pick<Core, "accounting" | "box" | "config"> {
  readonly printing: Pick<Printing, "reads">;
  readonly addresses: Addresses;
  readonly settings: Pick<BoxSettings, "config" | "follow">;
  /** The public host name shared by all boxes, if configured. */
  readonly publicName: () => string | undefined;
}

export interface AdvertisedQueues {
  list(): readonly AdvertisedQueue[];
  follow(changed: () => void): () => void;
  /** Returns DNS zone records, for networks that multicast does not reach. */
  zone(): string;
  /** Checks that this machine's DNS server returns the zone records. */
  check(domain: string): Promise<readonly ZoneFinding[]>;
}

export function createAdvertisedQueues({
  accounting,
  box,
  config,
  printing,
  addresses,
  settings,
  publicName,
}: Parts): AdvertisedQueues {
  const service = { reads: printing.reads, query: accounting.query.bind(accounting) };
  const list = (identity = box): readonly AdvertisedQueue[] => {
    const endpoints = (["ipp", "ipps"] as const).flatMap((type) => {
      const at = addresses[type];
      const isOpen = type === "ipps" || settings.config.listen.plainIpp;
      return at && isOpen && isExternalHost(new URL(at.replace(/^ipp/, "http")).hostname)
        ? [{ type, port: portOf(at), upgrades: addresses.ipps !== undefined }]
        : [];
    });
    return accounting
      .query({ name: "queues" })
      .flatMap((queue) =>
        endpoints.map((endpoint) =>
          buildAdvertisement(getQueueOffer(queue, service), identity, endpoint, undefined),
        ),
      );
  };
  return {
    list,
    follow(changed) {
      let isFollowing = true;
      settings.follow(async (names) => isFollowing && names.includes("listen.plainIpp") && changed());
      const unfollow = accounting.follow(({ kind }) => kind === "config" && changed());
      return () => {
        isFollowing = false;
        unfollow();
      };
    },
    zone() {
      const host = publicName() ?? hostname();
      return formatZoneLines(list(findUuidBox({ accounting, box, config }, host)), host);
    },
    check: (domain) => checkDiscoveryZone(domain, list().map(toExpectedService)),
  };
}

const toExpectedService = ({ name, type, port, txt }: AdvertisedQueue): ExpectedService => ({
  name,
  type,
  port,
  path: txt["rp"] ?? "",
});
