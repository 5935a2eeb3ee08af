// Asks one copier's SNMP agent for tables and values, in pieces that a small agent can answer, and remembers the tables.
import type { Value } from "../../printing/printers/snmp/ber.ts";
import type { Rows } from "../../printing/printers/snmp/codec.ts";
import { type SnmpDeps, SnmpLine } from "../../printing/printers/snmp/line.ts";
import { Fault } from "../../runtime/faults.ts";
import type { CounterSource } from "../makers/contract.ts";

/** A line carries a limited number of questions, so a long table is read over several. */
const rowsPerLine = 35;
const maxRows = 2_000;
/** Answers of this many values fit one packet. */
const valuesPerQuestion = 32;

interface PartialTable {
  readonly rows: Map<string, readonly Value[]>;
  isComplete: boolean;
}

export class CopierAgent {
  readonly #address: string;
  readonly #deps: SnmpDeps;
  /** A table that is too long for one look is continued by the next. */
  readonly #tables = new Map<string, PartialTable>();
  readonly #present = new Map<string, boolean>();

  constructor(address: string, deps: SnmpDeps) {
    this.#address = address;
    this.#deps = deps;
  }

  /** Forgets what the machine has: after a restart its rows may have other indexes. */
  forget(): void {
    this.#tables.clear();
    this.#present.clear();
  }

  /** The questions of a layout, for one look. */
  source(signal: AbortSignal): CounterSource {
    return {
      rows: (columns) => {
        const table = this.#tables.get(columns.join()) ?? { rows: new Map(), isComplete: false };
        this.#tables.set(columns.join(), table);
        return this.#walk(columns, table, signal);
      },
      freshRows: (columns) => this.#walk(columns, { rows: new Map(), isComplete: false }, signal),
      has: async (instances) => {
        const key = instances.join();
        if (!this.#present.has(key)) this.#present.set(key, (await this.counters(instances, signal)).size === instances.length);
        return this.#present.get(key) === true;
      },
    };
  }

  /** Reads counters. One that does not answer is left out, and so is a negative one, which means "not on this model". */
  async counters(instances: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, number>> {
    const counters = new Map<string, number>();
    for (let from = 0; from < instances.length; from += valuesPerQuestion) {
      const piece = instances.slice(from, from + valuesPerQuestion);
      const values = await SnmpLine.to(this.#address, this.#deps, signal, (line) => line.values(piece));
      for (const [place, instance] of piece.entries()) {
        const value = values[place];
        if (typeof value === "number" && value >= 0) counters.set(instance, value);
      }
    }
    return counters;
  }

  async #walk(columns: readonly string[], table: PartialTable, signal: AbortSignal): Promise<Rows> {
    while (!table.isComplete) {
      if (table.rows.size > maxRows) throw new Fault("printer-failed", "a table of counters without end", { retry: "later" });
      const after = [...table.rows.keys()].at(-1);
      const rows = await SnmpLine.to(this.#address, this.#deps, signal, (line) => line.rows(columns, rowsPerLine, after));
      // The first column has every row. Where another has gaps it runs ahead, and is read again from the last row that is kept.
      const whole = [...rows].filter(([, [first]]) => first !== undefined).sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }));
      for (const [index, row] of whole) table.rows.set(index, row);
      table.isComplete = whole.length < rowsPerLine;
    }
    return table.rows;
  }
}
