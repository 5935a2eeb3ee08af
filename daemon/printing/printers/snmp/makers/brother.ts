// SNMP counters of Brother MFC and DCP models. They are in an SNMP table with one row per function, and each
// row is identified by its type. Monochrome models have only a copy total.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRowsByType } from "./tables.ts";

const functions = `${enterprisesOid}.2435.2.3.9.4.2.1.5.5.52.21.1`;
const scans = `${enterprisesOid}.2435.2.3.9.4.2.1.5.5.54.2.2.1.3`;
const types = { faxesPrinted: 2, copies: 3, colorCopies: 4, blackCopies: 9 } as const;

const layout: CounterLayout = {
  name: "brother",
  proof: "programs",
  proofs: { copies: "programs", color: "programs", scans: "programs", faxesReceived: "programs" },
  locate: async (source) => {
    const rows = await source.rows([`${functions}.2`]);
    const selectByType = (type: number) => selectRowsByType(rows, `${functions}.3`, [type]);
    return {
      copy: selectByType(types.blackCopies),
      copies: selectByType(types.copies),
      "copy-color": selectByType(types.colorCopies),
      // Scans from the feeder, from the glass, and two-sided from the feeder.
      scan: [1, 2, 3].map((row) => `${scans}.${row}`),
      "fax-in": selectByType(types.faxesPrinted),
    };
  },
};

export const brother: CopierMaker = {
  name: "brother",
  title: "Brother",
  objects: `${enterprisesOid}.2435`,
  counterBranches: ["2435.2.3.9.4.2.1.5.5.8", "2435.2.3.9.4.2.1.5.5.52", "2435.2.3.9.4.2.1.5.5.54"],
  lateMs: 10_000,
  layouts: [layout],
};
