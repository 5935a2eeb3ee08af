// Aligns columns of text.

export type Align = "left" | "right";

/** Formats a header and rows as aligned lines. The last column is never padded. */
export function formatTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  align: readonly Align[] = [],
): string[] {
  const widths = head.map((title, i) =>
    Math.max(displayWidth(title), ...rows.map((row) => displayWidth(row[i] ?? ""))),
  );
  return [head, ...rows].map((row) =>
    row
      .map((cell, i) => padCell(replaceControlCharacters(cell), widths[i] ?? 0, align[i] ?? "left"))
      .join("  ")
      .trimEnd(),
  );
}

/** Formats name-value pairs as aligned lines, one pair a line. */
export function formatPairs(
  pairs: readonly (readonly [name: string, value: string] | undefined)[],
): string[] {
  const present = pairs.filter((pair) => pair !== undefined);
  const widest = Math.max(0, ...present.map(([name]) => displayWidth(name)));
  return present.map(
    ([name, value]) => `${padCell(name, widest, "left")}  ${replaceControlCharacters(value)}`,
  );
}

// Approximates the width in columns. Double-width scripts are ignored: they are rare in names and only upset
// the alignment.
const displayWidth = (text: string): number => [...text.normalize("NFC")].length;

/** Removes control characters: text typed by others must not move the cursor or colour the screen. */
const replaceControlCharacters = (text: string): string =>
  text.replaceAll(/[\u0000-\u001f\u007f-\u009f]/g, "�");

const padCell = (text: string, to: number, align: Align): string => {
  const space = " ".repeat(Math.max(0, to - displayWidth(text)));
  return align === "right" ? space + text : text + space;
};
