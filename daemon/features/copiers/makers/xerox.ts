// Xerox and Fujifilm: counters by part of the machine. Some models have only the totals, whatever made the sides.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";

/** Instances of counters at each index that the part has on some model. A machine answers at one of them. */
const instances = (parts: readonly number[], ...counters: readonly number[]): readonly string[] =>
  parts.flatMap((part) =>
    counters.map((counter) => `${enterprises}.253.8.53.13.2.1.6.${part}.20.${counter}`),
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
  locate: () => ({
    copy: instances(copier, 3),
    "copy-color": instances(copier, 25),
    // The copier's large counters count sheets; the engine's count the backs as well.
    "copy:a3": instances(copier, 6),
    "copy-color:a3": instances(copier, 28),
    machine: instances(engine, 1),
    "machine-black:a3": instances(engine, 44),
    "machine-color:a3": instances(engine, 43),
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
    "copy:a3": instances(engine, 44),
    "copy-color:a3": instances(engine, 43),
  }),
};

export const xerox: Maker = {
  name: "xerox",
  title: "Xerox",
  objects: `${enterprises}.253`,
  lateMs: 10_000,
  layouts: [byFunction, totals],
};

/** Its own counters below enterprise 297 are not read: the one program that does takes them for prints. */
export const fujifilm: Maker = {
  name: "fujifilm",
  title: "Fujifilm",
  brands: ["Fuji Xerox"],
  objects: `${enterprises}.297`,
  lateMs: 10_000,
  layouts: [byFunction, { ...totals, name: "fujifilm-totals", unchanged: [] }],
};
