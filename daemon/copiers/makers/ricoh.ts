// Ricoh, Lanier, Savin and Nashuatec: a table that names its counters, in another order on each model.
import { enterprises, type Maker } from "./contract.ts";

const table = `${enterprises}.367.3.2.1.2.19.5.1`;

export const ricoh: Maker = {
  name: "ricoh",
  title: "Ricoh",
  objects: `${enterprises}.367`,
  lateMs: 8_000,
  table: { names: `${table}.5`, values: `${table}.9` },
  named: {
    copy: /^counter: ?copy: ?(black & white|b&w)$/i,
    "copy-color": /^counter: ?copy: ?(full color|single\/two-col.*|single color|two-color)$/i,
    // The total of transmissions has the faxes in it, too.
    scan: /^counter: ?transmission: ?(color|b&w) scan$/i,
    fax: /^counter: ?transmission: ?fax$/i,
    "fax-in": /^counter: ?fax[: ] ?total$/i,
  },
};
