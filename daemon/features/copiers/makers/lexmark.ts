// Lexmark, and the Dells that it builds: the tables of LEXMARK-MPS-MIB, whose rows have a type and differ by model.
import { type CounterLayout, enterprises, type Maker } from "./contract.ts";
import { selectRows, selectTypes } from "./tables.ts";

const general = `${enterprises}.641.6.4.2.1.1`;
const sides = `${enterprises}.641.6.4.2.2.1`;
const scans = `${enterprises}.641.6.4.3.1.1`;
const types = { allSides: 2, copies: 32, blackCopies: 33, colorCopies: 34, faxesPrinted: 48 } as const;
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
    // A type can have a row in sides and one in sheets.
    const typed = (wanted: number) =>
      selectRows(rows, `${general}.4`, ([type, unit]) => type === wanted && unit !== sheetsUnit) ??
      selectTypes(rows, `${general}.4`, [wanted]);
    if (rows.size === 0) return {};
    const sideRows = await source.freshRows([`${sides}.2`]);
    const scanRows = await source.freshRows([`${scans}.2`]);
    // A table that lacks the row of some kind has counted none of it so far.
    const sized = (column: number, paper: number) =>
      sideRows.size === 0
        ? undefined
        : (selectRows(sideRows, `${sides}.${column}`, ([size]) => size === paper) ?? []);
    const scanned = (wanted: readonly number[]) =>
      scanRows.size === 0
        ? undefined
        : (selectRows(scanRows, `${scans}.4`, ([type]) => wanted.includes(Number(type) % 256)) ?? []);
    return {
      copy: typed(types.blackCopies),
      copies: typed(types.copies),
      "copy-color": typed(types.colorCopies),
      machine: typed(types.allSides),
      "machine-black:a3": sized(6, papers.a3),
      "machine-color:a3": sized(7, papers.a3),
      "machine-black:ledger": sized(6, papers.ledger),
      "machine-color:ledger": sized(7, papers.ledger),
      scan: scanned(purposes.scan),
      fax: scanned(purposes.fax),
      "fax-in": typed(types.faxesPrinted),
    };
  },
};

export const lexmark: Maker = {
  name: "lexmark",
  title: "Lexmark",
  brands: ["Dell"],
  objects: `${enterprises}.641`,
  lateMs: 10_000,
  layouts: [layout],
};
