// Tests the reading of IP addresses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseAddressRange } from "#domain/access/address-range.ts";

test("an IPv4 address equals its form within IPv6, and a malformed one is refused", () => {
  for (const address of ["0.0.0.0", "10.20.0.7", "255.255.255.255"])
    assert.deepEqual(parseAddressRange(address) ?? "refused", parseAddressRange(`::ffff:${address}`));
  for (const text of ["1.2.3", "1.2.3.4.5", "1.2.3.4.", "1..3.4", "1.2.3.256", "010.2.3.4", "1e1.2.3.4"])
    assert.equal(parseAddressRange(text), undefined, text);
});
