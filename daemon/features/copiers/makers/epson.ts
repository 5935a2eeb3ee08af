// SNMP counters of Epson WorkForce models: one table by function, and one by paper size that includes prints.
import { countedSizes } from "../../../domain/printers/copier.ts";
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { normalizeCounterName, parsePaperSizeName, selectRows } from "./tables.ts";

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
    const paperRows = await source.rows([`${papers}.${columns.name}`]);
    const sizes = countedSizes.flatMap((size) => {
      const instances = (column: number) =>
        selectRows(paperRows, `${papers}.${column}`, ([name]) => parsePaperSizeName(name) === size);
      return [
        [`machine:${size}`, instances(columns.total)],
        [`machine-color:${size}`, instances(columns.color)],
      ];
    });
    return {
      copies: copies(columns.total),
      "copy-color": copies(columns.color),
      "fax-in": select(columns.total, 3, /^fax/),
      machine: selectRows(paperRows, `${papers}.${columns.total}`, () => true),
      ...Object.fromEntries(sizes),
    };
  },
};

export const epson: CopierMaker = {
  name: "epson",
  title: "Epson",
  objects: `${enterprisesOid}.1248`,
  lateMs: 10_000,
  layouts: [layout],
  totals: () => ({ black: [`${markers}.3.1.1`], color: [`${markers}.4.1.1`] }),
};
