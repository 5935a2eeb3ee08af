// Rewrites an XPS or OpenXPS package (ECMA-388) in the plain form that libgxps reads whole. That library fails
// on the archives of recent versions of Microsoft Office, converts only the first of several documents, and
// silently leaves out a picture that has a colour profile or a format that it does not know.
import { posix } from "node:path";
import { unzipSync, zipSync } from "fflate";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { sniffFormat } from "../format-detection.ts";
import type { PdfLimits } from "./converter-interface.ts";
import { detectUtf16 } from "./text/text-encoding.ts";

/** The parts of a package, by their names in lower case. */
type Parts = Map<string, Uint8Array>;

/** A package is in memory three times while it is rewritten. */
const maxUnpackedBytes = 128 * 1024 * 1024;
/** An archive without ZIP64 holds 65 535 entries. */
const maxEntries = 65_000;

const schema = "http://schemas.microsoft.com/xps/2005/06";
const relationships = "_rels/.rels";

/** Returns a package whose only document has all the pages, in their order. */
export function flattenXps(
  archive: Uint8Array,
  { maxBytes, maxPages }: Pick<PdfLimits, "maxBytes" | "maxPages">,
): Uint8Array | Refusal {
  const parts = unpack(archive, Math.min(maxBytes, maxUnpackedBytes));
  if (isRefusal(parts)) return parts;
  const pages = listPages(parts, maxPages);
  if (isRefusal(pages)) return pages;
  const dictionaries = [...parts.keys()].filter((name) => name.endsWith(".dict"));
  for (const name of new Set([...pages, ...dictionaries]))
    if (!relinkPictures(parts, name)) return refuse("document-unreadable");
  const contents = pages.map((page) => `<PageContent Source="/${page}"/>`).join("");
  const index = {
    [relationships]: `<Relationships><Relationship Type="${schema}/fixedrepresentation" Target="/all.fdseq"/></Relationships>`,
    "all.fdseq": `<FixedDocumentSequence><DocumentReference Source="/all.fdoc"/></FixedDocumentSequence>`,
    "all.fdoc": `<FixedDocument>${contents}</FixedDocument>`,
  };
  for (const [name, text] of Object.entries(index)) parts.set(name, Buffer.from(text));
  return zipSync(Object.fromEntries(parts), { level: 0, mtime: "2000-01-01" });
}

function unpack(archive: Uint8Array, maxBytes: number): Parts | Refusal {
  let bytes = 0;
  let count = 0;
  const isTooLarge = (): boolean => bytes > maxBytes || count > maxEntries;
  try {
    const entries = unzipSync(archive, {
      filter: ({ size, originalSize }) => {
        bytes += Math.max(size, originalSize);
        count += 1;
        if (isTooLarge()) throw new RangeError("the package is too large");
        return true;
      },
    });
    return joinPieces(entries);
  } catch {
    return isTooLarge() ? refuse("document-too-large", { unpacked: maxBytes }) : refuse("document-damaged");
  }
}

/** Windows's spooler writes a part in numbered pieces (ECMA-376 part 2 §9.1.4). */
function joinPieces(entries: Readonly<Record<string, Uint8Array>>): Parts {
  const pieces = Object.entries(entries)
    .map(([entry, bytes]) => {
      const [, name = entry, number = 0] = /^(.*)\/\[(\d+)\](?:\.last)?\.piece$/i.exec(entry) ?? [];
      return { name: resolvePart("", name), number: Number(number), bytes };
    })
    .toSorted((a, b) => a.number - b.number);
  const parts: Parts = new Map();
  for (const [name, group] of Map.groupBy(pieces, (piece) => piece.name))
    parts.set(name, Buffer.concat(group.map(({ bytes }) => bytes)));
  return parts;
}

const resolvePart = (folder: string, path: string): string =>
  posix.resolve("/", folder, path).slice(1).toLowerCase();

function listPages(parts: Parts, maxPages: number): readonly string[] | Refusal {
  const [sequence] = listLinks(parts, relationships, /\/fixedrepresentation["']/, "");
  if (sequence === undefined || !parts.has(sequence)) return refuse("document-damaged");
  const pages: string[] = [];
  for (const document of listLinks(parts, sequence, /^<(?:\w+:)?DocumentReference\s/)) {
    const own = listLinks(parts, document, /^<(?:\w+:)?PageContent\s/);
    if (pages.length + own.length > maxPages) return refuse("document-too-large", { maxPages });
    if (![document, ...own].every((name) => parts.has(name))) return refuse("document-damaged");
    pages.push(...own);
  }
  return pages.length > 0 ? pages : refuse("document-empty");
}

/** Lists the parts that the matching tags of one part point to. */
function listLinks(parts: Parts, name: string, wanted: RegExp, folder = posix.dirname(name)): string[] {
  const tags = readMarkup(parts, name).match(/<[^<>]*>/g) ?? [];
  return tags
    .filter((tag) => wanted.test(tag))
    .map((tag) => resolvePart(folder, /\s(?:Source|Target)\s*=\s*["']([^"']*)/.exec(tag)?.[1] ?? ""));
}

/** The pictures that libgxps reads, with the endings by which it knows them. JPEG XR is not among them. */
const pictureEndings: Readonly<Record<string, string>> = {
  "image/jpeg": ".jpg",
  "image/png": ".png",
  "image/tiff": ".tif",
};
const pictureSource = /\sImageSource\s*=\s*["'](?:\{ColorConvertedBitmap\s+([^\s"']+)\s[^"']*|([^"']*))["']/g;

/** Makes a part name its pictures plainly, and says whether all of them are there in a format that is read. */
function relinkPictures(parts: Parts, name: string): boolean {
  let isComplete = true;
  const markup = readMarkup(parts, name).replaceAll(
    pictureSource,
    (source: string, profiled: string | undefined, plain: string) => {
      const path = resolvePart(posix.dirname(name), profiled ?? plain);
      const picture = parts.get(path);
      const ending = picture && pictureEndings[sniffFormat(picture) ?? ""];
      if (!picture || !ending) {
        isComplete = false;
        return source;
      }
      const knownPath = path.endsWith(ending) ? path : `${path}${ending}`;
      parts.set(knownPath, picture);
      return ` ImageSource="/${knownPath}"`;
    },
  );
  parts.set(name, Buffer.from(markup));
  return isComplete;
}

/** Decodes a part, without the XML declaration that names its encoding. */
function readMarkup(parts: Parts, name: string): string {
  const bytes = parts.get(name) ?? new Uint8Array(0);
  return new TextDecoder(detectUtf16(bytes) ?? "utf-8").decode(bytes).replace(/^<\?xml[^>]*>/, "");
}
