// SNMP counters of Ricoh copiers: a table of rows with a type number and a name, ordered differently on each
// model. Monochrome models have a separate copy total.
import { type CopierMaker, type CounterLayout, type CounterOids, enterprisesOid } from "./maker-interface.ts";
import { selectRowsByName, selectRowsByType } from "./tables.ts";

const counters = `${enterprisesOid}.367.3.2.1.2.19`;
const values = `${counters}.5.1.9`;

const layout: CounterLayout = {
  name: "ricoh",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  unchanged: ["copy", "copy-color", "scan", "fax", "fax-in"],
  assumedSteps: { total: 2, size: 1 },
  locate: async (source) => {
    const types = await source.rows([`${counters}.5.1.2`]);
    const names = await source.rows([`${counters}.5.1.5`]);
    const selectByType = (...typeNumbers: number[]) => selectRowsByType(types, values, typeNumbers);
    const selectByName = (pattern: RegExp) => selectRowsByName(names, values, pattern);
    // A model may have several sets of copy counters. Take black and colour from the same set.
    const sets: readonly CounterOids[] = [
      { copy: selectByType(201), "copy-color": selectByType(202, 203) },
      {
        copy: selectByName(/^counter:copy:(black&white|b&w)$/),
        "copy-color": selectByName(/^counter:copy:(fullcolor|single\/two-col.*|singlecolor|two-color)$/),
      },
      { copy: selectByType(811), "copy-color": selectByType(810, 812, 813) },
    ];
    return {
      ...(sets.find(({ copy }) => copy) ?? {
        copies: selectByType(200) ?? selectByName(/^counter:copy:total$/) ?? [`${counters}.4.0`],
      }),
      // The transmission total is not used for scans because it includes faxes.
      scan: selectByType(873, 874) ?? selectByName(/^counter:transmission:(color|b&w)scan$/),
      fax: selectByType(872) ?? selectByName(/^counter:transmission:fax$/),
      "fax-in": selectByType(300) ?? selectByName(/^counter:fax:?total$/),
    };
  },
};

export const ricoh: CopierMaker = {
  name: "ricoh",
  title: "Ricoh",
  brands: ["Gestetner", "Lanier", "Savin", "NRG", "Nashuatec"],
  objects: `${enterprisesOid}.367`,
  counterBranches: ["367.3.2.1.2.19"],
  lateMs: 8_000,
  layouts: [layout],
  locateMachine: async (source) => {
    const types = await source.rows([`${counters}.5.1.2`]);
    const names = await source.rows([`${counters}.5.1.5`]);
    const selectByType = (...typeNumbers: number[]) => selectRowsByType(types, values, typeNumbers);
    const selectByName = (pattern: RegExp) => selectRowsByName(names, values, pattern);
    return {
      total: selectByType(10) ?? selectByName(/^counter:machinetotal$/),
      // Without the colour of prints, that of copies alone would pass for the machine's.
      color:
        (selectByType(403) && selectByType(202, 203, 402, 403)) ??
        (selectByName(/^counter:print:fullcolor$/) &&
          selectByName(/^counter:(copy|print):(fullcolor|single\/two-col.*|singlecolor|two-color)$/)),
      "machine-black:a3/ledger": selectByType(672),
      "machine-color:a3/ledger": selectByType(671),
    };
  },
};
