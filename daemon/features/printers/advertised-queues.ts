// Describes this box's queues for DNS-SD: for multicast on the local network, and as records for a DNS
// server.
import { hostname } from "node:os";
import type { Core } from "#core.ts";
import { isExternalHost } from "#domain/access/external-host.ts";
import {
  checkDiscoveryZone,
  type ExpectedService,
  findUuidBox,
  type NetworkService,
  type ZoneFinding,
} from "#features/network/index.ts";
import { type AdvertisedQueue, buildAdvertisement, formatZoneLines } from "#ipp/server/dns-sd-records.ts";
import { getQueueOffer } from "#ipp/server/queue-capabilities.ts";
import type { Printing } from "#printing/start.ts";
import { type Addresses, portOf } from "#runtime/network/addresses.ts";

interface Parts extends Pick<Core, "accounting" | "box" | "config"> {
  readonly printing: Pick<Printing, "reads">;
  readonly addresses: Addresses;
  readonly plainDevices: NetworkService["plainDevices"];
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
  plainDevices,
  publicName,
}: Parts): AdvertisedQueues {
  const service = { reads: printing.reads, query: accounting.query.bind(accounting) };
  const list = (identity = box): readonly AdvertisedQueue[] => {
    const endpoints = (["ipp", "ipps"] as const).flatMap((type) => {
      const at = addresses[type];
      // An allowed device may look its printer up by this service before each job.
      const isOpen = type === "ipps" || plainDevices.listAllowed().length > 0;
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
      const unfollow = [
        plainDevices.follow(changed),
        accounting.follow(({ kind }) => kind === "config" && changed()),
      ];
      return () => {
        for (const stop of unfollow) stop();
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
