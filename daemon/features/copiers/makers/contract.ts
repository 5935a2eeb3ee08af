// Profile of a maker's counters: where its copiers count copies, scans and faxes by SNMP, and what proves it.
import type { CounterFeature, LargeSteps, Proof } from "../../../domain/copier.ts";
import type { Rows } from "../../../printing/printers/snmp/codec.ts";
import type { AnyCounter, CounterName } from "../counts.ts";

/** `copies`: all copied sides, of which `copy-color` are in colour. It is used where `copy` does not answer. */
export type MakerCounter = AnyCounter | "copies";

/** Instances whose sum is each counter. A counter is unknown where none of them answers, and 0 where its list is empty. */
export type CounterPlaces = Readonly<Partial<Record<MakerCounter, readonly string[] | undefined>>>;

/** Questions that a layout can put to a machine. Answers are kept from one look to the next. */
export interface CounterSource {
  /** Reads the rows of some columns of a table, by their index. */
  rows(columns: readonly string[]): Promise<Rows>;
  /** The same at every look, for a table that gains a row with the first page of each kind. */
  freshRows(columns: readonly string[]): Promise<Rows>;
  /** Says whether all these instances answer. */
  has(instances: readonly string[]): Promise<boolean>;
}

/** One way in which a maker's models arrange their counters. A machine has it where its black or total copies answer. */
export interface CounterLayout {
  /** Unique among all makers: it is stored with each look. A layout that comes to read other counters needs a new name. */
  readonly name: string;
  /** Features that it counts on a model that has all of them, with the evidence for each. */
  readonly proofs: Readonly<Partial<Record<CounterFeature, Proof>>>;
  /** Evidence for its black copies. */
  readonly proof: Proof;
  /** The counters know no functions: what is printed there moves them, too. */
  readonly countsPrints?: true;
  /** Counters that the second release read from the same place under this profile's name. */
  readonly unchanged?: readonly CounterName[];
  /** Steps of machines that are set to count large paper twice. They are assumed until an A3 trial measures them. */
  readonly assumedSteps?: LargeSteps;
  locate(source: CounterSource): CounterPlaces | Promise<CounterPlaces>;
}

export interface Maker {
  /** Name in commands and records. */
  readonly name: string;
  readonly title: string;
  /** Other brands that sell the same machines. */
  readonly brands?: readonly string[];
  /** Beginning of sysObjectID. */
  readonly objects: string;
  /** Time by which its counters may lag behind the paper. */
  readonly lateMs: number;
  /** The first that a machine has is read. */
  readonly layouts: readonly [CounterLayout, ...CounterLayout[]];
  /** Layout of most of its models. Absent: the first. */
  readonly usual?: CounterLayout;
}

export const enterprises = "1.3.6.1.4.1";
