// Announces the queues of this box: to lists of printers on its network, and as lines for a name server.
import { hostname } from "node:os";
import type { Accounting } from "../../accounting.ts";
import type { BoxId } from "../../domain/ids.ts";
import { type AdvertisedQueue, advertised, zoneLines } from "../../ipp/server/advertise.ts";
import { offerOf } from "../../ipp/server/queue-offer.ts";
import { checkZone, type ExpectedService, type ZoneFinding } from "../network/index.ts";
import type { Printing } from "../../printing/start.ts";
import { type Addresses, isOpen, portOf } from "../../runtime/addresses.ts";

interface Parts {
  readonly accounting: Accounting;
  readonly box: BoxId;
  readonly printing: Pick<Printing, "reads">;
  readonly addresses: Addresses;
  /** The name all boxes have, where there is one. */
  readonly publicName: () => string | undefined;
}

export interface AdvertisedQueues {
  list(): readonly AdvertisedQueue[];
  follow(changed: () => void): () => void;
  /** Records for name servers of networks that multicast does not reach. */
  zone(): string;
  /** Looks for these records at the name server of this machine. */
  check(domain: string): Promise<readonly ZoneFinding[]>;
}

export function advertisedQueues({
  accounting,
  box,
  printing,
  addresses,
  publicName,
}: Parts): AdvertisedQueues {
  const service = { reads: printing.reads, query: accounting.query.bind(accounting) };
  const list = (): readonly AdvertisedQueue[] => {
    const endpoints = (["ipp", "ipps"] as const).flatMap((type) => {
      const at = addresses[type];
      return at && isOpen(new URL(at.replace(/^ipp/, "http")).hostname) ? [{ type, port: portOf(at) }] : [];
    });
    return accounting
      .query({ name: "queues" })
      .flatMap((queue) =>
        endpoints.map((endpoint) => advertised(offerOf(queue, service), box, endpoint, undefined)),
      );
  };
  return {
    list,
    follow: (changed) => accounting.follow(({ kind }) => kind === "config" && changed()),
    zone: () => zoneLines(list(), publicName() ?? hostname()),
    check: (domain) => checkZone(domain, list().map(expected)),
  };
}

const expected = ({ name, type, port, txt }: AdvertisedQueue): ExpectedService => ({
  name,
  type,
  port,
  path: txt["rp"] ?? "",
});
