// Tells the logos and signature pictures of a mail from the pictures that its sender wants printed.
import type { MailPart } from "./mime-parts.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The content identifiers of the pictures that a mail's HTML shows, each with its width there if it has one. */
export type ShownPictures = ReadonlyMap<string, number | undefined>;

/** How much of a mail's HTML is searched for pictures. */
const maxHtmlBytes = 512 * 1024;
/** Just below 640 × 480, the "medium" size at which phones send photos. */
const minPixels = 300_000;
const minSide = 300;
/** A banner is at least this many times as wide as it is high, and lower than `tallestBanner`. */
const bannerRatio = 3;
const tallestBanner = 700;
/** A picture that the text shows at most this wide is a logo, unless it has the bytes of a photo. */
const widestLogo = 250;
const minPhotoBytes = 300_000;
/** The limit for a picture whose size in pixels is not known. */
const minBytes = 30_000;

/** The names that Outlook and Word give to the pictures of a text. Replies often carry them as attachments. */
const generatedName = /^(?:image\d{3}|Outlook-[^.]*|OutlookEmoji-.*|ATT\d{5}|~WRD\d+)\.\w+$/i;
const cameraName = /^(?:IMG|DSC|PXL)[_-]?\d/i;
const logoName = /logo|signature/i;
const pictureName = /\.(?:png|jpe?g|gif|bmp|tiff?|svg|webp|[ew]m[fz])$/i;

export function findShownPictures(parts: readonly MailPart[]): ShownPictures {
  const shown = new Map<string, number | undefined>();
  let bytesLeft = maxHtmlBytes;
  for (const { type, content } of parts) {
    if (type !== "text/html") continue;
    const html = content.toString("latin1", 0, bytesLeft);
    bytesLeft -= html.length;
    for (const [tag] of html.matchAll(/<img\s[^<>]*/gi)) {
      const id = /cid:([^"'\s]+)/i.exec(tag)?.[1];
      const width = /[\s;"']width(?:=["']?(\d{1,5})(?![\d%])|: ?(\d{1,5})(?:\.\d{1,9})?px)/i.exec(tag);
      if (id !== undefined) shown.set(id, width ? Number(width[1] ?? width[2]) : undefined);
    }
  }
  return shown;
}

const isPicture = ({ type, name }: MailPart): boolean => type.startsWith("image/") || pictureName.test(name);

/** Whether a part is a small picture of the mail's text. A picture that somebody attached is none, at any size. */
export function isLogo(part: MailPart, shown: ShownPictures): boolean {
  if (!isPicture(part) || cameraName.test(part.name)) return false;
  const { contentId = "", name, content } = part;
  if (!part.isInText && !shown.has(contentId) && !generatedName.test(name)) return false;
  const isShownSmall = (shown.get(contentId) ?? Number.POSITIVE_INFINITY) <= widestLogo;
  return (isShownSmall && content.length < minPhotoBytes) || isSmall(content);
}

/** Whether a part is a small picture that is called a logo or a signature. */
export const isNamedLogo = (part: MailPart): boolean =>
  isPicture(part) && logoName.test(part.name) && isSmall(part.content);

function isSmall(picture: Buffer): boolean {
  const size = readSize(picture);
  if (!size) return picture.length < minBytes;
  const { width, height } = size;
  return (
    Math.min(width, height) < minSide ||
    width * height < minPixels ||
    (width >= bannerRatio * height && height < tallestBanner)
  );
}

function readSize(bytes: Buffer): Size | undefined {
  if (bytes.length < 26) return undefined;
  const start = bytes.toString("latin1", 0, 4);
  if (start === "\x89PNG") return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
  if (start === "GIF8") return { width: bytes.readUInt16LE(6), height: bytes.readUInt16LE(8) };
  if (start === "II*\0" || start === "MM\0*") return readTiffSize(bytes);
  return start.startsWith("\xff\xd8\xff") ? readJpegSize(bytes) : undefined;
}

const maxJpegSegments = 200;

function readJpegSize(bytes: Buffer): Size | undefined {
  for (let at = 2, n = 0; at + 9 < bytes.length && n < maxJpegSegments; n++) {
    const marker = bytes[at + 1] ?? 0;
    if (marker >= 0xc0 && marker <= 0xc3)
      return { height: bytes.readUInt16BE(at + 5), width: bytes.readUInt16BE(at + 7) };
    at += 2 + bytes.readUInt16BE(at + 2);
  }
  return undefined;
}

const tiff = { width: 256, height: 257, shortType: 3, entryBytes: 12 } as const;

function readTiffSize(bytes: Buffer): Size | undefined {
  const read = (at: number, length: number): number =>
    at + length > bytes.length ? 0 : bytes[bytes[0] === 0x49 ? "readUIntLE" : "readUIntBE"](at, length);
  // Entries are sorted by their tag, and only two tags come before the width and the height.
  const entries = [0, 1, 2, 3].map((n) => read(4, 4) + 2 + n * tiff.entryBytes);
  const [width, height] = [tiff.width, tiff.height].map((tag) => {
    const at = entries.find((entry) => read(entry, 2) === tag);
    return at && read(at + 8, read(at + 2, 2) === tiff.shortType ? 2 : 4);
  });
  return width && height ? { width, height } : undefined;
}
