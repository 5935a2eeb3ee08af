// The one reading of a make's own counters. Copies, meter readings and a printer's status are taken from it.
import { sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";
import { judgeMixedRows, mixedRows, type RowPapers } from "#domain/printers/size-rows.ts";
import { sumAll } from "#domain/sum.ts";
import { maxTrays } from "../drivers/paper-level.ts";
import type { SnmpConnection } from "./connection.ts";
import { type AgentReader, readInstances } from "./counter-agent.ts";
import type { CopierMaker, CounterOids, CounterSource, MakerCounter } from "./makers/maker-interface.ts";
import { findMakerByObjectId } from "./makers/registry.ts";
import { mibColumns, readPaperSizes } from "./mib.ts";

/** A counter that the machine does not report is absent, never 0. */
export type MachineCounters = Readonly<Partial<Record<MakerCounter, number>>>;

export async function readReportedMaker(line: SnmpConnection): Promise<CopierMaker> {
  const [id] = [...(await line.rows(mibColumns.maker, 1)).values()].flat();
  return findMakerByObjectId(typeof id === "string" ? id : "");
}

/** Reads the counters of the whole machine, together with those of its functions if these were located. */
export async function readMachineCounters(
  reader: AgentReader,
  maker: CopierMaker,
  functions: CounterOids = {},
): Promise<MachineCounters> {
  const oids = await maker.locateMachine?.(reader);
  return sumCounters(reader.line, { ...functions, machine: oids?.total, ...oids });
}

/** Reads the colour sides where no table must be walked to find them, because a status is read often. */
export async function readColorSides(line: SnmpConnection): Promise<number | undefined> {
  const withoutTables: CounterSource = {
    rows: async () => new Map(),
    freshRows: async () => new Map(),
    has: async (instances) => (await readInstances(line, instances)).size === instances.length,
  };
  const oids = await (await readReportedMaker(line)).locateMachine?.(withoutTables);
  return (await sumCounters(line, { color: oids?.color })).color;
}

/** Adds up the OIDs of each counter. A counter is absent if none of them responds, and 0 if it has none. */
async function sumCounters(line: SnmpConnection, oids: CounterOids): Promise<MachineCounters> {
  const places = Object.entries(oids);
  const values = await readInstances(line, [...new Set(places.flatMap(([, instances = []]) => instances))]);
  return Object.fromEntries(
    places.flatMap(([counter, instances]) => {
      const answers = instances?.flatMap((instance) => values.get(instance) ?? []) ?? [];
      return answers.length > 0 || instances?.length === 0 ? [[counter, sumAll(answers)]] : [];
    }),
  );
}

/**
 * Finds what the rows of several sizes stand for. Returns undefined if the machine has no such row. `media`
 * are the papers that it offers as a printer.
 */
export async function readRowPapers(
  reader: AgentReader,
  counters: MachineCounters,
  media: readonly string[] = [],
): Promise<RowPapers | undefined> {
  if (!Object.keys(counters).some((name) => mixedRows.some((row) => name.endsWith(row)))) return undefined;
  const loaded = readPaperSizes(await reader.line.rows(mibColumns.loadedPapers, maxTrays));
  const offered = media.map((name) => sizeOfMedia(name)).filter((paper) => paper !== undefined);
  const widths = readPaperSizes(await reader.rows(mibColumns.largestPapers)).map(([width]) => width);
  return judgeMixedRows({ loaded, offered, ...(widths.length > 0 ? { maxWidth: Math.max(...widths) } : {}) });
}
