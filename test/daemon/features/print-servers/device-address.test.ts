// Tests which CUPS device URIs a box can print to, and the address that it uses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseDeviceUris } from "#features/print-servers/cups-queues.ts";
import { addressOfDevice, withoutPassword } from "#features/print-servers/device-address.ts";

test("a CUPS network device URI becomes a printer address without its CUPS options", () => {
  const addresses = [
    ["ipp://10.0.0.5/ipp/print?version=1.1", "ipp://10.0.0.5/ipp/print"],
    ["ipps://hall.lycee.fr:443/ipp", "ipps://hall.lycee.fr:443/ipp"],
    ["http://10.0.0.5:631/ipp/port1", "ipp://10.0.0.5:631/ipp/port1"],
    ["http://10.0.0.5/ipp", "ipp://10.0.0.5:80/ipp"],
    ["https://10.0.0.5/ipp", "ipps://10.0.0.5:443/ipp"],
    ["socket://10.0.0.5/?waiteof=false&snmp=false", "socket://10.0.0.5"],
    ["socket://10.0.0.5:9101", "socket://10.0.0.5:9101"],
    ["lpd://srv@10.0.0.5/PASSTHRU?reserve=rfc1179", "lpd://10.0.0.5/PASSTHRU"],
    ["hp:/net/HP_LaserJet_400?ip=10.0.0.5", "socket://10.0.0.5"],
    ["hp:/net/HP_LaserJet_400?hostname=hp.local&port=2", "socket://hp.local:9101"],
  ] as const;
  for (const [device, uri] of addresses) assert.deepEqual(addressOfDevice(device), { uri }, device);
});

test("importing a CUPS printer with a PCL driver adds `takes=PCL` to a socket address, but not to an IPP address", () => {
  assert.deepEqual(addressOfDevice("socket://10.0.0.5/", "application/vnd.hp-PCL"), {
    uri: "socket://10.0.0.5?takes=PCL",
  });
  assert.deepEqual(addressOfDevice("socket://10.0.0.5/", "application/pdf"), { uri: "socket://10.0.0.5" });
  assert.deepEqual(addressOfDevice("ipp://10.0.0.5/ipp", "application/vnd.hp-PCL"), {
    uri: "ipp://10.0.0.5/ipp",
  });
});

test("unsupported CUPS devices are skipped, each with a reason", () => {
  const reasons = [
    ["usb://HP/LaserJet?serial=1", "cable"],
    ["parallel:/dev/lp0", "cable"],
    ["hp:/usb/DeskJet_3700?serial=1", "cable"],
    ["ipp://user:secret@10.0.0.5/ipp", "password"],
    ["ipp://user@10.0.0.5/ipp", "password"],
    ["dnssd://HP._ipp._tcp.local/?uuid=1", "announced"],
    ["smb://dom/srv/HP", "device"],
    ["cups-pdf:/", "device"],
    ["///", "device"],
    ["hp:/net/LaserJet?ip=10.0.0.5;reboot", "device"],
  ] as const;
  for (const [device, why] of reasons) assert.deepEqual(addressOfDevice(device), { why }, device);
});

test("passwords in CUPS's printers.conf are read for the printer import, but not shown", () => {
  const conf =
    "<DefaultPrinter hall>\nDeviceURI ipp://bob:a%40b@h/ipp\\#x\nState Idle\n</DefaultPrinter>\n<Printer b>\nDeviceURI usb://HP/1\n</Printer>\n";
  assert.deepEqual(Object.fromEntries(parseDeviceUris(conf)), {
    hall: "ipp://bob:a%40b@h/ipp#x",
    b: "usb://HP/1",
  });
  assert.equal(withoutPassword("ipp://bob:a%40b@h/ipp#x"), "ipp://h/ipp#x");
  assert.equal(withoutPassword("usb://HP/a@b"), "usb://HP/a@b");
});
