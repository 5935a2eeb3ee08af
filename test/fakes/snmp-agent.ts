// Runs a printer's SNMP agent: Debian's own snmpd, which answers this machine alone, with the Printer MIB of a printer that a test makes
// up. Trays follow RFC 3805 and the walks that LibreNMS keeps of real printers; Brother's records follow those of bieniu/brother.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { SnmpAuthentication } from "../../daemon/domain/printing.ts";
import { SnmpLine } from "../../daemon/printing/printers/snmp/line.ts";
import { readCounters } from "../../daemon/printing/printers/snmp/reader.ts";
import { SnmpSession } from "../../daemon/printing/printers/snmp/session.ts";
import { type SnmpPasswords, snmpUser } from "../../daemon/printing/printers/snmp/user.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { systemRandom } from "../../daemon/runtime/random.ts";
import { toolPath } from "../setup/tools.ts";
import { freePort } from "./free-port.ts";

/** Values as pass_persist writes them. */
export type MibValue = readonly [
  type: "integer" | "counter" | "string" | "octet",
  value: string | number,
  linesOf?: string,
];

export interface PlayedSupply {
  readonly name: string;
  readonly level: number;
  readonly most?: number;
  readonly color?: string;
  readonly waste?: boolean;
}

/** A row of prtInputTable. Real printers leave out any of its columns. */
export interface PlayedTray {
  readonly name?: string;
  readonly description?: string;
  /** 8 sheets, 19 percent, 4 micrometres. */
  readonly unit?: number;
  readonly capacity?: number;
  readonly level?: number;
}

export interface PlayedPrinter {
  readonly model?: string;
  /** sysLocation */
  readonly place?: string;
  /** hrDeviceStatus: 2 running, 3 warning, 5 down. */
  readonly device?: number;
  /** hrPrinterStatus: 1 other, 3 idle, 4 printing. */
  readonly status?: number;
  /** hrPrinterDetectedErrorState, in hexadecimal. */
  readonly errors?: string;
  readonly supplies?: readonly PlayedSupply[];
  readonly trays?: readonly PlayedTray[];
  /** Brother's maintenance records, in hexadecimal with spaces; served where the agent is started with some. */
  readonly brotherRecords?: string;
  readonly count?: number;
  /** Counted as HP does; only what it is started with counts. */
  readonly color?: number;
  /** Paper log of the fake printer, a line for each side. */
  readonly paperFile?: string;
  /** prtMarkerCounterUnit: 7 impressions, 8 sheets. */
  readonly unit?: number;
  /** Severity, code, description. */
  readonly alerts?: readonly (readonly [number, number, string])[];
}

export interface SnmpAgent {
  readonly port: number;
  /** Changes the printer that it plays. */
  play(printer: PlayedPrinter): Promise<void>;
  /** Switched off and on: it counts that, and its clock begins anew. `who`: may read it from now on, beside the first of before. */
  restart(who?: Parameters<typeof usersIn>[0]): Promise<void>;
  close(): Promise<void>;
}

const host = "1.3.6.1.2.1.25.3";
const printer = "1.3.6.1.2.1.43";

const hp = "1.3.6.1.4.1.11.2.3.9";
const brother = "1.3.6.1.4.1.2435";

export function mibOf(played: PlayedPrinter): Record<string, MibValue> {
  const {
    model = "Heidelberg Tiegel 400",
    device = 2,
    status = 3,
    errors = "00",
    supplies = [],
    count = 1000,
    unit = 7,
    alerts = [],
    paperFile,
  } = played;
  const mib: Record<string, MibValue> = {
    [`${host}.2.1.3.1`]: ["string", model],
    [`${host}.2.1.5.1`]: ["integer", device],
    [`${host}.5.1.1.1`]: ["integer", status],
    [`${host}.5.1.2.1`]: ["octet", errors],
    [`${printer}.10.2.1.3.1.1`]: ["integer", unit],
    [`${printer}.10.2.1.4.1.1`]: [
      "counter",
      count,
      ...(paperFile === undefined ? ([] as const) : ([paperFile] as const)),
    ],
  };
  supplies.forEach(({ name, level, most = 100, color, waste = false }, i) => {
    const row = (column: number): string => `${printer}.11.1.1.${column}.1.${i + 1}`;
    mib[row(3)] = ["integer", color === undefined ? 0 : i + 1];
    mib[row(4)] = ["integer", waste ? 4 : 3];
    mib[row(6)] = ["string", name];
    mib[row(8)] = ["integer", most];
    mib[row(9)] = ["integer", level];
    if (color !== undefined) mib[`${printer}.12.1.1.4.1.${i + 1}`] = ["string", color];
  });
  alerts.forEach(([severity, code, description], i) => {
    const row = (column: number): string => `${printer}.18.1.1.${column}.1.${i + 1}`;
    mib[row(2)] = ["integer", severity];
    mib[row(7)] = ["integer", code];
    mib[row(8)] = ["string", description];
  });
  if (played.brotherRecords !== undefined)
    mib[`${brother}.2.3.9.4.2.1.5.5.8.0`] = ["octet", played.brotherRecords];
  return { ...mib, ...trayRows(played.trays ?? []) };
}

