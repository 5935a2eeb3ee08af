// SNMP counter layouts of each copier make, filled with our own values. Sources: recordings of real devices
// for Kyocera CS 4053ci (mstrhakr/printmaster), Konica Minolta C250i, Sharp MX-3570N and MX-M266NV and HP
// M130nw (librenms/librenms); polling programs for Canon, Ricoh and Xerox (glpi-project/glpi-agent), Epson
// and Brother (mstrhakr/printmaster), and the rest with the large sizes (docs/devices.md, Makes). Lexmark
// and Samsung follow their MIBs.
import type { MibValue } from "../printers/snmp-agent.ts";

/**
 * A copier's page counts, by kind of page. A3 pages have their own kinds and are not included in the others.
 * `print` is the number of sides printed in black.
 */
export type CopierCounts = Readonly<
  Record<
    "copy" | "copy-color" | "copy-a3" | "copy-color-a3" | "scan" | "fax" | "fax-in" | "print" | "print-a3",
    number
  >
>;

/** SNMP values by OID relative to the layout's subtree. Numbers are counters and strings are names. */
type Values = Readonly<Record<string, number | string | MibValue>>;

export interface CounterLayout {
  /** The device's sysObjectID; `subtree` is the OID under which its counters are. */
  readonly objects: string;
  readonly subtree: string;
  readonly values: (counts: CopierCounts) => Values;
}

const enterprises = "1.3.6.1.4.1";

const layout = (objects: string, subtree: string, values: CounterLayout["values"]): CounterLayout => ({
  objects: `${enterprises}.${objects}`,
  subtree: `${enterprises}.${subtree}`,
  values,
});

/** Builds an SNMP table. Each row is its index followed by one cell for each of `columns`. */
const table = (
  entry: string,
  columns: readonly number[],
  rows: readonly (readonly (number | string)[])[],
): Values =>
  Object.fromEntries(
    rows.flatMap(([index, ...cells]) =>
      cells.map((cell, place) => [`${entry}.${columns[place]}.${index}`, cell]),
    ),
  );

const black = (counts: CopierCounts): number => counts.copy + counts["copy-a3"];
const color = (counts: CopierCounts): number => counts["copy-color"] + counts["copy-color-a3"];
const copies = (counts: CopierCounts): number => black(counts) + color(counts);
const prints = (counts: CopierCounts): number => counts.print + counts["print-a3"];
const largeBlack = (counts: CopierCounts): number => counts["copy-a3"] + counts["print-a3"];
/** Total of all printed sides. */
export const totalSides = (counts: CopierCounts): number =>
  copies(counts) + counts["fax-in"] + prints(counts);

const kyoceraTotals = (counts: CopierCounts): Values => ({
  "42.3.1.1.1.1.1": prints(counts),
  "42.3.1.1.1.1.2": copies(counts),
  "42.3.1.1.1.1.4": counts["fax-in"],
  "42.3.1.3.1.1.2": copies(counts),
  "42.3.1.3.1.1.4": counts.fax,
  "42.3.1.4.1.1.1": counts.scan,
  // The counter for all originals scanned, whether for a copy, a fax or a scan.
  "46.10.1.1.5.3": copies(counts) + counts.fax + counts.scan,
});

const kyocera = (counts: CopierCounts): Values => ({
  ...kyoceraTotals(counts),
  "42.3.1.2.1.1.1.1": prints(counts),
  "42.3.1.2.1.1.2.1": black(counts),
  "42.3.1.2.1.1.2.2": 0,
  "42.3.1.2.1.1.2.3": color(counts),
  "42.2.1.1.1.2.1.1": "A3",
  "42.2.1.1.1.2.1.2": "B4",
  "42.2.1.1.1.2.1.3": "A4",
  ...table(
    "42.3.1.6.1",
    [1, 2, 3, 4],
    [
      ["1.1", counts["print-a3"], counts["print-a3"], 0, 0],
      ["2.1", counts["copy-a3"] + counts["copy-color-a3"], counts["copy-a3"], counts["copy-color-a3"], 0],
      ["2.2", 0, 0, 0, 0],
      ["2.3", counts.copy + counts["copy-color"], counts.copy, counts["copy-color"], 0],
    ],
  ),
});

