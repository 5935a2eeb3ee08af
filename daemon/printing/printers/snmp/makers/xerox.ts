// SNMP counters of Xerox and Fujifilm copiers, grouped by machine component. Some models have only totals
// across all functions.
import { type CopierMaker, type CounterLayout, type CounterOids, enterprisesOid } from "./maker-interface.ts";

/**
 * Builds the OIDs of a machine component's counters. The component's index differs by model, so all known
 * indexes are included; a given machine responds at only one.
 */
const instances = (parts: readonly number[], ...counters: readonly number[]): readonly string[] =>
  parts.flatMap((part) =>
    counters.map((counter) => `${enterprisesOid}.253.8.53.13.2.1.6.${part}.20.${counter}`),
  );

const engine = [1];
const copier = [11, 14, 103];
const scanner = [10, 13, 102];
const fax = [12, 104];

const byFunction: CounterLayout = {
  name: "xerox",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  countsSizesInSheets: true,
  locate: () => ({
    copy: instances(copier, 3),
    "copy-color": instances(copier, 25),
    "copy:oversize": instances(copier, 6),
    "copy-color:oversize": instances(copier, 28),
    scan: instances(scanner, 11, 12),
    fax: instances(fax, 13),
    "fax-in": instances(fax, 14),
  }),
};

const totals: CounterLayout = {
  name: "xerox-totals",
  proof: "programs",
  proofs: { color: "programs", sizes: "programs" },
  countsPrints: true,
  unchanged: ["copy", "copy-color"],
  locate: () => ({
    copies: instances(engine, 1),
    "copy-color": instances(engine, 33),
    "copy:oversize": instances(engine, 44),
    "copy-color:oversize": instances(engine, 43),
  }),
};

const locateMachine = (): CounterOids => ({
  total: instances(engine, 1),
  black: instances(engine, 34),
  color: instances(engine, 33),
  "machine-black:oversize": instances(engine, 44),
  "machine-color:oversize": instances(engine, 43),
});

export const xerox: CopierMaker = {
  name: "xerox",
  title: "Xerox",
  objects: `${enterprisesOid}.253`,
  counterBranches: ["253.8.53.13.2"],
  lateMs: 10_000,
  layouts: [byFunction, totals],
  locateMachine,
};

/**
 * Fujifilm's own counters under enterprise 297 are not read, because the only tool known to read them treats
 * them as prints.
 */
export const fujifilm: CopierMaker = {
  name: "fujifilm",
  title: "Fujifilm",
  brands: ["Fuji Xerox"],
  objects: `${enterprisesOid}.297`,
  counterBranches: [],
  lateMs: 10_000,
  layouts: [byFunction, { ...totals, name: "fujifilm-totals", unchanged: [] }],
  locateMachine,
  meterSource: xerox.name,
};
