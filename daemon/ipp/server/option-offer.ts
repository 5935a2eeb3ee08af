// The trays, paper types, bins, finishes and other options that a queue announces: those that any of its
// printers has.
import type { Ticket } from "#domain/jobs/document.ts";
import { type Finish, finishesOf } from "#domain/jobs/options/finishings.ts";
import {
  listOfferedFinishes,
  listOfferedValues,
  type OptionName,
  optionValue,
  unsetValue,
} from "#domain/jobs/options/option-choices.ts";
import { type LoadedTray, type OptionCapabilities, plainPaper } from "#domain/jobs/options/print-options.ts";

/**
 * The print options that a queue offers. The arrays leave out the neutral values (`auto`, plain paper,
 * `none`).
 */
export interface OptionOffer {
  readonly trays: readonly string[];
  readonly paperTypes: readonly string[];
  readonly outputBins: readonly string[];
  readonly finishes: readonly Finish[];
  readonly orientations: readonly string[];
  readonly scalings: readonly string[];
  readonly uncollated: boolean;
  /** The paper of special types that is currently loaded in the trays of the queue's printers. */
  readonly specialPaper: readonly Partial<LoadedTray>[];
}

/** The most values that a queue announces for one option, however many different printers it has. */
const maxValues = 128;

/**
 * Collects the options of a queue's printers. The queue's defaults are always among them, as IPP requires.
 */
export function offerOptions(printers: readonly OptionCapabilities[], defaults: Ticket): OptionOffer {
  const values = (name: OptionName): readonly string[] =>
    [...new Set([optionValue(defaults, name), ...listOfferedValues(printers, name)])]
      .filter((value) => value !== unsetValue(name))
      .slice(0, maxValues);
  const paperTypes = values("paperType");
  const loaded = printers
    .flatMap((printer) => printer.loaded ?? [])
    .filter(({ paperType = plainPaper }) => paperTypes.includes(paperType))
    // Name the tray only if the queue has a single printer. Clients copy a value of `media-col-ready` (the
    // loaded paper) into their job unchanged. With several printers, a tray named there would tie the job to
    // the one printer that has that tray.
    .map(({ tray, ...paper }) => (printers.length === 1 ? { tray, ...paper } : paper));
  return {
    trays: values("tray"),
    paperTypes,
    outputBins: values("outputBin"),
    finishes: listOfferedFinishes([...printers, { finishes: finishesOf(defaults) }]),
    orientations: values("orientation"),
    scalings: values("scaling"),
    uncollated: values("collation").length > 0,
    specialPaper: [...new Map(loaded.map((each) => [JSON.stringify(each), each])).values()].slice(
      0,
      maxValues,
    ),
  };
}
