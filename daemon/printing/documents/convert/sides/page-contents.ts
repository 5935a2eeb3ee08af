// Reads what a page or a form draws, and finds the pictures, forms and patterns that it uses.
import type { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import {
  isDict,
  isName,
  isRef,
  type PdfRef,
  type PdfValue,
  unescapeName,
  unlessDamaged,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";

const maxContentBytes = 192 * 1024 * 1024;

/** Unpacks and joins content streams. A damaged one is left out, as PDF readers do. */
export function readContents(file: PdfFile, streams: readonly PdfRef[]): Buffer {
  let bytesLeft = maxContentBytes;
  const parts = streams.flatMap(({ ref }) => {
    const bytes = unlessDamaged(() => file.readContentStream(ref, bytesLeft));
    bytesLeft -= bytes?.length ?? 0;
    return bytes ? [bytes, Buffer.from("\n")] : [];
  });
  return Buffer.concat(parts);
}

/** Returns the resources without the pictures, forms and patterns that the content streams do not name. */
export function keepUsedResources(file: PdfFile, resources: PdfValue, contents: readonly PdfRef[]): PdfValue {
  const all = file.lookUp(resources);
  if (!isDict(all) || !(all.has("XObject") || all.has("Pattern"))) return resources;
  const names = new Set(listNames(file, contents));
  // A form or a Type 3 font without resources of its own uses these too. The loop reaches the names that it adds.
  for (const name of names)
    for (const more of listNames(file, listBorrowers(file, all, name))) names.add(more);
  const prune = (kind: PdfValue): PdfValue =>
    isDict(kind) ? new Map([...kind].filter(([name]) => names.has(name))) : null;
  return new Map([
    ...all,
    ...["XObject", "Pattern"].map((key) => [key, prune(file.lookUp(all, key))] as const),
  ]);
}

/** Lists the content streams of the resource with this name, if it has no resources of its own. */
function listBorrowers(file: PdfFile, resources: PdfValue, name: string): readonly PdfRef[] {
  const [forms, glyphs] = [
    file.lookUp(resources, "XObject"),
    file.lookUp(resources, "Font", name, "CharProcs"),
  ];
  const form = isDict(forms) ? forms.get(name) : undefined;
  const isBorrowing = isName(file.lookUp(form, "Subtype"), "Form") && file.lookUp(form, "Resources") === null;
  return [...(isBorrowing ? [form] : []), ...(isDict(glyphs) ? glyphs.values() : [])].filter(isRef);
}

/** Lists whatever looks like a name, with its escapes resolved (ISO 32000-1 §7.3.5). */
function listNames(file: PdfFile, streams: readonly PdfRef[]): string[] {
  const written = new Set(
    readContents(file, streams)
      .toString("latin1")
      .match(/(?<=\/)[^\0\t\n\f\r /[\]()<>{}%]+/g),
  );
  return Array.from(written, unescapeName);
}
