// Tests counting pages in printer languages, both from Ghostscript's drivers and as old programs write them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type DocumentFacts, packFacts } from "#domain/jobs/document.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { createPclDecoder } from "#printing/documents/inspect/pcl/pcl.ts";
import { fixture } from "#test/fixtures/make.ts";
import { fc } from "#test/runner/properties.ts";
import { needs } from "#test/setup/tools.ts";

function decodePcl(document: string | Buffer, pieceBytes = 100_000): DocumentFacts | Refusal {
  const bytes = typeof document === "string" ? Buffer.from(document, "latin1") : document;
  const decoder = createPclDecoder("application/vnd.hp-PCL", { maxPages: 50 });
  for (let at = 0; at < bytes.length; at += pieceBytes)
    if (!decoder.push(bytes.subarray(at, at + pieceBytes))) break;
  return decoder.finish();
}

/**
 * Summarises a document's pages (one letter each), its copies and its sides, such as "ab x2
 * two-sided-long-edge".
 */
function summarize(document: string | Buffer, pieceBytes?: number): string {
  const found = decodePcl(document, pieceBytes);
  if (isRefusal(found)) return found.refused;
  assert.equal(found.estimated, true);
  return [
    packFacts(found).pages,
    `x${found.copiesInside}`,
    ...(found.sidesInside ? [found.sidesInside] : []),
  ].join(" ");
}

const drivers = [
  // Each row is a driver, its options, and the expected summary, with one letter per page. Some drivers set
  // one colour space for the whole job, so all their pages may count as colour.
  ["ljet4d", [], "aaaa x1 two-sided-long-edge"],
  ["ljet4", ["-dNumCopies=3"], "aaaa x3"],
  ["cljet5", [], "AAAA x1"],
  ["pxlmono", ["-dDuplex=true"], "aaaa x1 two-sided-long-edge"],
  ["pxlcolor", ["-dDuplex=true", "-dTumble=true"], "aAaa x1 two-sided-short-edge"],
] as const;

for (const [device, more, expected] of drivers) {
  test(`four pages from the driver ${device} are counted as four, however they are chunked`, {
    skip: needs("gs"),
  }, async () => {
    const { path } = await fixture("document-a4.ps");
    const args = [
      "-q",
      "-dSAFER",
      "-dBATCH",
      "-dNOPAUSE",
      "-r75",
      `-sDEVICE=${device}`,
      ...more,
      "-sOutputFile=%stdout",
      path,
    ];
    const document = execFileSync("gs", args, { maxBuffer: 1e8 });
    for (const pieceBytes of [100_000, 4_093, 7]) assert.equal(summarize(document, pieceBytes), expected);
  });
}

test("in PCL a form feed ends a page, and a reset ends a page that has content", () => {
  assert.equal(summarize("\x1bEone\ftwo\f\x1bE"), "aa x1");
  assert.equal(summarize("\x1bEone\ftwo\x1bE"), "aa x1");
  assert.equal(summarize("\x1bE\x1b&l27A\x1b&l2x1Splan\f"), "b x2 two-sided-long-edge");
  assert.equal(summarize("\x1bE\x1b&l2S\x1b&l2Aletter\x1b&l26Aa4"), "la x1 two-sided-short-edge");
  assert.equal(summarize("\x1bE \r\n\x1bE"), "document-empty");
});

const lines = (many: number, line = "line"): string => `${line}\r\n`.repeat(many);
const perPage: readonly (readonly [what: string, setup: string, lines: number])[] = [
  ["with the printer's defaults", "", 64],
  ["on Letter", "\x1b&l2A", 60],
  ["on A5", "\x1b&l25A", 43],
  ["at eight lines per inch", "\x1b&l8D", 85],
  ["with a spacing in 1/48 inch", "\x1b&l10C", 51],
  ["with a text length", "\x1b&l50F", 50],
  ["with a top margin, which resets the text length", "\x1b&l50F\x1b&l10E", 57],
  ["down to the edge of the paper", "\x1b&l0L", 67],
  ["across", "\x1b&l1O", 43],
  ["each line twice as wide as the page", "\x1b&s0C", 32],
];
for (const [what, setup, max] of perPage) {
  test(`in PCL a line that does not fit starts a new page: ${what}`, () => {
    const wide = setup.includes("&s0C") ? "x".repeat(150) : "line";
    assert.equal(summarize(`\x1bE${setup}${lines(max, wide)}\x1bE`).split(" ")[0]?.length, 1, `${max} lines`);
    assert.equal(
      summarize(`\x1bE${setup}${lines(max, wide)}one more\x1bE`).split(" ")[0]?.length,
      2,
      `${max} and one`,
    );
  });
}