/** Konica Minolta with the usual factory setting, in which an A3 side adds 2 to the total. */
const konicaMinolta = (counts: CopierCounts): Values => ({
  "1.1.1.5.7.2.1.5.0": counts.scan,
  ...table(
    "1.1.1.5.7.2.2.1",
    [5, 7],
    [
      ["1.1", black(counts) + counts["copy-a3"], counts["copy-a3"]],
      ["1.2", prints(counts) + counts["print-a3"], counts["print-a3"]],
      ["2.1", color(counts) + counts["copy-color-a3"], counts["copy-color-a3"]],
    ],
  ),
  "1.1.1.5.7.2.2.1.5.3.1": ["integer", -1],
});

/** Ricoh with its panel, and so its counter names, in French. */
const ricoh = (counts: CopierCounts): Values =>
  table(
    "3.2.1.2.19.5.1",
    [2, 5, 9],
    [
      [1, 10, "Total", totalSides(counts)],
      [2, 200, "Copieur : total", copies(counts)],
      [3, 201, "Copieur : noir", black(counts)],
      [4, 202, "Copieur : deux couleurs", 0],
      [5, 203, "Copieur : couleur", color(counts)],
      [6, 300, "Fax", counts["fax-in"]],
      [8, 400, "Imprimante", prints(counts)],
      [17, 811, "Copieur : noir", black(counts)],
      [24, 671, "A3 : couleur", counts["copy-color-a3"]],
      [25, 672, "A3 : noir", largeBlack(counts)],
      [33, 870, "Envois", counts.scan + counts.fax],
      [35, 872, "Envois : fax", counts.fax],
      [36, 873, "Envois : couleur", 0],
      [37, 874, "Envois : noir", counts.scan],
    ],
  );

/** Canon's counter tables. The shorter one has only the counters that the machine's panel shows. */
const canon = (counts: CopierCounts, scanned = counts.scan): Values => ({
  ...table(
    "1.11.1.3.1",
    [3, 4],
    [
      [101, "Total 1", totalSides(counts)],
      [501, "Scan (Total 1)", scanned],
    ],
  ),
  ...table(
    "1.11.1.4.1",
    [3, 4],
    [
      [101, "Total 1", totalSides(counts)],
      [201, "Copy (Total 1)", copies(counts)],
      [227, "Copy (Black/Large)", counts["copy-a3"]],
      [229, "Copy (Full Color + Single Color/Large)", counts["copy-color-a3"]],
      [230, "Copy (Full Color + Single Color/Small)", counts["copy-color"]],
      [232, "Copy (Full Color + Single Color/1)", color(counts)],
      [301, "Print (Total 1)", prints(counts)],
      [501, "Scan (Total 1)", scanned],
      [701, "Receive Print (Total 1)", counts["fax-in"]],
    ],
  ),
});

const canonNamed = (counts: CopierCounts): Values =>
  table(
    "1.11.2.1.1",
    [2, 3],
    [
      [1, "Total 1", totalSides(counts)],
      [2, "Total (Black/Large)", largeBlack(counts)],
      [17, "Copy (Total 1)", copies(counts)],
      [18, "Copy (Full Color + Single Color/Large)", counts["copy-color-a3"]],
      [19, "Copy (Full Color + Single Color/Small)", counts["copy-color"]],
      [25, "Print (Total 1)", prints(counts)],
      [30, "Scan (Total 1)", counts.scan],
    ],
  );

const canonTotals = (counts: CopierCounts): Values =>
  table(
    "1.11.1.3.1",
    [4],
    [
      [112, largeBlack(counts)],
      [113, counts.copy + counts.print + counts["fax-in"]],
      [122, counts["copy-color-a3"]],
      [123, counts["copy-color"]],
    ],
  );

const xeroxTotals = (counts: CopierCounts): Values => ({
  "8.53.13.2.1.6.1.20.1": totalSides(counts),
  "8.53.13.2.1.6.1.20.33": color(counts),
  "8.53.13.2.1.6.1.20.34": totalSides(counts) - color(counts),
  "8.53.13.2.1.6.1.20.43": counts["copy-color-a3"],
  "8.53.13.2.1.6.1.20.44": largeBlack(counts),
});

