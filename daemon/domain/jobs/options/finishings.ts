// Operations of a finisher on a copy: staples, holes, folds and the like, named by IPP's keywords (PWG
// 5100.1).

/** Each finish with its number in IPP's `finishings`. */
export const finishNumbers = {
  staple: 4,
  punch: 5,
  cover: 6,
  bind: 7,
  "saddle-stitch": 8,
  "edge-stitch": 9,
  fold: 10,
  trim: 11,
  bale: 12,
  "booklet-maker": 13,
  "jog-offset": 14,
  coat: 15,
  laminate: 16,
  "staple-top-left": 20,
  "staple-bottom-left": 21,
  "staple-top-right": 22,
  "staple-bottom-right": 23,
  "edge-stitch-left": 24,
  "edge-stitch-top": 25,
  "edge-stitch-right": 26,
  "edge-stitch-bottom": 27,
  "staple-dual-left": 28,
  "staple-dual-top": 29,
  "staple-dual-right": 30,
  "staple-dual-bottom": 31,
  "staple-triple-left": 32,
  "staple-triple-top": 33,
  "staple-triple-right": 34,
  "staple-triple-bottom": 35,
  "bind-left": 50,
  "bind-top": 51,
  "bind-right": 52,
  "bind-bottom": 53,
  "trim-after-pages": 60,
  "trim-after-documents": 61,
  "trim-after-copies": 62,
  "trim-after-job": 63,
  "punch-top-left": 70,
  "punch-bottom-left": 71,
  "punch-top-right": 72,
  "punch-bottom-right": 73,
  "punch-dual-left": 74,
  "punch-dual-top": 75,
  "punch-dual-right": 76,
  "punch-dual-bottom": 77,
  "punch-triple-left": 78,
  "punch-triple-top": 79,
  "punch-triple-right": 80,
  "punch-triple-bottom": 81,
  "punch-quad-left": 82,
  "punch-quad-top": 83,
  "punch-quad-right": 84,
  "punch-quad-bottom": 85,
  "punch-multiple-left": 86,
  "punch-multiple-top": 87,
  "punch-multiple-right": 88,
  "punch-multiple-bottom": 89,
  "fold-accordion": 90,
  "fold-double-gate": 91,
  "fold-gate": 92,
  "fold-half": 93,
  "fold-half-z": 94,
  "fold-left-gate": 95,
  "fold-letter": 96,
  "fold-parallel": 97,
  "fold-poster": 98,
  "fold-right-gate": 99,
  "fold-z": 100,
  "fold-engineering-z": 101,
} as const;

/** One exact operation of a finisher. The bare `staple` and `punch` leave the place to the printer. */
export type Finish = keyof typeof finishNumbers;
export const allFinishes = Object.keys(finishNumbers) as [Finish, ...Finish[]];

/** Finds the finish that has this number in IPP. */
export const finishByNumber = (number: number): Finish | undefined =>
  allFinishes.find((finish) => finishNumbers[finish] === number);

/** Kinds of finishes. A copy gets at most one finish of each kind, and each kind has its own price. */
export const finishKinds = [
  "staple",
  "punch",
  "fold",
  "booklet",
  "bind",
  "trim",
  "laminate",
  "cover",
  "stack",
] as const;
export type FinishKind = (typeof finishKinds)[number];

const kindsByFirstWord: Readonly<Record<string, FinishKind>> = {
  edge: "staple",
  saddle: "booklet",
  coat: "laminate",
  bale: "stack",
  jog: "stack",
};

/** Returns the kind of a finish. */
export function kindOfFinish(finish: Finish): FinishKind {
  const [word = ""] = finish.split("-");
  return kindsByFirstWord[word] ?? (word as FinishKind);
}

/** Says whether a finish holds the sheets of a copy together. */
export const bindsSheets = (finish: Finish): boolean =>
  ["staple", "booklet", "bind"].includes(kindOfFinish(finish));

/** Says whether no two of the finishes are of one kind. */
export const areCompatible = (finishes: readonly Finish[]): boolean =>
  new Set(finishes.map(kindOfFinish)).size === finishes.length;

/** A simplified choice of finishes, which says only whether to staple and punch, not where. */
export const finishings = ["none", "staple", "punch", "staple-punch"] as const;
export type Finishing = (typeof finishings)[number];
export type Finisher = "staple" | "punch";

export const finishersFor: Readonly<Record<Finishing, readonly Finisher[]>> = {
  none: [],
  staple: ["staple"],
  punch: ["punch"],
  "staple-punch": ["staple", "punch"],
};

/**
 * The finishing fields of a ticket. Read them with {@link finishesOf}, write them with {@link withFinishes}.
 */
export interface FinishingOptions {
  /** Defaults to "none". */
  readonly finishing?: Finishing;
  /** The exact finishes, where `finishing` cannot express them. */
  readonly finishes?: readonly Finish[];
}

const isFinisher = (name: string): name is Finisher => name === "staple" || name === "punch";

/**
 * Lists the finishing operations in a job's print options. These are stored in two fields: the general choice
 * `finishing` and the detailed list `finishes`. If they disagree, `finishing` decides whether there are
 * staples and holes.
 */
export function finishesOf({ finishing, finishes = [] }: FinishingOptions): readonly Finish[] {
  if (finishing === undefined) return finishes;
  const finishers = finishersFor[finishing];
  const placed = finishers.map((kind) => finishes.find((finish) => kindOfFinish(finish) === kind) ?? kind);
  return [...placed, ...finishes.filter((finish) => !isFinisher(kindOfFinish(finish)))];
}

/** Returns the ticket with exactly these finishes, and `finishing` to match. */
export function withFinishes<T extends FinishingOptions>(ticket: T, finishes: readonly Finish[]): T {
  const { finishes: _, ...rest } = ticket;
  const kinds = finishes.map(kindOfFinish);
  const finishing = finishings.findLast((each) => finishersFor[each].every((kind) => kinds.includes(kind)));
  return { ...rest, finishing, ...(finishes.every(isFinisher) ? {} : { finishes }) } as T;
}

/** The positions that most people mean by a plain `staple` or `punch`. */
const usualPlaces: readonly Finish[] = ["staple-top-left", "punch-dual-left"];

/**
 * Picks the finish to request from a printer's `available` ones. A plain staple or punch uses any position
 * that the printer supports.
 */
export function resolveFinish(finish: Finish, available: readonly Finish[]): Finish | undefined {
  if (available.includes(finish)) return finish;
  const places = available.filter((each) => isFinisher(finish) && kindOfFinish(each) === finish);
  return places.find((each) => usualPlaces.includes(each)) ?? places[0];
}
