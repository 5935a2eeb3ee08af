// SNMP counters of Kyocera TASKalfa and ECOSYS models: by function, colour and paper size. Monochrome models
// have only a total per function.

import { mibColumns } from "../mib.ts";
import {
  type CopierMaker,
  type CounterLayout,
  type CounterOids,
  type CounterSource,
  enterprisesOid,
} from "./maker-interface.ts";
import { selectRows, selectSizes } from "./tables.ts";

const counters = `${enterprisesOid}.1347.42.3.1`;
const paperTable = `${enterprisesOid}.1347.42.2.1.1.1`;
const paperNames = `${paperTable}.2.1`;
/** The sides of all functions by paper. A TASKalfa 6052ci counts sizes only here. */
const sides = { all: `${paperTable}.6.1`, black: `${paperTable}.7.1`, fullColor: `${paperTable}.8.1` };

/**
 * OID prefix of the copy counters by size; append the size's index. `color` is 1 for any, 2 black, 3 full
 * colour, 4 single colour.
 */
const bySize = (color: number): string => `${counters}.6.1.${color}.2`;

async function locateAllButCopies(source: CounterSource): Promise<CounterOids> {
  const papers = await source.rows([paperNames]);
  return {
    // Single colour plus full colour. ECOSYS models count all colour copies in the first.
    "copy-color": [`${counters}.2.1.1.2.2`, `${counters}.2.1.1.2.3`],
    // Not 46.10.1.1.5.3, which also counts the originals of copies and faxes.
    scan: [`${counters}.4.1.1.1`],
    fax: [`${counters}.3.1.1.4`],
    "fax-in": [`${counters}.1.1.1.4`],
    ...selectSizes(papers, { copies: [bySize(1)], copy: [bySize(2)], "copy-color": [bySize(3), bySize(4)] }),
  };
}

async function locateMachine(source: CounterSource): Promise<CounterOids> {
  const papers = await source.rows([paperNames]);
  const ofAllPapers = (column: string) => selectRows(papers, column, () => true);
  const machine = ofAllPapers(sides.all);
  const [inks] = [...(await source.rows(mibColumns.inks)).values()].flat();
  if (inks === 1)
    return { machine, black: machine, ...selectSizes(papers, { "machine-black": [sides.all] }) };
  // The functions are 1 for prints, 2 for copies and 4 for faxes.
  const ofAllFunctions = (color: number) => [1, 2, 4].map((kind) => `${counters}.2.1.1.${kind}.${color}`);
  const hasFunctions =
    (await source.has([`${counters}.2.1.1.1.1`])) || (await source.has([`${counters}.2.1.1.2.1`]));
  return {
    machine,
    black: hasFunctions ? ofAllFunctions(1) : ofAllPapers(sides.black),
    color: hasFunctions ? [2, 3].flatMap(ofAllFunctions) : ofAllPapers(sides.fullColor),
    ...selectSizes(papers, {
      machine: [sides.all],
      "machine-black": [sides.black],
      "machine-color": [sides.fullColor],
    }),
  };
}

const byColor: CounterLayout = {
  name: "kyocera",
  proof: "recording",
  proofs: {
    copies: "recording",
    color: "recording",
    sizes: "recording",
    scans: "recording",
    faxesSent: "recording",
    faxesReceived: "recording",
  },
  unchanged: ["copy", "copy-color", "fax", "fax-in"],
  locate: async (source) => ({ copy: [`${counters}.2.1.1.2.1`], ...(await locateAllButCopies(source)) }),
};

const blackOnly: CounterLayout = {
  name: "kyocera-black",
  proof: "programs",
  proofs: {
    copies: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  unchanged: ["fax", "fax-in"],
  locate: async (source) => ({ copies: [`${counters}.1.1.1.2`], ...(await locateAllButCopies(source)) }),
};

export const kyocera: CopierMaker = {
  name: "kyocera",
  title: "Kyocera",
  brands: ["Copystar", "Utax", "Triumph-Adler"],
  objects: `${enterprisesOid}.1347`,
  counterBranches: ["1347.42.3.1", "1347.42.2.1", "1347.46.10.1"],
  lateMs: 5_000,
  layouts: [byColor, blackOnly],
  locateMachine,
};
