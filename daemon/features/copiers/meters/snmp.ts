// Reads a copier's own counters by SNMP, as the profile of its maker says, and finds the profile that fits a machine.
import type { SnmpDeps } from "../../../printing/printers/snmp/line.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Counts } from "../counts.ts";
import type { CounterLayout, Maker, MakerCounter } from "../makers/contract.ts";
import { makerOfObjects, makers } from "../makers/registry.ts";
import { standard } from "../makers/standard.ts";
import { type AgentLook, CopierAgent } from "./agent.ts";
import type { CopierMeter } from "./contract.ts";

const objectId = "1.3.6.1.2.1.1.2";

/** Creates the meter of the copier at an address. A reading fails where the copier has none of the maker's layouts. */
export function snmpMeter(address: string, maker: Maker, deps: SnmpDeps, ignoreScans = false): CopierMeter {
  const agent = new CopierAgent(address, deps);
  let current: CounterLayout | undefined;
  const read = async (look: AgentLook): Promise<Counts> => {
    for (const layout of current ? [current] : maker.layouts) {
      const counts = await readLayout(look, layout);
      if (!counts) continue;
      current = layout;
      const { scan: _ignored, ...withoutScans } = counts;
      return ignoreScans ? withoutScans : counts;
    }
    agent.clearCache();
    throw new Fault("printer-failed", `no counters of ${maker.title} at ${address}`, { retry: "later" });
  };
  return {
    lateMs: maker.lateMs,
    lookMs: 1_000,
    get countsPrints() {
      return (current ? [current] : maker.layouts).some(({ countsPrints }) => countsPrints);
    },
    read: (signal) =>
      agent.look(signal, read).catch((error: unknown) => {
        if (current) agent.clearCache();
        current = undefined;
        throw error;
      }),
  };
}

/**
 * Finds the profile that counts most at an address. Machines are sold under other brands, so every maker's counters by function are tried,
 * those of the maker that it names first. Totals come last.
 */
export const proposeMaker = (address: string, deps: SnmpDeps, signal: AbortSignal): Promise<Maker> =>
  new CopierAgent(address, deps).look(signal, findMaker);

async function findMaker(look: AgentLook): Promise<Maker> {
  const [id] = [...(await look.rows([objectId])).values()].flat();
  const own = makerOfObjects(typeof id === "string" ? id : "");
  const layoutsOf = (maker: Maker, areTotals: boolean) =>
    maker.layouts
      .filter(({ countsPrints = false }) => countsPrints === areTotals)
      .map((layout) => ({ maker, layout }));
  const candidates = [
    ...[...new Set([own, ...makers])].flatMap((maker) => layoutsOf(maker, false)),
    ...[own, standard].flatMap((maker) => layoutsOf(maker, true)),
  ];
  for (const { maker, layout } of candidates) if (await readLayout(look, layout)) return maker;
  return own;
}

/** undefined: the machine does not have this layout. */
async function readLayout(look: AgentLook, layout: CounterLayout): Promise<Counts | undefined> {
  const places = Object.entries(await layout.locate(look)) as [MakerCounter, readonly string[] | undefined][];
  if (!places.some(([counter, instances]) => (counter === "copy" || counter === "copies") && instances))
    return undefined;
  const values = await look.counters([...new Set(places.flatMap(([, instances = []]) => instances))]);
  const sums: Partial<Record<MakerCounter, number>> = {};
  for (const [counter, instances] of places) {
    const answers = instances?.flatMap((instance) => values.get(instance) ?? []) ?? [];
    if (answers.length > 0 || instances?.length === 0)
      sums[counter] = answers.reduce((sum, each) => sum + each, 0);
  }
  const { copies, ...counts } = sums;
  const copy =
    counts.copy ?? (copies === undefined ? undefined : Math.max(0, copies - (counts["copy-color"] ?? 0)));
  return copy === undefined ? undefined : { ...counts, copy, layout: layout.name };
}
