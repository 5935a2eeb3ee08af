// Tests the hash that is the same whenever a computer prints a document, and differs for any other document.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { deflateSync } from "node:zlib";
import { ContentDigest } from "#printing/documents/content-digest.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { fc } from "#test/runner/properties.ts";
import { needs, preloadFaketime, toolPath } from "#test/setup/tools.ts";

function digestOf(document: string | Uint8Array, chunkBytes = 65_536): string {
  const bytes = typeof document === "string" ? Buffer.from(document, "latin1") : document;
  const digest = new ContentDigest();
  for (let at = 0; at < bytes.length; at += chunkBytes) digest.add(bytes.subarray(at, at + chunkBytes));
  return digest.end();
}

type Sender = (document: Uint8Array, job: number) => Promise<Uint8Array>;

/** Runs a program as on the day whose number is the job's. */
const runOn =
  (program: string, args: (job: number) => readonly string[]): Sender =>
  async (document, job) => {
    const env = { ...process.env, ...preloadFaketime(), FAKETIME: `@2030-01-${job} 00:00:00` };
    const running = promisify(execFile)(toolPath(program) ?? program, args(job), { encoding: "buffer", env });
    running.child.stdin?.end(document);
    return (await running).stdout;
  };

const pdftopdf = runOn("pdftopdf", (job) => [String(job), "leo", "Essay", "1", ""]);
const cairo = runOn("pdftocairo", () => ["-pdf", "-", "-"]);
const ghostscript = (device: string): Sender =>
  runOn("gs", () => ["-q", `-sDEVICE=${device}`, "-o", "-", "-"]);

const senders: Readonly<Record<string, Sender>> = {
  "CUPS's filter": pdftopdf,
  "cairo and CUPS's filter": async (document, job) => pdftopdf(await cairo(document, job), job),
  "cairo's PostScript": runOn("pdftocairo", () => ["-ps", "-", "-"]),
  "Ghostscript's PDF": ghostscript("pdfwrite"),
  "Ghostscript's PostScript": ghostscript("ps2write"),
};

for (const [name, send] of Object.entries(senders))
  test(`a document has one hash each time it passes ${name}, and another if one figure differs`, {
    skip: needs("faketime", "gs", "pdftocairo", "pdftopdf"),
  }, async () => {
    const invoice = (total: number) => writeSimplePdf([`BT /F 24 Tf 72 720 Td (Total ${total}) Tj ET`]);
    const [first, again, other] = await Promise.all([
      send(invoice(12), 9),
      send(invoice(12), 10),
      send(invoice(21), 9),
    ]);
    assert.notDeepEqual(first, again);
    assert.equal(digestOf(first), digestOf(again));
    assert.notEqual(digestOf(first), digestOf(other));
  });

const exit = "\x1b%-12345X";
const withHeader = (line: string): string =>
  `${exit}@PJL\r\n@PJL ${line}\r\n@PJL ENTER LANGUAGE=PCL\r\n\x1bEHello\f${exit}`;
const inStream = (dictionary: string, data: string): string =>
  `1 0 obj\n<<${dictionary}/Length ${data.length}>>\nstream\n${data}\nendstream\nendobj\n`;
const pack = (text: string): string => deflateSync(text).toString("latin1");

/** As cairo writes from 1.18 on: the date is compressed, and the length and the offsets change with it. */
function withPackedObjects(objects: string): string {
  const packed = pack(objects);
  const body = `%PDF-1.7\n1 0 obj\n<< /Type /ObjStm /Length 2 0 R >>\nstream\n${packed}\nendstream\nendobj\n2 0 obj\n   ${packed.length}\nendobj\n`;
  return `${body}${inStream("/Type /XRef", pack(String(body.length)))}startxref\n${body.length}\n%%EOF\n`;
}

/** Each builds a file around a run of twelve digits. */
const stamps: Readonly<Record<string, (digits: string) => string>> = {
  "the job's number on the display": (n) => withHeader(`JOB NAME = "Essay" DISPLAY = "${n} leo Essay"`),
  "Ricoh's time in PJL": (n) => withHeader(`SET TIME="${n}"`),
  "Ricoh's time in PostScript": (n) => `%!PS\nmark\n(leo) usrcode (${n}) {setuserinfo} stopped\n`,
  "HP's time of the job": (n) => withHeader(`SET JOBATTR="JobAcct4=${n}"`),
  "a name in a driver's trailer": (n) => `${withHeader("SET QTY=1")}@PJL EOJ NAME="${n}"\r\n${exit}`,
  "LibreOffice's identifiers": (n) => `%PDF-1.6\ntrailer\n<</ID [ <${n}>\n<${n}> ]\n/DocChecksum /${n}\n>>`,
  "Ghostscript's identifiers in brackets": (n) => `%PDF-1.7\ntrailer\n<</ID [(\\)${n})(\\)${n})]\n>>`,
  "a compressed date": (n) => withPackedObjects(`<< /CreationDate (D:${n}) >>`),
};

const contents: Readonly<Record<string, (digits: string) => string>> = {
  "a driver's option": (n) => withHeader(`SET USERCODE="${n}"`),
  "a job's first page": (n) => withHeader(`JOB NAME="Essay" START=${n}`),
  "a page of PCL that quotes a command": (n) => `\x1bEHello\r\n@PJL SET TIME="${n}"\r\n\f`,
  "a page of PostScript that shows a time": (n) => `%!PS\n(${n}) show showpage\n`,
  "a page of PDF that quotes a date": (n) => `%PDF-1.4\n${inStream("", `(/CreationDate (D:${n})) Tj`)}`,
  "a page after a title that names a kind of stream": (n) =>
    `%PDF-1.4\n3 0 obj\n<</Title (/Type /XRef)>>\nendobj\n${inStream("", `(${n}) Tj`)}`,
  "a number that is an object of its own": (n) =>
    `%PDF-1.4\n${inStream("", "q Q")}2 0 obj\n${n.slice(4)}\nendobj\n`,
  "a compressed form field": (n) => withPackedObjects(`<< /V (${n}) >>`),
  "compressed objects beyond the limit": (n) => withPackedObjects(`${" ".repeat(3_000_000)}<< /V (${n}) >>`),
  "objects that cannot be unpacked": (n) => `%PDF-1.7\n${inStream("/Type /ObjStm", n)}`,
};

const [earlier, later] = ["203001111111", "203009281746"];

test("files that differ only in a stamp have one hash", () => {
  for (const [name, build] of Object.entries(stamps))
    assert.equal(digestOf(build(earlier)), digestOf(build(later)), name);
});

test("files that differ in anything that may print have different hashes", () => {
  for (const [name, build] of Object.entries(contents))
    assert.notEqual(digestOf(build(earlier)), digestOf(build(later)), name);
});

test("the hash does not depend on how the document is cut into chunks", async () => {
  const files = Object.values(stamps).map((build) => build(earlier));
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...files), { minLength: 40, maxLength: 60 }),
      fc.integer({ min: 1, max: 3_000 }),
      (parts, chunkBytes) => {
        const file = parts.join(exit);
        assert.equal(digestOf(file, chunkBytes), digestOf(file));
      },
    ),
  );
});
