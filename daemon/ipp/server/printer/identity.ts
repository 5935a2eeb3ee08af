// Attributes that identify a queue and its addresses.
import { createHash } from "node:crypto";
import { shorten } from "../answer.ts";
import { attribute, nameValue, outOfBand, setOf, text, uri } from "../../../ipp-protocol/build.ts";
import { tags } from "../../../ipp-protocol/message.ts";
import { description, type PrinterAttribute, type PrinterSubject } from "./line.ts";

/** Icons of the box's pages (`daemon/http/pages.ts`). */
const icons = ["icon-192.png", "icon-512.png"] as const;

export const identity: readonly PrinterAttribute[] = [
  description("printer-name", ({ name }) => nameValue("printer-name", shorten(name, 127))),
  description("printer-info", ({ name }) => text("printer-info", shorten(name, 127))),
  description("printer-dns-sd-name", ({ name }) => nameValue("printer-dns-sd-name", shorten(name, 63))),
  description("printer-location", ({ offer }) => text("printer-location", offer.queue.location ?? "")),
  description("printer-organization", () => text("printer-organization", "")),
  description("printer-organizational-unit", () => text("printer-organizational-unit", "")),
  description("printer-geo-location", () => outOfBand("printer-geo-location", tags.unknown)),
  description("printer-make-and-model", ({ offer }) =>
    text("printer-make-and-model", shorten(offer.makeModel, 127)),
  ),
  description("printer-more-info", ({ web }) =>
    web === undefined ? undefined : uri("printer-more-info", web),
  ),
  description("printer-icons", ({ web }) =>
    web === undefined ? undefined : uri("printer-icons", `${web}${icons[0]}`, `${web}${icons[1]}`),
  ),
  description("printer-device-id", (subject) => text("printer-device-id", deviceId(subject))),
  // Windows' IPP Class Driver asks for these, and fails without. There is no certification.
  description("mopria-certified", () => text("mopria-certified", "")),
  description("printer-firmware-name", () => nameValue("printer-firmware-name", "Quoin")),
  description("printer-firmware-string-version", ({ version }) =>
    text("printer-firmware-string-version", version),
  ),
  description("printer-firmware-version", ({ version }) =>
    attribute("printer-firmware-version", tags.octetString, versionBytes(version)),
  ),
  description("printer-uuid", ({ uuid }) => uri("printer-uuid", `urn:uuid:${uuid}`)),
  description("printer-uri-supported", ({ uris }) =>
    setOf(
      "printer-uri-supported",
      tags.uri,
      uris.map((each) => each.uri),
    ),
  ),
  description("uri-security-supported", ({ uris }) =>
    setOf(
      "uri-security-supported",
      tags.keyword,
      uris.map((each) => (each.secure ? "tls" : "none")),
    ),
  ),
  description("uri-authentication-supported", ({ uris }) =>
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

/** PWG 5100.13 §6.6.15: for comparing; a byte a part. */
const versionBytes = (version: string): Uint8Array => Uint8Array.from(version.split(/\D+/, 3), Number);

/**
 * A name-based UUID (RFC 9562 §5.8): the same for ever for the same box and queue. A personal queue URI has its own: Android takes two
 * addresses of one UUID for one printer, and might print by the announced one, without a user; Windows refuses to add the second.
 */
export function identityOf(box: string, queue: string, token?: string): string {
  const place = [box, queue, ...(token === undefined ? [] : [token])].join("/");
  const hash = createHash("sha256").update(`quoin printer ${place}`).digest();
  hash[6] = ((hash[6] ?? 0) & 0x0f) | 0x80;
  hash[8] = ((hash[8] ?? 0) & 0x3f) | 0x80;
  const hex = hash.toString("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20, 32)}`;
}
