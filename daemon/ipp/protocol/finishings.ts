// Translates staples and punched holes to and from IPP's numbers (RFC 8011 §5.2.6, PWG 5100.1). Pure.
import { finishersFor, type Finishing, finishings } from "../../domain/finishes.ts";
import { type Collation, type Orientation, orientations } from "../../domain/print-options.ts";
import type { Capabilities } from "../../domain/printing.ts";

/** IPP's number for loose sheets. */
export const noFinishing = 3;
const none = noFinishing;
const anywhere = { staple: 4, punch: 5 } as const;

/** Says whether a finishing's number means a staple, or several, in a certain corner or along a certain edge. */
export const isPlace = (number: number): boolean => number >= 20 && number <= 31;

/** Numbers for a finishing, as this printer numbers them. */
export function finishingNumbers(
  finishing: Finishing = "none",
  known: NonNullable<Capabilities["finishings"]> = anywhere,
): readonly [number, ...number[]] {
  const [first = none, ...more] = finishersFor[finishing].flatMap((finisher) => known[finisher] ?? []);
  return [first, ...more];
}

/** Finishing meant by these numbers; undefined: another one. */
export function finishingOf(numbers: readonly number[]): Finishing | undefined {
  const asked = new Set(numbers.map((number) => (isPlace(number) ? anywhere.staple : number)));
  return finishings.find((finishing) => {
    const numbers = finishingNumbers(finishing);
    return numbers.length === asked.size && numbers.every((number) => asked.has(number));
  });
}

/** The same as `finishing-template` of `finishings-col` (PWG 5100.1): a collection for each thing that is done. */
const templates = { none, ...anywhere } as const;
export type FinishingTemplate = keyof typeof templates;

/** Lists the `finishing-template` keywords of a finishing; `none` where there is no finishing. */
export const templatesOf = (finishing?: Finishing): readonly [FinishingTemplate, ...FinishingTemplate[]] => {
  const [first = "none", ...more] = finishersFor[finishing ?? "none"];
  return [first, ...more];
};

/** Finds the finishing that these `finishing-template` keywords mean; undefined: one of them is another template. */
export function finishingByTemplates(asked: readonly (string | undefined)[]): Finishing | undefined {
  const known = asked.filter((each): each is FinishingTemplate => each !== undefined && Object.hasOwn(templates, each));
  return known.length === asked.length ? finishingOf(known.map((each) => templates[each])) : undefined;
}

/** Values of `multiple-document-handling` that set the order of copies (RFC 8011 §5.2.4). */
export const collationKeywords: Readonly<Record<Collation, string>> = {
  collated: "separate-documents-collated-copies",
  uncollated: "separate-documents-uncollated-copies",
};

/** Returns the value of `orientation-requested` for an orientation. */
export const orientationNumber = (orientation: Orientation): number => orientations.indexOf(orientation) + 3;