const xerox =
  (copier: number, scanner: number) =>
  (counts: CopierCounts): Values => ({
    ...xeroxTotals(counts),
    [`8.53.13.2.1.6.${copier}.20.3`]: black(counts),
    [`8.53.13.2.1.6.${copier}.20.25`]: color(counts),
    [`8.53.13.2.1.6.${scanner}.20.11`]: counts.scan,
    [`8.53.13.2.1.6.${scanner}.20.12`]: 70,
  });

const sharp = (counts: CopierCounts): Values =>
  table(
    "1.1.19.2.1",
    [3, 4],
    [
      ["1.4.61", prints(counts), "Black & White Print Count"],
      ["4.4.60", copies(counts), "Copies"],
      ["4.4.61", black(counts), "Black & White Copy Count"],
      ["4.4.63", color(counts), "Full Color Copy Count"],
      ["4.4.64", 0, "Two Color Copy Count"],
      ["6.4.70", copies(counts) + counts.scan, "Document Feeder"],
      ["7.4.50", counts.scan, "Scan to E-mail/FTP"],
      ["7.4.51", counts.scan, "Black & White Scanner Count"],
      ["8.4.50", copies(counts), "Scan to HDD"],
    ],
  );

const sharpBlack = (counts: CopierCounts): Values =>
  table(
    "1.1.19.2.1",
    [3, 4],
    [
      ["4.4.60", copies(counts), "Copies"],
      ["4.4.61", copies(counts), "Black & White Copy Count"],
      ["8.4.50", counts.scan, "Scan to E-mail/FTP"],
    ],
  );

/**
 * Columns: all, copies, faxes printed, scans to the network, originals of copies, originals of faxes, large
 * copies.
 */
const toshiba = (counts: CopierCounts): Values =>
  table(
    "2.3.50.1.3.21.6.1",
    [2, 4, 7, 8, 9, 10, 211],
    [
      ["1.1", color(counts), color(counts), 0, 0, color(counts), 0, counts["copy-color-a3"]],
      ["1.2", 0, 0, 0, 0, 0, 0, 0],
      [
        "1.3",
        totalSides(counts) - color(counts),
        black(counts),
        counts["fax-in"],
        counts.scan,
        black(counts),
        counts.fax,
        counts["copy-a3"],
      ],
    ],
  );

const oki = (counts: CopierCounts): Values =>
  table(
    "1.1.1.1.11.1.10.170.1",
    [14, 15, 16, 17, 21, 23, 24],
    [
      [
        1,
        counts["copy-color-a3"],
        counts["copy-color"],
        counts["copy-a3"],
        counts.copy,
        counts.print,
        counts["fax-in"],
        counts.scan,
      ],
    ],
  );

const epson = (counts: CopierCounts): Values => ({
  ...table(
    "1.2.2.27.6.1",
    [2, 4, 5],
    [
      ["1.1.1", 1, prints(counts), 0],
      ["1.1.2", 2, copies(counts), color(counts)],
      ["1.1.3", 3, counts["fax-in"], 0],
    ],
  ),
  ...table(
    "1.2.2.6.1.1",
    [2, 4, 5],
    [
      ["1.1", "A3/Ledger", largeBlack(counts) + counts["copy-color-a3"], counts["copy-color-a3"]],
      [
        "1.2",
        "A4/Letter",
        counts.copy + counts["copy-color"] + counts.print + counts["fax-in"],
        counts["copy-color"],
      ],
    ],
  ),
});

/** Lexmark adds the row for a paper size only once a page of that size is printed. */
const lexmark = (counts: CopierCounts): Values => ({
  ...table(
    "6.4.2.1.1",
    [2, 3, 4],
    [
      ["1.1", 2, 5, Math.floor(totalSides(counts) / 2)],
      ["1.2", 2, 4, totalSides(counts)],
      ["1.5", 32, 4, copies(counts)],
      ["1.6", 33, 5, Math.floor(black(counts) / 2)],
      ["1.7", 33, 4, black(counts)],
      ["1.8", 34, 4, color(counts)],
      ["1.9", 48, 4, counts["fax-in"]],
    ],
  ),
  ...table(
    "6.4.2.2.1",
    [2, 6, 7],
    [
      ["1.1", 68, counts.copy + counts.print + counts["fax-in"], counts["copy-color"]],
      ...(largeBlack(counts) + counts["copy-color-a3"] > 0
        ? [["1.2", 67, largeBlack(counts), counts["copy-color-a3"]]]
        : []),
    ],
  ),
  ...table(
    "6.4.3.1.1",
    [2, 4],
    [
      ["1.1", 257, copies(counts)],
      ["1.2", 2, counts.fax],
      ["1.3", 259, counts.scan],
    ],
  ),
});

