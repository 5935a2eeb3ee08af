// SNMP counters of Canon copiers. imageRUNNER models have two tables indexed by counter number: all counters,
// and those shown on the panel. i-SENSYS and MAXIFY models have a table of named counters.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRowsByName } from "./tables.ts";

const allCounters = `${enterprisesOid}.1602.1.11.1.4.1.4`;
const panelCounters = `${enterprisesOid}.1602.1.11.1.3.1.4`;
const namedCounters = `${enterprisesOid}.1602.1.11.2.1.1`;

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
    "copies:a3": [`${table}.203`],
    "copy:a3": [`${table}.227`],
    "copy-color:a3": [`${table}.229`],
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
      "copy:a3": select(/^copy\(black\/large\)$/),
      "copy-color:a3": select(/^copy\(fullcolou?r\+singlecolou?r\/large\)$/),
      machine: select(/^total1$/),
      "machine-black:a3": select(/^total\(black\/large\)$/),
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
      "copy:a3": [`${panelCounters}.112`],
      "copy-color:a3": [`${panelCounters}.122`],
    };
  },
};

export const canon: CopierMaker = {
  name: "canon",
  title: "Canon",
  objects: `${enterprisesOid}.1602`,
  lateMs: 8_000,
  layouts: [
    createNumberedLayout("canon", allCounters),
    createNumberedLayout("canon-panel", panelCounters),
    namedLayout,
    totalsLayout,
  ],
  totals: async (source) => {
    for (const table of [allCounters, panelCounters]) {
      const select = async (...numbers: number[]) => {
        const instances = numbers.map((number) => `${table}.${number}`);
        return (await source.has(instances)) ? instances : undefined;
      };
      // 112 and 113 are black on large and small paper, 122 and 123 colour. 101 and 108 count large paper once.
      const total = await select(101);
      const black = (await select(108)) ?? (await select(112, 113));
      if (total || black)
        return {
          total,
          black,
          color: await select(122, 123),
          blackLarge: [`${table}.112`],
          colorLarge: [`${table}.122`],
        };
    }
    const rows = await source.rows([`${namedCounters}.2`]);
    const select = (pattern: RegExp) => selectRowsByName(rows, `${namedCounters}.3`, pattern);
    return {
      total: select(/^total1$/),
      black: select(/^total\(black1\)$/) ?? select(/^total\(black\/(large|small)\)$/),
      blackLarge: select(/^total\(black\/large\)$/),
      colorLarge: select(/^total\(fullcolou?r\+singlecolou?r\/large\)$/),
    };
  },
};
