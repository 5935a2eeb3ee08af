// Builds a queue's DNS-SD announcement for printer discovery (Bonjour Printing Specification 1.2.1, RFC
// 6763). It summarises the response to Get-Printer-Attributes. Pure.
import { defined } from "#domain/defined.ts";
import { officeFormats, xpsFormat } from "#domain/jobs/document.ts";
import { derivePrinterUuid, deviceCommands } from "./printer/identity.ts";
import { listUrfValues } from "./printer/raster.ts";
import type { QueueOffer } from "./queue-capabilities.ts";
import { truncateUtf8 } from "./responses.ts";

export interface AdvertisedQueue {
  /** The name that clients show in their list of printers. */
  readonly name: string;
  readonly type: "ipp" | "ipps";
  readonly port: number;
  /** A short id that is unique among the queues of this box and never changes. */
  readonly mark: string;
  readonly txt: Readonly<Record<string, string>>;
}

/** DNS-SD subtypes under which each queue is announced. AirPrint looks only for `universal`. */
export const dnsSdSubtypes: readonly string[] = ["print", "universal"];

interface Endpoint {
  readonly type: AdvertisedQueue["type"];
  readonly port: number;
  /** Whether a client of the type `ipp` can switch to TLS on this port. */
  readonly upgrades?: boolean;
}

const toTxtBoolean = (value: boolean): string => (value ? "T" : "F");

/**
 * Maximum bytes of one TXT `key=value` entry (RFC 6763 §6.1). A longer entry makes the whole queue invisible.
 */
const maxTxtEntryBytes = 255;

/** Truncates a TXT entry to the size limit. A comma-separated list loses whole items from its end. */
function truncateTxtEntry([key, value]: [string, string]): [string, string] {
  const room = maxTxtEntryBytes - key.length - 1;
  const short = truncateUtf8(value, room);
  return [key, short === value || !value.includes(",") ? short : short.slice(0, short.lastIndexOf(","))];
}

/**
 * Bonjour's `PaperMax` classes, each with its minimum width and length in 1/100 mm. `tabloid-A3` combines the
 * width of tabloid paper (11 × 17 inches) with the length of A3, so that both paper sizes qualify.
 */
const paperClasses = [
  [">isoC-A2", 59_400, 84_100],
  ["isoC-A2", 42_000, 59_400],
  ["tabloid-A3", 27_940, 42_000],
  ["legal-A4", 21_000, 27_940],
] as const;

const largestPaper = ({ media, sizeRanges }: QueueOffer): string =>
  paperClasses.find(
    ([, minWidth, minLength]) =>
      sizeRanges.some(({ max }) => max[0] * 100 >= minWidth && max[1] * 100 >= minLength) ||
      media.some(
        ({ width, height }) => Math.min(width, height) >= minWidth && Math.max(width, height) >= minLength,
      ),
  )?.[0] ?? "<legal-A4";

/** Formats that are not announced: people upload them on the web page, but no print client sends them. */
const unannouncedFormats: ReadonlySet<string> = new Set([
  ...officeFormats,
  xpsFormat,
  "image/bmp",
  "image/gif",
  "image/webp",
  "application/octet-stream",
]);

/** Builds a queue's DNS-SD announcement, with its TXT record, for one listener. */
export function buildAdvertisement(
  offer: QueueOffer,
  identity: string,
  { type, port, upgrades }: Endpoint,
  web: string | undefined,
): AdvertisedQueue {
  const { queue, makeModel, formats, color, duplex } = offer;
  const uuid = derivePrinterUuid(identity, queue.name);
  const needsPassword = type === "ipps" && queue.leastStrength === "proven";
  const txt = {
    txtvers: "1",
    qtotal: "1",
    rp: `ipp/print/${encodeURIComponent(queue.name)}`,
    ty: makeModel,
    product: `(${makeModel})`,
    note: queue.location ?? "",
    priority: "0",
    kind: "document",
    pdl: formats.filter((format) => !unannouncedFormats.has(format)).join(","),
    URF: formats.includes("image/urf") ? listUrfValues(offer).join(",") : "none",
    UUID: uuid,
    Color: toTxtBoolean(color),
    Duplex: toTxtBoolean(duplex),
    Copies: "T",
    PaperMax: largestPaper(offer),
    usb_CMD: deviceCommands(offer).join(","),
    ...defined({ adminurl: web }),
    ...(needsPassword ? { air: "username,password" } : {}),
    ...(type === "ipps" || upgrades ? { TLS: "1.2" } : {}),
  };
  const mark = `${uuid.slice(0, 8)}${type === "ipps" ? "s" : ""}`;
  return {
    name: queue.name,
    type,
    port,
    mark,
    txt: Object.fromEntries(Object.entries(txt).map(truncateTxtEntry)),
  };
}

/**
 * Formats queues as DNS zone file lines (RFC 1035 §5.1), for networks that multicast does not reach. The
 * lines are pasted into the zone that clients search. `host` is the box's DNS name.
 */
export function formatZoneLines(queues: readonly AdvertisedQueue[], host: string): string {
  if (queues.length === 0) return "";
  const lines = ["b._dns-sd._udp IN PTR @", "lb._dns-sd._udp IN PTR @"];
  for (const { name, type, port, txt } of queues) {
    const service = `_${type}._tcp`;
    const instance = `${escapeLabel(name)}.${service}`;
    for (const serviceName of [service, ...dnsSdSubtypes.map((subtype) => `_${subtype}._sub.${service}`)])
      lines.push(`${serviceName} IN PTR ${instance}`);
    lines.push(`${instance} IN SRV 0 0 ${port} ${host}.`);
    lines.push(
      `${instance} IN TXT ${Object.entries(txt)
        .map(([key, value]) => quoteZoneText(`${key}=${value}`))
        .join(" ")}`,
    );
  }
  return `${lines.join("\n")}\n`;
}

const escapeZoneText = (text: string, plain: RegExp): string =>
  [...Buffer.from(text)]
    .map((byte) =>
      plain.test(String.fromCharCode(byte))
        ? String.fromCharCode(byte)
        : `\\${String(byte).padStart(3, "0")}`,
    )
    .join("");

/** Escapes a DNS label: every byte except letters, digits and hyphens is written as a decimal escape. */
const escapeLabel = (text: string): string => escapeZoneText(text, /[A-Za-z0-9-]/);
const quoteZoneText = (text: string): string => `"${escapeZoneText(text, /[ !#-[\]-~]/)}"`;
