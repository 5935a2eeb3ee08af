// IPP printer attributes that describe a queue's capabilities and document formats.

import { attribute, boolean, integer, keyword, mime, outOfBand, range, setOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { compressions } from "../compression.ts";
import { maxJobPasswordLength, passwordEncryptions, takesPasswords } from "../job-password.ts";
import { jobTemplateNames, settableJobAttributes } from "../job-template-reader.ts";
import { outsideOperations } from "../outside-access.ts";
import type { QueueOffer } from "../queue-capabilities.ts";
import { documentUriSchemes } from "../reference/reference.ts";
import { announcedVersions } from "../responses.ts";
import { settablePrinterAttributes } from "../settable-attributes.ts";
import { declareDescription, type PrinterAttribute } from "./attribute-types.ts";

export const capabilityAttributes: readonly PrinterAttribute[] = [
  declareDescription("ipp-versions-supported", () =>
    setOf("ipp-versions-supported", tags.keyword, announcedVersions),
  ),
  declareDescription("operations-supported", ({ reprints, isOutside }) =>
    setOf(
      "operations-supported",
      tags.enum,
      isOutside ? outsideOperations : listSupportedOperations(reprints),
    ),
  ),
  declareDescription("charset-configured", () => attribute("charset-configured", tags.charset, "utf-8")),
  declareDescription("charset-supported", () =>
    attribute("charset-supported", tags.charset, "utf-8", "us-ascii"),
  ),
  declareDescription("natural-language-configured", ({ languages }) =>
    attribute("natural-language-configured", tags.naturalLanguage, languages[0]),
  ),
  declareDescription("generated-natural-language-supported", ({ languages }) =>
    setOf("generated-natural-language-supported", tags.naturalLanguage, languages),
  ),
  declareDescription("compression-supported", () => keyword("compression-supported", ...compressions)),
  declareDescription("document-format-default", ({ offer }) =>
    mime("document-format-default", offer.formats[0] ?? "application/octet-stream"),
  ),
  declareDescription("document-format-preferred", ({ offer }) =>
    mime("document-format-preferred", offer.formats[0] ?? "application/octet-stream"),
  ),
  declareDescription("document-format-supported", ({ offer }) =>
    setOf("document-format-supported", tags.mimeMediaType, offer.formats),
  ),
  declareDescription("reference-uri-schemes-supported", () =>
    setOf("reference-uri-schemes-supported", tags.uriScheme, documentUriSchemes),
  ),
  declareDescription("color-supported", ({ offer }) => boolean("color-supported", offer.color)),
  // IPP 2.0 requires a print speed, so report 1 page per minute, which every printer exceeds.
  declareDescription("pages-per-minute", () => integer("pages-per-minute", 1)),
  declareDescription("pages-per-minute-color", ({ offer }) =>
    offer.color ? integer("pages-per-minute-color", 1) : undefined,
  ),
  declareDescription("pdl-override-supported", () => keyword("pdl-override-supported", "attempted")),
  declareDescription("multiple-document-jobs-supported", () =>
    boolean("multiple-document-jobs-supported", true),
  ),
  declareDescription("multiple-operation-time-out", () => integer("multiple-operation-time-out", 240)),
  // When the wait for further documents times out, a job that has a complete document is printed. Only a job
  // without a complete document is ended.
  declareDescription("multiple-operation-time-out-action", () =>
    keyword("multiple-operation-time-out-action", "process-job"),
  ),
  declareDescription("which-jobs-supported", () =>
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
      // Clients can ask for the list of proof-print jobs, but it is always empty, because the box does not
      // offer proof prints.
      "proof-print",
    ),
  ),
  declareDescription("job-ids-supported", () => boolean("job-ids-supported", true)),
  declareDescription("job-creation-attributes-supported", () =>
    setOf("job-creation-attributes-supported", tags.keyword, jobTemplateNames),
  ),
  declareDescription("printer-settable-attributes-supported", () =>
    setOf("printer-settable-attributes-supported", tags.keyword, settablePrinterAttributes),
  ),
  declareDescription("job-settable-attributes-supported", () =>
    setOf("job-settable-attributes-supported", tags.keyword, settableJobAttributes),
  ),
  declareDescription("printer-get-attributes-supported", () =>
    keyword("printer-get-attributes-supported", "document-format"),
  ),
  declareDescription("preferred-attributes-supported", () =>
    boolean("preferred-attributes-supported", false),
  ),
  declareDescription("identify-actions-default", () => keyword("identify-actions-default", "display")),
  declareDescription("identify-actions-supported", () => keyword("identify-actions-supported", "display")),
  declareDescription("job-k-octets-supported", () => range("job-k-octets-supported", 0, 2 * 1024 ** 2)),
  ...["job-account-id", "job-accounting-user-id"].flatMap((name) => [
    declareDescription(`${name}-default`, () => outOfBand(`${name}-default`, tags.noValue)),
    declareDescription(`${name}-supported`, () => boolean(`${name}-supported`, true)),
  ]),
  // Not supported over IPP: users type a document's password on the web page that lists their jobs.
  declareDescription("document-password-supported", () => integer("document-password-supported", 0)),
  declareDescription("job-password-supported", ({ offer }) =>
    integer("job-password-supported", takesPasswords(offer.queue) ? maxJobPasswordLength : 0),
  ),
  declareDescription("job-password-encryption-supported", ({ offer }) =>
    setOf(
      "job-password-encryption-supported",
      tags.keyword,
      takesPasswords(offer.queue) ? passwordEncryptions : ["none"],
    ),
  ),
  declareDescription("job-password-repertoire-configured", () =>
    keyword("job-password-repertoire-configured", "iana_us-ascii_digits"),
  ),
  declareDescription("job-password-repertoire-supported", () =>
    keyword("job-password-repertoire-supported", "iana_us-ascii_digits"),
  ),
  declareDescription("ipp-features-supported", ({ offer }) =>
    setOf("ipp-features-supported", tags.keyword, featuresOf(offer)),
  ),
];

/** Operations that are offered only if the box keeps printed documents. */
const reprintOperations: readonly number[] = [
  operations.restartJob,
  operations.reprocessJob,
  operations.resubmitJob,
];
const listSupportedOperations = (reprints: boolean): readonly number[] =>
  Object.values(operations).filter((id) => reprints || !reprintOperations.includes(id));

/** IPP Everywhere is announced only if the queue accepts both PWG raster and JPEG (PWG 5100.14 §4). */
const featuresOf = ({ formats }: QueueOffer): readonly string[] =>
  formats.includes("image/pwg-raster") && formats.includes("image/jpeg")
    ? ["document-object", "ipp-everywhere"]
    : ["document-object"];
