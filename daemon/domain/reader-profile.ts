// Reader profiles: how readers write the number of a card, learnt once and used by all readers of a kind. A reader applies them (`devices/`).

/** Rules that make a reader's text the number that the site knows, in the order in which they are applied. Absent: nothing is done. */
export interface CardForm {
  readonly cutStart?: number;
  readonly cutEnd?: number;
  readonly written?: "hex" | "decimal" | "facility" | "text";
  readonly bits?: number;
  readonly reverse?: boolean;
  readonly dropParity?: boolean;
  readonly keepBits?: number;
  readonly write?: "hex" | "decimal" | "facility";
  readonly digits?: number;
}

export interface ReaderProfile {
  readonly name: string;
  readonly form: CardForm;
}

/** Reader profiles by name. */
export type ReaderProfiles = Readonly<Record<string, ReaderProfile>>;

/** A site has a handful of makes of readers. */
export const mostProfiles = 100;
