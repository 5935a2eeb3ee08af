// Finds counters in tables whose rows differ by model.

import type { SizedKind } from "#domain/printers/counter-names.ts";
import type { SizeRow } from "#domain/printers/size-rows.ts";
import type { SnmpValue } from "../ber.ts";
import type { SnmpRows } from "../codec.ts";
import type { CounterOids } from "./maker-interface.ts";

const decoder = new TextDecoder();

/**
 * Decodes a counter's name and removes spaces and case, which vary by model. Returns "" if the value is not
 * text.
 */
export const normalizeCounterName = (value: SnmpValue): string =>
  value instanceof Uint8Array
    ? decoder
        .decode(value)
        .replaceAll(/[\s\0]/g, "")
        .toLowerCase()
    : "";

/** Returns the OIDs in `column` of the matching rows, or undefined if no row matches. */
export function selectRows(
  rows: SnmpRows,
  column: string,
  matches: (row: readonly SnmpValue[]) => boolean,
): readonly string[] | undefined {
  const instances = [...rows].filter(([, row]) => matches(row)).map(([index]) => `${column}.${index}`);
  return instances.length === 0 ? undefined : instances;
}

/**
 * Like `selectRows`, but matches the normalised name in each row's first cell. A repeated name counts once.
 */
export function selectRowsByName(
  rows: SnmpRows,
  column: string,
  pattern: RegExp,
): readonly string[] | undefined {
  const names = new Set<string>();
  return selectRows(rows, column, ([value]) => {
    const name = normalizeCounterName(value);
    const isNew = !names.has(name);
    names.add(name);
    return isNew && pattern.test(name);
  });
}

/** Like `selectRows`, but picks the first row for each type number, which is in the row's first cell. */
export function selectRowsByType(
  rows: SnmpRows,
  column: string,
  types: readonly number[],
): readonly string[] | undefined {
  const instances = types.flatMap(
    (type) => selectRows(rows, column, ([value]) => value === type)?.slice(0, 1) ?? [],
  );
  return instances.length === 0 ? undefined : instances;
}

const sizeNames: readonly (readonly [SizeRow, RegExp])[] = [
  ["a3/ledger", /^(a3\/(ledger|tabloid|11x17)|ledger\/a3)/],
  ["b4/legal", /^(b4\/legal|legal\/b4)/],
  ["a4/letter", /^(a4\/letter|letter\/a4)/],
  ["large", /^(b4|sra3|a3\+|a3wide|12x18|banner)/],
  ["a3", /^a3/],
  ["ledger", /^(ledger|tabloid|11x17|usb$)/],
  ["legal", /^legal/],
  ["letter", /^letter/],
  ["a5", /^a5/],
];

/** Returns undefined for A4 or an empty name. */
function parseSizeRow(value: SnmpValue): SizeRow | undefined {
  const name = normalizeCounterName(value);
  const [row] = sizeNames.find(([, pattern]) => pattern.test(name)) ?? [];
  return row ?? (name === "" || name.startsWith("a4") ? undefined : "other");
}

/** Finds counters by size in a table of named papers. `columns` lists those that add up to each counter. */
export function selectSizes(
  papers: SnmpRows,
  columns: Readonly<Partial<Record<SizedKind, readonly string[]>>>,
): CounterOids {
  const groups = [...Map.groupBy(papers, ([, [name]]) => parseSizeRow(name))].filter(([size]) => size);
  return Object.fromEntries(
    Object.entries(columns).flatMap(([kind, parts]) =>
      groups.map(([size, rows]) => [
        `${kind}:${size}`,
        parts.flatMap((column) => rows.map(([index]) => `${column}.${index}`)),
      ]),
    ),
  );
}
