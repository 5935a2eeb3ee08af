// Tests which driver each printer URI selects, and the error message for invalid URIs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { openPrinter } from "#printing/printers/drivers/registry.ts";
import { systemClock } from "#runtime/clock.ts";

const open = (uri: string) =>
  openPrinter(uri, {
    clock: systemClock,
    trust: { accept: async () => true, forget: async () => undefined },
  });

for (const uri of [
  "ipp://printer.example/ipp/print",
  "ipps://10.0.0.9:443/ipp",
  "ipp://[::1]:8631/",
  "socket://10.0.0.9",
  "socket://printer.example:9101/",
  "socket://printer?takes=PCL&color=no&duplex=no",
  "lpd://10.0.0.9/lp",
  "ipp://localhost:60000/ipp/print?box=0197-box",
  "usb:/dev/usb/lp0",
  "usb:/dev/usb/lp0?serial=VNB3-K1",
  "folder:/var/spool/paper",
  "folder:///var/a%20b",
  "IPP://UPPER/",
]) {
  test(`the printer URI ${uri} selects a driver`, () => assert.ok(!isRefusal(open(uri))));
}

const refused: readonly [uri: string, detail: string][] = [
  ["", "syntax"],
  ["printer", "syntax"],
  ["ipp://[::1/", "syntax"],
  [`ipp://h/${"x".repeat(2000)}`, "syntax"],
  ["http://printer/", "scheme"],
  ["lpd://printer/", "queue"],
  ["lpd://printer/a%0Ab", "queue"],
  ["file:///etc/passwd", "scheme"],
  ["javascript:alert(1)", "scheme"],
  ["__proto__:x", "syntax"],
  ["constructor:x", "scheme"],
  ["ipp:/ipp/print", "host"],
  ["ipp://ann:secret@printer/", "password"],
  ["ipp://printer/?x=1", "query"],
  ["ipp://printer/?box=0197-box", "query"],
  ["ipp://printer/#x", "query"],
  ["socket:10.0.0.9", "host"],
  ["socket://printer/queue", "no-path"],
  ["socket://printer?takes=WORD", "query"],
  ["socket://ann@printer", "password"],
  ["usb:/dev/usb/", "usb"],
  ["usb:/dev/sda", "usb"],
  ["usb:/dev/usb/lp0/../../sda", "usb"],
  ["usb:/dev/usb/lp0%2f..%2fsda", "usb"],
  ["usb:/srv/dev/usb/lp0", "usb"],
  ["usb://host/dev/usb/lp0", "usb"],
  ["usb:/dev/usb/lp0?x", "query"],
  ["usb:/dev/usb/lp0?serial=a%2fb", "query"],
  ["folder:relative", "path"],
  ["folder:/", "path"],
  ["folder://host/path", "host"],
  ["folder:/a%00b", "path"],
  ["folder:/a%", "path"],
  ["folder:/a?b", "query"],
];
for (const [uri, detail] of refused) {
  test(`the printer URI ${uri.slice(0, 40)} is refused for its ${detail}`, () => {
    assert.deepEqual(open(uri), {
      refused: "bad-input",
      with: { field: "uri", detail, known: "ipp:, ipps:, socket:, lpd:, usb:, folder:" },
    });
  });
}
