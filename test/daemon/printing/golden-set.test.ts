// Golden tests from a document file to its price quote, using the same code as a terminal. For each document
// and set of print options, they check the sides, colour, sizes and sheets. The expected values were worked
// out independently of the code.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import { type PriceProfile, quoteDocument } from "#domain/jobs/charges/price.ts";
import { asBooklet, packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { fixture } from "#test/fixtures/make.ts";
import { needs } from "#test/setup/tools.ts";
import { inspectFixture, quietLog } from "./documents/inspect/inspection-fixture.ts";

const profile: PriceProfile = { name: "any" as PriceName, mono: money(1), color: money(1), sizes: {} };
const duplex: Partial<Ticket> = { sides: "two-sided-long-edge" };

/** A test case. `sides` lists the sides by kind, such as "4 a4, 1 colour a3". */
type Line = readonly [document: string, asked: Partial<Ticket>, sides: string, sheets: number];

const goldenSet: readonly Line[] = [
  // Cases with the default print options.
  ["document-a4.pdf", {}, "3 a4, 1 colour a4", 4],
  ["document-letter.pdf", {}, "3 letter, 1 colour letter", 4],
  ["one-in-21.pdf", {}, "20 a4, 1 colour a4", 21],
  ["rgb-gray.pdf", {}, "1 a4", 1],
  ["near-gray.pdf", {}, "1 a4", 1],
  ["cmyk-black.pdf", {}, "1 a4", 1],
  ["mixed-a3-a4.pdf", {}, "2 a4, 1 a5, 1 colour a3", 4],
  ["blank-last.pdf", {}, "3 a4", 3],
  ["form.pdf", {}, "2 a4, 1 colour a4", 3],
  ["slides.pdf", { numberUp: 4 }, "1 other", 1],
  ["undrawn-field.pdf", {}, "1 colour a4", 1],
  ["annotated.pdf", {}, "1 a4, 2 colour a4", 3],
  ["cropped.pdf", {}, "2 a4, 1 a5", 3],
  ["broken-xref.pdf", {}, "2 a4, 1 colour a4", 3],
  ["no-xref.pdf", {}, "1 a4, 1 colour a4", 2],
  ["lying-low.pdf", {}, "4 a4, 1 colour a4", 5],
  ["updated.pdf", {}, "2 a4, 1 colour a4", 3],
  ["lying-high.pdf", {}, "1 a4, 1 colour a4", 2],
  ["junk-before.pdf", {}, "1 a4, 1 colour a4", 2],
  ["table-xref.pdf", {}, "2 a4, 1 colour a4", 3],
  ["mixed-100.pdf", {}, "80 a4, 20 colour a4", 100],
  ["owner-rc4-40.pdf", {}, "2 a4, 1 colour a4", 3],
  ["owner-aes256.pdf", {}, "2 a4, 1 colour a4", 3],
  ["gray-in-color.jpg", {}, "1 a4", 1],
  ["color.jpg", {}, "1 colour a4", 1],
  ["progressive.jpg", {}, "1 colour a4", 1],
  ["a3-300dpi.jpg", {}, "1 a3", 1],
  ["color.png", {}, "1 colour a4", 1],
  ["gray-in-color.png", {}, "1 a4", 1],
  ["palette.png", {}, "1 colour a4", 1],
  ["utf8.txt", {}, "1 a4", 1],
  ["latin1.txt", {}, "1 a4", 1],
  ["long.txt", {}, "2 a4", 2],
  ["form-feeds.txt", {}, "3 a4", 3],
  ["color.pwg", {}, "1 a4, 1 colour a4", 2],
  ["cmyk.pwg", {}, "1 a4, 1 colour a4", 2],
  ["black.pwg", {}, "1 a4", 1],
  ["color.urf", {}, "1 a4, 1 colour a4", 2],
  ["unknown-count.urf", {}, "2 a4", 2],
  ["gray-in-srgb.urf", {}, "1 a4", 1],
  ["document-a4.ps", {}, "3 a4, 1 colour a4", 4],
  ["driver.ps", {}, "1 a4, 1 colour a4", 2],
  ["lying.ps", {}, "2 a4, 1 colour a4", 3],
  ["fax.tiff", {}, "3 a4", 3],
  ["scan-a3.tiff", {}, "1 a3", 1],
  ["scan-color.tiff", {}, "1 a4, 1 colour a4", 2],
  ["deep.tiff", {}, "2 a4, 1 a3, 1 colour a4", 4],
  ["pair.heic", {}, "1 a4", 1],
  ["phone.heic", {}, "1 colour a4", 1],
  // Two-sided: a copy with an odd page count ends on its own sheet, and the next copy starts on a new one.
  ["document-a4.pdf", duplex, "3 a4, 1 colour a4", 2],
  ["one-in-21.pdf", duplex, "20 a4, 1 colour a4", 11],
  ["one-in-21.pdf", { ...duplex, copies: 3 }, "60 a4, 3 colour a4", 33],
  ["blank-last.pdf", { ...duplex, copies: 2 }, "6 a4", 4],
  ["form-feeds.txt", duplex, "3 a4", 2],
  ["scan-color.tiff", { ...duplex, copies: 5 }, "5 a4, 5 colour a4", 5],
  ["duplex.pwg", {}, "3 a4", 2],
  ["duplex.urf", { copies: 2 }, "2 a4, 2 colour a4", 2],
  // Copies, requested by the document and by the user.
  ["onepage-color.pdf", { copies: 30 }, "30 colour a4", 30],
  ["copies.pwg", { copies: 2 }, "10 colour a4", 10],
  // Several pages per side: the side is colour if any of its pages is, and has the size of the first.
  ["document-a4.pdf", { numberUp: 2 }, "1 a4, 1 colour a4", 2],
  ["document-a4.pdf", { numberUp: 4 }, "1 colour a4", 1],
  ["one-in-21.pdf", { numberUp: 4, ...duplex }, "5 a4, 1 colour a4", 3],
  ["one-in-21.pdf", { numberUp: 2, ...duplex, copies: 2 }, "20 a4, 2 colour a4", 12],
  ["one-in-21.pdf", asBooklet(plainTicket), "11 a4, 1 colour a4", 6],
  ["document-a4.ps", { numberUp: 2 }, "1 a4, 1 colour a4", 2],
  // Page ranges, black only, and other paper.
  ["one-in-21.pdf", { pageRanges: [[1, 12]] }, "12 a4", 12],
  [
    "one-in-21.pdf",
    {
      pageRanges: [
        [13, 13],
        [20, 40],
      ],
      ...duplex,
    },
    "2 a4, 1 colour a4",
    2,
  ],
  ["document-a4.pdf", { color: "monochrome" }, "4 a4", 4],
  ["mixed-a3-a4.pdf", { media: "iso_a4_210x297mm" }, "3 a4, 1 colour a4", 4],
];

const tools: Readonly<Record<string, string | false>> = {
  heic: needs("heif-convert"),
  ps: needs("gs"),
};
const skipReasonFor = (name: string): string | false => tools[name.slice(name.lastIndexOf(".") + 1)] ?? false;
const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

test(`${goldenSet.length} option sets for ${new Set(goldenSet.map(([name]) => name)).size} documents give the expected sides, colour, sizes and sheets`, {
  skip: needs("truetype/dejavu/DejaVuSansMono.ttf"),
}, async (t) => {
  const found = new Map<string, ReturnType<typeof inspectFixture>>();
  for (const [name] of goldenSet)
    if (!skipReasonFor(name) && !found.has(name))
      found.set(name, inspectFixture(inspection, await fixture(name)));
  for (const [name, options, sides, sheets] of goldenSet) {
    const facts = await found.get(name);
    if (facts === undefined) {
      t.diagnostic(`${name} ${skipReasonFor(name)}`);
      continue;
    }
    assert.ok(!isRefusal(facts), name);
    const { lines, sheets: counted } = quoteDocument(
      packFacts(facts),
      { ...plainTicket, ...options },
      profile,
    );
    const summaries = lines.map(
      ({ impressions, color, size }) => `${impressions} ${color ? "colour " : ""}${size}`,
    );
    assert.deepEqual(
      { sides: summaries.toSorted(), sheets: counted },
      { sides: sides.split(", ").toSorted(), sheets },
      `${name} ${JSON.stringify(options)}`,
    );
  }
});

test("an unprintable document is refused with its reason", {
  skip: needs("truetype/dejavu/DejaVuSansMono.ttf"),
}, async () => {
  const reasons = {
    "user-aes256.pdf": "document-password-error",
    "zero-pages.pdf": "document-empty",
    "half.pdf": "document-damaged",
    "self-referring.pdf": "document-damaged",
    "page-14400.pdf": "document-too-large",
    "half.pwg": "document-damaged",
    "half.jpg": "document-damaged",
    "half.png": "document-damaged",
    "empty.txt": "document-empty",
    "kawi.txt": "document-font-missing",
  };
  for (const [name, reason] of Object.entries(reasons)) {
    const found = await inspectFixture(inspection, await fixture(name));
    assert.ok(isRefusal(found), name);
    assert.equal(found.refused, reason, name);
  }
});
