// Reads the job attributes for trays, paper types, bins, finishes, orientation, scaling and the order of
// copies.

import type { Ticket } from "#domain/jobs/document.ts";
import { type Finish, finishByNumber, finishKinds, kindOfFinish } from "#domain/jobs/options/finishings.ts";
import type { OptionValues } from "#domain/jobs/options/option-choices.ts";
import { orientations, plainPaper } from "#domain/jobs/options/print-options.ts";
import { findCustomSize } from "#domain/jobs/paper/custom-sizes.ts";
import { isSizeLimit, type Millimetres, millimetresInName } from "#domain/jobs/paper/paper-size.ts";
import { collectionsOf, findAttribute, numberOf, plainText, textOf } from "#ipp-protocol/build.ts";
import {
  collationKeywords,
  noFinishing,
  noOrientation,
  orientationNumber,
} from "#ipp-protocol/finishings.ts";
import { mediaByName, mediaBySize } from "#ipp-protocol/media.ts";
import { type Attribute, tags, type Value } from "#ipp-protocol/message.ts";
import type { QueueOffer } from "./queue-capabilities.ts";

/**
 * The change that an IPP attribute makes to a job's print options (its ticket). If only some of the
 * attribute's values are supported, `rest` lists the others.
 */
export interface OptionChange {
  readonly ticket?: Partial<Ticket>;
  readonly options?: OptionValues;
  readonly rest?: readonly Value[];
}

/** Reads one job attribute. Returns undefined if none of its values is supported. */
type OptionReader = (attribute: Attribute, offer: QueueOffer) => OptionChange | undefined;

const singleText = ({ values: [value, ...extraValues] }: Attribute): string | undefined =>
  value && extraValues.length === 0 ? plainText(value) : undefined;

/** Reads an attribute whose keyword is the option's value. */
const readKeyword =
  (option: "outputBin" | "scaling"): OptionReader =>
  (attribute, { options }) => {
    const value = ["auto", ...options[`${option}s`]].find((each) => each === singleText(attribute));
    return value === undefined ? undefined : { options: { [option]: value } };
  };

const readOrientation: OptionReader = ({ values: [value, ...extraValues] }, { options }) => {
  if (value?.tag !== tags.enum || extraValues.length > 0) return undefined;
  const orientation = orientations.find((each) => orientationNumber(each) === value.value);
  if (orientation && options.orientations.includes(orientation)) return { options: { orientation } };
  // Accept a request for portrait even if the queue does not list it, because portrait is every printer's
  // default.
  return orientation === "portrait" || value.value === noOrientation
    ? { options: { orientation: "auto" } }
    : undefined;
};

const readCollation: OptionReader = (attribute, { options }) => {
  const handling = singleText(attribute);
  if (handling === collationKeywords.uncollated)
    return options.uncollated ? { options: { collation: "uncollated" } } : undefined;
  return handling === collationKeywords.collated || handling === "single-document"
    ? { options: { collation: "collated" } }
    : undefined;
};

/** A requested finish: its keyword, and whether the request has further details such as a position. */
interface RequestedFinish {
  readonly name: string | undefined;
  readonly hasDetails?: boolean;
}

/**
 * Reads `finishings` or `finishings-col`. If none of the queue's printers can staple or punch at the
 * requested position, the printer's default position is used and the value is reported as unsupported. If two
 * finishes of the same kind are requested, such as two staple positions, the second is also reported as
 * unsupported.
 */
const readFinishes =
  (parse: (value: Value) => RequestedFinish): OptionReader =>
  ({ values }, { options: { finishes: offered } }) => {
    const chosen = new Map<string, Finish>();
    const rest: Value[] = [];
    for (const value of values) {
      const { name, hasDetails = false } = parse(value);
      if (name === "none") continue;
      const finish =
        offered.find((each) => each === name) ?? offered.find((each) => isPositionedVariant(each, name));
      if (finish && !chosen.has(kindOfFinish(finish))) chosen.set(kindOfFinish(finish), finish);
      if (!finish || chosen.get(kindOfFinish(finish)) !== name || hasDetails) rest.push(value);
    }
    if (chosen.size === 0 && rest.length > 0) return undefined;
    const options = Object.fromEntries(finishKinds.map((kind) => [kind, chosen.get(kind) ?? "none"]));
    return { options, ...(rest.length === 0 ? {} : { rest }) };
  };

const isPositionedVariant = (baseFinish: Finish, name = ""): boolean =>
  (baseFinish === "staple" && /^(?:staple|edge-stitch)-/.test(name)) ||
  (baseFinish === "punch" && name.startsWith("punch-"));

