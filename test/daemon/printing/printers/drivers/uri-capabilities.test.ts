// Tests the capabilities that a printer's address states.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { applyUriCapabilities, isCapabilityQuery } from "#printing/printers/drivers/uri-capabilities.ts";

test("an address may name a known language and deny colour, duplex or PJL, and nothing else", () => {
  for (const query of ["", "takes=RAW", "color=yes", "pjl=no", "takes=PCL&color=no&duplex=no"])
    assert.equal(isCapabilityQuery(new URLSearchParams(query)), true, query);
  for (const query of ["takes=WORD", "takes=PCL&color=maybe", "staple=no", "pjl=yes"])
    assert.equal(isCapabilityQuery(new URLSearchParams(query)), false, query);
});

test("each part of an address changes only its own capability", () => {
  for (const [query, change] of [
    ["color=no", { color: false }],
    ["duplex=no", { duplex: false }],
    ["takes=PCL", { formats: ["application/vnd.hp-PCL"] }],
    ["takes=RAW", { formats: ["application/octet-stream"] }],
  ] as const)
    assert.deepEqual(applyUriCapabilities(defaultCapabilities, new URLSearchParams(query)), {
      ...defaultCapabilities,
      ...change,
    });
});
