// Reads one printer by SNMP: state, supplies, paper and life count. undefined: the agent is not a printer's.
import { defined } from "../../../domain/defined.ts";
import type { PaperLevel } from "../../../domain/paper-level.ts";
import type { LifeCount, Supply } from "../../../domain/printing.ts";
import { isFault } from "../../../runtime/faults.ts";
import { hasKnownLevel, maxTrays } from "../drivers/paper-level.ts";
import { mostSupplies } from "../drivers/supply.ts";
import { brotherMaintenance, lacksTonerLevel, readBrotherLevels, withTonerLevels } from "./brother.ts";
import type { SnmpLine } from "./line.ts";
import {
  columns,
  type PrinterState,
  readAlerts,
  readLifeCount,
  readState,
  readSupplies,
  readTrays,
} from "./mib.ts";

export interface SnmpMoment extends PrinterState {
  /** Absent: it counts in no unit of ours. */
  readonly count?: LifeCount;
}

export interface Levels {
  readonly supplies: readonly Supply[];
  readonly paperLevels?: readonly PaperLevel[];
}

export interface SnmpCondition extends SnmpMoment, Levels {}

export interface SnmpComplement extends Levels {
  readonly count?: LifeCount;
}

/** Limit of devices: beside its printer a machine may list disks, memory and network cards. */
export const mostDevices = 32;
const mostColorants = 16;
const mostAlerts = 16;
const mostMarkers = 4;

/** Reads the life count from the table of markers. */
export const readCounters = async (line: SnmpLine): Promise<LifeCount | undefined> =>
  readLifeCount(await line.rows(columns.counters, mostMarkers));

/** Reads the life count, with its colours where the printer's maker is known to count them. */
async function readMeter(line: SnmpLine): Promise<LifeCount | undefined> {
  const count = await readCounters(line);
  const [maker] = count ? [...(await line.rows(columns.maker, 1)).values()].flat() : [];
  const profile = typeof maker === "string" ? profileOf(maker) : undefined;
  if (count === undefined || profile === undefined) return count;
  const colors = await line.values(profile.color);
  const color = colors.reduce<number>(
    (sum, each) => sum + (typeof each === "number" && each >= 0 ? each : Number.NaN),
    0,
  );
  return Number.isSafeInteger(color) && color <= count.count ? { ...count, color } : count;
}

/** Reads a printer's state with its life count, where it has one. */
export async function readMoment(line: SnmpLine): Promise<SnmpMoment | undefined> {
  const state = readState(await line.rows(columns.state, mostDevices));
  if (state === undefined) return undefined;
  const count = await readCounters(line);
  return count === undefined ? state : { ...state, count };
}

/** Reads all that a printer's status shows: state, alerts, supplies, paper and count. `known`: what its driver reported. */
export async function readCondition(
  line: SnmpLine,
  known?: Pick<Levels, "paperLevels">,
): Promise<SnmpCondition | undefined> {
  const moment = await readMoment(line);
  if (moment === undefined) return undefined;
  const supplies = await line.rows(columns.supplies, mostSupplies);
  const colorants = supplies.size > 0 ? await line.rows(columns.colorants, mostColorants) : new Map();
  const count = await readMeter(line);
  const alerts = readAlerts(await line.rows(columns.alerts, mostAlerts));
  return {
    ...moment,
    ...defined({ count }),
    reasons: [...new Set([...moment.reasons, ...alerts])],
    ...(await completeLevels(line, {
      ...defined({ paperLevels: known?.paperLevels }),
      supplies: readSupplies(supplies, colorants),
    })),
  };
}

/** Reads what a driver that reports supplies leaves open: the life count, and the levels that it lacks. undefined: there is nothing. */
export async function readComplement(line: SnmpLine, known: Levels): Promise<SnmpComplement | undefined> {
  const count = await readMeter(line);
  const levels = await completeLevels(line, known);
  const isSame = levels.supplies === known.supplies && levels.paperLevels === known.paperLevels;
  return count === undefined && isSame ? undefined : { ...levels, ...defined({ count }) };
}

/** Adds Brother's toner and the paper in trays. They are asked last: a slow agent that runs out of time loses only these. */
async function completeLevels(line: SnmpLine, known: Levels): Promise<Levels> {
  let { supplies, paperLevels } = known;
  try {
    const toner = readBrotherLevels(
      lacksTonerLevel(supplies) ? (await line.values([brotherMaintenance]))[0] : undefined,
    );
    if (toner.size > 0) supplies = withTonerLevels(supplies, toner);
    const trays = hasKnownLevel(paperLevels) ? [] : readTrays(await line.rows(columns.trays, maxTrays));
    if (hasKnownLevel(trays) || (trays.length > 0 && paperLevels === undefined)) paperLevels = trays;
  } catch (error) {
    if (!isFault(error)) throw error;
  }
  return { supplies, ...defined({ paperLevels }) };
}

interface VendorProfile {
  readonly maker: string;
  /** Beginning of sysObjectID. */
  readonly fits: string;
  /** Instances whose sum is every coloured side that came out. */
  readonly color: readonly string[];
}

const enterprises = "1.3.6.1.4.1";

/** Objects in which each maker counts colour pages, for which the Printer MIB has no place. For other makers pages are counted, not colours. */
const profiles: readonly VendorProfile[] = [
  // HP-LASERJET-COMMON-MIB, total-color-page-count
  { maker: "HP", fits: `${enterprises}.11.2.3.9`, color: [`${enterprises}.11.2.3.9.4.2.1.4.1.2.7.0`] },
  // Copied, and printed
  {
    maker: "Konica Minolta",
    fits: `${enterprises}.18334.1.1.1.2`,
    color: [1, 2].map((job) => `${enterprises}.18334.1.1.1.5.7.2.2.1.5.2.${job}`),
  },
  // XEROX-HOST-RESOURCES-EXT-MIB, color impressions
  { maker: "Xerox", fits: `${enterprises}.253.8`, color: [`${enterprises}.253.8.53.13.2.1.6.1.20.33`] },
];

const profileOf = (objectId: string): VendorProfile | undefined =>
  profiles.find(({ fits }) => `${objectId}.`.startsWith(`${fits}.`));
