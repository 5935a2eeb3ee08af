// Describes where a manufacturer's copiers expose their copy, scan and fax counters over SNMP, and how well
// that has been verified.
import type { CounterFeature, LargeSteps, ProfileProof } from "#domain/printers/copier.ts";
import type { AnyCounter, CounterName } from "#domain/printers/counter-names.ts";
import type { SnmpRows } from "../codec.ts";

/**
 * "copies" counts all copied sides, colour included. It is the fallback when the machine has no "copy"
 * (black) counter. "total", "black" and "color" count all functions as a lessor bills them, which may differ
 * from "machine": an Epson WF-C20600 counts A3 twice in these and once in its sizes.
 */
export type MakerCounter = AnyCounter | "copies" | "total" | "black" | "color";

/**
 * For each counter, the OIDs whose values add up to it. The counter is unknown if none of them responds, and
 * 0 if the list is empty.
 */
export type CounterOids = Readonly<Partial<Record<MakerCounter, readonly string[] | undefined>>>;

/** The SNMP queries available for finding a copier's counters. Results are cached between readings. */
export interface CounterSource {
  /** Reads the given columns of a table, keyed by row index. */
  rows(columns: readonly string[]): Promise<SnmpRows>;
  /** Like `rows` but uncached, for tables that gain a row with the first page of each kind. */
  freshRows(columns: readonly string[]): Promise<SnmpRows>;
  /** Says whether the machine responds to all of these OIDs. */
  has(instances: readonly string[]): Promise<boolean>;
}

/**
 * One arrangement of SNMP counters used by a manufacturer's models. A machine is taken to have this layout if
 * it returns a value for the layout's counter of black copies or of all copies.
 */
export interface CounterLayout {
  /**
   * The layout's name, which is unique across manufacturers and is stored with each counter reading. Rename a
   * layout whenever you change which counters it reads.
   */
  readonly name: string;
  /**
   * What these SNMP counters can count on a fully equipped model, and the evidence that each is read
   * correctly.
   */
  readonly proofs: Readonly<Partial<Record<CounterFeature, ProfileProof>>>;
  /**
   * The evidence that the black copy counter is read correctly: a recording of a real device, public
   * programs, or none.
   */
  readonly proof: ProfileProof;
  /** Set if the counters do not distinguish functions, so prints advance them too. */
  readonly countsPrints?: true;
  /** Set if the copies by size are counted in sheets, so that the whole machine's sides are needed too. */
  readonly countsSizesInSheets?: true;
  /**
   * The counters that the second release of Quoin read from the same OIDs as this layout does. For these
   * counters, readings stored by that release can still be compared with new ones.
   */
  readonly unchanged?: readonly CounterName[];
  /**
   * How far one side of large paper advances the counters, on machines set to count large paper twice. These
   * values are assumed until an operator measures them with A3 test copies.
   */
  readonly assumedSteps?: LargeSteps;
  locate(source: CounterSource): CounterOids | Promise<CounterOids>;
}

export interface CopierMaker {
  /** The manufacturer's identifier in commands and stored records. */
  readonly name: string;
  readonly title: string;
  /** Other brands that sell the same machines. */
  readonly brands?: readonly string[];
  /** The prefix of this manufacturer's sysObjectID. */
  readonly objects: string;
  /**
   * The tables, or groups of tables, below `enterprises` that hold the machine's counters and nothing about
   * people. A recording of the device keeps all their numbers.
   */
  readonly counterBranches: readonly string[];
  /** How long the counters may lag behind the printed pages. */
  readonly lateMs: number;
  /**
   * The arrangements of SNMP counters that this manufacturer's models use, in order of preference. The first
   * that matches a machine is used.
   */
  readonly layouts: readonly [CounterLayout, ...CounterLayout[]];
  /** The arrangement of SNMP counters that most models have. Defaults to the first in `layouts`. */
  readonly usual?: CounterLayout;
  /** The make that meter readings name, if the counters are another make's. */
  readonly meterSource?: string;
  /**
   * Finds the counters of all functions together. They are the meter reading, and give copies their size where
   * the machine does not count copies by size. Black or colour may be left to follow from the total.
   */
  locateMachine?(source: CounterSource): CounterOids | Promise<CounterOids>;
}

export const enterprisesOid = "1.3.6.1.4.1";