function parseFinishingNumber({ tag, value }: Value): RequestedFinish {
  if (tag !== tags.enum) return { name: undefined };
  return { name: value === noFinishing ? "none" : finishByNumber(value as number) };
}

function parseFinishingCol({ tag, value }: Value): RequestedFinish {
  const members = tag === tags.begCollection ? (value as readonly Attribute[]) : [];
  return { name: textOf(members, "finishing-template"), hasDetails: members.length > 1 };
}

/**
 * `media-col` members that need no check here: the size is read separately, and the margins only concern the
 * client.
 */
const isAlwaysAccepted = (member: string): boolean =>
  /^media-(?:size|size-name|(?:bottom|left|right|top)-margin)$/.test(member);

const readMediaCol: OptionReader = (attribute, offer) => {
  // Merge all collections, because Android sends one for the tray and another for the paper in it.
  const members = collectionsOf([attribute], attribute.name).flat();
  if (members.length === 0) return undefined;
  const tray = ["auto", ...offer.options.trays].find((each) => each === textOf(members, "media-source"));
  const paperType = ["auto", plainPaper, ...offer.options.paperTypes].find(
    (each) => each === textOf(members, "media-type"),
  );
  const media = readSize(members, offer);
  if (media === "unavailable" && tray === undefined && paperType === undefined) return undefined;
  const rest = members.filter(({ name }) => {
    if (name === "media-source") return tray === undefined;
    if (name === "media-type") return paperType === undefined;
    return name.startsWith("media-size") && media === "unavailable" ? true : !isAlwaysAccepted(name);
  });
  return {
    ...(media === undefined || media === "unavailable" ? {} : { ticket: { media } }),
    options: paperOptions(tray, paperType, offer.defaults),
    ...(rest.length === 0 ? {} : { rest: [{ tag: tags.begCollection, value: rest }] }),
  };
};

/**
 * A queue's default tray and paper type belong together. If a client changes one and omits the other, the
 * omitted one becomes `auto`.
 */
function paperOptions(
  tray: string | undefined,
  paperType: string | undefined,
  defaults: Ticket,
): OptionValues {
  if (tray !== undefined && paperType !== undefined) return { tray, paperType };
  if (tray !== undefined)
    return defaults.paperType && tray !== (defaults.tray ?? "auto") ? { tray, paperType: "auto" } : { tray };
  if (paperType === undefined) return {};
  return defaults.tray && paperType !== (defaults.paperType ?? plainPaper)
    ? { tray: "auto", paperType }
    : { paperType };
}

/** Returns the name of the queue's paper of this size, which may be a custom size. */
const findOfferedSize = ({ media, sizeRanges }: QueueOffer, size: Millimetres): string | undefined =>
  mediaBySize(media, size[0] * 100, size[1] * 100)?.name ??
  (Math.min(...size) > 0 ? findCustomSize(sizeRanges, size) : undefined);

/** Returns the queue's name for the paper that a client names. CUPS writes a custom size as `Custom.850x2000mm`. */
export function findOfferedMedia(offer: QueueOffer, name: string): string | undefined {
  const size = isSizeLimit(name) ? undefined : millimetresInName(name.replace(/^custom\./i, "custom_"));
  return mediaByName(offer.media, name)?.name ?? (size && findOfferedSize(offer, size));
}

/** Returns the PWG name of the requested size; undefined when none is requested. */
function readSize(members: readonly Attribute[], offer: QueueOffer): string | "unavailable" | undefined {
  const [dimensions] = collectionsOf(members, "media-size");
  // Android puts the name inside `media-size`, instead of the dimensions.
  const name = textOf(members, "media-size-name") ?? textOf(dimensions, "media-size-name");
  if (name !== undefined) return findOfferedMedia(offer, name) ?? "unavailable";
  if (findAttribute(members, "media-size") === undefined) return undefined;
  const x = numberOf(dimensions, "x-dimension");
  const y = numberOf(dimensions, "y-dimension");
  return (
    (x === undefined || y === undefined ? undefined : findOfferedSize(offer, [x / 100, y / 100])) ??
    "unavailable"
  );
}

/** The function that reads each print option from an IPP job attribute, by the attribute's name. */
export const optionReaders: ReadonlyMap<string, OptionReader> = new Map([
  ["media-col", readMediaCol],
  ["finishings", readFinishes(parseFinishingNumber)],
  ["finishings-col", readFinishes(parseFinishingCol)],
  ["multiple-document-handling", readCollation],
  ["orientation-requested", readOrientation],
  ["output-bin", readKeyword("outputBin")],
  ["print-scaling", readKeyword("scaling")],
]);
