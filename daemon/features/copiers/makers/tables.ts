// Finds counters in tables whose rows differ by model.
import type { CountedSize } from "../../../domain/copier.ts";
import type { Value } from "../../../printing/printers/snmp/ber.ts";
import type { Rows } from "../../../printing/printers/snmp/codec.ts";

const decoder = new TextDecoder();

/** Text of a name without spaces and capitals, in which models differ. Empty for any other value. */
export const nameIn = (value: Value): string =>
  value instanceof Uint8Array
    ? decoder
        .decode(value)
        .replaceAll(/[\s\0]/g, "")
        .toLowerCase()
    : "";

/** Instances in `column` of the rows that match. undefined: no row does. */
export function selectRows(
  rows: Rows,
  column: string,
  matches: (row: readonly Value[]) => boolean,
): readonly string[] | undefined {
  const instances = [...rows].filter(([, row]) => matches(row)).map(([index]) => `${column}.${index}`);
  return instances.length === 0 ? undefined : instances;
}

/** The same by the names in the first cell, as `nameIn` gives them. A name that appears twice is one counter. */
export function selectNamed(rows: Rows, column: string, pattern: RegExp): readonly string[] | undefined {
  const names = new Set<string>();
  return selectRows(rows, column, ([value]) => {
    const name = nameIn(value);
    const isNew = !names.has(name);
    names.add(name);
    return isNew && pattern.test(name);
  });
}

/** The same by the type numbers in the first cell: the first row of each type. */
export function selectTypes(
  rows: Rows,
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

/** Size class of a paper's name. undefined: A4, or no name. */
export function sizeNamed(value: Value): CountedSize | undefined {
  const name = nameIn(value);
  if (name === "" || name.startsWith("a4")) return undefined;
  return sizeNames.find(([, pattern]) => pattern.test(name))?.[0] ?? "other";
}
