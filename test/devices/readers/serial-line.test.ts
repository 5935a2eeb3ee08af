// Tests decoding the lines of serial card readers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyLine, maxLineCharacters, silenceMs, splitReaderLines } from "#devices/transport/text-lines.ts";
import { fc } from "#test/runner/properties.ts";

/** Decodes a series of arrivals, each either text or [ms to wait, text]. */
function lines(...arrivals: readonly (string | readonly [number, string])[]): (string | undefined)[] {
  let line = emptyLine;
  let now = 1000;
  return arrivals.flatMap((arrival) => {
    const [wait, text] = typeof arrival === "string" ? ([1, arrival] as const) : arrival;
    now += wait;
    const decoded = splitReaderLines(line, Buffer.from(text, "latin1"), now);
    line = decoded.line;
    return decoded.lines;
  });
}

test("a serial reader's line starts at STX and ends with CR, LF, both or ETX", () => {
  assert.deepEqual(lines("04A1B2C3\r\n"), ["04A1B2C3"]);
  assert.deepEqual(lines("04A1\r04B2\n04C3\r\n\r\n"), ["04A1", "04B2", "04C3"]);
  assert.deepEqual(lines("\x0200112233\r\n\x03", "\x0244556677\x03"), ["00112233", "44556677"]);
});

test("serial lines are decoded when split across chunks or combined in one", () => {
  assert.deepEqual(lines("0", "4A", "1B2", "C3\r", "\n12", "34\n"), ["04A1B2C3", "1234"]);
});

test("a partly read card number is not prepended to the next one", () => {
  assert.deepEqual(lines("04A1", [silenceMs + 1, "04B2C3D4\r\n"]), ["04B2C3D4"]);
  assert.deepEqual(lines("04A1", [silenceMs, "B2C3\r\n"]), ["04A1B2C3"], "a slow line is still one");
  assert.deepEqual(lines("04A1\x0204B2C3D4\x03"), ["04B2C3D4"], "STX says so at once");
});

test("serial noise invalidates only the line in which it occurs", () => {
  assert.deepEqual(lines("04\xff\xa1B2\r\n04B2C3D4\r\n"), [undefined, "04B2C3D4"]);
  assert.deepEqual(lines("\x00\x0004B2C3D4\r\n\x00"), ["04B2C3D4"], "a line being plugged in reads as zeros");
  assert.deepEqual(lines("\xff\xfe", [silenceMs + 1, "04B2C3D4\r\n"]), ["04B2C3D4"]);
});

test("an endless serial line is discarded without using memory", () => {
  assert.deepEqual(lines(`${"7".repeat(maxLineCharacters)}\n`), ["7".repeat(maxLineCharacters)]);
  assert.deepEqual(lines(...Array.from({ length: 50 }, () => "7".repeat(1000)), "\r\n1234\r\n"), [
    undefined,
    "1234",
  ]);
});

test("serial lines decode the same however they are chunked", async () => {
  const text = fc.string({ unit: fc.constantFrom(..."0123456789ABCDEF:;?"), minLength: 1, maxLength: 40 });
  const ends = fc.constantFrom("\r", "\n", "\r\n");
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(text, ends), { maxLength: 5 }),
      fc.array(fc.nat(200), { maxLength: 20 }),
      (written, cuts) => {
        const bytes = written.map((pair) => pair.join("")).join("");
        const places = [0, ...cuts.filter((cut) => cut < bytes.length).sort((a, b) => a - b), bytes.length];
        const pieces = places.slice(1).map((end, at) => bytes.slice(places[at], end));
        assert.deepEqual(
          lines(...pieces),
          written.map(([line]) => line),
        );
      },
    ),
  );
});

test("the serial line decoder never throws on arbitrary bytes", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 2000 }), (bytes) => {
      for (const line of splitReaderLines(emptyLine, bytes, 1).lines)
        assert.ok(line === undefined || (line.length > 0 && line.length <= maxLineCharacters));
    }),
  );
});
