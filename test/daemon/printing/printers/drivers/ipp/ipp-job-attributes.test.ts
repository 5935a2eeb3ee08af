// Tests converting a job's print options (its ticket) into the attributes sent to a printer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { collection, keyword } from "#ipp-protocol/build.ts";
import { ticketAttributes } from "#printing/printers/drivers/ipp/ipp-job-attributes.ts";

const everything: Capabilities = {
  makeModel: "",
  formats: ["application/pdf", "image/urf"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm"],
  colorModes: ["auto", "color", "monochrome"],
  numberUp: [1, 2, 4],
  pageRanges: true,
  qualities: [3, 4],
  askedAt: 0,
};
const old: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: false,
  copies: 1,
  media: [],
  askedAt: 0,
};

test("stapling is requested with the finishings code that the printer advertises, and an unstapled job requests none explicitly", () => {
  const numbers = (finishing: Ticket["finishing"], finishings: NonNullable<Capabilities["finishings"]>) =>
    ticketAttributes({ ...plainTicket, ...(finishing ? { finishing } : {}) }, { ...everything, finishings })
      .filter(({ name }) => name === "finishings")
      .flatMap(({ values }) => values.map(({ value }) => value));
  assert.deepEqual(numbers("staple-punch", { staple: 4, punch: 5 }), [4, 5]);
  assert.deepEqual(numbers("staple", { staple: 28 }), [28], "it knows staples at certain places only");
  assert.deepEqual([numbers("none", { staple: 4 }), numbers(undefined, { punch: 5 })], [[3], [3]]);
});

test("job options, including defaults, are sent only to a printer that advertises them", () => {
  const names = (ticket: Partial<Ticket>, to: Capabilities) =>
    ticketAttributes({ ...plainTicket, ...ticket }, to).map(({ name }) => name);
  assert.deepEqual(names({}, everything), ["copies", "sides", "print-color-mode", "number-up"]);
  assert.deepEqual(
    names(
      {
        pageRanges: [
          [1, 1],
          [3, 5],
        ],
        media: "iso_a4_210x297mm",
        quality: 3,
      },
      everything,
    ),
    ["copies", "sides", "print-color-mode", "number-up", "page-ranges", "media", "print-quality"],
  );
  assert.deepEqual(
    names(
      {
        copies: 3,
        sides: "two-sided-long-edge",
        color: "monochrome",
        numberUp: 4,
        pageRanges: [[1, 1]],
        media: "iso_a4_210x297mm",
      },
      old,
    ),
    [],
  );
});

test("a tray and a paper type are sent in media-col, each only if the printer has it", () => {
  const printer = { ...old, trays: ["tray-2"], paperTypes: ["cardstock"] };
  const sent = (ticket: Partial<Ticket>) => ticketAttributes({ ...plainTicket, ...ticket }, printer);
  const tray = keyword("media-source", "tray-2");
  const type = keyword("media-type", "cardstock");
  assert.deepEqual(sent({ paperType: "cardstock" }), [collection("media-col", [type])]);
  assert.deepEqual(sent({ tray: "tray-2", paperType: "cardstock" }), [collection("media-col", [tray, type])]);
  assert.deepEqual(sent({ tray: "tray-2", paperType: "labels" }), [collection("media-col", [tray])]);
  assert.deepEqual(sent({ tray: "tray-9", paperType: "labels" }), []);
});