test("in PCL a line feed on the last line ends the page, and a form feed after it adds a blank one", () => {
  assert.equal(summarize(`\x1bE${lines(3 * 64)}\x1bE`), "aaa x1");
  assert.equal(summarize(`\x1bE${lines(3 * 64)}\f\x1bE`), "aaaa x1");
});

test("PCL text pushed past the last line by a cursor move, or by CR in line-feed mode, is counted as a second page", () => {
  assert.equal(summarize(`\x1bE\x1b&k1G${"line\r".repeat(65)}\x1bE`), "aa x1");
  assert.equal(summarize(`\x1bE${"line\r".repeat(65)}\x1bE`), "a x1");
  assert.equal(summarize(`\x1bE\x1b&a60Rlow${lines(5)}\x1bE`), "aa x1");
  assert.equal(summarize(`\x1bE\x1b*p3300Yat the foot\nnext\x1bE`), "aa x1");
});

test("in PCL a change of side, paper, tray or orientation ends the page unless it is empty", () => {
  assert.equal(summarize("\x1bE\x1b&l1Sfront\x1b&a2Gback\x1b&a1Gfront\x1bE"), "aaa x1 two-sided-long-edge");
  for (const command of ["&l26A", "&l1O", "&l4H", "&l0S", "&a0G"]) {
    assert.equal(summarize(`\x1bEone\x1b${command}two\x1bE`).split(" ")[0], "aa", command);
    assert.equal(summarize(`\x1bE\x1b${command}one\x1bE`).split(" ")[0], "a", command);
  }
  assert.equal(summarize("\x1bEone\x1b&l0Otwo\x1bE"), "a x1", "it is upright already");
});

test("a form feed in a PCL macro adds a page at each call, and one in graphics or display mode adds none", () => {
  const macro = "\x1b&f7Y\x1b&f0Xhead\fbody\x1b&f1X";
  assert.equal(summarize(`\x1bE${macro}\x1bE`), "document-empty");
  assert.equal(summarize(`\x1bE${macro}\x1b&f7y2X\x1b&f2X\x1bE`), "aaa x1");
  assert.equal(summarize("\x1bE\x1b%0BIN;SP1;PU0,0;\f\n\x1b%0A\x1bE"), "document-empty");
  assert.equal(summarize("\x1bE\x1b%0BIN;SP1;PD9,9;\f\f\x1b%0A\x1bE"), "a x1");
  assert.equal(summarize("\x1bE\x1bYshown\f\f\x1bZ\x1bE"), "a x1");
});

test("a PCL image may be one long escape sequence, and empty rows leave the page blank", () => {
  assert.equal(summarize("\x1bE\x1b*r1A\x1b*b3v\f\f\f2v\f\f1W\f\x1b*rC\x1bE"), "a x1");
  assert.equal(summarize("\x1bE\x1b*r1A\x1b*b0W\x1b*b0W\x1b*rC\x1bE"), "document-empty");
});

/** A minimal PPD with only what the driver reads. */
const description =
  '*PPD-Adobe: "4.3"\n*DefaultPageSize: A4\n*PageSize A4: ""\n*PaperDimension A4: "595 842"\n';
const rastertohp = "/usr/lib/cups/filter/rastertohp";
test("four pages from CUPS's PCL driver are counted as four, simplex or duplex", {
  skip: needs("gs", "cupsd"),
}, async (t) => {
  const { path } = await fixture("document-a4.ps");
  const directory = await mkdtemp(join(tmpdir(), "quoin-driver-"));
  t.after(() => rm(directory, { recursive: true }));
  const env = { PPD: join(directory, "laser.ppd") };
  await writeFile(env.PPD, description);
  const page = [
    "-sDEVICE=cups",
    "-r75",
    "-dcupsColorSpace=3",
    "-dcupsBitsPerColor=1",
    "-dcupsBitsPerPixel=1",
    "-dcupsCompression=0",
  ];
  for (const [duplex, sides] of [
    ["false", "one-sided"],
    ["true", "two-sided-long-edge"],
  ] as const) {
    const args = [
      "-q",
      "-dSAFER",
      "-dBATCH",
      "-dNOPAUSE",
      ...page,
      `-dDuplex=${duplex}`,
      "-sOutputFile=%stdout",
      path,
    ];
    const raster = execFileSync("gs", args, { maxBuffer: 1e8, stdio: ["ignore", "pipe", "ignore"] });
    const document = execFileSync(rastertohp, ["1", "amelie", "four", "1", ""], {
      env,
      input: raster,
      maxBuffer: 1e8,
      stdio: ["pipe", "pipe", "ignore"],
    });
    assert.equal(summarize(document), `aaaa x1 ${sides}`);
  }
});

