// What was chosen at the import of a list. A later list with the same headings finds it again.

export interface RememberedList {
  /**
   * The field of each column, empty if it is ignored. A key is a keyed hash of the heading, because a row that was
   * taken for the headings may name a person.
   */
  readonly columns: Readonly<Record<string, string>>;
  /** Set if an operator chose the fields. Otherwise they were recognised. */
  readonly isChosen?: true;
  readonly headerRow: number;
  readonly dates?: string;
  readonly logins?: string;
  /** The groups into which an import put everybody. */
  readonly givenGroups?: readonly string[];
  /** The groups that an operator chose to keep people in. */
  readonly keptGroups?: readonly string[];
  /** When these choices were made, in ms since 1970. */
  readonly at: number;
}

/** The characters that all remembered lists may take in their record. The oldest ones make room. */
export const maxRememberedLength = 30_000;

export const hasSameHeadings = (
  { columns }: Pick<RememberedList, "columns">,
  keys: readonly string[],
): boolean => Object.keys(columns).length === keys.length && keys.every((key) => Object.hasOwn(columns, key));
