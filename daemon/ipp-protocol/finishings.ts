// IPP's values for finishings (such as stapling), orientation and collation (RFC 8011 §5.2, PWG 5100.1).
// Pure.
import { type Finish, finishNumbers } from "#domain/jobs/options/finishings.ts";
import { type Collation, type Orientation, orientations } from "#domain/jobs/options/print-options.ts";

/** The `finishings` value `none`: loose sheets. */
export const noFinishing = 3;

/** Returns the `finishings` values for these finishes, or the value `none` for an empty list. */
export function finishingNumbers(finishes: readonly Finish[]): readonly [number, ...number[]] {
  const [first = noFinishing, ...rest] = finishes.map((finish) => finishNumbers[finish]);
  return [first, ...rest];
}

/** Values of `multiple-document-handling` that set the order of copies (RFC 8011 §5.2.4). */
export const collationKeywords: Readonly<Record<Collation, string>> = {
  collated: "separate-documents-collated-copies",
  uncollated: "separate-documents-uncollated-copies",
};

/** Returns the value of `orientation-requested` for an orientation. */
export const orientationNumber = (orientation: Orientation): number => orientations.indexOf(orientation) + 3;

/** The `orientation-requested` that leaves the orientation to the printer (PWG 5100.13). */
export const noOrientation = 7;
