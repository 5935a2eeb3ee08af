// Tests that the image's settings for systemd agree with each other and with the daemon. `npm run test:vm`
// shows their effect.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { applianceTimeService } from "#features/network/connectivity-tests.ts";
import { parseMaxRootDistanceMs } from "#features/network/network-config-reader.ts";

const read = (path: string): string => readFileSync(join(import.meta.dirname, "../../image", path), "utf8");

test("the image asks DNS for .local and takes DHCP's domain, with and without the console's settings", () => {
  for (const file of ["80-quoin.network", "10-quoin.network.d/names.conf"]) {
    const text = read(`disk/tree/usr/lib/systemd/network/${file}`);
    assert.match(text, /^\[Network\][^[]*^Domains=~\. ~local$/m);
    assert.match(text, /^\[DHCPv4\][^[]*^UseDomains=yes$/m);
  }
});

test("the test of a time server has the limit of the image's timesyncd", () => {
  const timesyncd = read("disk/tree/etc/systemd/timesyncd.conf.d/distance.conf");
  assert.equal(parseMaxRootDistanceMs({ timesyncd }), applianceTimeService.maxRootDistanceMs);
});

test("the service starts after the driver of each kind of USB device that it may open", () => {
  const unit = read("debian/quoin.service");
  const drivers: Record<string, string> = {
    hidraw: "hid",
    ttyUSB: "usbserial",
    ttyACM: "cdc_acm",
    usb: "usblp",
  };
  for (const [, kind = ""] of unit.matchAll(/^DeviceAllow=char-(?!ttyS )(\w+)/gm))
    for (const key of ["Wants", "After"])
      assert.match(unit, new RegExp(`^${key}=.*modprobe@${drivers[kind]}\\.service`, "m"));
});