const brother = (counts: CopierCounts): Values => ({
  ...table(
    "2.3.9.4.2.1.5.5.52.21.1",
    [2, 3],
    [
      [1, 1, prints(counts)],
      [2, 3, copies(counts)],
      [3, 4, color(counts)],
      [4, 9, black(counts)],
      [5, 2, counts["fax-in"]],
    ],
  ),
  "2.3.9.4.2.1.5.5.54.2.2.1.3.1": 12,
  "2.3.9.4.2.1.5.5.54.2.2.1.3.2": counts.scan,
});

/** Samsung's columns are job, paper, unit, colour and count. The copy rows follow many print rows. */
const samsung = (counts: CopierCounts): Values =>
  table(
    "11.5.11.53.11.2.1",
    [2, 3, 4, 6, 7],
    [
      ...Array.from({ length: 33 }, (_, row) => [1, row + 1, 7, 3, row === 4 ? counts.print : 0]),
      [2, 5, 7, 3, counts.copy],
      [2, 5, 8, 3, counts.copy],
      [2, 5, 7, 1, counts["copy-color"]],
      [2, 20, 7, 3, counts["copy-a3"]],
      [2, 20, 7, 1, counts["copy-color-a3"]],
      [3, 5, 7, 3, counts["fax-in"]],
      [4, 1, 7, 3, counts.fax],
      [5, 1, 7, 3, counts.scan],
    ].map((cells, row) => [`1.${row + 1}`, ...cells]),
  );

export const layouts = {
  kyocera: layout("1347.41", "1347", kyocera),
  "kyocera-black": layout("1347.41", "1347", kyoceraTotals),
  "konica-minolta": layout("18334.1.1.1.2.1.148", "18334", konicaMinolta),
  /** A Konica Minolta sold under another brand. */
  rebranded: layout("99999.1", "18334", konicaMinolta),
  ricoh: layout("367.1.1", "367", ricoh),
  "ricoh-black": layout("367.1.1", "367", (counts) => ({
    "3.2.1.2.19.1.0": totalSides(counts),
    "3.2.1.2.19.4.0": copies(counts),
  })),
  canon: layout("1602.4.7", "1602", canon),
  /**
   * A Canon whose scan counter also counts the originals of copies, as reported in glpi-agent's issue 574.
   */
  "canon-scanning-copies": layout("1602.4.7", "1602", (counts) =>
    canon(counts, counts.scan + copies(counts)),
  ),
  "canon-named": layout("1602.4.7", "1602", canonNamed),
  "canon-totals": layout("1602.4.7", "1602", canonTotals),
  xerox: layout("253.8.62.1", "253", xerox(11, 10)),
  "xerox-totals": layout("253.8.62.1", "253", xeroxTotals),
  fujifilm: layout("297.1.11.93", "253", xerox(103, 102)),
  hp: layout("11.2.3.9.1", "11", (counts) => ({
    "2.3.9.4.2.1.4.1.2.5.0": totalSides(counts),
    "2.3.9.4.2.1.4.1.2.7.0": color(counts),
  })),
  "hp-laser": layout("11.2.3.9.1", "236", samsung),
  samsung: layout("236.11.5.11.62.1", "236", samsung),
  sharp: layout("2385.3.1.112.1.2", "2385", sharp),
  "sharp-black": layout("2385.3.1.111.1.26", "2385", sharpBlack),
  toshiba: layout("1129.2.3.45.1", "1129", toshiba),
  "oki-mc7xx": layout("2001.1.1.1.1", "1129", toshiba),
  oki: layout("2001.1.1.1.1", "2001", oki),
  epson: layout("1248.1.1.2.1.3.5", "1248", epson),
  lexmark: layout("641.1", "641", lexmark),
  dell: layout("674.10898.2.100", "641", lexmark),
  brother: layout("2435.2.3.9.1", "2435", brother),
  /** A recorded Samsung that has only the standard lifetime page counter. */
  standard: { objects: `${enterprises}.236.11.5.11.62.1`, subtree: "1.3.6.1.2.1.43", values: () => ({}) },
} as const satisfies Record<string, CounterLayout>;
