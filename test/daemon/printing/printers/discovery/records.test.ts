// Tests assembling DNS-SD records into printers, each listed once, whichever records arrive and in any order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Announcements, type DnsRecord } from "#printing/printers/discovery/records.ts";
import { fc } from "#test/runner/properties.ts";

const service = "_ipp._tcp.local";
const txt = (...facts: string[]) => facts.map((fact) => Buffer.from(fact));
const hallRecords = (type = service): DnsRecord[] => [
  { name: type, type: "PTR", ttl: 4500, data: `Hall printer.${type}` },
  {
    name: `Hall printer.${type}`,
    type: "SRV",
    ttl: 120,
    data: { target: "BRW1234.local", port: 631, priority: 0, weight: 0 },
  },
  {
    name: `Hall printer.${type}`,
    type: "TXT",
    data: txt("rp=ipp/print", "ty=Brother HL-L8360", "note=Ground floor", "Color=T", "Duplex=U"),
  },
  { name: "brw1234.local", type: "A", data: "192.0.2.20" },
];

test("a printer's name, model, location, address and capabilities are read from one DNS-SD response", () => {
  const announcements = new Announcements();
  announcements.add(hallRecords(), "192.0.2.20");
  assert.deepEqual(announcements.printers(), [
    {
      name: "Hall printer",
      uri: "ipp://192.0.2.20/ipp/print",
      model: "Brother HL-L8360",
      place: "Ground floor",
      color: true,
    },
  ]);
  assert.deepEqual(announcements.missing(), []);
});

test("missing DNS-SD records are queried, and the printer appears once they arrive", () => {
  const [pointer, server, facts, address] = hallRecords() as [DnsRecord, DnsRecord, DnsRecord, DnsRecord];
  const announcements = new Announcements();
  announcements.add([pointer], "192.0.2.20");
  assert.deepEqual(announcements.printers(), []);
  assert.deepEqual(
    announcements.missing().map(({ type }) => type),
    ["SRV", "TXT"],
  );
  announcements.add([server, facts], "192.0.2.20");
  assert.deepEqual(announcements.missing(), [{ name: "brw1234.local", type: "A" }]);
  assert.equal(
    announcements.printers()[0]?.uri,
    "ipp://192.0.2.20/ipp/print",
    "without an address, where the answer came from",
  );
  announcements.add([{ ...address, data: "192.0.2.99" }], "192.0.2.20");
  assert.equal(announcements.printers()[0]?.uri, "ipp://192.0.2.99/ipp/print");
});

test("a printer's plain and TLS records merge into one TLS entry, and another host stays separate", () => {
  const announcements = new Announcements();
  announcements.add([...hallRecords(), ...hallRecords("_ipps._tcp.local")], "192.0.2.20");
  assert.deepEqual(
    announcements.printers().map(({ uri }) => uri),
    ["ipps://192.0.2.20/ipp/print"],
  );
  const other = hallRecords().map(
    (record) => JSON.parse(JSON.stringify(record).replaceAll("Hall printer", "Hall (2)")) as DnsRecord,
  );
  announcements.add(other, "192.0.2.21");
  assert.equal(announcements.printers().length, 2);
});

test("an mDNS goodbye packet removes the printer", () => {
  const announcements = new Announcements();
  announcements.add(hallRecords(), "192.0.2.20");
  announcements.add([{ ...(hallRecords()[0] as DnsRecord), ttl: 0 }], "192.0.2.20");
  assert.deepEqual(announcements.printers(), []);
});

test("discovered names are sanitised, and non-default ports and paths are kept in the address", () => {
  const announcements = new Announcements();
  const name = `<script>\u202e\n${"x".repeat(500)}.${service}`;
  announcements.add(
    [
      { name: service, type: "PTR", data: name },
      { name, type: "SRV", data: { target: "a.local", port: 60631 } },
      { name, type: "TXT", data: txt("rp=/printers/a b", "ty=", "note=\u0000") },
    ],
    "192.0.2.1",
  );
  const [printer] = announcements.printers();
  assert.match(printer?.name ?? "", /^<script> x+$/);
  assert.ok((printer?.name.length ?? 999) <= 127);
  assert.equal(printer?.uri, "ipp://192.0.2.1:60631/printers/a b");
  assert.equal(printer?.model, undefined);
});

test("no malformed DNS record aborts printer discovery", async () => {
  const anything = fc.record({
    name: fc.oneof(fc.constant(service), fc.constant(`x.${service}`), fc.string()),
    type: fc.constantFrom("PTR", "SRV", "TXT", "A", "AAAA"),
    ttl: fc.option(fc.nat(), { nil: undefined }),
    data: fc.oneof(fc.constant(`x.${service}`), fc.anything()),
  });
  await fc.assert(
    fc.property(fc.array(anything), (records) => {
      const announcements = new Announcements();
      announcements.add(records, "192.0.2.1");
      announcements.missing();
      for (const { name, uri } of announcements.printers()) assert.ok(name !== "" && URL.canParse(uri));
    }),
  );
});
