// Attributes for the abilities of a queue and the formats of its documents.
import { languages } from "../../../words/index.ts";
import { announcedVersions } from "../answer.ts";
import {
  attribute,
  boolean,
  integer,
  keyword,
  mime,
  outOfBand,
  range,
  setOf,
} from "../../../ipp-protocol/build.ts";
import { operations } from "../../../ipp-protocol/codes.ts";
import { compressions } from "../compression.ts";
import { tags } from "../../../ipp-protocol/message.ts";
import type { QueueOffer } from "../queue-offer.ts";
import { longestPassword, passwordEncryptions, takesPasswords } from "../password.ts";
import { settableOfPrinter } from "../settable-attributes.ts";
import { schemes } from "../reference/reference.ts";
import { settable, templateNames } from "../ticket.ts";
import { description, type PrinterAttribute } from "./line.ts";

export const abilities: readonly PrinterAttribute[] = [
  description("ipp-versions-supported", () =>
    setOf("ipp-versions-supported", tags.keyword, announcedVersions),
  ),
  description("operations-supported", ({ reprints }) =>
    setOf("operations-supported", tags.enum, offered(reprints)),
  ),
  description("charset-configured", () => attribute("charset-configured", tags.charset, "utf-8")),
  description("charset-supported", () => attribute("charset-supported", tags.charset, "utf-8", "us-ascii")),
  description("natural-language-configured", () =>
    attribute("natural-language-configured", tags.naturalLanguage, languages[0]),
  ),
  description("generated-natural-language-supported", () =>
    setOf("generated-natural-language-supported", tags.naturalLanguage, languages),
  ),
  description("compression-supported", () => keyword("compression-supported", ...compressions)),
  description("document-format-default", ({ offer }) =>
    mime("document-format-default", offer.formats[0] ?? "application/octet-stream"),
  ),
  description("document-format-preferred", ({ offer }) =>
    mime("document-format-preferred", offer.formats[0] ?? "application/octet-stream"),
  ),
  description("document-format-supported", ({ offer }) =>
    setOf("document-format-supported", tags.mimeMediaType, offer.formats),
  ),
  description("reference-uri-schemes-supported", () =>
    setOf("reference-uri-schemes-supported", tags.uriScheme, schemes),
  ),
  description("color-supported", ({ offer }) => boolean("color-supported", offer.color)),
  // IPP 2.0 wants a number; every printer does more.
  description("pages-per-minute", () => integer("pages-per-minute", 1)),
  description("pages-per-minute-color", ({ offer }) =>
    offer.color ? integer("pages-per-minute-color", 1) : undefined,
  ),
  description("pdl-override-supported", () => keyword("pdl-override-supported", "attempted")),
  description("multiple-document-jobs-supported", () => boolean("multiple-document-jobs-supported", true)),
  description("multiple-operation-time-out", () => integer("multiple-operation-time-out", 240)),
  // A complete document is printed; only a job without one ends.
  description("multiple-operation-time-out-action", () =>
    keyword("multiple-operation-time-out-action", "process-job"),
  ),
  description("which-jobs-supported", () =>
    keyword(
      "which-jobs-supported",
      "completed",
      "not-completed",
      "all",
      "aborted",
      "canceled",
      "pending",
      "pending-held",
      "processing",
      "processing-stopped",
      // Proof prints cannot be requested here, so there are none.
      "proof-print",
    ),
  ),
  description("job-ids-supported", () => boolean("job-ids-supported", true)),
  description("job-creation-attributes-supported", () =>
    setOf("job-creation-attributes-supported", tags.keyword, templateNames),
  ),
  description("printer-settable-attributes-supported", () =>
    setOf("printer-settable-attributes-supported", tags.keyword, settableOfPrinter),
  ),
  description("job-settable-attributes-supported", () =>
    setOf("job-settable-attributes-supported", tags.keyword, settable),
  ),
  description("printer-get-attributes-supported", () =>
    keyword("printer-get-attributes-supported", "document-format"),
  ),
  description("preferred-attributes-supported", () => boolean("preferred-attributes-supported", false)),
  description("identify-actions-default", () => keyword("identify-actions-default", "display")),
  description("identify-actions-supported", () => keyword("identify-actions-supported", "display")),
  description("job-k-octets-supported", () => range("job-k-octets-supported", 0, 2 * 1024 ** 2)),
  ...["job-account-id", "job-accounting-user-id"].flatMap((name) => [
    description(`${name}-default`, () => outOfBand(`${name}-default`, tags.noValue)),
    description(`${name}-supported`, () => boolean(`${name}-supported`, true)),
  ]),
  // A document's own is typed where people see their jobs.
  description("document-password-supported", () => integer("document-password-supported", 0)),
  description("job-password-supported", ({ offer }) =>
    integer("job-password-supported", takesPasswords(offer.queue) ? longestPassword : 0),
  ),
  description("job-password-encryption-supported", ({ offer }) =>
    setOf(
      "job-password-encryption-supported",
      tags.keyword,
      takesPasswords(offer.queue) ? passwordEncryptions : ["none"],
    ),
  ),
  description("job-password-repertoire-configured", () =>
    keyword("job-password-repertoire-configured", "iana_us-ascii_digits"),
  ),
  description("job-password-repertoire-supported", () =>
    keyword("job-password-repertoire-supported", "iana_us-ascii_digits"),
  ),
  description("ipp-features-supported", ({ offer }) =>
    setOf("ipp-features-supported", tags.keyword, featuresOf(offer)),
  ),
];

/** A document can only be printed again where it is kept. */
const again: readonly number[] = [operations.restartJob, operations.reprocessJob, operations.resubmitJob];
const offered = (reprints: boolean): readonly number[] =>
  Object.values(operations).filter((id) => reprints || !again.includes(id));

/** PWG 5100.14 §4: raster and JPEG at least, whatever else a queue takes. */
const featuresOf = ({ formats }: QueueOffer): readonly string[] =>
  formats.includes("image/pwg-raster") && formats.includes("image/jpeg")
    ? ["document-object", "ipp-everywhere"]
    : ["document-object"];
