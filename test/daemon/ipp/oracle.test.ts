// Cross-checks our codec with the npm package `ipp`, in both directions, as far as that package goes (one job
// group, plain types). The package is never used on the network.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import {
  boolean,
  charsetAndLanguage,
  enumeration,
  group,
  groupOf,
  integer,
  keyword,
  mime,
  nameValue,
  numbersOf,
  range,
  text,
  textOf,
  textsOf,
  uri,
} from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";

interface Oracle {
  parse(bytes: Buffer): Record<string, unknown>;
  serialize(message: Record<string, unknown>): Buffer;
}
const oracle = createRequire(import.meta.url)("ipp") as Oracle;

test("the npm package `ipp` decodes our request correctly", () => {
  const bytes = encode({
    version: [2, 0],
    code: operations.printJob,
    requestId: 77,
    groups: [
      group(tags.operation, [
        ...charsetAndLanguage("en"),
        uri("printer-uri", "ipp://box/ipp/print"),
        nameValue("requesting-user-name", "amélie"),
        nameValue("job-name", "Devoir"),
        boolean("ipp-attribute-fidelity", true),
        mime("document-format", "application/pdf"),
      ]),
      group(tags.job, [
        integer("copies", 3),
        keyword("sides", "two-sided-long-edge"),
        keyword("print-color-mode", "monochrome"),
        range("page-ranges", 2, 5),
      ]),
    ],
  });
  const parsed = oracle.parse(Buffer.from(bytes));
  assert.equal(parsed["operation"], "Print-Job");
  assert.equal(parsed["id"], 77);
  assert.deepEqual(parsed["operation-attributes-tag"], {
    "attributes-charset": "utf-8",
    "attributes-natural-language": "en",
    "printer-uri": "ipp://box/ipp/print",
    "requesting-user-name": "amélie",
    "job-name": "Devoir",
    "ipp-attribute-fidelity": true,
    "document-format": "application/pdf",
  });
  assert.deepEqual(parsed["job-attributes-tag"], {
    copies: 3,
    sides: "two-sided-long-edge",
    "print-color-mode": "monochrome",
    "page-ranges": [2, 5],
  });
});

test("the npm package `ipp` decodes the enums, sets and text of our response", () => {
  const bytes = encode({
    version: [2, 0],
    code: 0,
    requestId: 1,
    groups: [
      group(tags.operation, charsetAndLanguage("fr")),
      group(tags.printer, [
        enumeration("printer-state", 3),
        keyword("printer-state-reasons", "none"),
        text("printer-info", "Hall"),
        enumeration("operations-supported", 2, 4, 5),
      ]),
    ],
  });
  const parsed = oracle.parse(Buffer.from(bytes));
  assert.equal(parsed["statusCode"], "successful-ok");
  const printer = parsed["printer-attributes-tag"] as Record<string, unknown>;
  assert.equal(printer["printer-state"], "idle");
  assert.equal(printer["printer-info"], "Hall");
  assert.deepEqual(printer["operations-supported"], ["Print-Job", "Validate-Job", "Create-Job"]);
});

test("our codec decodes a request from the npm package `ipp` correctly", () => {
  const bytes = oracle.serialize({
    version: "2.0",
    operation: "Get-Jobs",
    id: 9,
    "operation-attributes-tag": {
      "attributes-charset": "utf-8",
      "attributes-natural-language": "en",
      "printer-uri": "ipp://box/ipp/print",
      "requesting-user-name": "bob",
      limit: 20,
      "requested-attributes": ["job-id", "job-name"],
    },
  });
  const { message } = decode(bytes);
  const operation = groupOf(message, tags.operation);
  assert.equal(message.code, operations.getJobs);
  assert.equal(message.requestId, 9);
  assert.equal(textOf(operation, "requesting-user-name"), "bob");
  assert.deepEqual(numbersOf(operation, "limit"), [20]);
  assert.deepEqual(textsOf(operation, "requested-attributes"), ["job-id", "job-name"]);
});
