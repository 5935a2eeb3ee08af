// Tests reading a printer's trays, paper types, output bins and finishes, and requesting them, in IPP and in
// PJL.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { defaultCapabilities, listUnsupportedFeatures } from "#domain/printers/printer-capabilities.ts";
import { attribute, collection, enumeration, group, integer, keyword } from "#ipp-protocol/build.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { ticketAttributes } from "#printing/printers/drivers/ipp/ipp-job-attributes.ts";
import { readOptions } from "#printing/printers/drivers/ipp/ipp-options.ts";
import { buildJobHeader } from "#printing/printers/drivers/pjl/pjl.ts";
import { type PjlAbilities, readPjlAbilities } from "#printing/printers/drivers/pjl/pjl-capabilities.ts";
import { parsePjlMessage } from "#printing/printers/drivers/pjl/pjl-messages.ts";
import { finisherVariables, variables } from "#test/fakes/printers/pjl-printer-info.ts";

const format = "application/pdf";
const read = (...attributes: Attribute[]) => readOptions(group(tags.printer, attributes));

test("paper types are read from names and vendor keywords, and duplicate tray entries are merged", () => {
  const ready = (margin: number) => [
    collection("media-size", [integer("x-dimension", 21_590), integer("y-dimension", 27_940)]),
    integer("media-top-margin", margin),
    keyword("media-source", "tray-2"),
    attribute("media-type", tags.name, "stationery-letterhead"),
  ];
  const options = read(
    keyword("media-source-supported", "auto", "tray-2"),
    attribute(
      "media-type-supported",
      tags.name,
      "stationery",
      "extraHeavy",
      "com.example.matte",
      "line\nbreak",
    ),
    keyword("media-ready", "na_letter_8.5x11in"),
    collection("media-col-ready", ready(0), ready(423)),
  );
  assert.deepEqual(options, {
    trays: ["tray-2"],
    paperTypes: ["stationery", "extraHeavy", "com.example.matte"],
    loaded: [{ tray: "tray-2", media: "na_letter_8.5x11in", paperType: "stationery-letterhead" }],
  });
});

test("a job without a staple or punch position gets a top-left staple and two left holes if the printer lists only positions", () => {
  const printer = {
    ...defaultCapabilities,
    copies: 1,
    duplex: false,
    ...read(enumeration("finishings-supported", 3, 22, 20, 78, 74, 9999)),
  };
  const both: Ticket = { ...plainTicket, finishing: "staple-punch" };
  assert.deepEqual(
    [listUnsupportedFeatures(both, format, printer), ticketAttributes(both, printer)],
    [[], [enumeration("finishings", 20, 74)]],
  );
  assert.deepEqual(
    listUnsupportedFeatures({ ...plainTicket, finishes: ["staple-dual-left"] }, format, printer),
    ["finishings"],
  );
  assert.deepEqual(
    read(enumeration("finishings-supported", 4, 5)),
    {},
    "it could not be told to leave sheets loose",
  );
});

test("collation is requested explicitly, since the printer's default may be uncollated", () => {
  const printer = { ...defaultCapabilities, duplex: false, collations: ["collated", "uncollated"] } as const;
  const handling = (ticket: Ticket) => ticketAttributes(ticket, printer).at(-1)?.values[0]?.value;
  assert.equal(handling({ ...plainTicket, copies: 2 }), "separate-documents-collated-copies");
  assert.equal(
    handling({ ...plainTicket, copies: 2, uncollated: true }),
    "separate-documents-uncollated-copies",
  );
});

function pjlPrinter(text: string): PjlAbilities {
  const answer = parsePjlMessage(`@PJL INFO VARIABLES\r\n${text}\r\n`);
  assert.equal(answer?.kind, "variables");
  return readPjlAbilities({ variables: answer.entries }, 1);
}

const settings = (options: Partial<Ticket>, printer: PjlAbilities): string[] =>
  [
    ...buildJobHeader({ token: "Q1", format, ticket: { ...plainTicket, ...options } }, printer).matchAll(
      /SET (?!USERNAME)(\S+)/g,
    ),
  ].map(([, setting = ""]) => setting);

test("a PJL printer's options are read from its variables and requested by the same names", () => {
  const printer = pjlPrinter(finisherVariables);
  const { trays, paperTypes, outputBins, finishes } = printer.capabilities;
  assert.deepEqual(trays, ["by-pass-tray", "tray-1", "tray-2"]);
  assert.deepEqual(paperTypes, ["stationery", "stationery-letterhead", "cardstock", "thick2"]);
  assert.deepEqual(outputBins, ["top", "finishershift"]);
  assert.deepEqual(finishes, ["staple-top-left", "staple-dual-left", "saddle-stitch", "punch-dual-left"]);
  assert.deepEqual(
    settings(
      {
        tray: "tray-2",
        paperType: "stationery-letterhead",
        outputBin: "top",
        finishes: ["staple-dual-left"],
      },
      printer,
    ),
    ["QTY=1", "PUNCH=OFF", "TRAY=TRAY2", "MEDIATYPE=LETTERHEAD", "OUTBIN=UPPER", "STAPLE=LEFT2PORT"],
  );
  assert.deepEqual(settings({ copies: 3, uncollated: true }, printer), [
    "QTY=1",
    "COPIES=3",
    "STAPLE=OFF",
    "PUNCH=OFF",
  ]);
  const other = pjlPrinter(
    "MEDIASOURCE=TRAY1 [2 ENUMERATED]\r\n\tTRAY1\r\n\tTRAY2\r\nFINISH=NONE [2 ENUMERATED]\r\n\tNONE\r\n\tSTAPLE",
  );
  assert.deepEqual(settings({ tray: "tray-2", finishing: "staple" }, other), [
    "MEDIASOURCE=TRAY2",
    "FINISH=STAPLE",
  ]);
});

test("an option missing from a PJL printer's variables is unsupported", () => {
  const ticket: Ticket = {
    ...plainTicket,
    copies: 2,
    tray: "tray-2",
    paperType: "cardstock",
    outputBin: "top",
    finishing: "punch",
  };
  assert.deepEqual(listUnsupportedFeatures(ticket, format, pjlPrinter(variables).capabilities), [
    "finishings",
    "media-source",
    "media-type",
    "output-bin",
  ]);
  const collatesOnly = pjlPrinter("QTY=1 [2 RANGE]\r\n\t1\r\n\t99").capabilities;
  assert.deepEqual(
    listUnsupportedFeatures({ ...plainTicket, copies: 2, uncollated: true }, format, collatesOnly),
    ["multiple-document-handling"],
  );
});
