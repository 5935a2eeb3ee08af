// Ricoh: a table whose rows have a type number and a name, in another order on each model. Black models have a total of copies beside it.
import { type CounterLayout, type CounterPlaces, enterprises, type Maker } from "./contract.ts";
import { selectNamed, selectTypes } from "./tables.ts";

const counters = `${enterprises}.367.3.2.1.2.19`;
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
    const typed = (...wanted: number[]) => selectTypes(types, values, wanted);
    const named = (pattern: RegExp) => selectNamed(names, values, pattern);
    // A model may have several sets of copy counters. Black and colour come from the same.
    const sets: readonly CounterPlaces[] = [
      { copy: typed(201), "copy-color": typed(202, 203) },
      {
        copy: named(/^counter:copy:(black&white|b&w)$/),
        "copy-color": named(/^counter:copy:(fullcolor|single\/two-col.*|singlecolor|two-color)$/),
      },
      { copy: typed(811), "copy-color": typed(810, 812, 813) },
    ];
    return {
      ...(sets.find(({ copy }) => copy) ?? {
        copies: typed(200) ?? named(/^counter:copy:total$/) ?? [`${counters}.4.0`],
      }),
      machine: typed(10),
      "machine-black:a3": typed(672),
      "machine-color:a3": typed(671),
      // The total of transmissions has the faxes in it, too.
      scan: typed(873, 874) ?? named(/^counter:transmission:(color|b&w)scan$/),
      fax: typed(872) ?? named(/^counter:transmission:fax$/),
      "fax-in": typed(300) ?? named(/^counter:fax:?total$/),
    };
  },
};

export const ricoh: Maker = {
  name: "ricoh",
  title: "Ricoh",
  brands: ["Gestetner", "Lanier", "Savin", "NRG", "Nashuatec"],
  objects: `${enterprises}.367`,
  lateMs: 8_000,
  layouts: [layout],
};
