// SNMP counters of Konica Minolta bizhub models: by function and colour, with a second column for large
// paper.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";

const counters = `${enterprisesOid}.18334.1.1.1.5.7.2`;
const allSizes = `${counters}.2.1.5`;
const largeSize = `${counters}.2.1.7`;
/** The indexes for full colour, single colour and two colours. */
const colors = [2, 3, 4];

const layout: CounterLayout = {
  name: "konica-minolta",
  proof: "recording",
  proofs: { copies: "recording", color: "recording", sizes: "programs", scans: "recording" },
  unchanged: ["copy", "copy-color", "scan"],
  assumedSteps: { total: 2, size: 1 },
  locate: () => ({
    copy: [`${allSizes}.1.1`],
    "copy-color": colors.map((color) => `${allSizes}.${color}.1`),
    "copy:oversize": [`${largeSize}.1.1`],
    "copy-color:oversize": colors.map((color) => `${largeSize}.${color}.1`),
    scan: [`${counters}.1.5.0`],
  }),
};

export const konicaMinolta: CopierMaker = {
  name: "konica-minolta",
  title: "Konica Minolta",
  brands: ["Develop"],
  objects: `${enterprisesOid}.18334`,
  counterBranches: ["18334.1.1.1.5.7.2"],
  lateMs: 5_000,
  layouts: [layout],
  locateMachine: () => {
    const copiesAndPrints = (column: string, rows: readonly number[]) =>
      rows.flatMap((row) => [`${column}.${row}.1`, `${column}.${row}.2`]);
    return {
      black: copiesAndPrints(allSizes, [1]),
      color: copiesAndPrints(allSizes, colors),
      "machine-black:oversize": copiesAndPrints(largeSize, [1]),
      "machine-color:oversize": copiesAndPrints(largeSize, colors),
    };
  },
};
