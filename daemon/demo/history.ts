// Replays the past of the demo school through the real commands. For every print job, it accepts the job,
// reserves credit and books the charge. Pupils top up at the till, which is counted each evening.
import { defined } from "#domain/defined.ts";
import { type CommandId, type JobId, type PrinterName, type QueueName, reservationId } from "#domain/ids.ts";
import { impressionsInCopy, type PackedFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { Job, JobSource } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { noAmounts } from "#domain/money/till.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { DemoEvent, DemoPayment, ForgottenDocument, PastAlert, PrintedDocument } from "./events.ts";
import { finishElsewhere } from "./finished-elsewhere.ts";
import { activitiesByLogin } from "./limits.ts";
import { schoolCopier, schoolMembers, schoolQueue } from "./school.ts";
import { type HistoryParts, operator, till, type UserOf } from "./school-setup.ts";

/** After one print job in this many, the user also makes some photocopies. */
const copiedEvery = 12;
export const float = money(500_000);
/** A named pupil whose credit is below this tops up the next morning. */
const lowCredit = 20_000;
const topUpAmount = 50_000;
/** Printing time per side, and the cap for a whole job. */
const sideMs = 2_500;
const maxJobMs = 2 * minuteMs;

const namedPupils = new Set(schoolMembers.filter(({ role }) => role === "pupil").map(({ login }) => login));
/** Job sources, weighted so that most jobs arrive over IPP. */
const jobSources: readonly JobSource[] = ["ipp", "ipp", "ipp", "portal", "ipp", "portal", "mail"];

/** Plays a school's events day by day. `endDay` is called after each day that had any, with its start. */
export function playEvents(
  parts: HistoryParts,
  userOf: UserOf,
  events: readonly DemoEvent[],
  endDay?: (morning: number) => void,
): void {
  const school = new DemoSchool(parts, userOf);
  const morningOf = ({ at }: DemoEvent): number =>
    parts.midnight + Math.floor((at - parts.midnight) / dayMs) * dayMs;
  for (const [morning, today] of Map.groupBy(events, morningOf)) {
    school.day(morning, today);
    endDay?.(morning);
  }
}

class DemoSchool {
  readonly #parts: HistoryParts;
  readonly #userOf: UserOf;
  /** Remaining credit of each named pupil who has paid something. */
  readonly #credit = new Map<string, number>();
  #number = 0;
  #payments = 0;
  #alerts = 0;
  /** The cash in the school office's till, or undefined while the till is closed. */
  #drawer: number | undefined;

  constructor(parts: HistoryParts, userOf: UserOf) {
    this.#parts = parts;
    this.#userOf = userOf;
  }

  day(morning: number, events: readonly DemoEvent[]): void {
    for (const [login, left] of this.#credit)
      if (left < lowCredit)
        this.#pay({
          what: "paid",
          at: morning + 7.5 * hourMs,
          login,
          amount: topUpAmount,
          reason: "Caisse du secrétariat",
        });
    for (const event of events)
      if (event.what === "stood") this.#reportAlert(event);
      else if (event.what === "paid") this.#pay(event);
      else if (event.what === "printed") this.#print(event);
      else this.#cancel(this.#accept(event, event.at - dayMs, plainTicket), event.at);
    if (morning < this.#parts.midnight) this.#countTill(morning);
  }

  /** Counts and closes the till. It is one coin short on one day in sixty. */
  #countTill(morning: number): void {
    if (this.#drawer === undefined) return;
    const isShort = Math.round((this.#parts.midnight - morning) / dayMs) % 60 === 10;
    const counted = { ...noAmounts, cash: money(this.#drawer - (isShort ? 5_000 : 0)) };
    const id = `demo.count.${++this.#payments}` as CommandId;
    this.#parts.past.must(morning + 17.5 * hourMs, {
      name: "close-till",
      by: operator,
      id,
      till: till.name,
      counted,
      left: float,
    });
    this.#drawer = undefined;
  }

  #pay({ at, login, amount, reason, correction }: DemoPayment): void {
    const { past } = this.#parts;
    const id = `demo.${++this.#payments}` as CommandId;
    const paid = { by: operator, id, user: this.#userOf(login), amount: money(amount), reason };
    if (!correction && this.#drawer === undefined) {
      this.#drawer = float;
      past.must(at - minuteMs, {
        name: "open-till",
        by: operator,
        id: `${id}.till` as CommandId,
        till: till.name,
        float,
      });
    }
    if (!correction) this.#drawer = (this.#drawer ?? 0) + amount;
    const atTill = { name: till.name, form: "cash" } as const;
    const { balance } = past.must(
      at,
      correction ? { name: "adjust", ...paid } : { name: "top-up", ...paid, till: atTill },
    );
    if (namedPupils.has(login)) this.#credit.set(login, balance);
  }

  #print(event: PrintedDocument): void {
    const { past } = this.#parts;
    const ticket: Ticket = {
      ...plainTicket,
      copies: event.copies,
      sides: event.twoSided ? "two-sided-long-edge" : "one-sided",
    };
    const job = this.#accept(event, event.at - event.waitedMs, ticket);
    const by: Actor = { kind: "user", name: event.login };
    const expected = impressionsInCopy(factsOf(event.pages), ticket) * event.copies;
    const began = event.at - Math.min(maxJobMs, expected * sideMs);
    const reserved = past.executeAt(began, {
      name: "reserve",
      by,
      job,
      printer: event.printer as PrinterName,
      settler: past.box,
    });
    // A job that the user cannot afford is cancelled.
    if (isRefusal(reserved)) {
      this.#cancel(job, event.at);
      return;
    }
    const impressions = Math.min(expected, event.jammedAfter ?? expected);
    const { charged, rest } = past.must(event.at, {
      name: "settle",
      by,
      reservation: reservationId(job, past.box, 1, 1),
      evidence: {
        source: "paper-log",
        final: impressions < expected ? "canceled" : "completed",
        impressions,
        sent: true,
        ...(impressions < expected ? { reasons: ["job-canceled-by-user", "media-jam"] } : {}),
      },
    });
    const finished = rest ? finishElsewhere(past, event.at, job, by) : 0;
    const copied = this.#number % copiedEvery === 0 ? this.#copy(event) : 0;
    const left = this.#credit.get(event.login);
    if (left !== undefined) this.#credit.set(event.login, left - charged - finished - copied);
  }

  #reportAlert({ what: _what, at, ms, printer, ...facts }: PastAlert): void {
    const { past } = this.#parts;
    const device =
      printer === undefined
        ? ({ kind: "box", name: past.box } as const)
        : ({ kind: "printer", name: printer } as const);
    const id = `demo.alert.${++this.#alerts}` as CommandId;
    const since = Math.floor(at - ms);
    const until = Math.floor(at);
    past.must(at, {
      name: "report-alert",
      by: { kind: "box", name: past.box },
      id,
      box: past.box,
      device,
      ...facts,
      since,
      until,
    });
  }

  /** Books a few copies or a scan for a user who just printed, and returns the price. */
  #copy({ at, login }: PrintedDocument): number {
    const { past, random } = this.#parts;
    const number = ++this.#number;
    const service = number % 3 === 0 ? "scan" : "copy";
    const { charged } = past.must(at, {
      name: "book-copies",
      by: { kind: "box", name: past.box },
      copier: schoolCopier.name,
      service,
      number,
      job: uuidv7(Math.floor(at), random) as JobId,
      title: service === "scan" ? "Scans" : "Copies",
      sides: [{ color: false, size: "a4", count: 1 + (number % 6) }],
      user: this.#userOf(login),
    });
    return charged;
  }

  #cancel(job: JobId, at: number): void {
    const { past } = this.#parts;
    const by: Actor = { kind: "box", name: past.box };
    past.must(at, { name: "cancel-job", by, job, reason: "retention" });
  }

  #accept(
    { login, title, pages, station }: PrintedDocument | ForgottenDocument,
    at: number,
    ticket: Ticket,
  ): JobId {
    const { past, random } = this.#parts;
    const projects = activitiesByLogin[login] ?? [];
    const activity = projects[this.#number % Math.max(1, projects.length)];
    const job: Job = {
      id: uuidv7(Math.floor(at), random) as JobId,
      number: ++this.#number,
      queue: schoolQueue as QueueName,
      title,
      sender: { strength: "named", user: this.#userOf(login), named: login, address: "192.0.2.10", station },
      state: "pending-held",
      reasons: ["job-release-wait"],
      ticket,
      document: {
        format: "application/pdf",
        bytes: 20_000 + pages.length * 9_000,
        hash: "0".repeat(64),
        facts: factsOf(pages),
      },
      spoolBox: past.box,
      attempt: 0,
      resolved: [],
      createdAt: Math.floor(at),
      heldByClient: false,
      source: jobSources[this.#number % jobSources.length] ?? "ipp",
      ...defined({ activity }),
    };
    past.must(at, { name: "accept-job", by: { kind: "box", name: past.box }, job });
    return job.id;
  }
}

const factsOf = (pages: string): PackedFacts => ({ pages, copiesInside: 1, engine: "pdfium" });
