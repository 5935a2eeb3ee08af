// Konica Minolta bizhub: counters by function and colour, with a second column for large paper.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";

const counters = `${enterprises}.18334.1.1.1.5.7.2`;
const allSizes = `${counters}.2.1.5`;
const largeSize = `${counters}.2.1.7`;
/** Full colour, single colour, two colours. */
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
    "copy:a3": [`${largeSize}.1.1`],
    "copy-color:a3": colors.map((color) => `${largeSize}.${color}.1`),
    scan: [`${counters}.1.5.0`],
  }),
};

export const konicaMinolta: Maker = {
  name: "konica-minolta",
  title: "Konica Minolta",
  brands: ["Develop"],
  objects: `${enterprises}.18334`,
  lateMs: 5_000,
  layouts: [layout],
};
