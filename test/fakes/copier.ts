// A copier that speaks SNMP: Debian's own snmpd with the counters of a maker, in the layout of its machines. They may lag behind the paper.
import { mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { CounterName } from "../../daemon/copiers/counts.ts";
import { SnmpLine } from "../../daemon/printing/printers/snmp/line.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { systemRandom } from "../../daemon/runtime/random.ts";
import { freePort } from "./free-port.ts";
import { type MibValue, startSnmpd } from "./snmp-agent.ts";

/** Pages of each function so far; `print`: sides that were printed in black. */
export type PlayedCounts = Readonly<Record<CounterName | "print", number>>;
type Mib = Record<string, MibValue>;

interface Layout {
  /** sysObjectID, and the subtree that holds its counters. */
  readonly objects: string;
  readonly subtree: string;
  readonly mib: (counts: PlayedCounts) => Mib;
}

const enterprises = "1.3.6.1.4.1";

/** Rows of a table with a name and a value each. */
const named = (names: string, values: string, rows: readonly (readonly [index: number, name: string, value: number])[]): Mib =>
  Object.fromEntries(
    rows.flatMap(([index, name, value]): [string, MibValue][] => [
      [`${names}.${index}`, ["string", name]],
      [`${values}.${index}`, ["counter", value]],
    ]),
  );

/** Every side that left the machine on paper. */
const sidesOf = (counts: PlayedCounts): number => counts.copy + counts["copy-color"] + counts["fax-in"] + counts.print;

/** Counters as each maker's machines have them. */
export const layouts = {
  kyocera: {
    objects: `${enterprises}.1347.41`,
    subtree: `${enterprises}.1347`,
    mib: ({ copy, "copy-color": color, scan, fax, "fax-in": received, print }) => ({
      [`${enterprises}.1347.42.3.1.1.1.1.1`]: ["counter", print + 10_000],
      [`${enterprises}.1347.42.3.1.1.1.1.4`]: ["counter", received],
      [`${enterprises}.1347.42.3.1.2.1.1.1.1`]: ["counter", print],
      [`${enterprises}.1347.42.3.1.2.1.1.2.1`]: ["counter", copy],
      [`${enterprises}.1347.42.3.1.2.1.1.2.2`]: ["counter", 3],
      [`${enterprises}.1347.42.3.1.2.1.1.2.3`]: ["counter", color],
      [`${enterprises}.1347.42.3.1.3.1.1.4`]: ["counter", fax],
      [`${enterprises}.1347.46.10.1.1.5.3`]: ["counter", scan],
    }),
  },
  "konica-minolta": {
    objects: `${enterprises}.18334.1.1.1.2.1.148`,
    subtree: `${enterprises}.18334`,
    mib: ({ copy, "copy-color": color, scan, print }) => ({
      [`${enterprises}.18334.1.1.1.5.7.2.1.5.0`]: ["counter", scan],
      [`${enterprises}.18334.1.1.1.5.7.2.2.1.5.1.1`]: ["counter", copy],
      [`${enterprises}.18334.1.1.1.5.7.2.2.1.5.1.2`]: ["counter", print],
      [`${enterprises}.18334.1.1.1.5.7.2.2.1.5.2.1`]: ["counter", color],
      [`${enterprises}.18334.1.1.1.5.7.2.2.1.5.2.2`]: ["counter", 9_000],
      [`${enterprises}.18334.1.1.1.5.7.2.2.1.5.3.1`]: ["counter", 0],
    }),
  },
  ricoh: {
    objects: `${enterprises}.367.1.1`,
    subtree: `${enterprises}.367`,
    mib: ({ copy, "copy-color": color, scan, fax, "fax-in": received, print }) =>
      named(`${enterprises}.367.3.2.1.2.19.5.1.5`, `${enterprises}.367.3.2.1.2.19.5.1.9`, [
        [1, "Counter: Machine Total", 154_332],
        [2, "Counter:Copy:Total", copy + color],
        [3, "Counter:Copy:Black & White", copy],
        [4, "Counter:Copy:Single/Two-color", 0],
        [5, "Counter:Copy:Full Color", color],
        [6, "Counter:FAX:Total", received],
        [8, "Counter:Print:Total", print + 9_000],
        [9, "Counter:Print:Black & White", print],
        [20, "Counter: Machine Total", 154_332],
        [33, "Counter:Transmission:Total", scan + fax],
        [35, "Counter:Transmission:FAX", fax],
        [36, "Counter:Transmission:Color Scan", 0],
        [37, "Counter:Transmission:B&W Scan", scan],
      ]),
  },
  canon: {
    objects: `${enterprises}.1602.4.7`,
    subtree: `${enterprises}.1602`,
    mib: ({ copy, "copy-color": color, scan, "fax-in": received, print }) =>
      named(`${enterprises}.1602.1.11.1.3.1.3`, `${enterprises}.1602.1.11.1.3.1.4`, [
        [101, "Total 1", 90_000],
        [108, "Total (Black & White 1)", 70_000],
        [201, "Copy (Total 1)", copy + color],
        [232, "Copy (Full Color + Single Color 1)", color],
        [301, "Print (Total 1)", print],
        [501, "Scan (Total 1)", scan],
        [701, "Receive Print (Total 1)", received],
      ]),
  },
  hp: {
    objects: `${enterprises}.11.2.3.9.1`,
    subtree: `${enterprises}.11`,
    mib: (counts) => ({
      [`${enterprises}.11.2.3.9.4.2.1.4.1.2.5.0`]: ["counter", sidesOf(counts)],
      [`${enterprises}.11.2.3.9.4.2.1.4.1.2.6.0`]: ["counter", sidesOf(counts) - counts["copy-color"]],
      [`${enterprises}.11.2.3.9.4.2.1.4.1.2.7.0`]: ["counter", counts["copy-color"]],
    }),
  },
  xerox: {
    objects: `${enterprises}.253.8.62.1`,
    subtree: `${enterprises}.253`,
    mib: (counts) => ({
      [`${enterprises}.253.8.53.13.2.1.6.1.20.1`]: ["counter", sidesOf(counts)],
      [`${enterprises}.253.8.53.13.2.1.6.1.20.33`]: ["counter", counts["copy-color"]],
      [`${enterprises}.253.8.53.13.2.1.6.1.20.34`]: ["counter", sidesOf(counts) - counts["copy-color"]],
    }),
  },
  standard: {
    objects: `${enterprises}.2435.2.3.9.1`,
    subtree: "1.3.6.1.2.1.43",
    mib: (counts) => ({ "1.3.6.1.2.1.43.10.2.1.4.1.1": ["counter", sidesOf(counts)] }),
  },
} as const satisfies Record<string, Layout>;

export interface PlayedCopier {
  readonly port: number;
  /** Makes pages; they are counted after `lateMs`. */
  press(made: Partial<PlayedCounts>, lateMs?: number): Promise<void>;
  /** Sets counters, such as after a board was exchanged. */
  set(counts: Partial<PlayedCounts>): Promise<void>;
  /** Pulls its cable, and plugs it in again. */
  pull(): Promise<void>;
  plug(): Promise<void>;
  close(): Promise<void>;
}

const system = { clock: systemClock, random: systemRandom };

export async function startCopier(maker: keyof typeof layouts): Promise<PlayedCopier> {
  const { objects, subtree, mib }: Layout = layouts[maker];
  const directory = await mkdtemp(join(tmpdir(), "quoin-copier-"));
  const [file, settings, port] = [join(directory, "mib.json"), join(directory, "agent.conf"), await freePort()];
  let counts: PlayedCounts = { copy: 12_000, "copy-color": 800, scan: 300, fax: 40, "fax-in": 90, print: 35_000 };
  const write = async (): Promise<void> => {
    await writeFile(`${file}.new`, JSON.stringify(mib(counts)));
    await rename(`${file}.new`, file);
  };
  await write();
  const program = `${process.execPath} ${fileURLToPath(new URL("./snmp-mib.ts", import.meta.url))} ${file}`;
  await writeFile(
    settings,
    ["rocommunity public 127.0.0.1", `sysObjectID .${objects}`, `pass_persist -p 1 .${subtree} ${program}`, ""].join("\n"),
  );
  const plug = async (): Promise<() => Promise<void>> => {
    const end = await startSnmpd(["-C", "-c", settings, `udp:${port}`], directory);
    // Asks again and again: the agent starts the program with the first question, which takes longer than an answer may.
    const deps = { ...system, access: { community: "public", port } };
    const asked = (tries: number): Promise<unknown> =>
      SnmpLine.to("127.0.0.1", deps, AbortSignal.timeout(10_000), async (line) => {
        const found = await line.rows([subtree], 1);
        if (found.size === 0) throw new Error("no counters yet");
      }).catch((error) => (tries > 1 ? asked(tries - 1) : Promise.reject(error)));
    await asked(20);
    return end;
  };
  let end: (() => Promise<void>) | undefined = await plug();
  const add = (made: Partial<PlayedCounts>): PlayedCounts =>
    Object.fromEntries(
      Object.entries(counts).map(([name, count]) => [name, count + (made[name as keyof PlayedCounts] ?? 0)]),
    ) as PlayedCounts;
  return {
    port,
    press: async (made, lateMs = 0) => {
      if (lateMs > 0) await systemClock.sleep(lateMs);
      counts = add(made);
      await write();
    },
    set: async (other) => {
      counts = { ...counts, ...other };
      await write();
    },
    pull: async () => {
      await end?.();
      end = undefined;
    },
    plug: async () => {
      end ??= await plug();
    },
    close: async () => {
      await end?.();
      await rm(directory, { recursive: true, force: true });
    },
  };
}
