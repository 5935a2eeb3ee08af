// Sharp MX: a table with a name for each counter. Scans stand at another index on each model.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";
import { selectNamed } from "./tables.ts";

const names = `${enterprises}.2385.1.1.19.2.1.4`;
const values = `${enterprises}.2385.1.1.19.2.1.3`;

const layout: CounterLayout = {
  name: "sharp",
  proof: "recording",
  proofs: {
    copies: "recording",
    color: "recording",
    scans: "recording",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  locate: async (source) => {
    const rows = await source.rows([names]);
    const select = (pattern: RegExp) => selectNamed(rows, values, pattern);
    return {
      // A panel in another language has other names: the recorded models both have their copies at 4.4.
      copy: select(/^black&whitecopycount$/) ?? [`${values}.4.4.61`],
      "copy-color":
        select(/^(full|two|single)colou?rcopycount$/) ?? [63, 64, 80].map((kind) => `${values}.4.4.${kind}`),
      scan: select(/^scantoe-mail\/ftp$/),
      fax: select(/^faxsend$/),
      "fax-in": select(/^faxreceive$/),
    };
  },
};

export const sharp: Maker = {
  name: "sharp",
  title: "Sharp",
  objects: `${enterprises}.2385`,
  lateMs: 8_000,
  layouts: [layout],
};
