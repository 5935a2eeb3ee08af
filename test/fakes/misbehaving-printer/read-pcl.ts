// Reads the black raster graphics of PCL 5 into small pictures. Text is not drawn, but its pages are counted.
import type { Picture } from "./marks.ts";
import type { Drawn } from "./read-raster.ts";

const [escapeByte, formFeed] = [0x1b, 0x0c];
const pictureDpi = 25;
const [width, height] = [9 * pictureDpi, 12 * pictureDpi];

/** Unpacks a row over the previous one, in compression mode 0 (none), 1 (runs), 2 (TIFF) or 3 (differences). */
function unpackRow(mode: number, data: Buffer, row: Buffer): void {
  if (mode > 3) throw new RangeError(`PCL compression ${mode} is not known`);
  if (mode !== 3) row.fill(0);
  if (mode === 0) return void data.copy(row);
  for (let at = 0, to = 0; at < data.length;) {
    const code = data[at++]!;
    if (mode === 1) row.fill(data[at++] ?? 0, to, (to += code + 1));
    else if (mode === 2 && code > 128) row.fill(data[at++] ?? 0, to, (to += 257 - code));
    else if (mode === 2 && code < 128) to += data.copy(row, to, at, (at += code + 1));
    else if (mode === 3) {
      to += code & 31;
      for (let goesOn = (code & 31) === 31; goesOn; goesOn = data[at++] === 255) to += data[at] ?? 0;
      to += data.copy(row, to, at, (at += (code >> 5) + 1));
    }
  }
}

export function readPcl(bytes: Buffer): Drawn {
  const pictures: Picture[] = [];
  const row = Buffer.alloc(4096);
  const asked = { isTwoSided: false, copies: 1 };
  let rgb: Uint8Array | undefined;
  let [dpi, unitsPerInch, mode, inchesDown] = [75, 300, 0, 0];
  const openPage = (): Uint8Array => (rgb ??= new Uint8Array(3 * width * height).fill(255));
  const endPage = (): void => {
    pictures.push({ width, height, rgb: openPage() });
    [rgb, inchesDown] = [undefined, 0];
  };
  const drawRow = (data: Buffer): void => {
    unpackRow(mode, data, row);
    const [page, y] = [openPage(), Math.floor(inchesDown * pictureDpi)];
    for (let x = 0; x < width; x++) {
      const dot = Math.floor((x * dpi) / pictureDpi);
      const at = 3 * (y * width + x);
      page.fill((row[dot >> 3]! >> (7 - (dot & 7))) & 1 ? 0 : 255, at, at + 3);
    }
    inchesDown += 1 / dpi;
  };
  const obey = (command: string, text: string, data: Buffer): void => {
    const value = Number(text) || 0;
    if (command === "*bW") drawRow(data);
    else if (command === "*bM") mode = value;
    else if (command === "*tR") dpi = value;
    else if (command === "&uD") unitsPerInch = value;
    else if (command === "&lS") asked.isTwoSided = value > 0;
    else if (command === "&lX") asked.copies = value;
    else if (command === "&lH" && value === 0 && rgb) endPage();
    else if (command === "*pY") inchesDown = (/^[+-]/.test(text) ? inchesDown : 0) + value / unitsPerInch;
    else if (command === "*bY") inchesDown += value / dpi;
    if (command === "*bY" || command === "*rA") row.fill(0);
  };
  const text = bytes.toString("latin1");
  const [opening, parameter] = [/[!-/][`-~]?/y, /([+-]?[\d.]*)([@-~])/y];
  const match = (pattern: RegExp, at: number): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(text);
  };
  for (let at = 0; at < bytes.length;) {
    const byte = bytes[at++]!;
    if (byte === formFeed) endPage();
    else if (byte > 0x20) openPage();
    if (byte !== escapeByte) continue;
    const group = match(opening, at)?.[0];
    if (group === undefined && text[at] === "E" && rgb) endPage();
    at += group?.length ?? 1;
    // A lower-case letter ends a parameter, and a capital the whole sequence.
    for (let found = group && match(parameter, at); found;) {
      const [whole, value = "", letter = ""] = found;
      const start = at + whole.length;
      at = start + (/w/i.test(letter) || /^\*bv$/i.test(group + letter) ? Number(value) : 0);
      obey(group + letter.toUpperCase(), value, bytes.subarray(start, at));
      found = letter >= "`" ? match(parameter, at) : null;
    }
  }
  if (rgb) endPage();
  return { pictures, ...asked };
}
