// Canon. imageRUNNER models index a table by the counter's number: all counters in one, those that the panel shows in another.
// i-SENSYS and MAXIFY models have a table with names instead.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";
import { selectNamed } from "./tables.ts";

const allCounters = `${enterprises}.1602.1.11.1.4.1.4`;
const panelCounters = `${enterprises}.1602.1.11.1.3.1.4`;
const namedCounters = `${enterprises}.1602.1.11.2.1.1`;

const numbered = (name: string, table: string): CounterLayout => ({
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
    // 232 is the sum of 229, large, and 230, small.
    "copy-color": (await source.has([`${table}.232`])) ? [`${table}.232`] : [`${table}.229`, `${table}.230`],
    "copies:a3": [`${table}.203`],
    "copy:a3": [`${table}.227`],
    "copy-color:a3": [`${table}.229`],
    scan: [`${table}.501`],
    "fax-in": [`${table}.701`],
  }),
});

const named: CounterLayout = {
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
    const select = (pattern: RegExp) => selectNamed(rows, `${namedCounters}.3`, pattern);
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

/** Black and colour sides of any function, large and small, for a panel without a counter of copies. */
const totals: CounterLayout = {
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

export const canon: Maker = {
  name: "canon",
  title: "Canon",
  objects: `${enterprises}.1602`,
  lateMs: 8_000,
  layouts: [numbered("canon", allCounters), numbered("canon-panel", panelCounters), named, totals],
};
