// Tests parsing the job options that CUPS passes to a backend.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket } from "#domain/jobs/document.ts";
import { withCupsOptions } from "#features/print-servers/cups-options.ts";

const usual =
  "finishings=3 number-up=1 job-uuid=urn:uuid:1 job-originating-host-name=localhost date-time-at-creation= nomirror";
const ticketOf = (options: string) => withCupsOptions(plainTicket, `${usual} ${options}`);

test("CUPS options for pages, colour, duplex and paper are parsed by IPP and driver names", () => {
  for (const [options, change] of [
    [String.raw`document-name-supplied=my\ page-set=odd\ color=gray.pdf ColorModel=RGB Duplex=None`, {}],
    ["page-ranges=1-25", { pageRanges: [[1, 25]] }],
    ["page-ranges=5-2147483647", { pageRanges: [[5, 999_999]] }],
    ["number-up=2 page-ranges=2-3", { numberUp: 2, pageRanges: [[3, 6]] }],
    ["print-color-mode=monochrome", { color: "monochrome" }],
    ["ColorModel=KGray", { color: "monochrome" }],
    ["HPColorAsGray", { color: "monochrome" }],
    ["noHPColorAsGray", {}],
    ["sides=two-sided-short-edge", { sides: "two-sided-short-edge" }],
    ["Duplex=DuplexNoTumble", { sides: "two-sided-long-edge" }],
    ["sides=one-sided JCLDuplex=DuplexTumble", { sides: "two-sided-short-edge" }],
    ["sides=two-sided-long-edge Duplex=None", {}],
    ["DefaultDuplex=DuplexNoTumble", { sides: "two-sided-long-edge" }],
    ["DefaultDuplex=DuplexNoTumble sides=one-sided", {}],
    ["KMDuplex=2Sided", { sides: "two-sided-long-edge" }],
    ["OptionDuplex=True SECReverseDuplex=True", {}],
    ["ARCMode=CMBW", { color: "monochrome" }],
    ["ColorMode=FalseM", { color: "monochrome" }],
    ["BLW=TrueM", { color: "monochrome" }],
    ["OKControl=Gray", { color: "monochrome" }],
    ["DefaultColorModel=Gray print-color-mode=color", { color: "monochrome" }],
    ["DefaultColorModel=Gray print-color-mode=monochrome ColorModel=CMYK", {}],
    ["BRImprovedGray=True GrayProfile=On ARwmColor=WmGray BRColorMode=False", {}],
    ["media=Tray1,A3", { media: "iso_a3_297x420mm" }],
    ["media=na_letter_8.5x11in", { media: "na_letter_8.5x11in" }],
    ["PageSize=A4.Fullbleed", { media: "iso_a4_210x297mm" }],
  ] as const)
    assert.deepEqual(ticketOf(options), { ...plainTicket, ...change }, options);
});

test("a CUPS job with options that another printer cannot be given, such as booklet, yields no print settings to pass on", () => {
  for (const options of [
    "page-set=odd",
    "page-ranges=9-2",
    "PageSize=EnvDL",
    "media=Custom.10x15cm",
    "finishings=4",
    "booklet",
    "mirror",
    "ARDuplex=DuplexPamphletLeft",
  ])
    assert.equal(ticketOf(options), undefined, options);
});
