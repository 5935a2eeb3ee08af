// The kinds of thing that one record can name in another's field.
import type { UnitKind } from "./people/organisational-unit.ts";

/**
 * Rights and rules name a `machine`: a printer, or a copier that is no printer. Meter readings name a `device`: a
 * printer, or a copier as `copier:NAME`.
 */
export type NamedKind =
  | ("printer" | "copier" | "machine" | "device" | "queue" | "price" | "terminal")
  | ("contract" | "source" | "user" | UnitKind);

export interface Named {
  readonly kind: NamedKind;
  readonly name: string;
}

/** A name that stands for nothing, with the record that has it. */
export interface DanglingName extends Named {
  /** The kind of that record: the end of the key `thing.NAME`. */
  readonly thing: string;
  /** Empty for a record without a name, such as a waiting document. */
  readonly title: string;
  /** Set if the name cannot simply be taken out, so that somebody has to choose another. */
  readonly isNeeded: boolean;
}
