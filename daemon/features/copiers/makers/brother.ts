// Brother MFC and DCP: a table by function whose rows have a type. Black models have only the total of copies.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";
import { selectTypes } from "./tables.ts";

const functions = `${enterprises}.2435.2.3.9.4.2.1.5.5.52.21.1`;
const scans = `${enterprises}.2435.2.3.9.4.2.1.5.5.54.2.2.1.3`;
const types = { faxesPrinted: 2, copies: 3, colorCopies: 4, blackCopies: 9 } as const;

const layout: CounterLayout = {
  name: "brother",
  proof: "programs",
  proofs: { copies: "programs", color: "programs", scans: "programs", faxesReceived: "programs" },
  locate: async (source) => {
    const rows = await source.rows([`${functions}.2`]);
    const typed = (type: number) => selectTypes(rows, `${functions}.3`, [type]);
    return {
      copy: typed(types.blackCopies),
      copies: typed(types.copies),
      "copy-color": typed(types.colorCopies),
      // Feeder, glass, and feeder on both sides.
      scan: [1, 2, 3].map((row) => `${scans}.${row}`),
      "fax-in": typed(types.faxesPrinted),
    };
  },
};

export const brother: Maker = {
  name: "brother",
  title: "Brother",
  objects: `${enterprises}.2435`,
  lateMs: 10_000,
  layouts: [layout],
};
