// Reads the devices' meter readings from the ledger.
import { addDays, type Period } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import {
  type ChainedReading,
  type CountedClicks,
  countClicks,
  listMeterSteps,
} from "#domain/printers/meter-reading.ts";
import type { BooksFile } from "../ledger-database.ts";
import { meterDaySql, meterPrinterSql } from "../schema.ts";

export interface MeterQuery extends Period {
  /** Leaves out all other devices. */
  readonly printers?: readonly string[];
  /** The last ledger row to include. */
  readonly upTo?: number;
}

/** One device in a period. */
export interface MeterPeriod {
  /** The last reading up to the period's last day, which may be from before the period. */
  readonly last: ChainedReading;
  /** The day from whose reading `clicks` count: the last one before the period, or else the first within. */
  readonly since: string;
  readonly clicks?: CountedClicks<ChainedReading>;
  /** If the device was replaced in the period: the share of each machine, the newest first. */
  readonly machines?: readonly MeterPeriod[];
}

/**
 * Lists the newest `limit` readings of the days, oldest first. If a wrong clock or a printer that was added
 * anew left two rows for a day, the later row counts.
 */
export function listMeterReadings(
  books: BooksFile,
  { from, to, printers, upTo = Number.MAX_SAFE_INTEGER }: MeterQuery,
  limit: number,
): ChainedReading[] {
  const [index, among] =
    printers?.length === 1
      ? ["row_meter", `${meterPrinterSql} = :printers ->> 0`]
      : [
          "row_meter_day",
          `(:printers IS NULL OR ${meterPrinterSql} IN (SELECT value FROM json_each(:printers)))`,
        ];
  const readings = new Map<string, ChainedReading>();
  books.guard(() => {
    const statement = books.database.prepare(
      `SELECT seq, lower(hex(hash)) AS hash, json FROM row INDEXED BY ${index}
       WHERE kind = 'meter' AND ${among} AND ${meterDaySql} BETWEEN :from AND :to AND +seq <= :upTo
       ORDER BY ${meterDaySql} DESC, seq DESC`,
    );
    for (const row of statement.iterate({
      from,
      to,
      upTo,
      printers: printers ? JSON.stringify(printers) : null,
    })) {
      const reading: ChainedReading = {
        ...JSON.parse(books.checked(row["json"])).reading,
        row: row["seq"],
        hash: row["hash"],
      };
      const key = `${reading.printer} ${reading.day}`;
      if (!readings.has(key)) readings.set(key, reading);
      if (readings.size >= limit) break;
    }
  });
  return [...readings.values()].reverse();
}

/** Lists every device that ever had a reading, with one step through the index for each. */
function listMeterNames(books: BooksFile): string[] {
  return books.guard(() => {
    const next = books.database.prepare(
      `SELECT ${meterPrinterSql} AS name FROM row INDEXED BY row_meter
       WHERE kind = 'meter' AND ${meterPrinterSql} > ? ORDER BY 1 LIMIT 1`,
    );
    const names: string[] = [];
    for (let row = next.get(""); row; row = next.get(String(row["name"]))) names.push(String(row["name"]));
    return names;
  });
}

/** Counts each device's clicks in a period. Returns undefined if that takes more than `limit` readings. */
export function sumMeterPeriods(
  books: BooksFile,
  query: MeterQuery,
  limit: number,
): MeterPeriod[] | undefined {
  const periods: MeterPeriod[] = [];
  let left = limit;
  for (const printer of query.printers ?? listMeterNames(books)) {
    const own = { ...query, printers: [printer] };
    const readings = [
      ...listMeterReadings(books, { ...own, from: "", to: addDays(query.from, -1) }, 1),
      ...listMeterReadings(books, own, left + 1),
    ];
    left -= readings.length;
    if (left < 0) return undefined;
    const steps = listMeterSteps(readings);
    const toPeriod = (start: number, end = readings.length): MeterPeriod[] => {
      const part = readings.slice(start, end);
      const [first, last] = [part[0], part.at(-1)];
      const clicks = countClicks(part, steps.slice(start, end - 1));
      return first && last ? [{ last, since: first.day, ...defined({ clicks }) }] : [];
    };
    const starts = steps.flatMap((step, place) =>
      "cause" in step && step.cause === "replaced" ? place + 1 : [],
    );
    const machines = [0, ...starts].flatMap((start, place) => toPeriod(start, starts[place])).reverse();
    periods.push(...toPeriod(0).map((whole) => (starts.length > 0 ? { ...whole, machines } : whole)));
  }
  return periods;
}
