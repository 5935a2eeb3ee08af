// SNMP counters of Canon copiers. imageRUNNER models have two tables indexed by counter number: all counters,
// and those shown on the panel. i-SENSYS and MAXIFY models have a table of named counters.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRowsByName } from "./tables.ts";

const allCounters = `${enterprisesOid}.1602.1.11.1.4.1.4`;
const panelCounters = `${enterprisesOid}.1602.1.11.1.3.1.4`;
const namedCounters = `${enterprisesOid}.1602.1.11.2.1.1`;
const largeBlackName = /^total\(black\/large\)$/;
const largeColorName = /^total\(fullcolou?r\+singlecolou?r\/large\)$/;

const createNumberedLayout = (name: string, table: string): CounterLayout => ({
  name,
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesReceived: "programs",
  },
  locate: async (source) => ({
    copies: [`${table}.201`],
    // Counter 232 is the sum of 229 (large) and 230 (small).
    "copy-color": (await source.has([`${table}.232`])) ? [`${table}.232`] : [`${table}.229`, `${table}.230`],
    "copies:oversize": [`${table}.203`],
    "copy:oversize": [`${table}.227`],
    "copy-color:oversize": [`${table}.229`],
    scan: [`${table}.501`],
    "fax-in": [`${table}.701`],
  }),
});

const namedLayout: CounterLayout = {
  name: "canon-named",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesReceived: "programs",
  },
  locate: async (source) => {
    const rows = await source.rows([`${namedCounters}.2`]);
    const select = (pattern: RegExp) => selectRowsByName(rows, `${namedCounters}.3`, pattern);
    return {
      copies: select(/^copy\(total1\)$/),
      "copy-color":
        select(/^copy\(fullcolou?r\+singlecolou?r\/?1\)$/) ??
        select(/^copy\(fullcolou?r\+singlecolou?r\/(large|small)\)$/),
      "copy:oversize": select(/^copy\(black\/large\)$/),
      "copy-color:oversize": select(/^copy\(fullcolou?r\+singlecolou?r\/large\)$/),
      scan: select(/^scan\(total1\)$/),
      "fax-in": select(/^received?print\(total1\)$/),
    };
  },
};

/**
 * Fallback for Canon models whose panel shows no copy counter: black and colour totals of all functions, for
 * large and small paper.
 */
const totalsLayout: CounterLayout = {
  name: "canon-totals",
  proof: "programs",
  proofs: { color: "programs", sizes: "programs" },
  countsPrints: true,
  locate: async (source) => {
    const black = [`${panelCounters}.112`, `${panelCounters}.113`];
    if (!(await source.has(black))) return {};
    return {
      copy: black,
      "copy-color": [`${panelCounters}.122`, `${panelCounters}.123`],
      "copy:oversize": [`${panelCounters}.112`],
      "copy-color:oversize": [`${panelCounters}.122`],
    };
  },
};

export const canon: CopierMaker = {
  name: "canon",
  title: "Canon",
  objects: `${enterprisesOid}.1602`,
  counterBranches: ["1602.1.11.1", "1602.1.11.2"],
  lateMs: 8_000,
  layouts: [
    createNumberedLayout("canon", allCounters),
    createNumberedLayout("canon-panel", panelCounters),
    namedLayout,
    totalsLayout,
  ],
  locateMachine: async (source) => {
    const selectNamed = async (pattern: RegExp) =>
      selectRowsByName(await source.rows([`${namedCounters}.2`]), `${namedCounters}.3`, pattern);
    for (const table of [allCounters, panelCounters]) {
      const select = async (...numbers: number[]) => {
        const instances = numbers.map((number) => `${table}.${number}`);
        return (await source.has(instances)) ? instances : undefined;
      };
      // 112 and 113 are black on large and small paper, 122 and 123 colour. 101 and 108 count large paper once.
      const total = await select(101);
      const black = (await select(108)) ?? (await select(112, 113));
      // A model may show only its total on the panel, and keep its sizes among the named counters.
      if (total || black)
        return {
          total,
          machine: total ?? (await select(112, 113, 122, 123)),
          black,
          color: await select(122, 123),
          "machine-black:oversize": (await select(112)) ?? (await selectNamed(largeBlackName)),
          "machine-color:oversize": (await select(122)) ?? (await selectNamed(largeColorName)),
        };
    }
    return {
      total: await selectNamed(/^total1$/),
      black:
        (await selectNamed(/^total\(black1\)$/)) ?? (await selectNamed(/^total\(black\/(large|small)\)$/)),
      "machine-black:oversize": await selectNamed(largeBlackName),
      "machine-color:oversize": await selectNamed(largeColorName),
    };
  },
};
