// SNMP counters of Epson WorkForce models: one table by function, and one by paper size that includes prints.

import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { normalizeCounterName, selectRows, selectSizes } from "./tables.ts";

const functions = `${enterprisesOid}.1248.1.2.2.27.6.1`;
const papers = `${enterprisesOid}.1248.1.2.2.6.1.1`;
const markers = `${enterprisesOid}.1248.1.2.2.27.1.1`;
const columns = { name: 2, total: 4, color: 5 } as const;

const layout: CounterLayout = {
  name: "epson",
  proof: "programs",
  proofs: { copies: "programs", color: "programs", sizes: "programs", faxesReceived: "programs" },
  locate: async (source) => {
    const rows = await source.rows([`${functions}.${columns.name}`]);
    // Other tools disagree on whether this column holds a name or a type number, so accept both.
    const select = (column: number, type: number, pattern: RegExp) =>
      selectRows(
        rows,
        `${functions}.${column}`,
        ([name]) => name === type || pattern.test(normalizeCounterName(name)),
      );
    const copies = (column: number) =>
      rows.size === 0 ? [`${functions}.${column}.1.1.2`] : select(column, 2, /^[ck]op/);
    return {
      copies: copies(columns.total),
      "copy-color": copies(columns.color),
      "fax-in": select(columns.total, 3, /^fax/),
    };
  },
};

export const epson: CopierMaker = {
  name: "epson",
  title: "Epson",
  objects: `${enterprisesOid}.1248`,
  counterBranches: ["1248.1.2.2.6.1", "1248.1.2.2.27.1", "1248.1.2.2.27.6"],
  lateMs: 10_000,
  layouts: [layout],
  locateMachine: async (source) => {
    const rows = await source.rows([`${papers}.${columns.name}`]);
    const [all, color] = [`${papers}.${columns.total}`, `${papers}.${columns.color}`];
    return {
      black: [`${markers}.3.1.1`],
      color: [`${markers}.4.1.1`],
      machine: selectRows(rows, all, () => true),
      ...selectSizes(rows, { machine: [all], "machine-color": [color] }),
    };
  },
};
