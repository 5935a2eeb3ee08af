// The names of the counters that copiers and printers keep.
import type { SizeRow } from "./size-rows.ts";

/** The basic counters: black copies, colour copies, scanned pages, sent fax pages and received fax pages. */
export const counterNames = ["copy", "copy-color", "scan", "fax", "fax-in"] as const;
export type CounterName = (typeof counterNames)[number];

/**
 * The names of a copier's counters for each paper size. `copy`, `copy-color` and `copies` count black, colour
 * and all copies of that size. Those pages are also included in the counters that have no size. The three
 * `machine` counters count the same way, but cover everything that the machine outputs, prints included.
 */
export type SizeCounter = `${SizedKind}:${SizeRow}`;
export type SizedKind = "copy" | "copy-color" | "copies" | "machine-black" | "machine-color" | "machine";

/** "machine" counts every printed side, whatever the function or size. */
export type AnyCounter = CounterName | SizeCounter | "machine";
