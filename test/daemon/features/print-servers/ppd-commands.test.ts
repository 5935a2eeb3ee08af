// Tests what the box learns from a driver's PPD.
import assert from "node:assert/strict";
import { test } from "node:test";
import { learnCommands } from "#features/print-servers/ppd-commands.ts";

function option(title: string, choices: Readonly<Record<string, string>>): string {
  const [name] = title.split("/");
  const lines = Object.entries(choices).map(([choice, code]) => `*${name} ${choice}: "${code}"\r\n`);
  return `*OpenUI *${title}: PickOne\r\n${lines.join("")}*CloseUI: *${name}\r\n`;
}

const learn = (...options: string[]): readonly string[] =>
  learnCommands(options.join("")).map(({ means, code }) => `${means}: ${code}`);

test("grey is found by the usual names of options, or by the labels of unknown ones", () => {
  for (const [title, gray, color] of [
    ["ColorModel", "Gray", "CMYK"],
    ["ARCMode", "CMBW", "CMAuto"],
    ["HPColorAsGray", "Yes", "No"],
    ["ColorType", "Mono", "Black&Red/Black and Red"],
    ["ColorMode", "Mono", "MonoColor/Single Color"],
    ["XYToner/Toner", "K/Black <26> White", "Four/Full Color"],
    ["XYSave/Print in Grayscale", "True", "False"],
  ] as const)
    assert.deepEqual(
      learn(option(title, { [gray]: "\r\n\t1 setinks\r\n", [color]: "4 setinks" })),
      ["gray: 1 setinks", "color: 4 setinks"],
      title,
    );
});

test("a grey watermark, grey paper, a comment and a code that colour shares are no commands for grey", () => {
  for (const ppd of [
    option("XYStyle/Watermark Style", { Gray: "1 style", Color: "2 style" }),
    option("MediaType", { Gray: "1 paper", Color: "2 paper" }),
    option("RPSBlackMode/Gray Reproduction", { gray: "1 black", "4Color": "4 black" }),
    option("ColorModel", { Gray: "% grey", CMYK: "" }),
    option("ColorModel", { Gray: "setup", CMYK: "setup" }),
  ])
    assert.deepEqual(learn(ppd), [], ppd);
});

test("sides and copies are learned in PJL and in PostScript", () => {
  assert.deepEqual(
    learn(
      option("XYFaces/2-Sided Printing", { "A/Off": "0 faces", "B/Flip on Short Edge": "2 faces" }),
      option("Collate", { True: "@PJL SET COLLATE=ON<0A>@PJL SET SETS=&copies;<0A>" }),
      option("XYCount/Copies", { 1: "1 sets", 2: "2 sets" }),
    ),
    [
      "one-sided: 0 faces",
      "two-sided-short-edge: 2 faces",
      "copies: @PJL SET SETS=&copies;",
      "copies: &copies; sets",
    ],
  );
});
