// HP LaserJet MFP: all sides and those in colour, whatever made them. HP Laser 1xx and 4xx are built by Samsung, and have its table.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";
import { samsungLayout } from "./samsung.ts";

const counters = `${enterprises}.11.2.3.9.4.2.1.4.1.2`;

const totals: CounterLayout = {
  name: "hp-totals",
  proof: "recording",
  proofs: { color: "programs" },
  countsPrints: true,
  unchanged: ["copy", "copy-color"],
  locate: () => ({ copies: [`${counters}.5.0`], "copy-color": [`${counters}.7.0`] }),
};

export const hp: Maker = {
  name: "hp",
  title: "HP",
  objects: `${enterprises}.11.2.3.9`,
  lateMs: 10_000,
  layouts: [samsungLayout, totals],
  usual: totals,
};
