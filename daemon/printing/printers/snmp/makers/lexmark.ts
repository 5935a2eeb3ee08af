// SNMP counters of Lexmark and Lexmark-built Dell models. They are in the LEXMARK-MPS-MIB tables, where each
// row is identified by a type, and the rows differ by model.
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRows, selectRowsByType } from "./tables.ts";

const general = `${enterprisesOid}.641.6.4.2.1.1`;
const sides = `${enterprisesOid}.641.6.4.2.2.1`;
const scans = `${enterprisesOid}.641.6.4.3.1.1`;
const types = { copies: 32, blackCopies: 33, colorCopies: 34, faxesPrinted: 48 } as const;
const sheetsUnit = 5;
const papers = { a3: 67, ledger: 14 } as const;
/** The low byte of a scan's type is its purpose; the high byte says feeder, glass or both sides. */
const purposes = { fax: [2], scan: [3, 4, 5] } as const;

const layout: CounterLayout = {
  name: "lexmark",
  proof: "programs",
  proofs: {
    copies: "programs",
    color: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  locate: async (source) => {
    const rows = await source.rows([`${general}.2`, `${general}.3`]);
    // A type may have one row counting sides and another counting sheets; prefer sides.
    const selectByType = (counterType: number) =>
      selectRows(rows, `${general}.4`, ([type, unit]) => type === counterType && unit !== sheetsUnit) ??
      selectRowsByType(rows, `${general}.4`, [counterType]);
    if (rows.size === 0) return {};
    const scanRows = await source.freshRows([`${scans}.2`]);
    // A missing row means that no page of that kind has been counted yet.
    const selectScans = (purposeCodes: readonly number[]) =>
      scanRows.size === 0
        ? undefined
        : (selectRows(scanRows, `${scans}.4`, ([type]) => purposeCodes.includes(Number(type) % 256)) ?? []);
    return {
      copy: selectByType(types.blackCopies),
      copies: selectByType(types.copies),
      "copy-color": selectByType(types.colorCopies),
      scan: selectScans(purposes.scan),
      fax: selectScans(purposes.fax),
      "fax-in": selectByType(types.faxesPrinted),
    };
  },
};

export const lexmark: CopierMaker = {
  name: "lexmark",
  title: "Lexmark",
  brands: ["Dell"],
  objects: `${enterprisesOid}.641`,
  counterBranches: ["641.6.4.2", "641.6.4.3"],
  lateMs: 10_000,
  layouts: [layout],
  locateMachine: async (source) => {
    const rows = await source.freshRows([`${sides}.2`]);
    if (rows.size === 0) return {};
    const all = (column: number) => selectRows(rows, `${sides}.${column}`, () => true);
    // A missing row means that no page of that size has been counted yet.
    const ofSize = (column: number, paper: number) =>
      selectRows(rows, `${sides}.${column}`, ([size]) => size === paper) ?? [];
    return {
      black: all(6),
      color: all(7),
      machine: [6, 7].flatMap((column) => all(column) ?? []),
      "machine-black:a3": ofSize(6, papers.a3),
      "machine-color:a3": ofSize(7, papers.a3),
      "machine-black:ledger": ofSize(6, papers.ledger),
      "machine-color:ledger": ofSize(7, papers.ledger),
    };
  },
};
