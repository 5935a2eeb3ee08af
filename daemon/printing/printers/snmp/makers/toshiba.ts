// SNMP counters of Toshiba e-STUDIO and the Toshiba-built OKI MC7xx: one column per function, one row per
// colour.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";

const columns = {
  all: 2,
  allLarge: 207,
  copies: 4,
  faxesPrinted: 7,
  networkScans: 8,
  faxScans: 10,
  largeCopies: 211,
} as const;
const black = [3];
/** The rows for full colour and two colours. */
const colors = [1, 2];

const instances = (column: number, rows: readonly number[]): readonly string[] =>
  rows.map((row) => `${enterprisesOid}.1129.2.3.50.1.3.21.6.1.${column}.1.${row}`);

const layout: CounterLayout = {
  name: "toshiba",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  assumedSteps: { total: 2, size: 2 },
  locate: () => ({
    copy: instances(columns.copies, black),
    "copy-color": instances(columns.copies, colors),
    "copy:oversize": instances(columns.largeCopies, black),
    "copy-color:oversize": instances(columns.largeCopies, colors),
    scan: instances(columns.networkScans, [...black, ...colors]),
    fax: instances(columns.faxScans, black),
    "fax-in": instances(columns.faxesPrinted, black),
  }),
};

export const toshiba: CopierMaker = {
  name: "toshiba",
  title: "Toshiba",
  brands: ["OKI MC7xx"],
  objects: `${enterprisesOid}.1129`,
  counterBranches: ["1129.2.3.50.1.3.21.6"],
  lateMs: 8_000,
  layouts: [layout],
  locateMachine: () => ({
    machine: instances(columns.all, [...black, ...colors]),
    black: instances(columns.all, black),
    color: instances(columns.all, colors),
    "machine-black:oversize": instances(columns.allLarge, black),
    "machine-color:oversize": instances(columns.allLarge, colors),
  }),
};
