// A customer who types the simulated dealer's contract and invoices into Quoin, knowing only what is on paper.
import assert from "node:assert/strict";
import { addDays, addMonths, daysBetween, type Period } from "#domain/calendar.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { listMeterSteps, type MeterReading } from "#domain/printers/meter-reading.ts";
import { dayMs } from "#domain/time-units.ts";
import {
  addInvoice,
  type BilledCounter,
  type Invoice as Entry,
  type LeaseTerms,
} from "#features/leases/rules/lease.ts";
import { type InvoiceCheck, keepLeaseAccount } from "#features/leases/rules/lease-account.ts";
import { computePageCost } from "#features/leases/rules/lease-cost.ts";
import { mergeHistories } from "#features/leases/rules/lease-forecast.ts";
import { LeaseMeter } from "#features/leases/rules/lease-meters.ts";
import { terms as usualTerms } from "#test/daemon/features/leases/lease-fixture.ts";
import {
  type Contract,
  type Day,
  type History,
  type Ink,
  type Invoice,
  type Line,
  type Machine,
  poolsOf,
  priceIn,
  type Span,
  sum,
} from "./papers.ts";

/** Machines that share their volumes are one lease; each other machine has its own. */
export interface TypedLease {
  readonly contract: Contract;
  readonly terms: LeaseTerms;
  readonly machines: readonly { serial: string; days: Period; readings: readonly MeterReading[] }[];
}

const epoch = "1970-01-01";
const periodNames = { 1: "month", 3: "quarter", 12: "year" } as const;
const toDate = (day: Day): string => addDays(epoch, day);
const toPeriod = ({ from, to }: Span): Period => ({ from: toDate(from), to: toDate(to) });
const midnightOf = (date: string): number => daysBetween(epoch, date) * dayMs;

export const typeLeases = ({ contract, readings }: Pick<History, "contract" | "readings">): TypedLease[] =>
  poolsOf(contract).map((pool) => ({
    contract,
    terms: typeTerms(contract, pool),
    machines: pool.map(({ serial, ...span }) => ({
      serial,
      days: toPeriod(span),
      readings: readings
        .filter((reading) => reading.serial === serial)
        .map(({ day, black, colour }) => ({
          printer: serial,
          day: toDate(day + 1),
          at: (day + 1) * dayMs,
          total: black + colour,
          black,
          color: colour,
          source: "kyocera",
          supplies: [],
        })),
    })),
  }));

/** Checks the invoices with the readings up to a day. */
export function checkInvoices(
  leases: readonly TypedLease[],
  invoices: readonly Invoice[],
  today: Day = Number.POSITIVE_INFINITY,
): InvoiceCheck[] {
  return leases.flatMap((lease) => {
    const entries = invoices
      .filter(({ issued }) => issued <= today)
      .flatMap((invoice) => typeInvoice(lease, invoice));
    const kept = entries.reduce<Entry[]>((all, entry) => addInvoice(all, entry), []);
    assert.equal(kept.length, entries.length, "every entry is kept");
    const meters = lease.machines.map(({ days, readings }) => {
      const taken = readings.filter(({ at }) => at <= today * dayMs);
      return new LeaseMeter({ days, readings: taken, mayPrintColor: true, mayPrintA3: true }, midnightOf);
    });
    return finishAtOnce(keepLeaseAccount(lease.terms, kept, meters)).checks;
  });
}

export const computeCost = (leases: readonly TypedLease[], span: Span): number =>
  sum(leases, ({ terms, machines }) => {
    const histories = machines.map(({ readings }) => {
      const spans = listMeterSteps(readings)
        .filter((step) => "clicks" in step)
        .map(({ before, after, clicks: { black = 0, color = 0 } }) => ({
          from: before.day,
          to: addDays(after.day, -1),
          black,
          color,
        }));
      return { from: spans[0]?.from ?? "", to: spans.at(-1)?.to ?? "", spans };
    });
    // No page is made before the first machine comes or after the last has gone.
    const history = { ...mergeHistories(histories), from: terms.starts, to: terms.ends };
    return computePageCost(terms, history, toPeriod(span), 1).total;
  });

