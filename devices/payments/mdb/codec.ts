// Reads the lines of an MDB adapter of Qibixx: a letter for the side that speaks, then words between commas. PURE.

/** Lines longer than this are noise. */
const longest = 200;

export interface LineBuffer {
  readonly text: string;
}
export const noLine: LineBuffer = { text: "" };

/** Whole lines in these bytes, after what came before. */
export function hear(
  { text }: LineBuffer,
  bytes: Uint8Array,
): { readonly line: LineBuffer; readonly lines: readonly string[] } {
  const all = text + String.fromCharCode(...bytes);
  const lines = all.split(/[\r\n]+/);
  const rest = lines.pop() ?? "";
  return {
    line: { text: rest.length > longest ? "" : rest },
    lines: lines.filter((line) => line !== "" && line.length <= longest),
  };
}

/** Reads "1.00", "1.5" or "12", euros with at most two decimals, as cents. undefined: no amount. */
export function centsIn(text: string | undefined): number | undefined {
  const [, units, decimals = ""] = /^(\d{1,5})(?:\.(\d{1,2})0*)?$/.exec(text ?? "") ?? [];
  return units === undefined ? undefined : Number(units) * 100 + Number(decimals.padEnd(2, "0"));
}

/** Writes cents as the adapter wants an amount: 150 is `1.50`. */
export const written = (cents: number): string =>
  `${Math.floor(cents / 100)}.${String(cents % 100).padStart(2, "0")}`;

/** Text of an error line of one side, without its quotes: `d,ERR,"-1"` is `-1`. Errors come with a capital letter, too. */
function errorText(line: string, side: "c" | "d"): string | undefined {
  const [first = "", word, ...rest] = line.split(",");
  if (first.toLowerCase() !== side || (word !== "ERR" && word !== "UNKNOWN")) return undefined;
  const text = rest.join(",").replace(/[^ -~]|"/g, "");
  return (word === "ERR" ? text : `UNKNOWN ${text.trim()}`).trim().slice(0, 60);
}

/** "no-reader": the adapter polls and nothing answers; "disabled": a reader answers; "card": it has a card and waits for an amount. */
export type ReaderState =
  | "off"
  | "no-reader"
  | "disabled"
  | "idle"
  | "card"
  | "requested"
  | "approved"
  | "denied";

/** Report of the adapter as a machine that drives a card reader. `currency` is in the replies to `D,STATUS`. */
export type ReaderLine =
  | { readonly is: ReaderState; readonly cents?: number; readonly currency?: string }
  | { readonly is: "already-on" | "wrong-state" }
  | { readonly is: "error"; readonly text: string };

const readerStates = new Map<string | undefined, ReaderState>([
  ["OFF", "off"],
  ["RESET", "no-reader"],
  ["INACTIVE", "no-reader"],
  ["INIT", "disabled"],
  ["IDLE", "idle"],
  ["CREDIT", "card"],
  ["VEND", "requested"],
]);

/** Parses the adapter's report on a card reader; undefined: any other line. */
export function readerLine(line: string): ReaderLine | undefined {
  const text = errorText(line, "d");
  if (text === "cashless master is on") return { is: "already-on" };
  if (text === "cashless master is off") return { is: "off" };
  if (text !== undefined) return text === "-1" ? { is: "wrong-state" } : { is: "error", text };
  const [status = "", setup] = line.split(",#,");
  const [side, word, state, result, amount] = status.split(",");
  if (side !== "d" || word !== "STATUS") return undefined;
  // A result that is not plainly a denial may have moved money: it counts as approved, so that it is reverted.
  const is = state === "RESULT" ? (result === "-1" ? "denied" : "approved") : readerStates.get(state);
  const cents = is === "approved" && result === "1" ? centsIn(amount) : undefined;
  const currency = setup?.split(",")[1];
  return (
    is && { is, ...(cents === undefined ? {} : { cents }), ...(currency === undefined ? {} : { currency }) }
  );
}

/** MDB writes a currency as 1 and its number in ISO 4217. Older readers give a telephone code instead, which proves nothing. */
const currencyCodes = new Map(
  Object.entries({
    EUR: "1978",
    CHF: "1756",
    GBP: "1826",
    USD: "1840",
    CAD: "1124",
    MAD: "1504",
    XOF: "1952",
    XAF: "1950",
    XPF: "1953",
  }),
);

export function isOtherCurrency(code: string, currency: string): boolean {
  const own = currencyCodes.get(currency);
  return own === undefined
    ? [...currencyCodes.values()].includes(code)
    : /^1\d{3}$/.test(code) && code !== own;
}

/** "inactive": no machine polls the adapter; "session": the machine shows a credit. */
export type MachineState = "inactive" | "disabled" | "enabled" | "session";

/** Report of the adapter as a card reader on a vending machine. A request without `cents` has no readable price. */
export type MachineLine =
  | { readonly is: MachineState | "delivered" | "failed" | "reset" | "already-on" | "no-session" }
  | { readonly is: "asked"; readonly cents?: number; readonly item: string }
  | { readonly is: "error"; readonly text: string };

const machineStates = new Map<string | undefined, MachineState>([
  ["OFF", "inactive"],
  ["INACTIVE", "inactive"],
  ["DISABLED", "disabled"],
  ["ENABLED", "enabled"],
  ["IDLE", "session"],
]);

/** Parses the adapter's report on a vending machine; undefined: any other line. */
export function machineLine(line: string): MachineLine | undefined {
  const text = errorText(line, "c");
  if (text !== undefined) return machineError(text);
  const [side, word, state, amount, item = ""] = line.split(",");
  if (side !== "c") return undefined;
  if (word === "VEND") return state === "SUCCESS" ? { is: "delivered" } : undefined;
  if (word !== "STATUS") return undefined;
  const is = machineStates.get(state);
  if (state !== "VEND") return is && { is };
  const cents = centsIn(amount);
  return { is: "asked", ...(cents ? { cents } : {}), item: /^\w{1,20}$/.test(item) ? item : "" };
}

/** `VEND 1`: cancelled; `VEND 3`: nothing came out; `VEND -2`, `VEND -3` and `-3`: the approval was not passed on. */
function machineError(text: string): MachineLine {
  if (text === "cashless is on") return { is: "already-on" };
  if (text === "VEND 5") return { is: "reset" };
  if (text.startsWith("START")) return { is: "no-session" };
  return text.startsWith("VEND") || text === "-3" ? { is: "failed" } : { is: "error", text };
}
