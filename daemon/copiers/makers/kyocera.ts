// Kyocera TASKalfa and ECOSYS: counters by function and colour.
import { enterprises, type Maker } from "./contract.ts";

const byFunction = `${enterprises}.1347.42.3.1`;

export const kyocera: Maker = {
  name: "kyocera",
  title: "Kyocera",
  objects: `${enterprises}.1347`,
  lateMs: 5_000,
  instances: {
    copy: [`${byFunction}.2.1.1.2.1`],
    // Single colour and full colour; ECOSYS models count all of it in the first.
    "copy-color": [`${byFunction}.2.1.1.2.2`, `${byFunction}.2.1.1.2.3`],
    scan: [`${enterprises}.1347.46.10.1.1.5.3`],
    // Pages that were scanned for a fax, and pages of faxes that were printed.
    fax: [`${byFunction}.3.1.1.4`],
    "fax-in": [`${byFunction}.1.1.1.4`],
  },
};
