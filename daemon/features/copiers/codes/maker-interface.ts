// Describes a copier manufacturer's user codes: the user list that its copiers import, and the column that
// identifies a user in their exported counters.
import type { CounterFeature, ProfileProof } from "#domain/printers/copier.ts";
import type { CopierCode } from "#printing/printers/copier-codes.ts";

/** A user on the list of user codes that is loaded into a copier. */
export interface CopierCodeUser extends CopierCode {
  readonly login: string;
  readonly name: string;
}

export interface CodeMaker {
  /** The manufacturer's identifier in commands and stored records. */
  readonly name: string;
  readonly title: string;
  /** The copier's panel asks for `id` and `pin`, not for `code`. */
  readonly asksPin?: true;
  /** Builds the rows of the user list, starting with the header row. */
  readonly list: (people: readonly CopierCodeUser[]) => readonly (readonly string[])[];
  /** Returns the value that identifies a user in the column whose header matches `codeHead`. */
  readonly keyOf: (person: CopierCodeUser) => string;
  readonly codeHead: RegExp;
  /**
   * What evidence there is that the export's column headers are read correctly: overall (`proof`) and per
   * counter (`proofs`).
   */
  readonly proof: ProfileProof;
  readonly proofs: Readonly<Partial<Record<CounterFeature, ProfileProof>>>;
}
