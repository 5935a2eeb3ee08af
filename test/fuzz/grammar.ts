// Generates well-formed IPP requests, with the right groups, names and tags, and both ordinary and unusual
// values.
import { attribute, charsetAndLanguage } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags, type Value } from "#ipp-protocol/message.ts";
import type { Chance } from "./chance.ts";

const codes: readonly [number, ...number[]] = [0x0003, 0x0012, 0x4001, 0xffff, ...Object.values(operations)];
const integers = [0, 1, 2, 3, 4, 5, 6, 7, 9, 16, 100, 999, 1000, -1, 0x7fffffff, -0x80000000] as const;
const texts = [
  "",
  "a",
  "ann",
  "none",
  "gzip",
  "deflate",
  "all",
  "job-template",
  "media-col-database",
  "completed",
  "indefinite",
  "no-hold",
  "one-sided",
  "two-sided-long-edge",
  "monochrome",
  "iso_a4_210x297mm",
  "application/pdf",
  "application/octet-stream",
  "image/jpeg",
  "utf-8",
  "en",
  "fr-FR",
  "true",
  "__proto__",
  "../../etc/passwd",
  "%n%s%00",
  "=HYPERLINK(1)",
  "<script>",
  "\u0000\u0007",
  "\u202e\uffff",
  "é".repeat(100),
  "x".repeat(256),
  "y".repeat(1100),
] as const;
const uris = [
  "ipp://localhost/ipp/print",
  "ipp://localhost/",
  "ipp://localhost/printers/main",
  "ipp://localhost/ipp/print/main/abcdefghijklmnopqrst",
  "ipp://localhost/jobs/1",
  "ipp://[::1]:631/ipp/print/none",
  "http://169.254.169.254/",
  "ipp://localhost/ipp/print/%00",
  "ipp:",
  "//",
  "ipp://localhost/jobs/99999999999",
] as const;
const operationNames = [
  "requesting-user-name",
  "job-name",
  "document-name",
  "document-format",
  "compression",
  "ipp-attribute-fidelity",
  "job-id",
  "job-uri",
  "last-document",
  "limit",
  "my-jobs",
  "which-jobs",
  "requested-attributes",
  "first-job-id",
  "job-ids",
  "identify-actions",
  "job-hold-until",
  "message",
  "__proto__",
  "constructor",
] as const;
const templateNames = [
  "copies",
  "sides",
  "print-color-mode",
  "number-up",
  "page-ranges",
  "media",
  "media-col",
  "job-hold-until",
  "job-sheets",
  "finishings",
  "print-quality",
  "orientation-requested",
  "multiple-document-handling",
  "output-bin",
  "job-priority",
  "__proto__",
  "toString",
  "hasOwnProperty",
] as const;
const memberNames = [
  "media-size",
  "x-dimension",
  "y-dimension",
  "media-size-name",
  "media-source",
  "media-type",
  "media-color",
  "__proto__",
] as const;
const textTags = [
  tags.text,
  tags.name,
  tags.keyword,
  tags.uri,
  tags.uriScheme,
  tags.charset,
  tags.naturalLanguage,
  tags.mimeMediaType,
] as const;

function arbitraryValue(chance: Chance, depth: number): Value {
  switch (chance.below(depth > 6 ? 9 : 11)) {
    case 0:
    case 1:
      return { tag: chance.pick([tags.integer, tags.enum]), value: chance.pick(integers) };
    case 2:
      return { tag: tags.boolean, value: chance.once(2) };
    case 3:
    case 4:
    case 5:
      return { tag: chance.pick(textTags), value: chance.once(6) ? chance.pick(uris) : chance.pick(texts) };
    case 6:
      return { tag: tags.rangeOfInteger, value: { from: chance.pick(integers), to: chance.pick(integers) } };
    case 7:
      return {
        tag: tags.resolution,
        value: { x: chance.pick(integers), y: chance.pick(integers), units: chance.below(5) },
      };
    case 8:
      return {
        tag: chance.pick([tags.octetString, tags.noValue, tags.unknown, 0x7f, 0x38]),
        value: chance.bytes(chance.below(12)),
      };
    case 9:
      return {
        tag: chance.pick([tags.textWithLanguage, tags.nameWithLanguage]),
        value: { language: "en", text: chance.pick(texts) },
      };
    default:
      return {
        tag: tags.begCollection,
        value: Array.from({ length: chance.below(4) }, () =>
          arbitraryAttribute(chance, chance.pick(memberNames), depth + 1),
        ),
      };
  }
}