test("form feed bytes inside fonts and images are not counted as pages", () => {
  assert.equal(summarize("\x1bE\x1b(s4W\f\f\f\f\x1b)s2W\f\f\x1b&p3X\f\f\fa\x1b*b5W\f\f\f\f\f\f"), "a x1");
});

test("the PCL page counter reads copies and duplex from the PJL header, with or without ENTER LANGUAGE", () => {
  const pjl =
    "\x1b%-12345X@PJL JOB\r\n@PJL SET DUPLEX=ON\r\n@PJL SET BINDING=SHORTEDGE\r\n@PJL SET QTY=4\r\n";
  assert.equal(
    summarize(`${pjl}@PJL ENTER LANGUAGE=PCL\r\n\x1bEone\f\x1bE\x1b%-12345X@PJL EOJ\r\n\x1b%-12345X`),
    "a x4 two-sided-short-edge",
  );
  assert.equal(summarize(`${pjl}\x1bEone\f`), "a x4 two-sided-short-edge");
});

test("PCL page counting stops at the page limit", () => {
  assert.equal(summarize("x\f".repeat(1_000)), "document-too-large");
});

test("the PCL page counter returns a result for arbitrary bytes", async () => {
  const piece = fc.constantFrom(
    "\x1b&l1L\x1b&s0C",
    "\x1b&f0X",
    "\x1b&f1X\x1b&f2X",
    "\x1b%0B",
    "\n\n\n",
    "\x1b%-12345X",
    "@PJL ENTER LANGUAGE=PCLXL\n",
    ") HP-PCL XL;2;0\n",
    "\x1b&l",
    "9999999W",
    "\f",
    "\xc8\xc1\xff\xff",
    "C",
    "D",
  );
  const bytes = fc
    .array(fc.oneof(piece, fc.string({ unit: "binary-ascii" })), { maxLength: 20 })
    .map((parts) => parts.join(""));
  await fc.assert(
    fc.property(bytes, fc.integer({ min: 1, max: 50 }), (document, pieceBytes) =>
      assert.deepEqual(decodePcl(document, pieceBytes), decodePcl(document)),
    ),
  );
});

test("colour counts after a return to black, and in a recalled palette, an overlay or a plotter's pen", () => {
  for (const [commands, expected] of [
    ["\x1b*r3Ured\x1b*r1U\fblack\f", "Aa x1"],
    ["\x1b*r3U\x1b*p0P\x1b*r1Ublack\f\x1b*p1Pred\f", "aA x1"],
    ["\x1b&f1y0X\x1b*r3Ulogo\x1b&f1X\x1b&f4Xone\ftwo\f", "AA x1"],
    ["\x1b%0BIN;SP2;PD90,90;\x1b%0A\f", "A x1"],
    ["\x1b%0BIN;SP1;PD90,90;\x1b%0A\f", "a x1"],
  ])
    assert.equal(summarize(`\x1bE${commands}`), expected, JSON.stringify(commands));
});

test("in PCL XL only the pages with coloured ink count as colour", () => {
  // BeginPage, three bytes as the attribute RGBColor, SetBrushSource, EndPage.
  const page = (rgb: string): string => `\x43\xc8\xc0\x03${rgb}\xf8\x0b\x63\x44`;
  const [black, red] = [page("\x00\x00\x00"), page("\xff\x00\x00")];
  const header = "\x1b%-12345X@PJL ENTER LANGUAGE=PCLXL\n) HP-PCL XL;2;0\n";
  assert.equal(summarize(`${header}${black}${red}${black}`), "aAa x1");
});
