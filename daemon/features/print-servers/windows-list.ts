// Reads what `Get-Printer` and `Get-PrinterPort` say of a Windows print server, as people save it: one table or two, as CSV or JSON. Pure.
import type { SheetRow } from "../../runtime/sheets/sheet.ts";

/** Reasons why a box cannot print for a queue; each has its sentence. */
export type WhyNotWindows = "cable" | "file" | "announced" | "server";

export interface WindowsQueue {
  readonly name: string;
  readonly port: string;
  readonly driver: string;
  readonly location: string;
  /** Address by which a box prints there; or why it has none. */
  readonly uri?: string;
  readonly why?: WhyNotWindows;
}

/** A row with its columns by name, in small letters. */
type Row = Readonly<Partial<Record<string, string>>>;

/** Reads the rows of a sheet. Tables may follow each other, each with its heads; PowerShell 5 writes `#TYPE` before them. */
export function rowsOfSheet(sheet: readonly SheetRow[]): readonly Row[] {
  const rows: Row[] = [];
  let heads: readonly string[] = [];
  for (const { cells } of sheet) {
    const small = cells.map((cell) => cell.trim().toLowerCase());
    if (cells[0]?.startsWith("#TYPE")) continue;
    if (small.includes("name") && (small.includes("portname") || small.includes("printerhostaddress")))
      heads = small;
    else rows.push(Object.fromEntries(heads.map((head, i) => [head, cells[i]?.trim() ?? ""])));
  }
  return rows;
}

/** Objects of a JSON text, however deep their lists lie; undefined where it is none. */
export function rowsOfJson(text: string): readonly Row[] | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    return objectsIn(JSON.parse(text), 3);
  } catch {
    return undefined;
  }
}

function objectsIn(value: unknown, deep: number): readonly Row[] {
  if (typeof value !== "object" || value === null || deep < 0) return [];
  if (Array.isArray(value)) return value.flatMap((each) => objectsIn(each, deep - 1));
  const fields = Object.entries(value);
  if (!fields.some(([name]) => name.toLowerCase() === "name"))
    return fields.flatMap(([, each]) => objectsIn(each, deep - 1));
  return [
    Object.fromEntries(
      fields.flatMap(([name, each]) => (isPlain(each) ? [[name.toLowerCase(), String(each)]] : [])),
    ),
  ];
}

const isPlain = (value: unknown): boolean => ["string", "number", "boolean"].includes(typeof value);

/** Joins the rows of printers with those of their ports: one queue for each printer's name. */
export function windowsQueues(rows: readonly Row[]): readonly WindowsQueue[] {
  const ports = new Map(
    rows.flatMap((row) =>
      row["portname"] === undefined ? [[row["name"]?.toLowerCase() ?? "", row] as const] : [],
    ),
  );
  const queues = new Map<string, WindowsQueue>();
  for (const row of rows) {
    const { name = "", portname: port = "", drivername: driver = "", location = "" } = row;
    if (name === "" || port === "") continue;
    queues.set(name, {
      name,
      port,
      driver,
      location,
      ...addressOf(row, ports.get(port.toLowerCase()) ?? {}),
    });
  }
  return [...queues.values()];
}

function addressOf(row: Row, port: Row): Pick<WindowsQueue, "uri" | "why"> {
  const { portname: name = "", drivername: driver = "" } = row;
  const of = (field: string): string => row[field] || port[field] || "";
  // Windows names its own ports by their address: IP_10.0.0.5, 10.0.0.5_1.
  const [, named = ""] = /^(?:IP_)?(\d{1,3}(?:\.\d{1,3}){3})(?:_\d+)?$/i.exec(name) ?? [];
  const host = of("printerhostaddress") || named;
  if (host === "") return { why: whyNoHost(name) };
  if (!/^[\w.-]+$|^[\da-f:]+$/i.test(host)) return { why: "server" };
  const at = host.includes(":") ? `[${host}]` : host;
  const queue = of("lprqueuename") || of("lprqueue");
  const number = Number(of("portnumber"));
  const takes = /pcl ?(?:6|xl)/i.test(driver) ? "?takes=PCLXL" : /pcl/i.test(driver) ? "?takes=PCL" : "";
  if (/^(?:2|lpr)$/i.test(of("protocol")))
    return /^[\w.~-]+$/.test(queue) ? { uri: `lpd://${at}/${queue}${takes}` } : { why: "server" };
  const isOther = number > 0 && number < 65_536 && number !== 9100 && number !== 515;
  return { uri: `socket://${at}${isOther ? `:${number}` : ""}${takes}` };
}

function whyNoHost(port: string): WhyNotWindows {
  if (/^(?:usb|lpt|com|dot4)/i.test(port)) return "cable";
  if (/^wsd/i.test(port)) return "announced";
  return /^(?:file:|portprompt:|nul:?|shrfax:|.*:\\|onenote)/i.test(port) ? "file" : "server";
}
