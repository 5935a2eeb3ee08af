// Tests what a printer's PJL variables say of its colour, and the commands that it then gets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket } from "#domain/jobs/document.ts";
import {
  defaultCapabilities,
  toColorSupport,
  withKnownColor,
} from "#domain/printers/printer-capabilities.ts";
import { isOtherModel } from "#printing/printers/device-watch.ts";
import { buildJobHeader } from "#printing/printers/drivers/pjl/pjl.ts";
import { readPjlAbilities } from "#printing/printers/drivers/pjl/pjl-capabilities.ts";

const printers = [
  ["RENDERMODE", ["COLOR", "GRAYSCALE"], "colour or grey", "RENDERMODE=GRAYSCALE"],
  ["COLORMODE", ["COLOR", "MONO"], "colour or grey", "COLORMODE=MONO"],
  ["PLANESINUSE", ["1", "3"], "colour", "PLANESINUSE=1"],
  ["RENDERMODE", ["GRAYSCALE"], "black", undefined],
  ["COLORMODE", ["AUTO", "MONO"], "unknown", "RENDERMODE=GRAYSCALE"],
  ["MEDIATYPE", ["PLAIN", "COLOR"], "unknown", "RENDERMODE=GRAYSCALE"],
] as const;

for (const [name, options, expected, command] of printers)
  test(`a printer that lists ${name} as ${options.join(" or ")} counts as ${expected}`, () => {
    const abilities = readPjlAbilities(
      { variables: new Map([[name, { value: options[0], options: [...options] }]]) },
      1,
    );
    const { color, colorUnknown, colorModes } = abilities.capabilities;
    const kind = colorModes ? "colour or grey" : color ? "colour" : "black";
    assert.equal(colorUnknown ? "unknown" : kind, expected);
    const header = buildJobHeader(
      { token: "q", format: "", ticket: { ...plainTicket, color: "monochrome" } },
      abilities,
    );
    assert.equal(/SET (?!USERNAME)(\S+)/.exec(header)?.[1], command);
  });

test("a printer whose colour is known from elsewhere is not taken for another when it stays silent about it", () => {
  const silent = { ...defaultCapabilities, ...toColorSupport(undefined), askedAt: 1 };
  const known = withKnownColor(silent, true);
  assert.equal(isOtherModel(known, silent), false);
  assert.equal(isOtherModel({ ...known, colorModes: ["monochrome", "color"] }, silent), true);
});
