// SNMP counters of Samsung copiers: scmHrDevCountTable has one row per job kind, paper size, side and colour.

import type { SizeRow } from "#domain/printers/size-rows.ts";
import type { SnmpValue } from "../ber.ts";
import type { SnmpRows } from "../codec.ts";
import { type CopierMaker, type CounterLayout, enterprisesOid } from "./maker-interface.ts";
import { selectRows } from "./tables.ts";

const table = `${enterprisesOid}.236.11.5.11.53.11.2.1`;
const jobs = { copy: 2, faxIn: 3, faxOut: 4, scan: 5, digitalSend: 11 } as const;
const sheetsUnit = 8;
/** The colour codes for full colour and single colour. */
const colors: readonly SnmpValue[] = [1, 2];

const paperNumbers: Readonly<Partial<Record<SizeRow, readonly SnmpValue[]>>> = {
  large: [21, 31],
  oversize: [2],
  a3: [20],
  ledger: [19],
  legal: [4],
  letter: [3, 25],
  a5: [16, 28],
};

export const samsungLayout: CounterLayout = {
  name: "samsung",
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
    const all = [...(await source.rows([2, 3, 4, 6].map((column) => `${table}.${column}`)))];
    /**
     * Selects the rows for the given job kinds, preferring rows that count sides over rows that count sheets.
     */
    const rowsOf = (...kinds: readonly SnmpValue[]): SnmpRows => {
      const rows = all.filter(([, [job]]) => kinds.includes(job));
      const inSides = rows.filter(([, [, , unit]]) => unit !== sheetsUnit);
      return new Map(inSides.length > 0 ? inSides : rows);
    };
    const sum = (...kinds: readonly SnmpValue[]) => selectRows(rowsOf(...kinds), `${table}.7`, () => true);
    const copyRows = rowsOf(jobs.copy);
    const copies = (isColor: boolean, papers?: readonly SnmpValue[]) =>
      selectRows(
        copyRows,
        `${table}.7`,
        ([, paper, , color]) => colors.includes(color) === isColor && (papers?.includes(paper) ?? true),
      );
    const sizes = Object.entries(paperNumbers).flatMap(([size, numbers]) => [
      [`copy:${size}`, copies(false, numbers)],
      [`copy-color:${size}`, copies(true, numbers)],
    ]);
    return {
      copy: copies(false),
      "copy-color": copies(true),
      scan: sum(jobs.scan, jobs.digitalSend),
      fax: sum(jobs.faxOut),
      "fax-in": sum(jobs.faxIn),
      ...Object.fromEntries(sizes),
    };
  },
};

export const samsung: CopierMaker = {
  name: "samsung",
  title: "Samsung",
  objects: `${enterprisesOid}.236`,
  counterBranches: ["236.11.5.11.53.11.2"],
  lateMs: 10_000,
  layouts: [samsungLayout],
};
