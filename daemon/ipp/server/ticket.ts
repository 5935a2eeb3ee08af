// Reads job template attributes into a ticket. Those that the queue cannot honour are named in the unsupported group, never silently
// dropped.
import type { Quality, Sides, Ticket } from "../../domain/document.ts";
import { bindsSheets, finishesOf } from "../../domain/finishes.ts";
import { withOptionValues } from "../../domain/option-choices.ts";
import { type HoldPeriod, periods } from "../../domain/period.ts";
import type { Queue } from "../../domain/printing.ts";
import { keyword, outOfBand } from "../../ipp-protocol/build.ts";
import { collationKeywords } from "../../ipp-protocol/finishings.ts";
import { mediaByName } from "../../ipp-protocol/media.ts";
import { type Attribute, type Range, type Resolution, tags, type Value } from "../../ipp-protocol/message.ts";
import { type OptionChange, optionReaders } from "./option-readers.ts";
import type { QueueOffer } from "./queue-offer.ts";
import { clean } from "./ipp-context.ts";

export interface RequestedOptions {
  readonly ticket: Ticket;
  readonly heldByClient: boolean;
  readonly holdUntil?: HoldPeriod;
  /** `job-account-id`: what its sender wants it booked under. */
  readonly activity?: string;
  /** `job-accounting-user-id`: who prints, where the client's own user name says nothing. */
  readonly payer?: string;
  /** `job-sheets`: a sheet with its owner's name comes before it. */
  readonly coverSheet?: true;
  /** Unsupported attributes as the client wrote them, or out-of-band `unsupported` for unknown ones. */
  readonly unsupported: readonly Attribute[];
}

type Change =
  | (OptionChange & {
      readonly hold?: Hold;
      readonly activity?: string;
      readonly payer?: string;
      readonly coverSheet?: true;
    })
  | undefined;
/** undefined: this value cannot be had. */
type Reader = (attribute: Attribute, offer: QueueOffer) => Change;

/** Lists the values of `sides` that a queue offers. */
export const sidesOffered = (offer: QueueOffer): readonly Sides[] =>
  offer.duplex ? ["one-sided", "two-sided-long-edge", "two-sided-short-edge"] : ["one-sided"];
export const coverSheets = ["none", "standard"] as const;
/** Hold times that a queue offers: none where a card prints, which would make the time an empty promise. */
export const holdsOffered = ({ mode }: Queue): readonly Hold[] => [
  "no-hold",
  "indefinite",
  ...(mode === "pull" ? [] : periods),
];
export type Hold = "no-hold" | "indefinite" | HoldPeriod;

/** The `job-hold-until` keyword for a job's options. */
export const holdOf = ({
  heldByClient,
  holdUntil,
}: Pick<RequestedOptions, "heldByClient" | "holdUntil">): Hold =>
  heldByClient ? "indefinite" : (holdUntil ?? "no-hold");

/** The fields of a job's record for a `job-hold-until` keyword. */
export const heldFor = (hold: Hold): Pick<RequestedOptions, "heldByClient" | "holdUntil"> =>
  hold === "no-hold" || hold === "indefinite"
    ? { heldByClient: hold === "indefinite" }
    : { heldByClient: false, holdUntil: hold };

/** One value of the right syntax. */
const only = (attribute: Attribute, ...allowed: readonly number[]): Value["value"] | undefined => {
  const [value] = attribute.values;
  return attribute.values.length === 1 && value !== undefined && allowed.includes(value.tag)
    ? value.value
    : undefined;
};
const word = (attribute: Attribute): string | undefined => {
  const value = only(attribute, tags.keyword, tags.name);
  return typeof value === "string" ? value : undefined;
};
const nothing: Change = {};
const fixed =
  (holdsFor: (attribute: Attribute) => boolean): Reader =>
  (attribute) =>
    holdsFor(attribute) ? nothing : undefined;

