// SNMP counters of Sharp MX models: a table of named counters. The index of the scan counter differs by
// model.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRowsByName } from "./tables.ts";

const names = `${enterprisesOid}.2385.1.1.19.2.1.4`;
const values = `${enterprisesOid}.2385.1.1.19.2.1.3`;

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
    const select = (pattern: RegExp) => selectRowsByName(rows, values, pattern);
    return {
      // Counter names are in the language of the copier's panel, so the English patterns might not match.
      // Fall back to index 4.4, which holds the copy counters on the two models whose SNMP responses were
      // recorded.
      copy: select(/^black&whitecopycount$/) ?? [`${values}.4.4.61`],
      "copy-color":
        select(/^(full|two|single)colou?rcopycount$/) ?? [63, 64, 80].map((kind) => `${values}.4.4.${kind}`),
      scan: select(/^scantoe-mail\/ftp$/),
      fax: select(/^faxsend$/),
      "fax-in": select(/^faxreceive$/),
    };
  },
};

export const sharp: CopierMaker = {
  name: "sharp",
  title: "Sharp",
  objects: `${enterprisesOid}.2385`,
  counterBranches: ["2385.1.1.19.2"],
  lateMs: 8_000,
  layouts: [layout],
  locateMachine: () => ({
    black: [`${values}.5.4.61`],
    color: [63, 64, 80].map((kind) => `${values}.5.4.${kind}`),
  }),
};
