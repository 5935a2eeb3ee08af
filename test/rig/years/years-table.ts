// Prints the figures of the soak as tables with a column for each year.
import { bytesPerNewRow } from "./flatness.ts";
import type { YearFigures } from "./year-figures.ts";

type Cells = ReadonlyMap<string, string | number>;

const toKiB = (bytes: number): number => Math.ceil(bytes / 1024);

function formatTable(
  title: string,
  years: readonly YearFigures[],
  cellsOf: (year: YearFigures) => Cells,
): string[] {
  const columns = years.map(cellsOf);
  const names = [...new Set(columns.flatMap((cells) => [...cells.keys()]))];
  const rows = [
    [title, ...years.map(({ year }) => `year ${year}`)],
    ...names.map((name) => [`  ${name}`, ...columns.map((cells) => String(cells.get(name) ?? "-"))]),
  ];
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const pad = (cell: string, column: number): string =>
    column === 0 ? cell.padEnd(widthOf(0)) : cell.padStart(widthOf(column) + 2);
  return ["", ...rows.map((row) => row.map(pad).join(""))];
}

function listStore({ store }: YearFigures): Cells {
  const sum = (figure: "keys" | "bytes"): number =>
    [...store.values()].reduce((total, kind) => total + kind[figure], 0);
  const kinds = [["all", { keys: sum("keys"), bytes: sum("bytes") }] as const, ...store];
  return new Map(kinds.map(([kind, { keys, bytes }]) => [kind, `${keys}/${bytes}`]));
}

const listBoxes = ({ boxes }: YearFigures): Cells =>
  new Map(
    boxes.flatMap(({ name, heap, resident, etcdFile, files }) =>
      [
        ["heap after a collection", heap] as const,
        ["resident", resident] as const,
        ["etcd's file", etcdFile] as const,
        ...files,
      ].map(([what, bytes]) => [`${name} ${what}`, toKiB(bytes)] as const),
    ),
  );

const listRoutes = ({ routes: { measured, unmeasured } }: YearFigures): Cells =>
  new Map([
    ["measured", measured.size],
    ["all together", [...measured.values()].reduce((sum, { ms }) => sum + ms, 0).toFixed(0)],
    ...[...measured].map(([name, { ms }]) => [name, ms.toFixed(1)] as const),
    ["not measured", unmeasured.size],
  ] as (readonly [string, string | number])[]);

export function formatYears(years: readonly YearFigures[]): string[] {
  const listLedger = (figures: YearFigures): Cells =>
    new Map([
      ["rows", figures.ledger.rows],
      ["KiB", toKiB(figures.ledger.bytes)],
      ["bytes for each new row", Math.round(bytesPerNewRow(years[figures.year - 2], figures))],
    ]);
  return [
    ...formatTable("store, keys/bytes", years, listStore),
    ...formatTable("memory and files, KiB", years, listBoxes),
    ...formatTable("ledger", years, listLedger),
    ...formatTable("routes, ms of processor", years, listRoutes),
    ...[...(years.at(-1)?.routes.unmeasured ?? [])].map(([name, why]) => `    ${name}: ${why}`),
    "",
  ];
}
