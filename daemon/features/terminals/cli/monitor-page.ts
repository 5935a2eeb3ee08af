// Lays out a page of text for a monitor: centred, broken at its width, with a QR code beside it and the box's addresses at the foot.
import { renderUnicodeCompact } from "uqr";

/** Content of a monitor. */
export interface MonitorPage {
  /** The first one is bright. */
  readonly lines: readonly string[];
  /** Address for a phone's camera. */
  readonly link?: string;
  /** Line at the bottom. */
  readonly foot?: string;
}

/** Size in letters; a pipe has none. */
export interface MonitorSize {
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
}

const clear = "\u001b[2J\u001b[H";
const bright = (text: string): string => `\u001b[1m${text}\u001b[0m`;
const margin = 2;
/** Letters that the text needs beside a QR code, which is left out on a smaller screen. */
const leastText = 24;

/** Signs that the kernel's font lacks. */
const signs: Readonly<Record<string, string>> = {
  "€": "EUR",
  "…": "...",
  "’": "'",
  "‘": "'",
  "“": '"',
  "”": '"',
  "–": "-",
  "—": "-",
  "−": "-",
  "×": "x",
  "›": ">",
  "✓": "x",
  œ: "oe",
  Œ: "OE",
  "\u202f": " ",
};
const accentsOfFont = /[çüéâäàåêëèïîìôöòûùÿáíóúñÇÄÅÉÖÜÑ]/;

/** Writes a line with the letters of a Linux text console (code page 437), which shows a square for any other. */
const inConsoleFont = (line: string): string =>
  line
    .replace(/€(?=\d)/g, "€ ")
    .replace(
      /[^ -~]/g,
      (sign) =>
        signs[sign] ?? (accentsOfFont.test(sign) ? sign : sign.normalize("NFD").replace(/\p{M}/gu, "")),
    );

/** Shortens the widest gap or rule of a line that is too long. */
function squeezed(line: string, width: number): string {
  const [gap = ""] = (line.match(/ {3,}|─{3,}/g) ?? []).toSorted((a, b) => b.length - a.length);
  return line.length <= width
    ? line
    : line.replace(gap, gap.slice(0, Math.max(2, gap.length - (line.length - width))));
}

/** Breaks a line at spaces, and a longer word where the width ends. */
const broken = (line: string, width: number): readonly string[] =>
  line.length <= width
    ? [line]
    : (line.match(new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S{${width}}`, "g")) ?? []);

/** Returns the text that draws the page over the one before. */
export function drawn({ lines, link, foot }: MonitorPage, { columns = 200, rows = 0 }: MonitorSize): string {
  const picture = link === undefined ? [] : renderUnicodeCompact(link, { border: 2 }).split("\n");
  const pictureWidth = (picture[0]?.length ?? 0) + margin;
  const hasPicture =
    picture.length > 0 && picture.length < rows && pictureWidth + leastText + 2 * margin <= columns;
  const width = Math.max(1, columns - 2 * margin - (hasPicture ? pictureWidth : 0));
  const text = lines.flatMap((line) => broken(squeezed(inConsoleFont(line), width), width));
  const textWidth = Math.max(0, ...text.map((line) => line.length));
  const body = Array.from({ length: Math.max(text.length, hasPicture ? picture.length : 0) }, (_, row) => {
    const line = row === 0 ? bright(text[0] ?? "") : (text[row] ?? "");
    return hasPicture ? (picture[row] ?? "").padEnd(pictureWidth) + line : line;
  });
  const left = (of: number): string =>
    " ".repeat(rows === 0 ? 0 : Math.max(0, Math.floor((columns - of) / 2)));
  const above = Math.max(0, Math.floor((rows - body.length) / 2));
  const indent = left(textWidth + (hasPicture ? pictureWidth : 0));
  const shortFoot = foot?.slice(0, columns - 1);
  const below =
    shortFoot === undefined
      ? ""
      : "\r\n".repeat(Math.max(1, rows - above - body.length)) + left(shortFoot.length) + shortFoot;
  return clear + "\r\n".repeat(above) + body.map((line) => indent + line).join("\r\n") + below;
}
