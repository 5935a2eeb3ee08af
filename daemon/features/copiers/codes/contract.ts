// Profile of a maker's user codes: the list that its copiers load, and the column that names a user in the counters that they save.
import type { CounterFeature, Proof } from "../../../domain/copier.ts";
import type { CopierCode } from "../../../printing/printers/copier-codes.ts";

/** A user on the list that a copier loads. */
export interface CodedPerson extends CopierCode {
  readonly login: string;
  readonly name: string;
}

export interface CodeMaker {
  /** Name in commands and records. */
  readonly name: string;
  readonly title: string;
  /** The copier's panel asks for `id` and `pin`, not for `code`. */
  readonly asksPin?: true;
  /** Rows of the list, its heads first. */
  readonly list: (people: readonly CodedPerson[]) => readonly (readonly string[])[];
  /** Text in the column of `codeHead` for a person. */
  readonly keyOf: (person: CodedPerson) => string;
  readonly codeHead: RegExp;
  /** Evidence for the heads of its file, and for each thing that they count. */
  readonly proof: Proof;
  readonly proofs: Readonly<Partial<Record<CounterFeature, Proof>>>;
}
