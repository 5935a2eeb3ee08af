// Reader profiles describe how a kind of card reader formats card numbers. A profile is learnt once and
// applied by all such readers (`devices/`).

export const notations = ["hex", "decimal", "facility"] as const;
type Notation = (typeof notations)[number];

/**
 * Rules that convert a reader's output to the site's card number, in the order in which they are applied.
 * Absent rules are skipped.
 */
export interface CardForm {
  readonly cutStart?: number;
  readonly cutEnd?: number;
  readonly written?: Notation | "text";
  readonly bits?: number;
  readonly reverse?: boolean;
  readonly dropParity?: boolean;
  readonly keepBits?: number;
  readonly write?: Notation;
  readonly digits?: number;
}

export interface ReaderProfile {
  readonly name: string;
  readonly form: CardForm;
}

/** The profiles that describe how each kind of card reader formats card numbers, by name. */
export type ReaderProfiles = Readonly<Record<string, ReaderProfile>>;

/** Maximum number of card reader profiles. Generous, since a site has only a few makes of readers. */
export const maxReaderProfiles = 100;
