// Reads values that people write as text in a settings file or on the command line: sizes with a unit, host
// and port.

const sizeUnits: Readonly<Record<string, number>> = {
  b: 1,
  kb: 1e3,
  mb: 1e6,
  gb: 1e9,
  tb: 1e12,
  kib: 1024,
  mib: 1024 ** 2,
  gib: 1024 ** 3,
  tib: 1024 ** 4,
};

/**
 * Converts a quoted whole number to a number. Anything else is returned unchanged, for the schema to
 * validate.
 */
export const coerceInteger = (input: unknown): unknown =>
  typeof input === "string" && /^\s*-?\d{1,15}\s*$/.test(input) ? Number(input) : input;

const booleanWords: ReadonlyMap<unknown, boolean> = new Map([
  ...["true", "yes", "on", "oui"].map((word) => [word, true] as const),
  ...["false", "no", "off", "non"].map((word) => [word, false] as const),
]);

/** Converts a string such as "yes", "Off" or "true" to a boolean. */
export const coerceBoolean = (input: unknown): unknown =>
  typeof input === "string" ? (booleanWords.get(input.trim().toLowerCase()) ?? input) : input;

/**
 * Converts "2 GiB", "500 MB" or "1,5 Go" to bytes. Anything else is returned unchanged, for the schema to
 * validate.
 */
export function coerceBytes(input: unknown): unknown {
  const [, digits = "", unit = ""] =
    typeof input === "string"
      ? (/^(\d{1,15}(?:[.,]\d{1,3})?)\s*([kmgt]?i?)[bo]$/i.exec(input.trim()) ?? [])
      : [];
  const factor = sizeUnits[`${unit.toLowerCase()}b`];
  return digits === "" || factor === undefined
    ? coerceInteger(input)
    : Math.round(Number(digits.replace(",", ".")) * factor);
}

/** Writes a size with its unit: 2147483648 → "2 GiB", 50000000000 → "50 GB". */
export function formatSize(size: number): string {
  for (const unit of ["GiB", "MiB", "KiB", "GB", "MB"]) {
    const factor = sizeUnits[unit.toLowerCase()] ?? 1;
    if (size >= factor && size % factor === 0) return `${size / factor} ${unit}`;
  }
  return `${size}`;
}

export type TimeUnit = "ms" | "h";

const msPerUnit: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1e3,
  min: 60e3,
  h: 3_600e3,
  d: 86_400e3,
  j: 86_400e3,
};
const longNames = /^(s|h|d|j)(?:ec|econds?|ours?|eures?|ays?)?$/;

/**
 * Returns a function that converts "90 s", "2 days" or "1,5 h" to a number of `unit`. Anything else is
 * returned unchanged, for the schema to validate.
 */
export const coerceDuration =
  (unit: TimeUnit) =>
  (input: unknown): unknown => {
    const [, digits = "", name = ""] =
      typeof input === "string"
        ? (/^(\d{1,12}(?:[.,]\d{1,3})?)\s*([a-z]{1,8})$/i.exec(input.trim()) ?? [])
        : [];
    const word = name.toLowerCase();
    const factor =
      msPerUnit[word] ?? msPerUnit[longNames.exec(word)?.[1] ?? word.replace(/^minutes?$/, "min")];
    if (digits === "" || factor === undefined) return coerceInteger(input);
    return (Number(digits.replace(",", ".")) * factor) / (msPerUnit[unit] ?? 1);
  };

/** Writes a time with its unit: 60000 ms → "1 min"; 24 h stays "24 h", 48 h is "2 d". */
export function formatDuration(value: number, unit: TimeUnit): string {
  const ms = value * (msPerUnit[unit] ?? 1);
  for (const [name, minCount] of [
    ["d", 2],
    ["h", 1],
    ["min", 1],
    ["s", 1],
  ] as const) {
    const factor = msPerUnit[name] ?? 1;
    if (ms >= minCount * factor && ms % factor === 0) return `${ms / factor} ${name}`;
  }
  return `${ms} ms`;
}

export interface Listen {
  readonly host: string;
  readonly port: number;
}

/** Parses an address to listen on: "127.0.0.1:8080", "[::1]:0", "localhost:631". */
export function parseListen(text: string): Listen | undefined {
  const [, bracketed, plain, digits] =
    /^(?:\[([0-9a-fA-F:.%]{2,60})\]|([A-Za-z0-9._-]{1,253})):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host === undefined || port > 65_535 ? undefined : { host, port };
}
