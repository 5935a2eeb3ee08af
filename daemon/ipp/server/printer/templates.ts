// Job template attributes (RFC 8011 §5.2, PWG 5100.7, .13): options of a job at this queue, and their defaults. Clients switch their
// options on by them, so only those are listed that are carried through to a printer.
import { finishesOf, finishNumbers } from "../../../domain/finishes.ts";
import { orientations, plainPaper } from "../../../domain/print-options.ts";
import {
  boolean,
  collection,
  enumeration,
  integer,
  keyword,
  outOfBand,
  range,
  setOf,
} from "../../../ipp-protocol/build.ts";
import {
  collationKeywords,
  finishingNumbers,
  noFinishing,
  orientationNumber,
} from "../../../ipp-protocol/finishings.ts";
import { keywordOrName, margin, type Media, mediaCol, mediaSize } from "../../../ipp-protocol/media.ts";
import { type Attribute, tags } from "../../../ipp-protocol/message.ts";
import { coverSheets, holdsOffered, sidesOffered } from "../ticket.ts";
import { choice, type PrinterAttribute, type PrinterSubject, template } from "./line.ts";

const mediaNames = ({ offer }: PrinterSubject): readonly string[] => offer.media.map((each) => each.name);

/** Entries of `media-col` for these sizes: the queue's default paper first, then plain paper, then the special paper that is loaded. */
function mediaColumns({ offer }: PrinterSubject, sizes: readonly Media[]): readonly (readonly Attribute[])[] {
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

/** A word that changes nothing: the printer does as it thinks best. */
const leftToThePrinter = (name: string): readonly PrinterAttribute[] =>
  choice(name, (suffixed) => ({
    default: () => keyword(suffixed, "auto"),
    supported: () => keyword(suffixed, "auto"),
  }));

const finishingTemplates = ({ offer }: PrinterSubject): readonly string[] => [
  "none",
  ...offer.options.finishes,
];
const finishingCol = (name: string): readonly Attribute[] => [keyword("finishing-template", name)];

const layout: readonly PrinterAttribute[] = [
  ...choice("copies", (name) => ({
    default: () => integer(name, 1),
    supported: ({ offer }) => range(name, 1, offer.copies),
  })),
  ...choice("sides", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.sides),
    supported: ({ offer }) => setOf(name, tags.keyword, sidesOffered(offer)),
  })),
  ...choice("print-color-mode", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.color),
    supported: ({ offer }) => setOf(name, tags.keyword, offer.colorModes),
  })),
  ...choice("number-up", (name) => ({
    default: () => integer(name, 1),
    supported: ({ offer }) => setOf(name, tags.integer, offer.numberUp),
  })),
  template("page-ranges-supported", ({ offer }) => boolean("page-ranges-supported", offer.pageRanges)),
  // Overrides may name their purpose, but none is supported. The suite of IPP Everywhere asks for the first word in the singular.
  template("overrides-supported", () =>
    keyword("overrides-supported", "document-number", "document-numbers", "pages"),
  ),
  ...choice("print-quality", (name) => ({
    default: () => enumeration(name, 4),
    supported: ({ offer }) => setOf(name, tags.enum, offer.qualities),
  })),
  ...choice("orientation-requested", (name) => ({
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
  ...choice("print-scaling", (name) => ({
    default: ({ offer }) => keyword(name, offer.defaults.scaling ?? "auto"),
    supported: ({ offer }) => keyword(name, "auto", ...offer.options.scalings),
  })),
  ...leftToThePrinter("print-content-optimize"),
  ...leftToThePrinter("print-rendering-intent"),
];

const finishing: readonly PrinterAttribute[] = [
  ...choice("finishings", (name) => ({
    default: ({ offer }) => enumeration(name, ...finishingNumbers(finishesOf(offer.defaults))),
    supported: ({ offer }) =>
      enumeration(name, noFinishing, ...offer.options.finishes.map((finish) => finishNumbers[finish])),
  })),
  template("finishing-template-supported", (subject) =>
    setOf("finishing-template-supported", tags.keyword, finishingTemplates(subject)),
  ),
  template("finishings-col-default", ({ offer }) => {
    const [first = "none", ...more] = finishesOf(offer.defaults);
    return collection("finishings-col-default", finishingCol(first), ...more.map(finishingCol));
  }),
  template("finishings-col-supported", () => keyword("finishings-col-supported", "finishing-template")),
  ...["finishings-col-database", "finishings-col-ready"].map((name) =>
    template(name, (subject) =>
      setOf(name, tags.begCollection, finishingTemplates(subject).map(finishingCol)),
    ),
  ),
  ...choice("output-bin", (name) => ({
    default: ({ offer }) => keywordOrName(name, offer.defaults.outputBin ?? "auto"),
    supported: ({ offer }) => keywordOrName(name, "auto", ...offer.options.outputBins),
  })),
  ...choice("multiple-document-handling", (name) => ({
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

const handling: readonly PrinterAttribute[] = [
  ...choice("job-hold-until", (name) => ({
    default: () => keyword(name, "no-hold"),
    supported: ({ offer }) => setOf(name, tags.keyword, holdsOffered(offer.queue)),
  })),
  // One level: users at the printer are served in turn.
  ...choice("job-priority", (name) => ({
    default: () => integer(name, 50),
    supported: () => integer(name, 1),
  })),
  ...choice("job-sheets", (name) => ({
    default: () => keyword(name, "none"),
    supported: () => keyword(name, ...coverSheets),
  })),
];

const media: readonly PrinterAttribute[] = [
  ...choice("media", (name) => ({
    default: ({ offer }) => keyword(name, offer.usualMedia.name),
    supported: (subject) => setOf(name, tags.keyword, mediaNames(subject)),
  })),
  template("media-ready", ({ offer }) =>
    setOf(
      "media-ready",
      tags.keyword,
      offer.ready.map(({ name }) => name),
    ),
  ),
  ...choice("media-col", (name) => ({
    default: ({ offer }) => collection(name, mediaCol(offer.usualMedia, offer.defaults)),
    supported: () => keyword(name, ...mediaColNames),
  })),
  template("media-col-ready", (subject) =>
    setOf("media-col-ready", tags.begCollection, mediaColumns(subject, subject.offer.ready)),
  ),
  {
    name: "media-col-database",
    kind: "explicit",
    tell: (subject) =>
      setOf("media-col-database", tags.begCollection, mediaColumns(subject, subject.offer.media)),
  },
  template("media-size-supported", ({ offer }) =>
    setOf("media-size-supported", tags.begCollection, offer.media.map(mediaSize)),
  ),
  template("media-source-supported", ({ offer }) =>
    keywordOrName("media-source-supported", "auto", ...offer.options.trays),
  ),
  template("media-type-supported", ({ offer }) =>
    keywordOrName("media-type-supported", plainPaper, ...offer.options.paperTypes),
  ),
  ...["bottom", "left", "right", "top"].map((side) =>
    template(`media-${side}-margin-supported`, () => integer(`media-${side}-margin-supported`, margin)),
  ),
];

export const templates: readonly PrinterAttribute[] = [...layout, ...finishing, ...handling, ...media];
