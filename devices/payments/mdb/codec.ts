// Reads the lines of an MDB adapter of Qibixx: a letter for the side that speaks, then words between commas. PURE.

/** Lines longer than this are noise. */
const longest = 200;

export interface LineBuffer {
  readonly text: string;
}
export const noLine: LineBuffer = { text: "" };

/** Whole lines in these bytes, after what came before. */
export function hear({ text }: LineBuffer, bytes: Uint8Array): { readonly line: LineBuffer; readonly lines: readonly string[] } {
  const all = text + String.fromCharCode(...bytes);
  const lines = all.split(/[\r\n]+/);
  const rest = lines.pop() ?? "";
  return { line: { text: rest.length > longest ? "" : rest }, lines: lines.filter((line) => line !== "" && line.length <= longest) };
}

/** Reads "1.00", "1.5" or "12", euros with at most two decimals, as cents. undefined: no amount. */
export function centsIn(text: string | undefined): number | undefined {
  const [, units, decimals = ""] = /^(\d{1,5})(?:\.(\d{1,2}))?$/.exec(text ?? "") ?? [];
  return units === undefined ? undefined : Number(units) * 100 + Number(decimals.padEnd(2, "0"));
}

/** Writes cents as the adapter wants an amount: 150 is `1.50`. */
export const written = (cents: number): string => `${Math.floor(cents / 100)}.${String(cents % 100).padStart(2, "0")}`;

/** Report of the adapter as a machine that drives a card reader. */
export type ReaderLine =
  | { readonly is: "reset" | "found" | "idle" | "waiting" | "denied" | "off" }
  | { readonly is: "approved"; readonly cents: number };

/** Parses the adapter's report on a card reader; undefined: any other line. */
export function readerLine(line: string): ReaderLine | undefined {
  const [side, word, state, result, amount] = line.split(",");
  if (side !== "d" || word !== "STATUS") return undefined;
  if (state === "RESET") return { is: "reset" };
  if (state === "INIT") return { is: "found" };
  if (state === "IDLE") return { is: "idle" };
  if (state === "VEND") return { is: "waiting" };
  if (state === "OFF" || state === "INACTIVE") return { is: "off" };
  if (state !== "RESULT") return undefined;
  const cents = centsIn(amount);
  return result === "1" && cents !== undefined ? { is: "approved", cents } : { is: "denied" };
}

/** Report of the adapter as a card reader on a vending machine. */
export type MachineLine =
  | { readonly is: "enabled" | "disabled" | "out" | "failed" }
  | { readonly is: "asked"; readonly cents: number; readonly item: string };

/** Parses the adapter's report on a vending machine; undefined: any other line. */
export function machineLine(line: string): MachineLine | undefined {
  const [side, word, state, amount, item = ""] = line.split(",");
  if (side !== "c") return undefined;
  if (word === "VEND") return state === "SUCCESS" ? { is: "out" } : undefined;
  if (word === "ERR") return state?.startsWith("VEND") ? { is: "failed" } : undefined;
  if (word !== "STATUS") return undefined;
  if (state === "ENABLED") return { is: "enabled" };
  if (state === "DISABLED" || state === "INACTIVE") return { is: "disabled" };
  const cents = state === "VEND" ? centsIn(amount) : undefined;
  return cents === undefined || cents === 0 ? undefined : { is: "asked", cents, item: /^\w{1,20}$/.test(item) ? item : "" };
}
