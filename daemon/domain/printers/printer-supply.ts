// A printer's toner, ink and other supplies, and the level at which one counts as low.

/** Level in percent at which a supply is low, where the printer names none. */
export const lowSupplyPercent = 10;

/**
 * A supply such as toner, ink, a drum or a waste box, as the printer last reported it. Sanitised when read,
 * and never used for decisions.
 */
export interface Supply {
  /** The printer's own word for it; may be empty. */
  readonly name: string;
  /** Percent, 0 to 100; absent where the printer does not say. */
  readonly level?: number;
  /** Set if the printer reports that some is left, but not how much. */
  readonly some?: true;
  readonly low?: true;
  /** Set for a container that fills up, such as a waste toner box. */
  readonly waste?: true;
  /** `#rrggbb`, several for a cartridge of several inks. */
  readonly colors: readonly string[];
}
