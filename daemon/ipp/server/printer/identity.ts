// Attributes that identify a queue and its addresses.
import { createHash } from "node:crypto";
import { attribute, nameValue, outOfBand, setOf, text, uri } from "#ipp-protocol/build.ts";
import { tags } from "#ipp-protocol/message.ts";
import { truncateUtf8 } from "../responses.ts";
import { declareDescription, type PrinterAttribute, type PrinterSubject } from "./attribute-types.ts";

/** Icon files that the box's web server serves (`daemon/http/pages.ts`). */
const icons = ["icon-192.png", "icon-512.png"] as const;

export const identityAttributes: readonly PrinterAttribute[] = [
  declareDescription("printer-name", ({ name }) => nameValue("printer-name", truncateUtf8(name, 127))),
  // The queue's title, followed by the login for a personal address. The scripts for Windows name the printer by it.
  declareDescription("printer-info", ({ name, offer: { queue } }) =>
    text("printer-info", truncateUtf8((queue.title || queue.name) + name.slice(queue.name.length), 127)),
  ),
  declareDescription("printer-dns-sd-name", ({ name }) =>
    nameValue("printer-dns-sd-name", truncateUtf8(name, 63)),
  ),
  declareDescription("printer-location", ({ offer }) => text("printer-location", offer.queue.location ?? "")),
  declareDescription("printer-organization", () => text("printer-organization", "")),
  declareDescription("printer-organizational-unit", () => text("printer-organizational-unit", "")),
  declareDescription("printer-geo-location", () => outOfBand("printer-geo-location", tags.unknown)),
  declareDescription("printer-make-and-model", ({ offer }) =>
    text("printer-make-and-model", truncateUtf8(offer.makeModel, 127)),
  ),
  declareDescription("printer-more-info", ({ web }) =>
    web === undefined ? undefined : uri("printer-more-info", web),
  ),
  declareDescription("printer-icons", ({ web }) =>
    web === undefined ? undefined : uri("printer-icons", `${web}${icons[0]}`, `${web}${icons[1]}`),
  ),
  declareDescription("printer-device-id", (subject) => text("printer-device-id", deviceId(subject))),
  // Windows' IPP Class Driver fails without these attributes. Quoin has no Mopria certification, so that
  // value is empty.
  declareDescription("mopria-certified", () => text("mopria-certified", "")),
  declareDescription("printer-firmware-name", () => nameValue("printer-firmware-name", "Quoin")),
  declareDescription("printer-firmware-string-version", ({ version }) =>
    text("printer-firmware-string-version", version),
  ),
  declareDescription("printer-firmware-version", ({ version }) =>
    attribute("printer-firmware-version", tags.octetString, encodeVersion(version)),
  ),
  declareDescription("printer-uuid", ({ uuid }) => uri("printer-uuid", `urn:uuid:${uuid}`)),
  declareDescription("printer-uri-supported", ({ uris }) =>
    setOf(
      "printer-uri-supported",
      tags.uri,
      uris.map((each) => each.uri),
    ),
  ),
  declareDescription("uri-security-supported", ({ uris }) =>
    setOf(
      "uri-security-supported",
      tags.keyword,
      uris.map((each) => (each.secure ? "tls" : "none")),
    ),
  ),
  declareDescription("uri-authentication-supported", ({ uris }) =>
    setOf(
      "uri-authentication-supported",
      tags.keyword,
      uris.map((each) => each.authentication),
    ),
  ),
];

const commandSets: readonly (readonly [format: string, name: string])[] = [
  ["application/pdf", "PDF"],
  ["image/jpeg", "JPEG"],
  ["image/pwg-raster", "PWGRaster"],
  ["image/urf", "URF"],
];

/** Lists the command sets of an IEEE 1284 device id for these formats. */
export const deviceCommands = ({ formats }: { readonly formats: readonly string[] }): readonly string[] =>
  commandSets.filter(([format]) => formats.includes(format)).map(([, name]) => name);

/** IEEE 1284 device id; Windows' class driver needs one. */
const deviceId = ({ offer }: PrinterSubject): string =>
  `MFG:Quoin;MDL:${offer.queue.name};CMD:${deviceCommands(offer).join(",")};`;

/** Encodes a version with one byte per part, so that clients can compare versions (PWG 5100.13 §6.6.15). */
const encodeVersion = (version: string): Uint8Array => Uint8Array.from(version.split(/\D+/, 3), Number);

/**
 * Derives a queue's stable, name-based UUID (RFC 9562 §5.8). A personal URI of the queue, whose token
 * identifies a user, gets a different UUID than the publicly announced URI. With the same UUID, Android would
 * treat both as one printer and might print without identifying the user. Windows would refuse to add the
 * personal URI.
 */
export function derivePrinterUuid(box: string, queue: string, token?: string): string {
  const seed = [box, queue, ...(token === undefined ? [] : [token])].join("/");
  const hash = createHash("sha256").update(`quoin printer ${seed}`).digest();
  hash[6] = ((hash[6] ?? 0) & 0x0f) | 0x80;
  hash[8] = ((hash[8] ?? 0) & 0x3f) | 0x80;
  const hex = hash.toString("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20, 32)}`;
}