/** Generates an attribute with arbitrary values. */
export const arbitraryAttribute = (chance: Chance, name: string, depth = 0): Attribute => ({
  name,
  values: Array.from({ length: chance.once(4) ? 1 + chance.below(4) : 1 }, () =>
    arbitraryValue(chance, depth),
  ),
});

/** Generates an attribute that usually has the values that a real client would send. */
function likelyAttribute(chance: Chance, name: string): Attribute {
  if (chance.once(4)) return arbitraryAttribute(chance, name);
  switch (name) {
    case "copies":
    case "number-up":
    case "job-id":
    case "limit":
    case "first-job-id":
    case "job-ids":
    case "job-priority":
      return attribute(name, tags.integer, chance.pick(integers));
    case "ipp-attribute-fidelity":
    case "last-document":
    case "my-jobs":
      return attribute(name, tags.boolean, chance.once(2));
    case "page-ranges":
      return attribute(name, tags.rangeOfInteger, { from: chance.below(9), to: chance.below(20) });
    case "media-col":
      return {
        name,
        values: [
          {
            tag: tags.begCollection,
            value: [
              arbitraryAttribute(chance, "media-size", 1),
              arbitraryAttribute(chance, "media-source", 1),
            ],
          },
        ],
      };
    case "document-format":
      return attribute(
        name,
        tags.mimeMediaType,
        chance.pick(["application/pdf", "application/octet-stream", "image/jpeg", "text/plain"]),
      );
    case "compression":
      return attribute(name, tags.keyword, chance.pick(["none", "gzip", "deflate", "compress"]));
    case "job-name":
    case "document-name":
    case "requesting-user-name":
      return attribute(name, tags.name, chance.pick(texts));
    case "job-uri":
      return attribute(name, tags.uri, chance.pick(uris));
    default:
      return attribute(name, tags.keyword, chance.pick(texts));
  }
}

/** Generates a random subset of the named attributes. Duplicates are left to the mutator. */
function someAttributes(chance: Chance, names: readonly [string, ...string[]], max: number): Attribute[] {
  const chosen = new Set(Array.from({ length: chance.below(max) }, () => chance.pick(names)));
  return [...chosen].map((name) => likelyAttribute(chance, name));
}

export function generateRequest(chance: Chance): Message {
  const operation: Attribute[] = [
    ...charsetAndLanguage("en"),
    attribute("printer-uri", tags.uri, chance.once(3) ? chance.pick(uris) : "ipp://localhost/ipp/print"),
    ...someAttributes(chance, operationNames, 7),
  ];
  const groups: Group[] = [{ tag: tags.operation, attributes: operation }];
  if (chance.once(2)) groups.push({ tag: tags.job, attributes: someAttributes(chance, templateNames, 7) });
  if (chance.once(20))
    groups.push({
      tag: chance.pick([tags.job, tags.printer, tags.unsupported, tags.subscription, 0x0f]),
      attributes: someAttributes(chance, templateNames, 3),
    });
  return {
    version: chance.pick([
      [1, 0],
      [1, 1],
      [2, 0],
      [2, 1],
      [2, 2],
      [3, 7],
    ]),
    code: chance.pick(codes),
    requestId: chance.once(20) ? chance.pick(integers) : 1 + chance.below(1000),
    groups,
  };
}

/**
 * Generates a valid print request with random options, so that its document reaches intake, spool and
 * inspection.
 */
export function generatePrintRequest(chance: Chance): Message {
  const operation: Attribute[] = [
    ...charsetAndLanguage("en"),
    attribute("printer-uri", tags.uri, `ipp://localhost/ipp/print/${chance.pick(["main", "direct"])}`),
    attribute("requesting-user-name", tags.name, chance.pick(["ann", "nobody"])),
    attribute(
      "document-format",
      tags.mimeMediaType,
      chance.pick(["application/pdf", "application/octet-stream", "image/jpeg"]),
    ),
  ];
  const groups: Group[] = [
    { tag: tags.operation, attributes: operation },
    { tag: tags.job, attributes: someAttributes(chance, templateNames, 7) },
  ];
  const code = chance.once(6) ? operations.createJob : operations.printJob;
  return { version: [2, 0], code, requestId: 1 + chance.below(1000), groups };
}
