// Makes pdfmake order the words of each line by their direction. pdfmake only places words from left to
// right, and has no hook between breaking a line and drawing it, so its method that builds a line is wrapped.
import layout, { type Line } from "pdfmake/js/LayoutBuilder.js";
import { reorderVisually } from "./text-direction.ts";

function reorderLine(line: Line): Line {
  if (!line.inlines.some(({ level }) => level)) return line;
  // Spaces at the end of a line stay at its right end, where they take no room.
  const lastWord = line.inlines.findLastIndex(({ text }) => text.trim() !== "");
  const runs = line.inlines.map((inline, i) => ({ inline, level: i > lastWord ? 0 : (inline.level ?? 0) }));
  let x = line.inlines[0]?.x ?? 0;
  line.inlines = reorderVisually(runs).map(({ inline }) => inline);
  for (const inline of line.inlines) {
    inline.x = x;
    x += inline.width;
  }
  return line;
}

/** Call this once, before the first document is laid out. */
export function orderLinesByDirection(): void {
  const { prototype } = layout.default;
  const { buildNextLine } = prototype;
  prototype.buildNextLine = function (node) {
    const line = buildNextLine.call(this, node);
    return line && reorderLine(line);
  };
}
