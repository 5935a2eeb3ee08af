// Finds counters in tables whose rows differ by model.
import type { CountedSize } from "../../../domain/printers/copier.ts";
import type { SnmpValue } from "../../../printing/printers/snmp/ber.ts";
import type { SnmpRows } from "../../../printing/printers/snmp/codec.ts";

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

const sizeNames: readonly (readonly [CountedSize, RegExp])[] = [
  ["large", /^(b4|sra3|a3\+|a3wide|12x18|banner)/],
  ["a3", /^a3/],
  ["ledger", /^(ledger|tabloid|11x17|usb$)/],
  ["legal", /^legal/],
  ["letter", /^letter/],
  ["a5", /^a5/],
];

/** Maps a paper name to its size class. Returns undefined for A4 or an empty name. */
export function parsePaperSizeName(value: SnmpValue): CountedSize | undefined {
  const name = normalizeCounterName(value);
  if (name === "" || name.startsWith("a4")) return undefined;
  return sizeNames.find(([, pattern]) => pattern.test(name))?.[0] ?? "other";
}

/** Whether a paper name is A3 or ledger, which leases bill apart. */
export const isDoubleSize = (name: SnmpValue): boolean =>
  ["a3", "ledger"].includes(parsePaperSizeName(name) ?? "");
