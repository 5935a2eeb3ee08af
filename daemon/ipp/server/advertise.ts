// Describes a queue for lists of printers on the network (Bonjour Printing Specification 1.2.1, RFC 6763): the answer to
// Get-Printer-Attributes, in short. Pure.
import { defined } from "../../domain/defined.ts";
import { officeFormats } from "../../domain/document.ts";
import { shorten } from "./answer.ts";
import type { QueueOffer } from "./queue-offer.ts";
import { deviceCommands, identityOf } from "./printer/identity.ts";
import { urf } from "./printer/raster.ts";

export interface AdvertisedQueue {
  /** Name in those lists. */
  readonly name: string;
  readonly type: "ipp" | "ipps";
  readonly port: number;
  /** Mark that is unique among the queues of this box, and never changes. */
  readonly mark: string;
  readonly txt: Readonly<Record<string, string>>;
}

/** Subtypes under which it is found: AirPrint looks only for the second. */
export const subtypes: readonly string[] = ["print", "universal"];

interface Endpoint {
  readonly type: AdvertisedQueue["type"];
  readonly port: number;
}

const yes = (is: boolean): string => (is ? "T" : "F");

/** A key with its value, in bytes (RFC 6763 §6.1). One that is longer hides the whole queue. */
const stringBytes = 255;

/** Shortens a list that is too long by its last entries. */
function fitting([key, value]: [string, string]): [string, string] {
  const room = stringBytes - key.length - 1;
  const short = shorten(value, room);
  return [key, short === value || !value.includes(",") ? short : short.slice(0, short.lastIndexOf(","))];
}

/** The specification's words for the largest paper, each with the width and length in 1/100 mm from which it holds; 11 × 17 inches are narrower than A3, and longer. */
const paperClasses = [
  [">isoC-A2", 59_400, 84_100],
  ["isoC-A2", 42_000, 59_400],
  ["tabloid-A3", 27_940, 42_000],
  ["legal-A4", 21_000, 27_940],
] as const;

const largestPaper = (media: QueueOffer["media"]): string =>
  paperClasses.find(([, least, longest]) =>
    media.some(({ width, height }) => Math.min(width, height) >= least && Math.max(width, height) >= longest),
  )?.[0] ?? "<legal-A4";

/** No device sends these to a printer: people do, to their page. */
const unsent: ReadonlySet<string> = new Set([...officeFormats, "application/octet-stream"]);

/** Builds a queue's DNS-SD announcement, with its TXT record, for one listener. */
export function advertised(
  offer: QueueOffer,
  identity: string,
  { type, port }: Endpoint,
  web: string | undefined,
): AdvertisedQueue {
  const { queue, makeModel, formats, color, duplex, media } = offer;
  const uuid = identityOf(identity, queue.name);
  const asks = type === "ipps" && queue.leastStrength === "proven";
  const txt = {
    txtvers: "1",
    qtotal: "1",
    rp: `ipp/print/${encodeURIComponent(queue.name)}`,
    ty: makeModel,
    product: `(${makeModel})`,
    note: queue.location ?? "",
    priority: "0",
    kind: "document",
    pdl: formats.filter((format) => !unsent.has(format)).join(","),
    URF: formats.includes("image/urf") ? urf(offer).join(",") : "none",
    UUID: uuid,
    Color: yes(color),
    Duplex: yes(duplex),
    Copies: "T",
    PaperMax: largestPaper(media),
    usb_CMD: deviceCommands(offer).join(","),
    ...defined({ adminurl: web }),
    ...(asks ? { air: "username,password" } : {}),
    ...(type === "ipps" ? { TLS: "1.2" } : {}),
  };
  const mark = `${uuid.slice(0, 8)}${type === "ipps" ? "s" : ""}`;
  return { name: queue.name, type, port, mark, txt: Object.fromEntries(Object.entries(txt).map(fitting)) };
}

/**
 * Announces queues to networks that multicast does not reach, as lines of a zone file (RFC 1035 §5.1), to be pasted into the zone that
 * their clients search. `host`: the box's name in DNS.
 */
export function zoneLines(all: readonly AdvertisedQueue[], host: string): string {
  if (all.length === 0) return "";
  const lines = ["b._dns-sd._udp IN PTR @", "lb._dns-sd._udp IN PTR @"];
  for (const { name, type, port, txt } of all) {
    const service = `_${type}._tcp`;
    const instance = `${label(name)}.${service}`;
    for (const found of [service, ...subtypes.map((subtype) => `_${subtype}._sub.${service}`)])
      lines.push(`${found} IN PTR ${instance}`);
    lines.push(`${instance} IN SRV 0 0 ${port} ${host}.`);
    lines.push(
      `${instance} IN TXT ${Object.entries(txt)
        .map(([key, value]) => quoted(`${key}=${value}`))
        .join(" ")}`,
    );
  }
  return `${lines.join("\n")}\n`;
}

const escaped = (text: string, plain: RegExp): string =>
  [...Buffer.from(text)]
    .map((byte) =>
      plain.test(String.fromCharCode(byte))
        ? String.fromCharCode(byte)
        : `\\${String(byte).padStart(3, "0")}`,
    )
    .join("");

/** A name of one part: everything else than letters, digits and hyphens by its number. */
const label = (text: string): string => escaped(text, /[A-Za-z0-9-]/);
const quoted = (text: string): string => `"${escaped(text, /[ !#-[\]-~]/)}"`;
