// Tells the logos and signature pictures of a mail from the pictures that its sender wants printed.

import { readPictureSize } from "#runtime/formats/picture-size.ts";
import type { MailPart } from "./mime-parts.ts";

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

/** Picks, among a text's small pictures, the one that is least likely to belong to a signature: the largest. */
export function findPastedPicture(pictures: readonly MailPart[]): MailPart | undefined {
  const countPixels = ({ content }: MailPart): number => {
    const { width = 0, height = 0 } = readPictureSize(content) ?? {};
    return width * height;
  };
  return pictures
    .filter(({ name }) => !logoName.test(name))
    .sort((a, b) => countPixels(b) - countPixels(a))[0];
}

function isSmall(picture: Buffer): boolean {
  const size = readPictureSize(picture);
  if (!size) return picture.length < minBytes;
  const { width, height } = size;
  return (
    Math.min(width, height) < minSide ||
    width * height < minPixels ||
    (width >= bannerRatio * height && height < tallestBanner)
  );
}
