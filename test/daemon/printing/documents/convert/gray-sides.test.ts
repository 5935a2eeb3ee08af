// Tests that a document converted to grey uses black ink only, as Ghostscript measures it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { Readable } from "node:stream";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { createTestConversion, plainConversion, readConverted } from "./conversion-fixture.ts";

const runGhostscript = (device: string, input: string | Buffer): Buffer =>
  execFileSync("gs", ["-q", "-o", "-", "-r72", `-sDEVICE=${device}`, "-"], { input });

const fillWith = (ink: string): string =>
  `[${ink} /DeviceCMYK {0 exch 0 0}] setcolorspace 1 setcolor 0 0 400 400 rectfill`;

for (const [name, target, drawing] of [
  ["an annotation", "application/pdf", "[/Subtype/Square/F 4/Rect[0 0 400 400]/IC[1 0 0]/ANN pdfmark"],
  ["a named ink", "application/pdf", fillWith("/Separation /Magenta")],
  ["a list of inks", "application/postscript", fillWith("/DeviceN [/Magenta]")],
] as const)
  test(`${name} comes out grey in ${target}`, { skip: needs("gs") }, async (t) => {
    const pdf = runGhostscript("pdfwrite", `showpage ${drawing} showpage`);
    const conversion = await createTestConversion(t);
    const converted = await conversion.make(
      {
        ...plainConversion,
        target,
        gray: true,
        isStrictlyGray: true,
        pageRanges: [[2, 2]],
        copies: 2,
        impressions: 2,
      },
      { document: () => Readable.from([pdf]) },
      t.signal,
    );
    const coverage = runGhostscript("inkcov", await readConverted(converted)).toString();
    assert.match(coverage, /^(?:(?: +0\.0+){3} +0\.3\d+ CMYK OK\n){2}$/);
  });