/** The prices are revised at each anniversary, and whenever a machine comes or goes. */
function typeTerms(contract: Contract, pool: readonly Machine[]): LeaseTerms {
  const { from: starts, to: ends } = toPeriod(contract);
  const rentPeriod = periodNames[contract.periodMonths];
  const isYearly = contract.settled === "year";
  const anniversaries = Array.from({ length: contract.years }, (_, n) =>
    daysBetween(epoch, addMonths(starts, 12 * (n + 1))),
  );
  const termsOn = (day: Day) => {
    const present = pool.filter(({ from, to }) => from <= day && day <= to);
    const year = anniversaries.findIndex((anniversary) => anniversary > day);
    return {
      rent: money(sum(present, ({ rent }) => rent)),
      rentPeriod,
      blackPerThousand: money(1000 * priceIn(contract, year, "black")),
      colorPerThousand: money(1000 * priceIn(contract, year, "colour")),
    };
  };
  const partOf = ({ volume }: Machine, ink: Ink): number =>
    volume[ink] * (isYearly ? 12 / contract.periodMonths : 1);
  const volumeOf = (ink: Ink, formula: Contract["formula"]): number =>
    contract.formula === formula ? sum(pool, (machine) => partOf(machine, ink)) : 0;
  const changes = new Set([...anniversaries, ...pool.flatMap(({ from, to }) => [from, to + 1])]);
  return {
    ...usualTerms,
    ...termsOn(contract.to),
    starts,
    ends,
    blackIncluded: volumeOf("black", "included"),
    colorIncluded: volumeOf("colour", "included"),
    blackMinimum: volumeOf("black", "minimum"),
    colorMinimum: volumeOf("colour", "minimum"),
    pool: pool.map((machine) => ({
      device: machine.serial,
      ...toPeriod(machine),
      black: partOf(machine, "black"),
      color: partOf(machine, "colour"),
    })),
    // The customer does not know this dealer's habit, and allows every dealer a working week.
    readingDays: 5,
    ...(isYearly && { trueUpMonths: 12 }),
    includedPeriod: isYearly ? "year" : rentPeriod,
    earlierPrices: [...changes]
      .filter((day) => day > contract.from && day <= contract.to)
      .sort((a, b) => a - b)
      .map((day) => ({ until: toDate(day - 1), ...termsOn(day - 1) })),
  };
}

/** One paper gives an entry for its pages, one for its advance, and one for each period of rent. */
export function typeInvoice({ contract, machines }: TypedLease, { number, lines }: Invoice): Entry[] {
  const own = lines.filter(({ serials }) => machines.some(({ serial }) => serials.includes(serial)));
  const parts = Map.groupBy(own, ({ kind, from, to, amount }) => {
    if (kind === "rent") return `${from} ${to} ${amount < 0}`;
    return kind === "advance" ? kind : "pages";
  });
  return [...parts.values()].map((part): Entry => {
    const days = toPeriod({
      from: Math.min(...part.map(({ from }) => from)),
      to: Math.max(...part.map(({ to }) => to)),
    });
    const amount = sum(part, (line) => line.amount);
    if (part.every(({ kind }) => kind === "rent"))
      return { number, ...days, rent: money(Math.abs(amount)), ...(amount < 0 && { kind: "credit" }) };
    const [black = [], color = []] = ["black", "colour"].map((name) =>
      part.filter(({ ink }) => ink === name),
    );
    return {
      number,
      ...days,
      ...(part.some(({ markedEstimate }) => markedEstimate) && { kind: "estimate" }),
      ...(part.every(({ kind }) => kind === "advance" || kind === "block") && { kind: "advance" }),
      black: typeCounter(contract, black),
      color: typeCounter(contract, color),
      ...(priceOf(black) > 0 && { blackPerThousand: money(priceOf(black)) }),
      ...(priceOf(color) > 0 && { colorPerThousand: money(priceOf(color)) }),
    };
  });
}

const priceOf = (lines: readonly Line[]): number =>
  1000 * Math.max(0, ...lines.map(({ unitPrice }) => unitPrice));

function typeCounter({ formula }: Contract, lines: readonly Line[]): BilledCounter {
  const indexes = lines.flatMap((line) => line.indexes ?? []);
  const clicks = sum(lines, ({ kind, quantity }) => (kind === "included" || kind === "block" ? 0 : quantity));
  // Quoin asks for the clicks alone if they rise while the index falls.
  const isRefused = clicks > 0 && sum(indexes, ({ previous, current }) => current - previous) < 0;
  return {
    clicks,
    ...((formula === "included" || formula === "blocks") && {
      charged: sum(lines, ({ quantity, unitPrice }) => (unitPrice > 0 ? quantity : 0)),
    }),
    ...(indexes.length > 0 &&
      !isRefused && {
        oldIndex: sum(indexes, ({ previous }) => previous),
        newIndex: sum(indexes, ({ current }) => current),
      }),
  };
}
