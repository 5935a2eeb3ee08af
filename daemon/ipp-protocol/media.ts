// Reads PWG self-describing names of paper (PWG 5101.1). They come from printers and clients: a name that does not parse is dropped.
import { plainPaper, type PrintOptions } from "../domain/print-options.ts";
import { attribute, collection, integer } from "./build.ts";
import { type Attribute, tags } from "./message.ts";

export interface Media {
  readonly name: string;
  /** 1/100 mm, as IPP counts. */
  readonly width: number;
  readonly height: number;
}

export const a4: Media = { name: "iso_a4_210x297mm", width: 21_000, height: 29_700 };

/** A printer that lists more is not helped by a longer answer. */
const mostMedia = 64;

const named =
  /^(?:iso|jis|jpn|prc|om|na|oe|roc)_[a-z0-9][a-z0-9.-]{0,60}_(\d{1,4}(?:\.\d{1,3})?)x(\d{1,4}(?:\.\d{1,3})?)(mm|in)$/;

/** Reads a paper's size from its name. Custom sizes and rolls are no names here: they could be neither loaded nor priced. */
export function parseMedia(name: string): Media | undefined {
  const match = named.exec(name);
  if (!match) return undefined;
  const scale = match[3] === "mm" ? 100 : 2540;
  return { name, width: Math.round(Number(match[1]) * scale), height: Math.round(Number(match[2]) * scale) };
}

/** The media of all the lists, A4 first and always. */
export function unionOfMedia(lists: readonly (readonly string[])[]): readonly Media[] {
  const names = new Set([a4.name, ...lists.flat()]);
  return [...names]
    .map(parseMedia)
    .filter((each) => each !== undefined)
    .slice(0, mostMedia);
}

/**
 * Finds a paper by its own name, or as users write it behind `lp -o media=`: A3, letter; or iso-a3, as IPP 1.1 called it.
 * Without these short names the job would come out on A4.
 */
export function mediaByName(supported: readonly Media[], name: string): Media | undefined {
  const short = name.toLowerCase().replace(/^(?:iso|jis|na)-/, "");
  return (
    supported.find((each) => each.name === name) ??
    supported.find((each) => each.name.split("_")[1] === short)
  );
}

/** Clients round inches and points differently. */
const toleranceHundredths = 60;

/** Finds the paper of this width and height, in hundredths of a millimetre, within a tolerance. */
export const mediaBySize = (supported: readonly Media[], width: number, height: number): Media | undefined =>
  supported.find(
    (each) =>
      Math.abs(each.width - width) <= toleranceHundredths &&
      Math.abs(each.height - height) <= toleranceHundredths,
  );

/** 4.23 mm, a sixth of an inch: what lasers cannot print on. Printers say better; Quoin only announces a safe frame. */
export const margin = 423;

/** Builds an attribute of syntax `keyword | name`: a name where the value has characters that no keyword has. */
export const keywordOrName = (name: string, ...values: readonly [string, ...string[]]): Attribute => ({
  name,
  values: values.map((value) => ({ tag: /^[\w.-]+$/.test(value) ? tags.keyword : tags.name, value })),
});

/** Builds the members of a `media-size` collection. */
export const mediaSize = (media: Media): readonly Attribute[] => [
  integer("x-dimension", media.width),
  integer("y-dimension", media.height),
];

/** Builds the members of a `media-col` collection (PWG 5100.7 §6.3). */
export const mediaCol = (
  media: Media,
  { tray = "auto", paperType = plainPaper }: Pick<PrintOptions, "tray" | "paperType"> = {},
): readonly Attribute[] => [
  collection("media-size", mediaSize(media)),
  attribute("media-size-name", tags.keyword, media.name),
  integer("media-bottom-margin", margin),
  integer("media-left-margin", margin),
  integer("media-right-margin", margin),
  integer("media-top-margin", margin),
  keywordOrName("media-source", tray),
  keywordOrName("media-type", paperType),
];

/** Builds a job's `media-col`; undefined where it names neither a tray nor a paper type, for `media` then says it all. */
export function jobMediaCol({
  media,
  tray,
  paperType,
}: PrintOptions & { readonly media?: string }): Attribute | undefined {
  if (tray === undefined && paperType === undefined) return undefined;
  const size = media === undefined ? undefined : parseMedia(media);
  return collection("media-col", [
    ...(size
      ? [collection("media-size", mediaSize(size))]
      : media === undefined
        ? []
        : [keywordOrName("media-size-name", media)]),
    ...(tray === undefined ? [] : [keywordOrName("media-source", tray)]),
    ...(paperType === undefined ? [] : [keywordOrName("media-type", paperType)]),
  ]);
}
