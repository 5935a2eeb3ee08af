// Job template attributes (RFC 8011 §5.2, PWG 5100.7, .13): the options that a job may have at this queue,
// and their defaults. Clients show users what is listed here, so only options that Quoin passes on to a
// printer are listed.

import { finishesOf, finishNumbers } from "#domain/jobs/options/finishings.ts";
import { orientations, plainPaper } from "#domain/jobs/options/print-options.ts";
import { nameSizeRange } from "#domain/jobs/paper/custom-sizes.ts";
import {
  boolean,
  collection,
  enumeration,
  integer,
  keyword,
  outOfBand,
  range,
  setOf,
} from "#ipp-protocol/build.ts";
import {
  collationKeywords,
  finishingNumbers,
  noFinishing,
  orientationNumber,
} from "#ipp-protocol/finishings.ts";
import {
  defaultMargin,
  keywordOrName,
  type Media,
  mediaCol,
  mediaColRange,
  mediaSize,
  mediaSizeRange,
} from "#ipp-protocol/media.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { coverSheets, holdsOffered, sidesOffered } from "../job-template-reader.ts";
import {
  declareChoice,
  declareTemplate,
  type PrinterAttribute,
  type PrinterSubject,
} from "./attribute-types.ts";

const mediaNames = ({ offer }: PrinterSubject): readonly string[] => [
  ...offer.media.map((each) => each.name),
  ...offer.sizeRanges.flatMap((sizes) => nameSizeRange(sizes)),
];

/**
 * Builds the `media-col` values for these paper sizes. The queue's default paper comes first, then plain
 * paper in each size, then any special paper that is loaded in the printers.
 */
function listMediaCols(
  { offer }: PrinterSubject,
  sizes: readonly Media[],
): readonly (readonly Attribute[])[] {
  const { usualMedia, defaults, options } = offer;
  const columns = [
    ...(defaults.tray === undefined && defaults.paperType === undefined
      ? []
      : [mediaCol(usualMedia, defaults)]),
    ...sizes.map((size) => mediaCol(size)),
    ...options.specialPaper.flatMap((paper) =>
      sizes.filter(({ name }) => name === paper.media).map((size) => mediaCol(size, paper)),
    ),
  ];
  return [...new Map(columns.map((column) => [JSON.stringify(column), column])).values()];
}

const mediaColNames = [
  "media-size",
  "media-size-name",
  "media-bottom-margin",
  "media-left-margin",
  "media-right-margin",
  "media-top-margin",
  "media-source",
  "media-type",
] as const;

/** Declares an option whose only value is `auto`, which leaves the choice to the printer. */
const declareAutoOnly = (name: string): readonly PrinterAttribute[] =>
  declareChoice(name, (suffixed) => ({
    default: () => keyword(suffixed, "auto"),
    supported: () => keyword(suffixed, "auto"),
  }));

const finishingTemplates = ({ offer }: PrinterSubject): readonly string[] => [
  "none",
  ...offer.options.finishes,
];
const finishingCol = (name: string): readonly Attribute[] => [keyword("finishing-template", name)];

const layoutAttributes: readonly PrinterAttribute[] = [
  ...declareChoice("copies", (name) => ({
    default: () => integer(name, 1),
    supported: ({ offer }) => range(name, 1, offer.copies),
  })),
  ...declareChoice("sides", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.sides),
    supported: ({ offer }) => setOf(name, tags.keyword, sidesOffered(offer)),
  })),
  ...declareChoice("print-color-mode", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.color),
    supported: ({ offer }) => setOf(name, tags.keyword, offer.colorModes),
  })),
  ...declareChoice("number-up", (name) => ({
    default: () => integer(name, 1),
    supported: ({ offer }) => setOf(name, tags.integer, offer.numberUp),
  })),
  declareTemplate("page-ranges-supported", ({ offer }) => boolean("page-ranges-supported", offer.pageRanges)),
  // No job attribute can actually be overridden for part of a job, so list only the members of `overrides`
  // that select pages or documents. The IPP Everywhere test suite also expects the singular form
  // `document-number`.
  declareTemplate("overrides-supported", () =>
    keyword("overrides-supported", "document-number", "document-numbers", "pages"),
  ),
  ...declareChoice("print-quality", (name) => ({
    default: () => enumeration(name, 4),
    supported: ({ offer }) => setOf(name, tags.enum, offer.qualities),
  })),
  ...declareChoice("orientation-requested", (name) => ({
    default: ({ offer: { defaults } }) =>
      defaults.orientation
        ? enumeration(name, orientationNumber(defaults.orientation))
        : outOfBand(name, tags.noValue),
    supported: ({ offer }) =>
      setOf(
        name,
        tags.enum,
        orientations
          .filter((each) => each === "portrait" || offer.options.orientations.includes(each))
          .map(orientationNumber),
      ),
  })),
  ...declareChoice("print-scaling", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.scaling ?? "auto"),
    supported: ({ offer }) => keyword(name, "auto", ...offer.options.scalings),
  })),
  ...declareAutoOnly("print-content-optimize"),
  ...declareAutoOnly("print-rendering-intent"),
];

