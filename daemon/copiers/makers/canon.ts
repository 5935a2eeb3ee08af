// Canon imageRUNNER and imageRUNNER ADVANCE: a table that names the counters which the model has.
import { enterprises, type Maker } from "./contract.ts";

const table = `${enterprises}.1602.1.11.1.3.1`;

export const canon: Maker = {
  name: "canon",
  title: "Canon",
  objects: `${enterprises}.1602`,
  lateMs: 8_000,
  table: { names: `${table}.3`, values: `${table}.4` },
  named: {
    copies: /^copy ?\(total ?1\)$/i,
    "copy-color": /^copy ?\(full color ?\+ ?single color ?1\)$/i,
    scan: /^scan ?\(total ?1\)$/i,
    // No counter of faxes that were sent is known.
    "fax-in": /^received? print ?\(total ?1\)$/i,
  },
};