/** Readers of the attributes that are honoured, or accepted because they ask for what happens anyway. */
const readers: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  [
    "copies",
    (attribute, offer) => {
      const copies = only(attribute, tags.integer);
      return typeof copies === "number" && copies >= 1 && copies <= offer.copies
        ? { ticket: { copies } }
        : undefined;
    },
  ],
  [
    "sides",
    (attribute, offer) => {
      const sides = sidesOffered(offer).find((each) => each === word(attribute));
      return sides && { ticket: { sides } };
    },
  ],
  [
    "print-color-mode",
    (attribute, offer) => {
      const color = offer.colorModes.find((each) => each === word(attribute));
      return color && { ticket: { color } };
    },
  ],
  [
    "number-up",
    (attribute, offer) => {
      const numberUp = only(attribute, tags.integer);
      return typeof numberUp === "number" && offer.numberUp.includes(numberUp)
        ? { ticket: { numberUp } }
        : undefined;
    },
  ],
  ["page-ranges", (attribute, offer) => (offer.pageRanges ? readPageRanges(attribute) : undefined)],
  [
    "media",
    (attribute, offer) => {
      const media = mediaByName(offer.media, word(attribute) ?? "");
      return media && { ticket: { media: media.name } };
    },
  ],
  ...optionReaders,
  [
    "job-hold-until",
    (attribute, { queue }) => {
      const hold = holdsOffered(queue).find((each) => each === word(attribute));
      return hold && { hold };
    },
  ],
  [
    "print-quality",
    (attribute, offer) => {
      const quality = offer.qualities.find((each): each is Quality => each === only(attribute, tags.enum));
      return quality && { ticket: { quality } };
    },
  ],
  ["job-account-id", (attribute) => named(attribute, (activity) => ({ activity }))],
  ["job-accounting-user-id", (attribute) => named(attribute, (payer) => ({ payer }))],
  [
    "job-priority",
    fixed((attribute) => {
      const priority = only(attribute, tags.integer);
      return typeof priority === "number" && priority >= 1 && priority <= 100;
    }),
  ],
  [
    "job-sheets",
    (attribute) => {
      const sheets = coverSheets.find((each) => each === word(attribute));
      return sheets && (sheets === "standard" ? { coverSheet: true } : nothing);
    },
  ],
  // Android names one with each job. Raster is drawn already; anything else the printer draws as well as it can.
  [
    "printer-resolution",
    (attribute, { raster }) => {
      const asked = only(attribute, tags.resolution) as Resolution | undefined;
      return asked?.units === 3 && raster.dpi.includes(asked.x) ? nothing : undefined;
    },
  ],
  ["print-content-optimize", fixed((attribute) => word(attribute) === "auto")],
  ["print-rendering-intent", fixed((attribute) => word(attribute) === "auto")],
]);

function named(attribute: Attribute, change: (name: string) => Change): Change {
  const name = clean(word(attribute) ?? "");
  return name === "" ? undefined : change(name);
}

/** Ranges of one document; more are a joke, or an attack on every later loop over pages. */
const mostRanges = 200;

function readPageRanges(attribute: Attribute): Change {
  const ranges: (readonly [number, number])[] = [];
  let last = 0;
  for (const { tag, value } of attribute.values) {
    const { from, to } = value as Range;
    // RFC 8011 §5.2.7: ascending, without overlap.
    if (tag !== tags.rangeOfInteger || from <= last || to < from || ranges.length >= mostRanges)
      return undefined;
    ranges.push([from, to]);
    last = to;
  }
  return { ticket: { pageRanges: ranges } };
}

/** Reads job template attributes into options, and lists the unsupported ones. `before` holds where nothing is asked. */
export function readTicket(
  attributes: readonly Attribute[],
  offer: QueueOffer,
  before: Pick<RequestedOptions, "ticket" | "heldByClient" | "holdUntil"> = {
    ticket: offer.defaults,
    heldByClient: false,
  },
): RequestedOptions {
  let wanted: Omit<RequestedOptions, "unsupported"> = before;
  const unsupported: Attribute[] = [];
  for (const attribute of attributes) {
    const reader = readers.get(attribute.name);
    const change = reader?.(attribute, offer);
    if (change === undefined)
      unsupported.push(reader === undefined ? outOfBand(attribute.name, tags.unsupportedValue) : attribute);
    else {
      const { ticket, options = {}, hold, rest, ...more } = change;
      const { holdUntil: _, ...anytime } = wanted;
      wanted = {
        ...(hold ? { ...anytime, ...heldFor(hold) } : wanted),
        ...more,
        ticket: withOptionValues({ ...wanted.ticket, ...ticket }, options),
      };
      if (rest !== undefined) unsupported.push({ name: attribute.name, values: rest });
    }
  }
  // A finisher would bind the copies of each sheet together. The finish wins, and the client is told.
  if (wanted.ticket.uncollated && finishesOf(wanted.ticket).some(bindsSheets)) {
    wanted = { ...wanted, ticket: withOptionValues(wanted.ticket, { collation: "collated" }) };
    unsupported.push(keyword("multiple-document-handling", collationKeywords.uncollated));
  }
  return { ...wanted, unsupported };
}

/** Every job template attribute that is looked at, for job-creation-attributes-supported. */
export const templateNames: readonly string[] = [...readers.keys()];

/** Attributes that Set-Job-Attributes changes while a job waits. */
export const settable: readonly string[] = [
  "job-name",
  "copies",
  "sides",
  "print-color-mode",
  "number-up",
  "page-ranges",
  "media",
  "print-quality",
  ...optionReaders.keys(),
  "job-hold-until",
];
