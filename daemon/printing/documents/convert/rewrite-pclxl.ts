// Rewrites the duplex mode, copies and paper that a PCL XL document sets, to match those chosen for the job
// (HP, PCL XL Feature Reference, BeginPage and EndPage).
import type { Sides } from "#domain/jobs/document.ts";
import { mediaSize } from "#domain/jobs/paper/paper-size.ts";
import { createPclXlReader, toPclXlMediaNumber } from "../inspect/pcl/pclxl.ts";
import type { PclOrder } from "./rewrite-pcl5.ts";

const attributeTag = 0xf8;
const mediaSizeAttribute = 37;
const pageCopies = 49;
const simplex = 52;
const duplex = 53;
/** PCL XL data type tags: ubyte, uint16, sint16 and ubyte array. */
const oneByte = 0xc0;
const twoBytes = 0xc1;
const twoSignedBytes = 0xc3;
const letters = 0xc8;
/** PCL XL ignores white space between values, so it serves as padding. */
const space = 0x20;

const sidesAttributes: Readonly<Record<Sides, readonly [attribute: number, value: number]>> = {
  "one-sided": [simplex, 0],
  "two-sided-long-edge": [duplex, 1],
  "two-sided-short-edge": [duplex, 0],
};

/**
 * Replaces values in place, so the document never grows. In PCL XL an attribute's id follows its value, so
 * each value is held back until its id has been read.
 */
export async function* rewritePclXl(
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
  const paper = media === undefined ? undefined : toPclXlMediaNumber(mediaSize(media));
  let rest: Buffer = Buffer.alloc(0);
  /** The length in bytes of a PCL XL value that has been parsed but not yet written to the output. */
  let heldBytes = 0;
  let data = 0;
  let isLittleEndian: boolean | undefined;

  const rewriteAttribute = (bytes: Buffer, valueAt: number, at: number): void => {
    const name = bytes[at + 1];
    const dataType = bytes[valueAt];
    if (name === pageCopies && dataType === oneByte) bytes[valueAt + 1] = Math.min(copies, 255);
    if (name === pageCopies && (dataType === twoBytes || dataType === twoSignedBytes))
      isLittleEndian ? bytes.writeUInt16LE(copies, valueAt + 1) : bytes.writeUInt16BE(copies, valueAt + 1);
    if (paper !== undefined && name === mediaSizeAttribute && (dataType === oneByte || dataType === letters))
      bytes.fill(space, valueAt, at).set([oneByte, paper], valueAt);
    if (sides && dataType === oneByte && (name === simplex || name === duplex))
      [bytes[at + 1], bytes[valueAt + 1]] = sidesAttributes[sides];
  };

  for await (const chunk of document) {
    const bytes = Buffer.concat([rest, chunk]);
    isLittleEndian ??= bytes.length > 0 ? bytes[0] === 0x29 : undefined;
    const skipped = Math.min(data, bytes.length);
    data -= skipped;
    let valueAt = skipped;
    let at = skipped + heldBytes;
    while (at < bytes.length) {
      const taken = reader.take(bytes, at);
      if (taken === 0) break;
      if (bytes[at] === attributeTag) rewriteAttribute(bytes, valueAt, at);
      valueAt = at;
      data = Math.max(0, at + taken - bytes.length);
      at = Math.min(bytes.length, at + taken);
    }
    const emitEnd = at > valueAt && isValue(bytes[valueAt]) ? valueAt : at;
    rest = bytes.subarray(emitEnd);
    heldBytes = at - emitEnd;
    yield bytes.subarray(0, emitEnd);
  }
  if (rest.length > 0) yield rest;
}

const isValue = (tag = 0): boolean => tag >= 0xc0 && tag < 0xf0;
