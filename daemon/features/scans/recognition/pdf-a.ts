// Decides whether a scan may call itself PDF/A-2b (ISO 19005-2). This is no validator: it knows the little that
// scanners use to put grey and RGB pictures on pages, and says no to everything else.
import type { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { isArray, isDict, isName, isRef, type PdfValue } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { catalogOf, dictOf, itemsOf, readContent, type ScannedPage } from "./scanned-pages.ts";

/** Judges a value, which may be a reference. */
type Check = (value: PdfValue, file: PdfFile) => boolean;

/** Limits of §6.1.13. */
const maxInteger = 2 ** 31 - 1;
const maxStringBytes = 32_767;
const maxSavedStates = 28;
const minPagePoints = 3;
const maxPagePoints = 14_400;
const plainName = /^[\w.+-]{1,127}$/;

const isReplaced: Check = () => true;
const isScalar: Check = (reference, file) => {
  const value = file.resolve(reference);
  if (typeof value === "number") return Math.abs(value) <= maxInteger;
  if (value instanceof Uint8Array) return value.length <= maxStringBytes;
  return isName(value) ? plainName.test(value.name) : value === null || typeof value === "boolean";
};
const oneOf =
  (...allowed: readonly (string | number | boolean)[]): Check =>
  (reference, file) => {
    const value = file.resolve(reference);
    return allowed.some((each) => each === (isName(value) ? value.name : value));
  };
const listOf =
  (check: Check): Check =>
  (value, file) =>
    itemsOf(file, value).every((item) => check(item, file));
const mapOf =
  (check: Check): Check =>
  (reference, file) => {
    const value = file.resolve(reference);
    return (
      value === null ||
      (isDict(value) && [...value].every(([key, item]) => plainName.test(key) && check(item, file)))
    );
  };
/** A dictionary that has no other entries than these. */
const only =
  (checks: Readonly<Record<string, Check>>): Check =>
  (reference, file) => {
    const value = file.resolve(reference);
    return (
      isDict(value) &&
      [...value].every(([key, item]) => Object.hasOwn(checks, key) && checks[key]?.(item, file))
    );
  };

const isDeviceColor = oneOf("DeviceGray", "DeviceRGB");
const maxProfileBytes = 1024 * 1024;

const streamEntries = {
  Length: isReplaced,
  Filter: listOf(
    oneOf(
      "DCTDecode",
      "CCITTFaxDecode",
      "JBIG2Decode",
      "FlateDecode",
      "RunLengthDecode",
      "ASCII85Decode",
      "ASCIIHexDecode",
    ),
  ),
  DecodeParms: listOf(mapOf(isScalar)),
};

/** A grey or RGB profile of a scanner or a monitor, before ICC version 5 (§6.2.4.2). */
const isProfile: Check = (value, file) => {
  if (!isRef(value) || !only({ ...streamEntries, N: oneOf(1, 3), Alternate: isDeviceColor })(value, file))
    return false;
  const profile = Buffer.from(file.readContentStream(value.ref, maxProfileBytes));
  const space = file.lookUp(value, "N") === 1 ? "GRAY" : "RGB ";
  return (
    (profile[8] ?? 5) < 5 && [`mntr${space}`, `scnr${space}`].includes(profile.toString("latin1", 12, 20))
  );
};

const isColorSpace: Check = (value, file) => {
  const [family = null, profile = null] = itemsOf(file, value);
  return isDeviceColor(value, file) || (oneOf("ICCBased")(family, file) && isProfile(profile, file));
};

const pictureEntries = {
  ...streamEntries,
  Type: oneOf("XObject"),
  Subtype: oneOf("Image"),
  Name: isScalar,
  Width: isScalar,
  Height: isScalar,
  Decode: listOf(isScalar),
  Interpolate: oneOf(false),
};
/** Compact scans draw their letters through such masks. */
const isStencil = only({ ...pictureEntries, ImageMask: oneOf(true), BitsPerComponent: oneOf(1) });
const isPicture = only({
  ...pictureEntries,
  ImageMask: oneOf(false),
  BitsPerComponent: oneOf(1, 2, 4, 8, 16),
  ColorSpace: isColorSpace,
  Mask: isStencil,
});

const isPageBox: Check = (value, file) => {
  const [left = 0, bottom = 0, right = 0, top = 0] = itemsOf(file, value).map((each) =>
    Number(file.resolve(each)),
  );
  return (
    listOf(isScalar)(value, file) &&
    [right - left, top - bottom].every((side) => side >= minPagePoints && side <= maxPagePoints)
  );
};

const isPlainPage = only({
  Type: oneOf("Page"),
  Parent: isReplaced,
  Rotate: isReplaced,
  MediaBox: isPageBox,
  CropBox: isPageBox,
  TrimBox: isPageBox,
  BleedBox: isPageBox,
  ArtBox: isPageBox,
  Annots: listOf(oneOf()),
  Contents: listOf(only(streamEntries)),
  Resources: only({
    ProcSet: listOf(isScalar),
    Font: only({}),
    ExtGState: only({}),
    XObject: mapOf((value, file) => isPicture(value, file) || isStencil(value, file)),
  }),
});

/** A page to open at, as opposed to an action. */
const isDestination: Check = (reference, file) => {
  const value = file.resolve(reference);
  return (
    isArray(value) && isName(file.lookUp(value[0], "Type"), "Page") && listOf(isScalar)(value.slice(1), file)
  );
};

const isPlainCatalog = only({
  Type: oneOf("Catalog"),
  Pages: isReplaced,
  Metadata: isReplaced,
  OutputIntents: isReplaced,
  // Ghostscript puts it here instead of the trailer.
  Info: mapOf(isScalar),
  PageLayout: isScalar,
  PageMode: isScalar,
  ViewerPreferences: mapOf(isScalar),
  OpenAction: isDestination,
  Outlines: only({ Type: isScalar, Count: oneOf(0) }),
});

/** Numbers, and the operators that place pictures, clip, and fill rectangles in grey or RGB. */
const plainToken = /^(?:[+-]?(?:\d{1,9}(?:\.\d{0,20})?|\.\d{1,20})|q|Q|cm|Do|g|G|rg|RG|re|f|W\*?|n|w)$/;

function drawsOnlyPictures(file: PdfFile, page: ScannedPage): boolean {
  const content = readContent(file, page);
  if (content === undefined) return false;
  const pictures = dictOf(file, file.lookUp(page.dict, "Resources", "XObject"));
  let savedStates = 0;
  return (content.replaceAll(/%[^\r\n]*/g, "").match(/\/[^ \t\r\n/]*|[^ \t\r\n/]+/g) ?? []).every((token) => {
    savedStates += Number(token === "q") - Number(token === "Q");
    const isKnown = token.startsWith("/") ? pictures.has(token.slice(1)) : plainToken.test(token);
    return isKnown && savedStates >= 0 && savedStates <= maxSavedStates;
  });
}

/** Says whether these pages of a file make a PDF/A-2b, given an sRGB output intent and `pdfAMetadata`. */
export const fitsPdfA = (file: PdfFile, pages: readonly ScannedPage[]): boolean =>
  isPlainCatalog(catalogOf(file), file) &&
  mapOf(isScalar)(file.xref.trailer.get("Info") ?? null, file) &&
  pages.every(
    (page) => page.dict.has("MediaBox") && isPlainPage(page.dict, file) && drawsOnlyPictures(file, page),
  );

/** The XMP packet by which a file claims to be PDF/A-2b (§6.6.4). */
export const pdfAMetadata = `<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/">
<pdfaid:part>2</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance>
</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="w"?>`;
