// Tests a queue's DNS-SD advertisement, and the same data as records for a DNS server.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type DocumentFormat, officeFormats } from "#domain/jobs/document.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { buildAdvertisement, formatZoneLines } from "#ipp/server/dns-sd-records.ts";
import { getQueueOffer } from "#ipp/server/queue-capabilities.ts";
import { parseMedia } from "#ipp-protocol/media.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const capabilities: Capabilities = {
  makeModel: "Acme 9000",
  formats: ["application/pdf", "image/urf"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm", "iso_a3_297x420mm"],
  askedAt: 1,
};
const offer = (
  name: string,
  leastStrength: Queue["leastStrength"] = "named",
  reads: readonly DocumentFormat[] = ["application/pdf", "image/urf"],
) =>
  getQueueOffer({ name, printers: ["hall"], mode: "pull", leastStrength, tell: "auto" } as unknown as Queue, {
    reads,
    query: (query: { name: string }) =>
      query.name === "printer" ? ({ name: "hall", capabilities } as unknown as Printer) : undefined,
  });

test("DNS-SD records have the keys for AirPrint and Mopria, and ask for a password over TLS", () => {
  const { txt, mark } = buildAdvertisement(
    offer("Salle des profs", "proven"),
    "box-1",
    { type: "ipps", port: 8632 },
    undefined,
  );
  assert.deepEqual(
    [txt["rp"], txt["ty"], txt["pdl"], txt["Color"], txt["Duplex"], txt["PaperMax"], txt["air"], txt["TLS"]],
    [
      "ipp/print/Salle%20des%20profs",
      "Acme 9000",
      "application/pdf,image/urf",
      "T",
      "T",
      "tabloid-A3",
      "username,password",
      "1.2",
    ],
  );
  assert.match(txt["URF"] ?? "", /^V1\.4,.*SRGB24,DM1/);
  assert.notEqual(
    mark,
    buildAdvertisement(offer("Salle des profs"), "box-1", { type: "ipp", port: 8631 }, undefined).mark,
  );
  assert.equal(
    mark,
    buildAdvertisement(offer("Salle des profs"), "box-1", { type: "ipps", port: 1 }, undefined).mark,
    "the same for ever",
  );
});

test("DNS-SD advertises the largest paper size with the specification's keywords", () => {
  const advertisedFor = (...names: string[]) => {
    const media = names.map((name) => parseMedia(name)).filter((each) => each !== undefined);
    return buildAdvertisement({ ...offer("hall"), media }, "box-1", { type: "ipp", port: 1 }, undefined).txt[
      "PaperMax"
    ];
  };
  assert.equal(advertisedFor("iso_a5_148x210mm", "na_index-4x6_4x6in"), "<legal-A4");
  for (const name of ["iso_a4_210x297mm", "na_letter_8.5x11in", "na_legal_8.5x14in"])
    assert.equal(advertisedFor("iso_a5_148x210mm", name), "legal-A4", name);
  for (const name of ["iso_a3_297x420mm", "na_ledger_11x17in"])
    assert.equal(advertisedFor("iso_a4_210x297mm", name), "tabloid-A3", name);
  assert.equal(advertisedFor("iso_a2_420x594mm", "iso_a4_210x297mm"), "isoC-A2");
  assert.equal(advertisedFor("iso_a0_841x1189mm"), ">isoC-A2");
});

test("DNS-SD records stay within DNS limits with the longest queue name and all formats", () => {
  const longest = "a".repeat(63);
  const reads: DocumentFormat[] = [
    "application/pdf",
    "image/jpeg",
    "image/urf",
    "image/pwg-raster",
    "application/PCLm",
    "application/postscript",
    "image/png",
    "image/heic",
    "image/tiff",
    "text/plain",
    "application/vnd.hp-PCL",
    "application/vnd.hp-PCLXL",
    ...officeFormats,
  ];
  const { txt } = buildAdvertisement(
    offer(longest, "named", reads),
    "box-1",
    { type: "ipps", port: 8632 },
    undefined,
  );
  for (const [key, value] of Object.entries(txt))
    assert.ok(Buffer.byteLength(`${key}=${value}`) <= 255, `${key} is too long: ${value}`);
  assert.match(txt["pdl"] ?? "", /^application\/pdf,image\/urf,/);
  assert.doesNotMatch(txt["pdl"] ?? "", /office/);
});

test("a DNS server accepts the generated records for any queue name", {
  skip: needs("named-checkzone"),
}, (t) => {
  const all = ["school", "Salle des profs", 'Élèves "A.B" \\ 3;4'].map((name) =>
    buildAdvertisement(offer(name), "box-1", { type: "ipp", port: 8631 }, undefined),
  );
  const head = "$TTL 3600\n@ IN SOA ns.example. root.example. 1 1 1 1 1\n@ IN NS ns.example.\n";
  const directory = mkdtempSync(join(tmpdir(), "quoin-zone-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "zone");
  writeFileSync(file, `${head}${formatZoneLines(all, "box.example")}`);
  const checked = execFileSync(toolPath("named-checkzone") as string, [
    "-D",
    "-i",
    "none",
    "school.example",
    file,
  ]);
  const records = String(checked);
  assert.match(
    records,
    /_universal\._sub\._ipp\._tcp\.school\.example\.\s+\d+ IN PTR\s+school\._ipp\._tcp\.school\.example\./,
  );
  assert.match(records, /PTR\s+Salle\\032des\\032profs\._ipp\._tcp\.school\.example\./);
  assert.equal(records.match(/IN\s+SRV\s+0 0 8631 box\.example\./g)?.length, 3);
  assert.equal(records.match(/IN\s+TXT\s+"txtvers=1" "qtotal=1"/g)?.length, 3);
});
