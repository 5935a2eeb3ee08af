// Tests that the udev rules cover every supported card reader that acts as a USB keyboard, so that no other
// program receives what these readers type.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { listDrivers } from "#devices/index.ts";

const toHex4 = (id: number): string => id.toString(16).padStart(4, "0");

test("every known keyboard-style reader has udev rules, and every rule has a reader", async () => {
  const rules = (
    await readFile(join(import.meta.dirname, "../../image/udev/70-quoin-devices.rules"), "utf8")
  ).split("\n");
  const named = (subsystem: string, sets: string): string[] =>
    rules
      .filter((rule) => rule.includes(`SUBSYSTEM=="${subsystem}"`) && rule.includes(sets))
      .flatMap(
        (rule) =>
          /ATTRS\{idVendor\}=="(\w{4})", ATTRS\{idProduct\}=="(\w{4})"/.exec(rule)?.slice(1, 3).join(":") ??
          [],
      )
      .sort();
  const known = (over: string): string[] =>
    listDrivers({ simulated: false })
      .filter((driver) => driver.over === over)
      .flatMap(({ fits }) =>
        fits.map(({ vendorId, productId }) => `${toHex4(vendorId)}:${toHex4(productId)}`),
      )
      .sort();
  assert.ok(known("hid").length > 0 && known("serial").length > 0);
  assert.deepEqual(named("input", 'ATTR{inhibited}="1"'), known("hid"), "silenced");
  assert.deepEqual(named("hidraw", 'GROUP="quoin"'), known("hid"), "readable by the box's user");
  assert.deepEqual(named("tty", 'GROUP="quoin"'), known("serial"), "readable by the box's user");
  assert.ok(
    rules.some((rule) => rule === 'SUBSYSTEM=="usbmisc", KERNEL=="lp[0-9]*", GROUP="quoin", MODE="0660"'),
    "printers on a cable",
  );
});
