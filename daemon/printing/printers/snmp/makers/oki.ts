// SNMP counters of OKI's own multifunction printers: copies by colour, each split into large and small.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";

const instances = (...columns: readonly number[]): readonly string[] =>
  columns.map((column) => `${enterprisesOid}.2001.1.1.1.1.11.1.10.170.1.${column}.1`);

const layout: CounterLayout = {
  name: "oki",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesReceived: "programs",
  },
  locate: () => ({
    copy: instances(16, 17),
    "copy-color": instances(14, 15),
    "copy:oversize": instances(16),
    "copy-color:oversize": instances(14),
    scan: instances(24),
    "fax-in": instances(22, 23),
  }),
};

export const oki: CopierMaker = {
  name: "oki",
  title: "OKI",
  objects: `${enterprisesOid}.2001`,
  counterBranches: ["2001.1.1.1.1.11.1.10.170"],
  lateMs: 10_000,
  layouts: [layout],
};
