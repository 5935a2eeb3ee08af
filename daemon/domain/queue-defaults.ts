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

/** Returns the ticket of a job whose sender chose nothing. */
export function defaultTicket({ defaults = {} }: { readonly defaults?: QueueDefaults }): Ticket {
  const { color, sides, options = {} } = defaults;
  return withOptionValues({ ...plainTicket, ...defined({ color, sides }) }, options);
}
