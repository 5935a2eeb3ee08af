// Reads a copier's own counters by SNMP, as the profile of its maker says.
import { defined } from "../../domain/defined.ts";
import type { SnmpDeps } from "../../printing/printers/snmp/line.ts";
import { SnmpLine } from "../../printing/printers/snmp/line.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Counts } from "../counts.ts";
import type { Maker, MakerCounter } from "../makers/contract.ts";
import { makerOfObjects } from "../makers/registry.ts";
import type { CopierMeter } from "./contract.ts";

/** Rows of a table of counters: the longest known has 81. */
const mostRows = 150;
const objectId = "1.3.6.1.2.1.1.2";

type CounterPlaces = ReadonlyMap<MakerCounter, readonly string[]>;

/** Creates the meter of the copier at an address. A reading fails where the copier has none of the maker's counters. */
export function snmpMeter(address: string, maker: Maker, deps: SnmpDeps): CopierMeter {
  let places: CounterPlaces | undefined;
  return {
    ...defined({ countsPrints: maker.countsPrints }),
    ...{ lateMs: maker.lateMs, lookMs: 1_000 },
    read: (signal) =>
      SnmpLine.to(address, deps, signal, async (line) => {
        places ??= await placesOf(line, maker);
        const found = await valuesAt(line, places);
        const counts = countsOf(found);
        if (Object.keys(counts).length === 0) {
          places = undefined;
          throw new Fault("printer-failed", `no counters of ${maker.title} at ${address}`, { retry: "later" });
        }
        return counts;
      }),
  };
}

/** Profile for the machine at an address, by what it says of itself. */
export const proposeMaker = (address: string, deps: SnmpDeps, signal: AbortSignal): Promise<Maker> =>
  SnmpLine.to(address, deps, signal, async (line) => {
    const [named] = [...(await line.rows([objectId], 1)).values()].flat();
    return makerOfObjects(typeof named === "string" ? named : "");
  });

async function placesOf(line: SnmpLine, maker: Maker): Promise<CounterPlaces> {
  if ("instances" in maker) return new Map(Object.entries(maker.instances) as [MakerCounter, readonly string[]][]);
  const rows = await line.rows([maker.table.names], mostRows);
  const text = new TextDecoder();
  const names = [...rows].flatMap(([index, [name]]) => (name instanceof Uint8Array ? [[index, text.decode(name).trim()] as const] : []));
  return new Map(
    (Object.entries(maker.named) as [MakerCounter, RegExp][]).flatMap(([counter, pattern]) => {
      // A name that appears twice is one counter.
      const found = new Map(names.filter(([, name]) => pattern.test(name)).map(([index, name]) => [name, index]));
      return found.size === 0 ? [] : [[counter, [...found.values()].map((index) => `${maker.table.values}.${index}`)] as const];
    }),
  );
}

/** One question for all: an agent of version 1 that lacks one is asked for each. */
async function valuesAt(line: SnmpLine, places: CounterPlaces): Promise<ReadonlyMap<MakerCounter, number>> {
  const values = await line.values([...places.values()].flat());
  let next = 0;
  return new Map(
    [...places].flatMap(([counter, instances]) => {
      const told = instances.map(() => values[next++]).filter((value) => typeof value === "number" && value >= 0) as number[];
      return told.length === 0 ? [] : [[counter, told.reduce((sum, each) => sum + each, 0)] as const];
    }),
  );
}

function countsOf(found: ReadonlyMap<MakerCounter, number>): Counts {
  const color = found.get("copy-color");
  const copies = found.get("copies");
  const mono = found.get("copy") ?? (copies === undefined ? undefined : Math.max(0, copies - (color ?? 0)));
  return defined({ copy: mono, "copy-color": color, scan: found.get("scan"), fax: found.get("fax"), "fax-in": found.get("fax-in") });
}
