// SNMP counters of HP LaserJet MFPs: total and colour sides across all functions. HP Laser 1xx and 4xx models
// are built by Samsung and use its table.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { samsungLayout } from "./samsung.ts";

const counters = `${enterprisesOid}.11.2.3.9.4.2.1.4.1.2`;

const totals: CounterLayout = {
  name: "hp-totals",
  proof: "recording",
  proofs: { color: "programs" },
  countsPrints: true,
  unchanged: ["copy", "copy-color"],
  locate: () => ({ copies: [`${counters}.5.0`], "copy-color": [`${counters}.7.0`] }),
};

export const hp: CopierMaker = {
  name: "hp",
  title: "HP",
  objects: `${enterprisesOid}.11.2.3.9`,
  counterBranches: ["11.2.3.9.4.2.1.4.1.2"],
  lateMs: 10_000,
  layouts: [samsungLayout, totals],
  usual: totals,
  locateMachine: () => ({
    total: [`${counters}.5.0`],
    black: [`${counters}.6.0`],
    color: [`${counters}.7.0`],
  }),
};
