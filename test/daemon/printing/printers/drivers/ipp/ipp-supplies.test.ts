// Tests parsing printers' supply levels: valid ones are read correctly, missing ones are unknown, and
// malformed ones are harmless.
import assert from "node:assert/strict";
import { test } from "node:test";
import { attribute, group, integer, keyword, nameValue, setOf, text } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { readPaperLevels, readSupplies } from "#printing/printers/drivers/ipp/ipp-supplies.ts";

/** Builds a response and passes it through the codec, like a real printer's bytes. */
const answerWith = (attributes: readonly (Attribute | undefined)[]) =>
  decode(encode({ version: [2, 0], code: 0, requestId: 1, groups: [group(tags.printer, attributes)] }))
    .message;
const read = (...attributes: readonly (Attribute | undefined)[]) => readSupplies(answerWith(attributes));
const names = (...all: [string, ...string[]]) => attribute("marker-names", tags.name, ...all);
const octets = (...all: [string, ...string[]]) =>
  attribute(
    "printer-supply",
    tags.octetString,
    ...(all.map((each) => Buffer.from(each)) as [Buffer, ...Buffer[]]),
  );

test("supply levels are read as percentages with their colours, using the printer's own low threshold", () => {
  assert.deepEqual(
    read(
      names("Black Cartridge HP 305A", "Color", "Drum"),
      attribute("marker-colors", tags.name, "#000000", "#00FFFF#FF00FF#FFFF00", "none"),
      keyword("marker-types", "toner-cartridge", "ink", "opc"),
      integer("marker-levels", 15, 60, 11),
      integer("marker-low-levels", 20, 10, 10),
      integer("marker-high-levels", 100, 100, 100),
    ),
    [
      { name: "Black Cartridge HP 305A", level: 15, low: true, colors: ["#000000"] },
      { name: "Color", level: 60, colors: ["#00ffff", "#ff00ff", "#ffff00"] },
      { name: "Drum", level: 11, colors: [] },
    ],
  );
});

test("a toner is low from its threshold down to empty, and 0 % and 100 % are levels", () => {
  const supplies = read(
    names("a", "b", "c", "d"),
    integer("marker-levels", 0, 20, 21, 100),
    integer("marker-low-levels", 20, 20, 20, 20),
  );
  assert.deepEqual(supplies, [
    { name: "a", level: 0, low: true, colors: [] },
    { name: "b", level: 20, low: true, colors: [] },
    { name: "c", level: 21, colors: [] },
    { name: "d", level: 100, colors: [] },
  ]);
});

test("the special supply levels -1, -2 and -3 are never shown as low or 0 %", () => {
  assert.deepEqual(read(names("a", "b", "c", "d"), integer("marker-levels", -1, -2, -3, 101)), [
    { name: "a", colors: [] },
    { name: "b", colors: [] },
    { name: "c", some: true, colors: [] },
    { name: "d", colors: [] },
  ]);
});

test("a waste toner box is nearly full at the printer's threshold, and never low when empty", () => {
  const waste = (level: number, ...high: number[]) =>
    read(
      names("Waste"),
      keyword("marker-types", "waste-toner"),
      integer("marker-levels", level),
      setOf("marker-high-levels", tags.integer, high),
    )[0];
  assert.deepEqual(waste(2, 90), { name: "Waste", level: 2, waste: true, colors: [] });
  assert.deepEqual(waste(95, 90), { name: "Waste", level: 95, low: true, waste: true, colors: [] });
  assert.deepEqual(waste(3), { name: "Waste", level: 3, waste: true, colors: [] });
});

