// Makes a PCL XL document ask for the ordered sides, copies and paper, where it names any itself (HP, PCL XL Feature Reference, BeginPage and
// EndPage).
import type { Sides } from "../../../domain/document.ts";
import { mediaSize as sizeOf } from "../../../domain/paper.ts";
import { createPclXlReader, mediaNumber } from "../inspect/pclxl.ts";
import type { PclOrder } from "./order-pcl5.ts";

const attribute = 0xf8;
const mediaSize = 37;
const pageCopies = 49;
const simplex = 52;
const duplex = 53;
/** Values of one byte, of two, and of letters. */
const oneByte = 0xc0;
const twoBytes = 0xc1;
const twoSignedBytes = 0xc3;
const letters = 0xc8;
/** White space between two values. */
const space = 0x20;

const sideWords: Readonly<Record<Sides, readonly [attribute: number, value: number]>> = {
  "one-sided": [simplex, 0],
  "two-sided-long-edge": [duplex, 1],
  "two-sided-short-edge": [duplex, 0],
};

/** Replaces values in place, so that nothing becomes longer: the meaning of a value follows it, so each waits for that. */
export async function* orderPclXl(
  document: AsyncIterable<Uint8Array>,
  { sides, copies = 1, media }: PclOrder,
): AsyncGenerator<Uint8Array> {
  const reader = createPclXlReader({
    add: () => undefined,
    copies: () => undefined,
    sides: () => undefined,
    classOf: () => "other",
    paper: [0, 0],
  });
  const paper = media === undefined ? undefined : mediaNumber(sizeOf(media));
  let rest: Buffer = Buffer.alloc(0);
  /** Length of a value that was read and is not passed on yet. */
  let seen = 0;
  let data = 0;
  let isLittle: boolean | undefined;

  const change = (bytes: Buffer, valueAt: number, at: number): void => {
    const name = bytes[at + 1];
    const width = bytes[valueAt];
    if (name === pageCopies && width === oneByte) bytes[valueAt + 1] = Math.min(copies, 255);
    if (name === pageCopies && (width === twoBytes || width === twoSignedBytes))
      isLittle ? bytes.writeUInt16LE(copies, valueAt + 1) : bytes.writeUInt16BE(copies, valueAt + 1);
    if (paper !== undefined && name === mediaSize && (width === oneByte || width === letters))
      bytes.fill(space, valueAt, at).set([oneByte, paper], valueAt);
    if (sides && width === oneByte && (name === simplex || name === duplex))
      [bytes[at + 1], bytes[valueAt + 1]] = sideWords[sides];
  };

  for await (const chunk of document) {
    const bytes = Buffer.concat([rest, chunk]);
    isLittle ??= bytes.length > 0 ? bytes[0] === 0x29 : undefined;
    const skipped = Math.min(data, bytes.length);
    data -= skipped;
    let valueAt = skipped;
    let at = skipped + seen;
    while (at < bytes.length) {
      const taken = reader.take(bytes, at);
      if (taken === 0) break;
      if (bytes[at] === attribute) change(bytes, valueAt, at);
      valueAt = at;
      data = Math.max(0, at + taken - bytes.length);
      at = Math.min(bytes.length, at + taken);
    }
    const given = at > valueAt && isValue(bytes[valueAt]) ? valueAt : at;
    rest = bytes.subarray(given);
    seen = at - given;
    yield bytes.subarray(0, given);
  }
  if (rest.length > 0) yield rest;
}

const isValue = (tag = 0): boolean => tag >= 0xc0 && tag < 0xf0;
