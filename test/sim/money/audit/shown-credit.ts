// Checks that the credit on a screen is one that the account had during that session: its balance, less what was
// reserved. A box may add what it has decided alone, and free credit that is due, before the cluster books them.
import type { UserId } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import { dateOf } from "./calendar.ts";
import {
  type Answer,
  type Booking,
  type Check,
  creditIn,
  legOn,
  moneyRows,
  type Observation,
  type Report,
  refusalOf,
  type ScreenChange,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";
import { Timelines, type Version } from "./timeline.ts";

interface Session {
  readonly user: UserId | undefined;
  readonly from: number;
  /** The credit that was shown last. */
  credit?: number;
}

interface Reading {
  readonly box: string;
  readonly user: UserId;
  readonly credit: number;
  /** The box knew the cluster's state of this time when the session began. */
  readonly from: number;
  readonly at: number;
}

/** A change of somebody's credit that a box may show from `from` on, while the cluster has it only at `until`. */
interface EarlyChange {
  /** Absent if every box shows it. */
  readonly box?: string;
  readonly user: string;
  readonly amount: number;
  readonly from: number;
  readonly until: number;
}

/** A change of somebody's free credit that expires on the day `next`. */
interface GrantChange {
  readonly user: string;
  readonly next: string;
  readonly amount: number;
  readonly at: number;
  /** Whether a plan gave or took it, and not a charge or an operator. */
  readonly isRegular: boolean;
}

/** A box that gets no answer to one of these decides it alone, although the cluster may have booked it. */
const journalledCommands = ["drain", "top-up", "settle", "book-copies"];

function nameOf(command: Booking["command"]): string {
  if (command.name === "settle") return command.reservation;
  return command.name === "book-copies" ? command.job : `${command.name} ${command.id}`;
}

export class ShownCreditCheck implements Check {
  /** Each person's balance less what is reserved of it, as the cluster had them. */
  readonly #credits = new Timelines(0);
  readonly #reserved = new Timelines(0);
  readonly #sessions = new Map<string, Session>();
  /** When each of `journalledCommands` was first sent. A delayed request may still overtake the journal. */
  readonly #sentAt = new Map<string, number>();
  readonly #closedAt = new Map<string, number>();
  readonly #grants: GrantChange[] = [];
  readonly #holds = new Map<string, ReservationAnswer["holds"]>();
  /**
   * What a cut-off box has charged for each reservation or run of copies. The cluster may book another amount, as
   * for a finished order or at a changed price.
   */
  readonly #chargedAlone = new Map<string, { box: string; from: number; charged: number }>();
  #charges: { name: string; user: UserId; charged: number; until: number }[] = [];
  #readings: Reading[] = [];
  #early: EarlyChange[] = [];
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    const records = this.#records;
    if (observation.kind === "reserved") {
      const { user, amount } = observation;
      this.#credits.of(user).set(records.now(), records.balanceOf(user) - amount);
      this.#reserved.of(user).set(records.now(), amount);
    }
    if (observation.kind === "reservation")
      this.#holds.set(observation.reservation.id, observation.reservation.holds);
    if (observation.kind === "screen") this.#read(observation);
    if (observation.kind === "request" && journalledCommands.includes(observation.command.name)) {
      const name = nameOf(observation.command);
      if (observation.command.name !== "drain" && !this.#sentAt.has(name))
        this.#sentAt.set(name, observation.sentAt);
    }
    if (observation.kind === "answer") this.#noteRelease(observation);
    if (observation.kind === "booking") this.#noteLateRows(observation);
  }

  atRest(): void {
    for (const { name, user, charged, until } of this.#charges) {
      const alone = this.#chargedAlone.get(name);
      if (alone && alone.charged !== charged)
        this.#early.push({ box: alone.box, user, amount: -alone.charged, from: alone.from, until });
    }
    this.#charges = [];
    for (const reading of this.#readings) this.#check(reading);
    this.#readings = [];
    this.#early = [];
  }

  #read({ box, screen, user, knownAt }: ScreenChange): void {
    const before = this.#sessions.get(box);
    const session: Session = before && before.user === user ? before : { user, from: knownAt };
    this.#sessions.set(box, session);
    if (
      !user ||
      !screen ||
      !("credit" in screen) ||
      screen.credit === undefined ||
      screen.credit === session.credit
    )
      return;
    session.credit = screen.credit;
    this.#readings.push({ box, user, credit: screen.credit, from: session.from, at: this.#records.now() });
  }

  /** A cut-off box reserves for a print alone, and alone frees what the cluster has reserved. What is owed is not reserved. */
  #noteRelease({ box, command, outcome, sentAt: from, isCutOff }: Answer): void {
    if (refusalOf(outcome)) return;
    if (command.name === "reserve")
      this.#holds.set((outcome as ReservationAnswer).id, (outcome as ReservationAnswer).holds);
    if (isCutOff && (command.name === "settle" || command.name === "book-copies"))
      this.#chargedAlone.set(nameOf(command), {
        box,
        from,
        charged: (outcome as SettlementAnswer).charged,
      });
    const isEnd = command.name === "settle" || command.name === "void";
    if (!isCutOff || !(isEnd || command.name === "reserve")) return;
    for (const { account, amount, owed = 0 } of this.#holds.get(
      isEnd ? command.reservation : (outcome as ReservationAnswer).id,
    ) ?? []) {
      const user = account.replace(/^user\./, "");
      this.#early.push({
        box,
        user,
        amount: isEnd ? amount - owed : owed - amount,
        from,
        until: Number.POSITIVE_INFINITY,
      });
    }
  }

  #noteLateRows({ command, rows }: Booking): void {
    const until = this.#records.now();
    if (command.name === "close-user") this.#closedAt.set(command.user, until);
    for (const row of rows) {
      if (row.kind !== "job" || !row.user) continue;
      const name = row.service === "copy" ? row.job : (row.reservation?.replace(/^also-\w+-/, "") ?? "");
      this.#charges.push({ name, user: row.user, charged: row.charged, until });
    }
    for (const row of moneyRows(rows)) {
      const isRegular = row.by.kind === "box" && legOn(row, "grants") !== 0;
      const sign = Math.sign(creditIn(row));
      for (const { next, amount } of row.grants ?? [])
        this.#grants.push({ user: row.user, next, amount: sign * amount, at: until, isRegular });
      const change = { user: row.user, amount: creditIn(row), until };
      if (isRegular) this.#early.push({ ...change, from: 0 });
      else if (journalledCommands.includes(command.name))
        this.#early.push({
          ...change,
          amount: change.amount + legOn(row, "suspense"),
          box: row.box,
          from: this.#sentAt.get(nameOf(command)) ?? row.at,
        });
    }
  }

  /**
   * Free credit that is due is shown at once, but never booked if the plan changes or the account closes first, or if the
   * person spends first what a new plan would take back. Returns the most that can be taken and given in this way;
   * both are 0 if the person's plan stays the same from one booking to the next.
   */
  #boundPlanChange({ user, from, at }: Reading, bookedUntil: number): readonly [number, number] {
    const { profiles, plans, now } = this.#records;
    const own = this.#grants.filter((each) => each.user === user);
    const booked = own.filter((each) => each.at <= bookedUntil);
    const since = booked.findLast((each) => each.isRegular)?.at ?? from;
    const until = own.find((each) => each.isRegular && each.at > at)?.at ?? now();
    const listPlans = (end: number) => [
      ...new Set(
        profiles
          .of(user)
          .during(since, end)
          .flatMap(({ group = "" }) => plans.of(group).during(since, end)),
      ),
    ];
    const closedAt = this.#closedAt.get(user) ?? 0;
    const endsWithAccount = from <= closedAt && closedAt <= until;
    if (listPlans(until).length < 2 && !endsWithAccount) return [0, 0];
    const amounts = listPlans(at).flatMap((plan) => plan?.amount ?? []);
    const most = Math.max(0, ...amounts);
    return [amounts.length < 2 ? 0 : Math.min(most, sum(booked.map(({ amount }) => amount))), most];
  }

  #check(reading: Reading): void {
    const { box, user, credit, from, at } = reading;
    const { versions } = this.#credits.of(user);
    const had = versions.filter((version, i) => version.from <= at && (versions[i + 1]?.from ?? at) >= from);
    const early = this.#early.filter(
      (each) => each.user === user && (each.box ?? box) === box && each.from <= at,
    );
    const closedAt = this.#closedAt.get(user) ?? Number.POSITIVE_INFINITY;
    const explains = (version: Version<number>, isClosed: boolean): boolean => {
      const expired = this.#grants.filter(
        (each) => each.user === user && each.at <= version.from && (isClosed || each.next <= dateOf(at)),
      );
      // Free credit that has ended is not shown, although it stays booked while a box has borrowed it.
      // It still pays for what is reserved, unless the box has ended that print alone.
      const ended = sum(expired.map(({ amount }) => amount));
      const reserved = this.#reserved.of(user).during(version.from, version.from);
      const hidden = [0, ended, ...reserved.map((amount) => Math.max(0, ended - amount))];
      let credits = new Set(hidden.map((amount) => version.value - amount));
      for (const { amount, until } of early)
        if (version.from <= until) credits = new Set([...credits].flatMap((each) => [each, each + amount]));
      const [mostTaken, mostGiven] = this.#boundPlanChange(reading, version.from);
      return credits
        .values()
        .some((each) => Math.max(0, each - mostTaken) <= credit && credit <= Math.max(0, each + mostGiven));
    };
    if (had.some((version) => explains(version, false) || (closedAt <= at && explains(version, true))))
      return;
    const credits = [...new Set(had.map(({ value }) => value))].join(" or ");
    this.#report("shown-credit", `${user} was shown ${credit} at ${box}, and had ${credits}`);
  }
}