function trayRows(trays: readonly PlayedTray[]): Record<string, MibValue> {
  const mib: Record<string, MibValue> = {};
  trays.forEach(({ unit, capacity, level, name, description }, i) => {
    for (const [column, value] of Object.entries({
      8: unit,
      9: capacity,
      10: level,
      13: name,
      18: description,
    }))
      if (value !== undefined)
        mib[`${printer}.8.2.1.${column}.1.${i + 1}`] = [
          typeof value === "number" ? "integer" : "string",
          value,
        ];
  });
  return mib;
}

export const sortedOids = (oids: readonly string[]): string[] =>
  oids.toSorted((a, b) => {
    const left = a.split(".").map(Number);
    const right = b.split(".").map(Number);
    const differs = left.findIndex((arc, i) => arc !== right[i]);
    return differs < 0 ? left.length - right.length : (left[differs] ?? 0) - (right[differs] ?? -1);
  });

/** Names of the algorithms in snmpd.conf(5). */
const authentications = { sha256: "SHA-256", sha1: "SHA", md5: "MD5" } as const satisfies Readonly<
  Record<SnmpAuthentication, string>
>;

/** Version 3 alone, for these; `blind`: one who may read nothing. */
const usersIn = (users: readonly (SnmpPasswords & { readonly blind?: true })[]): string[] =>
  users.flatMap(({ user, authentication, password, encryption, blind }) => {
    const made = `createUser ${user} ${password && `${authentications[authentication]} "${password}"`} ${encryption && `AES "${encryption}"`}`;
    return [made, ...(blind ? [] : [`rouser ${user} ${encryption ? "priv" : password ? "auth" : "noauth"}`])];
  });

/** `who`: by which community it may be read, or by whom over version 3 alone. */
export async function startSnmpAgent(
  first: PlayedPrinter = {},
  who: string | Parameters<typeof usersIn>[0] = "public",
): Promise<SnmpAgent> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-snmpd-"));
  const file = join(directory, "mib.json");
  const port = await freePort();
  const play = async (played: PlayedPrinter): Promise<void> => {
    await writeFile(`${file}.new`, JSON.stringify(mibOf(played)));
    await rename(`${file}.new`, file);
  };
  await play(first);
  const program = `${process.execPath} ${fileURLToPath(new URL("./snmp-mib.ts", import.meta.url))} ${file}`;
  // Not snmpd.conf: it keeps its own notes under that name.
  const settings = join(directory, "agent.conf");
  const lines = [`sysLocation ${first.place ?? ""}`, `pass_persist -p 1 .1.3.6.1.2.1 ${program}`];
  if (first.color !== undefined)
    lines.push(`sysObjectID .${hp}.1`, `override .${hp}.4.2.1.4.1.2.7.0 counter ${first.color}`);
  if (first.brotherRecords !== undefined) lines.push(`pass_persist -p 1 .${brother} ${program}`);
  const admit = (readers: typeof who): Promise<void> =>
    writeFile(
      settings,
      [
        ...(typeof readers === "string" ? [`rocommunity ${readers} 127.0.0.1`] : usersIn(readers)),
        ...lines,
        "",
      ].join("\n"),
    );
  await admit(who);
  // The agent starts the program with the first question, which takes longer than an answer may; on a busy machine, longer than many do.
  const session =
    typeof who === "string" || !who[0] ? {} : { session: new SnmpSession(snmpUser(who[0]), system) };
  const deps = { ...system, access: { community: typeof who === "string" ? who : "", port }, ...session };
  const asked = (): Promise<unknown> =>
    SnmpLine.withConnection("127.0.0.1", deps, AbortSignal.timeout(10_000), readCounters);
  const heard = (tries: number): Promise<unknown> =>
    asked().catch((error) => (tries > 1 ? heard(tries - 1) : Promise.reject(error)));
  const start = async (): Promise<() => Promise<void>> => {
    const end = await startSnmpd(["-C", "-c", settings, `udp:${port}`], directory);
    await heard(mostTries);
    return end;
  };
  let end = await start();
  return {
    port,
    play,
    async restart(others = []) {
      await end();
      await admit(typeof who === "string" ? who : [...who, ...others]);
      end = await start();
    },
    async close() {
      await end();
      await rm(directory, { recursive: true, force: true });
    },
  };
}

const mostTries = 20;

const system = { clock: systemClock, random: systemRandom };

/** Answers what ends it. */
export async function startSnmpd(args: readonly string[], directory: string): Promise<() => Promise<void>> {
  const child = spawn(
    toolPath("snmpd") ?? "snmpd",
    ["-f", "-r", "-Lo", "-I", "-hr_device,hr_print", ...args],
    {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, SNMP_PERSISTENT_DIR: directory },
    },
  );
  // Ends the agent with a test that ends before its time.
  const kill = (): boolean => child.kill();
  process.once("exit", kill);
  const gone = once(child, "exit");
  await new Promise<void>((resolve, reject) => {
    let said = "";
    child.stdout.on("data", (chunk) => {
      said += String(chunk);
      if (said.includes("NET-SNMP version")) resolve();
    });
    void gone.then(() => reject(new Error(`snmpd ended: ${said}`)));
  });
  return async () => {
    process.off("exit", kill);
    kill();
    await gone;
  };
}