test("toner levels are read from IPP's printer-supply attribute when a printer has no marker attributes", () => {
  assert.deepEqual(
    read(
      octets(
        "index=1;class=receptacleThatIsFilled;type=wasteToner;unit=percent;maxcapacity=100;level=-2;colorantname=unknown;",
        "index=2;class=supplyThatIsConsumed;type=toner;unit=impressions;maxcapacity=2500;level=200;colorantname=black;",
        "index=3;class=supplyThatIsConsumed;type=toner;unit=tenThousandthsOfInches;maxcapacity=-2;level=40;colorantname=cyan;",
        "index=4;class=supplyThatIsConsumed;type=toner;unit=percent;maxcapacity=100;level=-3;lowlevel=3;colorantname=yellow;",
      ),
    ),
    [
      { name: "wasteToner unknown", waste: true, colors: [] },
      { name: "toner black", level: 8, low: true, colors: ["#000000"] },
      { name: "toner cyan", colors: ["#00ffff"] },
      { name: "toner yellow", some: true, colors: ["#ffff00"] },
    ],
  );
  const described = attribute("printer-supply-description", tags.text, "Black Toner");
  assert.equal(read(octets("type=toner;level=9;unit=percent;"), described)[0]?.name, "Black Toner");
});

test("no supply level is invented from mismatched attribute lists", () => {
  const [first, second] = read(
    names("Black", "Cyan"),
    integer("marker-levels", 3),
    attribute("marker-colors", tags.name, "#000000"),
  );
  assert.deepEqual(
    [first, second],
    [
      { name: "Black", colors: [] },
      { name: "Cyan", colors: [] },
    ],
  );
  assert.deepEqual(read(integer("marker-levels", 3, 4)), [], "levels of nothing");
  // A value of the wrong type keeps its position, so that later values stay with the right supply.
  const mixed: Attribute = {
    name: "marker-levels",
    values: [
      { tag: tags.name, value: "full" },
      { tag: tags.integer, value: 50 },
    ],
  };
  assert.deepEqual(
    read(names("Black", "Cyan"), mixed).map(({ level }) => level),
    [undefined, 50],
  );
});

test("huge supply lists and names are truncated, and invisible characters removed", () => {
  const all = Array.from({ length: 10_000 }, (_, i) => `${i} ${"\u202e<script>alert(1)</script>".repeat(4)}`);
  const [first, ...more] = all as [string, ...string[]];
  const supplies = read(
    names(first, ...more),
    setOf(
      "marker-levels",
      tags.integer,
      all.map((_, i) => i - 5_000),
    ),
  );
  assert.equal(supplies.length, 32);
  assert.ok(JSON.stringify(supplies).length < 8_000);
  assert.ok(supplies.every(({ name, level }) => !name.includes("\u202e") && level === undefined));
  const colors = read(
    nameValue("marker-names", "x"),
    nameValue("marker-colors", "#12345;url(//evil.example)#00ff00".padEnd(255, "#0000ff")),
  )[0]?.colors;
  assert.ok(colors?.length === 4 && colors.every((color) => /^#[0-9a-f]{6}$/.test(color)));
  const endless = read(
    octets(`level=50;unit=percent;${"type=toner;".repeat(3_000)}`),
    text("printer-supply-description", "T"),
  )[0];
  assert.deepEqual([endless?.name, endless?.level], ["T", 50]);
});

test("tray levels are parsed, and the auto tray and malformed entries are skipped", () => {
  const trays = [
    "type=other;maxcapacity=500;level=-3;status=0;name=auto;",
    "type=sheetFeedAutoRemovableTray;maxcapacity=200;level=50;status=0;name=Lower tray;unit=sheets;",
    "type=sheetFeedAutoRemovableTray;maxcapacity=200;level=50;status=0;name=main",
    "printer-input-tray[0] =type=sheetFeedManual;maxcapacity=-2;level=-2;status=0;name=rear;",
    "type=sheetFeedManual;maxcapacity=50;level=0;name=bypass",
    "maxcapacity=-1;level=-1;name=roll",
    "level=-3",
    "nonsense",
  ].map((each) => Buffer.from(each)) as [Buffer, ...Buffer[]];
  assert.deepEqual(
    readPaperLevels(answerWith([attribute("printer-input-tray", tags.octetString, ...trays)])).paperLevels,
    [
      { name: "Lower tray", state: "measured", level: 25, sheets: 50 },
      { name: "main", state: "measured", level: 25 },
      { name: "rear", state: "unknown" },
      { name: "bypass", state: "empty", level: 0 },
      { name: "roll", state: "other" },
      { name: "", state: "some" },
    ],
  );
  assert.deepEqual(readPaperLevels(answerWith([names("Black")])), {});
});
