// Profile of a maker's counters: where its copiers count copies, scans and faxes by SNMP.
import type { CounterName } from "../counts.ts";

/** `copies`: all copied sides, of which `copy-color` are in colour. */
export type MakerCounter = CounterName | "copies";

interface MakerBase {
  /** Name in commands and records. */
  readonly name: string;
  readonly title: string;
  /** Beginning of sysObjectID. */
  readonly objects: string;
  /** Time by which its counters may lag behind the paper. */
  readonly lateMs: number;
  /** The counters know no functions: what is printed there moves them, too. */
  readonly countsPrints?: true;
}

/** Instances whose sum is each counter. Those that a model lacks are left out, a counter without any is unknown. */
export interface MakerWithInstances extends MakerBase {
  readonly instances: Readonly<Partial<Record<MakerCounter, readonly string[]>>>;
}

/** A table with a name for each counter, whose places differ by model: names are matched, and their places kept. */
export interface MakerWithNames extends MakerBase {
  readonly table: { readonly names: string; readonly values: string };
  readonly named: Readonly<Partial<Record<MakerCounter, RegExp>>>;
}

export type Maker = MakerWithInstances | MakerWithNames;

export const enterprises = "1.3.6.1.4.1";
