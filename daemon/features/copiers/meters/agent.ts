// Asks one copier's SNMP agent for tables and values, in pieces that a small agent can answer, and remembers the tables.
import type { Value } from "../../../printing/printers/snmp/ber.ts";
import type { Rows } from "../../../printing/printers/snmp/codec.ts";
import { type SnmpDeps, SnmpLine } from "../../../printing/printers/snmp/line.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { CounterSource } from "../makers/contract.ts";

/** Rows are kept piece by piece, so that a table which is too long for one look is continued by the next. */
const rowsPerPiece = 35;
const maxRows = 2_000;
const maxQuestions = 3_000;
/** Answers of this many values fit one packet. */
const valuesPerQuestion = 32;

interface PartialTable {
  readonly rows: Map<string, readonly Value[]>;
  isComplete: boolean;
}

/** Questions of one look. */
export interface AgentLook extends CounterSource {
  /** Reads counters. One that does not answer is left out, and so is a negative one, which means "not on this model". */
  counters(instances: readonly string[]): Promise<ReadonlyMap<string, number>>;
}

export class CopierAgent {
  readonly #address: string;
  readonly #deps: SnmpDeps;
  readonly #tables = new Map<string, PartialTable>();
  readonly #present = new Map<string, boolean>();

  constructor(address: string, deps: SnmpDeps) {
    this.#address = address;
    this.#deps = { ...deps, maxQuestions };
  }

  /** Forgets what the machine has: after a restart its rows may have other indexes. */
  clearCache(): void {
    this.#tables.clear();
    this.#present.clear();
  }

  /** Runs one look over one line: each new line takes over a second to find that an agent speaks only version 1. */
  look<T>(signal: AbortSignal, act: (look: AgentLook) => Promise<T>): Promise<T> {
    return SnmpLine.withConnection(this.#address, this.#deps, signal, (line) =>
      act({
        rows: (columns) => {
          const table = this.#tables.get(columns.join()) ?? emptyTable();
          this.#tables.set(columns.join(), table);
          return walk(line, columns, table);
        },
        freshRows: (columns) => walk(line, columns, emptyTable()),
        has: async (instances) => {
          const key = instances.join();
          if (!this.#present.has(key))
            this.#present.set(key, (await readCounters(line, instances)).size === instances.length);
          return this.#present.get(key) === true;
        },
        counters: (instances) => readCounters(line, instances),
      }),
    );
  }
}

const emptyTable = (): PartialTable => ({ rows: new Map(), isComplete: false });

async function readCounters(
  line: SnmpLine,
  instances: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const counters = new Map<string, number>();
  for (let from = 0; from < instances.length; from += valuesPerQuestion) {
    const piece = instances.slice(from, from + valuesPerQuestion);
    const values = await line.values(piece);
    for (const [place, instance] of piece.entries()) {
      const value = values[place];
      if (typeof value === "number" && value >= 0) counters.set(instance, value);
    }
  }
  return counters;
}

async function walk(line: SnmpLine, columns: readonly string[], table: PartialTable): Promise<Rows> {
  while (!table.isComplete) {
    if (table.rows.size > maxRows)
      throw new Fault("printer-failed", "a table of counters without end", { retry: "later" });
    const rows = await line.rows(columns, rowsPerPiece, [...table.rows.keys()].at(-1));
    // The first column has every row. Where another has gaps it runs ahead, and is read again from the last row that is kept.
    const whole = [...rows]
      .filter(([, [first]]) => first !== undefined)
      .sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }));
    for (const [index, row] of whole) table.rows.set(index, row);
    table.isComplete = whole.length < rowsPerPiece;
  }
  return table.rows;
}
