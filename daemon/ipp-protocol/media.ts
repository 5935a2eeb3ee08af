// Parses PWG self-describing paper names (PWG 5101.1). They come from printers and clients, so a name that
// does not parse is dropped.

import { type PrintOptions, plainPaper } from "#domain/jobs/options/print-options.ts";
import type { SizeRange } from "#domain/jobs/paper/custom-sizes.ts";
import { bareMediaName, isSizeLimit, millimetresInName } from "#domain/jobs/paper/paper-size.ts";
import { attribute, collection, integer, range } from "./build.ts";
import { type Attribute, tags } from "./message.ts";

export interface Media {
  readonly name: string;
  /** In hundredths of a millimetre, IPP's unit. */
  readonly width: number;
  readonly height: number;
}

export const a4: Media = { name: "iso_a4_210x297mm", width: 21_000, height: 29_700 };

export const letter: Media = { name: "na_letter_8.5x11in", width: 21_590, height: 27_940 };

/** Cap on the number of paper sizes offered; a longer list would help nobody. */
const maxMediaCount = 64;

const mediaNamePattern = /^(?:iso|jis|jpn|prc|om|na|oe|roc|asme|custom)_[a-z0-9][a-z0-9.-]{0,60}_[^_]+$/;

/** Converts millimetres to IPP's unit, within the range of its integers. */
const toHundredths = (millimetres: number): number => Math.min(2 ** 31 - 1, Math.round(millimetres * 100));

/** Reads a paper's size from its name, and drops the name's suffix. The limits of custom sizes are no papers. */
export function parseMedia(fullName: string): Media | undefined {
  const name = bareMediaName(fullName);
  const [width, height] = millimetresInName(name) ?? [];
  if (!width || !height || isSizeLimit(name) || !mediaNamePattern.test(name)) return undefined;
  return { name, width: toHundredths(width), height: toHundredths(height) };
}

/** Merges lists of paper names. The usual paper is always included and comes first. */
export function unionOfMedia(usual: Media, lists: readonly (readonly string[])[]): readonly Media[] {
  const names = new Set([usual.name, ...lists.flat().map(bareMediaName)]);
  return [...names]
    .map(parseMedia)
    .filter((each) => each !== undefined)
    .slice(0, maxMediaCount);
}

/**
 * Finds a paper size by its PWG name or by a short name: `A3` or `letter` as in `lp -o media=`, or IPP 1.1's
 * `iso-a3`. If short names were not recognised, jobs that use them would print on A4.
 */
export function mediaByName(supported: readonly Media[], name: string): Media | undefined {
  const short = name.toLowerCase().replace(/^(?:iso|jis|na)-/, "");
  return (
    supported.find((each) => each.name === bareMediaName(name)) ??
    supported.find((each) => each.name.split("_")[1] === short) ??
    supported.find(
      (each) => each.name.split("_")[1] === short.replace(/[._].*|-(?:white|colored|transparent)$/, ""),
    )
  );
}

/** Sizes match within 0.6 mm, because clients round inches and points differently. */
const toleranceHundredths = 60;

/** Finds the paper of this width and height, in hundredths of a millimetre, within a tolerance. */
export const mediaBySize = (supported: readonly Media[], width: number, height: number): Media | undefined =>
  supported.find(
    (each) =>
      Math.abs(each.width - width) <= toleranceHundredths &&
      Math.abs(each.height - height) <= toleranceHundredths,
  );

/**
 * The margin announced to clients: 4.23 mm (1/6 inch), which laser printers cannot print on. It is a safe
 * default, not a printer's own value.
 */
export const defaultMargin = 423;

/**
 * Builds an attribute of syntax `keyword | name`. A value is tagged as a name if it has characters that a
 * keyword may not have.
 */
export const keywordOrName = (name: string, ...values: readonly [string, ...string[]]): Attribute => ({
  name,
  values: values.map((value) => ({ tag: /^[\w.-]+$/.test(value) ? tags.keyword : tags.name, value })),
});

/** Builds the members of a `media-size` collection. */
export const mediaSize = (media: Media): readonly Attribute[] => [
  integer("x-dimension", media.width),
  integer("y-dimension", media.height),
];

/** Builds the members of a `media-size` collection that stands for a range of sizes. */
export const mediaSizeRange = ({ min, max }: SizeRange): readonly Attribute[] => [
  range("x-dimension", toHundredths(min[0]), toHundredths(max[0])),
  range("y-dimension", toHundredths(min[1]), toHundredths(max[1])),
];

const margins = ["bottom", "left", "right", "top"].map((edge) =>
  integer(`media-${edge}-margin`, defaultMargin),
);

/** Builds the entry of `media-col-database` for a range of sizes. */
export const mediaColRange = (sizes: SizeRange): readonly Attribute[] => [
  collection("media-size", mediaSizeRange(sizes)),
  ...margins,
];

/** Builds the members of a `media-col` collection (PWG 5100.7 §6.3). */
export const mediaCol = (
  media: Media,
  { tray = "auto", paperType = plainPaper }: Pick<PrintOptions, "tray" | "paperType"> = {},
): readonly Attribute[] => [
  collection("media-size", mediaSize(media)),
  attribute("media-size-name", tags.keyword, media.name),
  ...margins,
  keywordOrName("media-source", tray),
  keywordOrName("media-type", paperType),
];

/**
 * Builds a job's `media-col`; undefined if the job names no tray, paper type or custom size, because
 * `media` alone is then enough.
 */
export function jobMediaCol({
  media,
  tray,
  paperType,
}: PrintOptions & { readonly media?: string }): Attribute | undefined {
  if (tray === undefined && paperType === undefined && !media?.startsWith("custom_")) return undefined;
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