const finishingAttributes: readonly PrinterAttribute[] = [
  ...declareChoice("finishings", (name) => ({
    default: ({ offer }) => enumeration(name, ...finishingNumbers(finishesOf(offer.defaults))),
    supported: ({ offer }) =>
      enumeration(name, noFinishing, ...offer.options.finishes.map((finish) => finishNumbers[finish])),
  })),
  declareTemplate("finishing-template-supported", (subject) =>
    setOf("finishing-template-supported", tags.keyword, finishingTemplates(subject)),
  ),
  declareTemplate("finishings-col-default", ({ offer }) => {
    const [first = "none", ...rest] = finishesOf(offer.defaults);
    return collection("finishings-col-default", finishingCol(first), ...rest.map(finishingCol));
  }),
  declareTemplate("finishings-col-supported", () =>
    keyword("finishings-col-supported", "finishing-template"),
  ),
  ...["finishings-col-database", "finishings-col-ready"].map((name) =>
    declareTemplate(name, (subject) =>
      setOf(name, tags.begCollection, finishingTemplates(subject).map(finishingCol)),
    ),
  ),
  ...declareChoice("output-bin", (name) => ({
    default: ({ offer }) => keywordOrName(name, offer.defaults.outputBin ?? "auto"),
    supported: ({ offer }) => keywordOrName(name, "auto", ...offer.options.outputBins),
  })),
  ...declareChoice("multiple-document-handling", (name) => ({
    default: ({ offer }) =>
      keyword(name, collationKeywords[offer.defaults.uncollated ? "uncollated" : "collated"]),
    supported: ({ offer }) =>
      keyword(
        name,
        collationKeywords.collated,
        ...(offer.options.uncollated ? [collationKeywords.uncollated] : []),
        "single-document",
      ),
  })),
];

const handlingAttributes: readonly PrinterAttribute[] = [
  ...declareChoice("job-hold-until", (name) => ({
    default: () => keyword(name, "no-hold"),
    supported: ({ offer }) => setOf(name, tags.keyword, holdsOffered(offer.queue)),
  })),
  // There is only one priority level: users at the printer are served in turn.
  ...declareChoice("job-priority", (name) => ({
    default: () => integer(name, 50),
    supported: () => integer(name, 1),
  })),
  ...declareChoice("job-sheets", (name) => ({
    default: () => keyword(name, "none"),
    supported: () => keyword(name, ...coverSheets),
  })),
];

const mediaAttributes: readonly PrinterAttribute[] = [
  ...declareChoice("media", (name) => ({
    default: ({ offer }) => keyword(name, offer.usualMedia.name),
    supported: (subject) => setOf(name, tags.keyword, mediaNames(subject)),
  })),
  declareTemplate("media-ready", ({ offer }) =>
    setOf(
      "media-ready",
      tags.keyword,
      offer.ready.map(({ name }) => name),
    ),
  ),
  ...declareChoice("media-col", (name) => ({
    default: ({ offer }) => collection(name, mediaCol(offer.usualMedia, offer.defaults)),
    supported: () => keyword(name, ...mediaColNames),
  })),
  declareTemplate("media-col-ready", (subject) =>
    setOf("media-col-ready", tags.begCollection, listMediaCols(subject, subject.offer.ready)),
  ),
  {
    name: "media-col-database",
    kind: "explicit",
    build: (subject) =>
      setOf("media-col-database", tags.begCollection, [
        ...listMediaCols(subject, subject.offer.media),
        ...subject.offer.sizeRanges.map(mediaColRange),
      ]),
  },
  declareTemplate("media-size-supported", ({ offer }) =>
    setOf("media-size-supported", tags.begCollection, [
      ...offer.media.map(mediaSize),
      ...offer.sizeRanges.map(mediaSizeRange),
    ]),
  ),
  declareTemplate("media-source-supported", ({ offer }) =>
    keywordOrName("media-source-supported", "auto", ...offer.options.trays),
  ),
  declareTemplate("media-type-supported", ({ offer }) =>
    keywordOrName("media-type-supported", plainPaper, ...offer.options.paperTypes),
  ),
  ...["bottom", "left", "right", "top"].map((side) =>
    declareTemplate(`media-${side}-margin-supported`, () =>
      integer(`media-${side}-margin-supported`, defaultMargin),
    ),
  ),
];

export const templateAttributes: readonly PrinterAttribute[] = [
  ...layoutAttributes,
  ...finishingAttributes,
  ...handlingAttributes,
  ...mediaAttributes,
];
