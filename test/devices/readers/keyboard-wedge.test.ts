// Tests decoding keyboard-style card readers, on recorded and on generated reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applyKeyReport,
  endTextOnSilence,
  isTyping,
  type Layout,
  maxTypedCharacters,
  nothingTyped,
} from "#devices/readers/keyboard-wedge/codec.ts";
import { keyboards, report, rolloverReport, toKeyReports } from "#test/fakes/devices/keyboard.ts";
import { fc } from "#test/runner/properties.ts";

/** Returns the texts decoded from the reports; an unfinished one is prefixed with "|". */
function texts(reports: readonly Uint8Array[], layout: Layout = "us"): (string | undefined)[] {
  let typing = nothingTyped;
  const read = reports.flatMap((one) => {
    const decoded = applyKeyReport(typing, one, layout);
    typing = decoded.typing;
    return decoded.texts;
  });
  return isTyping(typing) ? [...read, ...endTextOnSilence(typing).texts.map((text) => `|${text}`)] : read;
}

const parseRecording = (hex: string): Uint8Array[] =>
  (hex.match(/.{16}/g) ?? []).map((one) => Uint8Array.from(Buffer.from(one, "hex")));

test("a card number is decoded from recorded USB keyboard reports", () => {
  // "0012345" and Enter, each key down and up. The release between the two zeros separates them.
  const reports = parseRecording(
    ["27", "00", "27", "00", "1e", "00", "1f", "00", "20", "00", "21", "00", "22", "00", "28", "00"]
      .map((usage) => `0000${usage}0000000000`)
      .join(""),
  );
  assert.deepEqual(texts(reports), ["0012345"]);
});

test("a keyboard-style reader may use the numeric pad's digits and Enter", () => {
  const reports = parseRecording(
    ["62", "00", "59", "00", "61", "00", "58", "00"].map((usage) => `0000${usage}0000000000`).join(""),
  );
  assert.deepEqual(texts(reports), ["019"]);
});

test("letters are decoded as capitals with or without Shift, and stripe sentinels are read", () => {
  assert.deepEqual(texts(toKeyReports("04a1B2c3\n")), ["04A1B2C3"]);
  assert.deepEqual(texts(toKeyReports(";1234=56?\n%A-B:C?\n")), [";1234=56?", "%A-B:C?"]);
});

test("a reader set to the French keyboard layout gives the same card number", () => {
  const reports = toKeyReports("04A1B2C3D4E5F6\n", { keyboard: keyboards.french });
  assert.deepEqual(texts(reports, "fr"), ["04A1B2C3D4E5F6"]);
  assert.deepEqual(texts(toKeyReports("azqw\n", { keyboard: keyboards.french }), "fr"), ["AZQW"]);
  assert.deepEqual(
    texts(reports, "us"),
    [undefined],
    "believed American, it is refused rather than read wrong",
  );
});

test("a typed card number ends with Enter, Tab or a pause", () => {
  assert.deepEqual(texts(toKeyReports("1234\n5678\t9012")), ["1234", "5678", "|9012"]);
  assert.deepEqual(texts(toKeyReports("\n\n1234\n\n")), ["1234"], "an empty text is none");
});

test("an unexpected key invalidates a typed card number, but lock keys do not", () => {
  const f1 = [report(0, [0x3a]), report(0, [])];
  assert.deepEqual(texts([...toKeyReports("12"), ...f1, ...toKeyReports("34\n5678\n")]), [undefined, "5678"]);
  const capsLock = [report(0, [0x39]), report(0, [])];
  assert.deepEqual(texts([...capsLock, ...toKeyReports("1234\n"), ...capsLock]), ["1234"]);
});

test("endless input from a keyboard-style reader is discarded without using memory", () => {
  assert.deepEqual(texts(toKeyReports(`${"7".repeat(maxTypedCharacters)}\n`)), [
    "7".repeat(maxTypedCharacters),
  ]);
  assert.deepEqual(texts(toKeyReports(`${"7".repeat(10_000)}\n1234\n`)), [undefined, "1234"]);
});

test("any text decodes correctly despite overlapping keys and empty reports", async () => {
  const text = fc.string({
    unit: fc.constantFrom(..."0123456789abcdefABCDEFxyzXYZ"),
    minLength: 1,
    maxLength: 40,
  });
  await fc.assert(
    fc.property(
      fc.array(text, { minLength: 1, maxLength: 3 }),
      fc.iterator(fc.boolean()),
      fc.iterator(fc.boolean()),
      fc.boolean(),
      (words, overlap, noise, french) => {
        const reports = toKeyReports(words.map((word) => `${word}\n`).join(""), {
          keyboard: french ? keyboards.french : keyboards.american,
          overlaps: () => overlap.next().value === true,
          idle: () => (noise.next().value === true ? [rolloverReport] : []),
        });
        assert.deepEqual(
          texts(reports, french ? "fr" : "us"),
          words.map((word) => word.toUpperCase()),
        );
      },
    ),
  );
});

test("the keyboard decoder never throws on arbitrary reports", async () => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 12 }), { maxLength: 200 }), (reports) => {
      for (const text of texts(reports))
        assert.ok(text === undefined || text.length <= maxTypedCharacters + 1);
    }),
  );
});
