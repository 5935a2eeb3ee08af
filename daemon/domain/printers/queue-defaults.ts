// A queue's default print options. Clients see them as the printer's defaults and may override each one.
import { defined } from "../defined.ts";
import { type ColorMode, plainTicket, type Sides, type Ticket } from "../jobs/document.ts";
import { type OptionValues, withOptionValues } from "../jobs/options/option-choices.ts";

/** A queue's default print options. Absent ones fall back to the built-in defaults in `plainTicket`. */
export interface QueueDefaults {
  readonly color?: Exclude<ColorMode, "color">;
  readonly sides?: Sides;
  readonly options?: OptionValues;
}

/**
 * Returns the ticket for a job whose sender chose no options. A raw queue ignores its defaults, which would
 * be priced but never applied.
 */
export function defaultTicket({
  defaults = {},
  raw,
}: {
  readonly defaults?: QueueDefaults;
  readonly raw?: boolean;
}): Ticket {
  if (raw) return plainTicket;
  const { color, sides, options = {} } = defaults;
  return withOptionValues({ ...plainTicket, ...defined({ color, sides }) }, options);
}
