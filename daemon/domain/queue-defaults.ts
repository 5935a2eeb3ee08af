// The options that jobs of a queue start from. Clients see them as the printer's defaults, and may change each of them.
import { defined } from "./defined.ts";
import { type ColorMode, plainTicket, type Sides, type Ticket } from "./document.ts";
import { type OptionValues, withOptionValues } from "./option-choices.ts";

/** An absent value is that of a plain ticket. */
export interface QueueDefaults {
  readonly color?: Exclude<ColorMode, "color">;
  readonly sides?: Sides;
  readonly options?: OptionValues;
}

/** Returns the ticket of a job whose sender chose nothing. A raw queue changes no byte, so its defaults would be priced and not printed. */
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
