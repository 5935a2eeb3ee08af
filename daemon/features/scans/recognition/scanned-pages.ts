// Opens the PDF of a scan, and lists its pages with what they inherit from the page tree.

import type { PageBox } from "#printing/documents/inspect/pdf/pdf-annotations.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { findVisibleBox } from "#printing/documents/inspect/pdf/pdf-pages.ts";
import {
  type ByteSource,
  isArray,
  isDict,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfLocked,
  type PdfRef,
  PdfTooLarge,
  type PdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { maxRecognizedPages } from "../rules/scan-recognition.ts";
import { NotRecognized } from "./protocol.ts";

export interface ScannedPage {
  readonly ref: PdfRef;
  readonly dict: PdfDict;
  readonly box: PageBox;
  /** The degrees by which viewers turn the page clockwise: 0, 90, 180 or 270. */
  readonly rotation: number;
  /** The content streams. */
  readonly contents: readonly PdfValue[];
}

const inheritedKeys = ["Resources", "MediaBox", "CropBox", "Rotate"];
/** Drawing a page's pictures takes a few lines, and the text layer of a copier some tens of kilobytes. */
const maxContentBytes = 1024 * 1024;

/** Opens a PDF, unless rewriting it would remove its encryption or break a signature. */
export function openScan(source: ByteSource): PdfFile {
  try {
    const file = new PdfFile(source);
    const root = file.xref.trailer.get("Root");
    const fields = file.lookUp(root, "AcroForm", "Fields");
    if (file.lookUp(root, "Perms") !== null || (isArray(fields) && fields.length > 0))
      throw new NotRecognized("protected");
    return file;
  } catch (error) {
    throw error instanceof PdfLocked ? new NotRecognized("protected") : error;
  }
}

/** Resolves a dictionary. Anything else counts as an empty one. */
export function dictOf(file: PdfFile, value: PdfValue | undefined): PdfDict {
  const resolved = file.resolve(value);
  return isDict(resolved) ? resolved : new Map();
}

/** Lists the items of an entry that may be absent, one value or an array. */
export function itemsOf(file: PdfFile, value: PdfValue = null): readonly PdfValue[] {
  const resolved = file.resolve(value);
  if (resolved === null) return [];
  return isArray(resolved) ? resolved : [value];
}

export const catalogOf = (file: PdfFile): PdfDict => dictOf(file, file.xref.trailer.get("Root"));

export function listScannedPages(file: PdfFile): readonly ScannedPage[] {
  const pages: ScannedPage[] = [];
  const seen = new Set<number>();
  const visit = (ref: PdfValue | undefined, parent: PdfDict): void => {
    if (!isRef(ref) || seen.has(ref.ref)) throw new PdfDamage("the page tree is no tree");
    seen.add(ref.ref);
    const dict = new Map([
      ...[...parent].filter(([key]) => inheritedKeys.includes(key)),
      ...dictOf(file, ref),
    ]);
    if (dict.has("Kids")) for (const kid of itemsOf(file, dict.get("Kids"))) visit(kid, dict);
    else if (pages.push(describePage(file, ref, dict)) > maxRecognizedPages)
      throw new NotRecognized("too-large");
  };
  visit(catalogOf(file).get("Pages"), new Map());
  return pages;
}

function describePage(file: PdfFile, ref: PdfRef, dict: PdfDict): ScannedPage {
  const rotation = file.lookUp(dict, "Rotate") ?? 0;
  if (typeof rotation !== "number" || rotation % 90 !== 0) throw new PdfDamage("a page's rotation");
  return {
    ref,
    dict,
    box: findVisibleBox(file, {
      media: file.lookUp(dict, "MediaBox"),
      crop: file.lookUp(dict, "CropBox"),
    }),
    rotation: ((rotation % 360) + 360) % 360,
    contents: itemsOf(file, dict.get("Contents")),
  };
}

/** Returns a page's drawing operators, or undefined if they cannot be read. */
export function readContent(file: PdfFile, { contents }: ScannedPage): string | undefined {
  if (!contents.every(isRef)) return undefined;
  try {
    return contents
      .map(({ ref }) => Buffer.from(file.readContentStream(ref, maxContentBytes)).toString("latin1"))
      .join("\n");
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof PdfTooLarge) return undefined;
    throw error;
  }
}
