// Lives the school's year: users enrolled, credit paid in, and every job accepted, reserved and settled as a box does it.
import { defined } from "../domain/defined.ts";
import { impressionsInCopy, type PackedFacts, plainTicket, type Ticket } from "../domain/document.ts";
import {
  type CommandId,
  type JobId,
  type PriceName,
  type PrinterName,
  type QueueName,
  reservationId,
  type TillName,
  type UserId,
} from "../domain/ids.ts";
import type { Job, JobSource } from "../domain/job.ts";
import type { Actor } from "../domain/ledger.ts";
import { money } from "../domain/money.ts";
import { noAmounts } from "../domain/till.ts";
import { mostTakenADay } from "../domain/takings.ts";
import { isRefusal } from "../domain/refusal.ts";
import { type Random, uuidv7 } from "../runtime/random.ts";
import {
  type DemoEvent,
  daysBack,
  daysBefore,
  type ForgottenDocument,
  type PastAlert,
  type Payment,
  type PrintedDocument,
} from "./days.ts";
import { activitiesOf, limitSchool, planCredit, placePerson, printerGroupsOf } from "./limits.ts";
import type { Past } from "./past-box.ts";
import {
  ableTo,
  copier,
  groupOf,
  members,
  prices,
  printers,
  printRoom,
  type SchoolPrinter,
  queue,
} from "./school.ts";
import { dayMs, hourMs, minuteMs } from "../domain/time-units.ts";

export interface LifeParts {
  readonly past: Past;
  readonly random: Random;
  /** ms since 1970, and the midnight before it where the school is. */
  readonly now: number;
  readonly midnight: number;
  readonly weekday: number;
  /** Time of the day whose holidays lie behind today; free credit then begins today, and the past is the same on every day. */
  readonly holidaysOf?: number;
  /** Password of all users. */
  readonly password: string;
  readonly uriOf: (printer: SchoolPrinter) => string;
}

/** Number of prints after which a user copies something as well. */
const copiedEvery = 6;
const operator: Actor = { kind: "operator", name: "bernard" };
const float = money(500_000);
const till = {
  name: "accueil" as TillName,
  title: "Accueil",
  mostHeld: money(3_000_000),
  mostADay: mostTakenADay,
  zone: "Europe/Paris",
} as const;
/** Below this a pupil goes to the cash desk in the morning. */
const lowCredit = 20_000;
const paidIn = 50_000;
/** Duration of one side, and of the longest job. */
const sideMs = 2_500;
const longestMs = 2 * minuteMs;

/** Returns the time at which the invented history begins: a day before its first school day. */
export const begunBefore = (midnight: number): number => midnight - (daysBack + 1) * dayMs;

/** Sets up the school, enrols its users, and plays their acts day by day up to now. */
export async function live(parts: LifeParts): Promise<void> {
  const { now, midnight, weekday, holidaysOf } = parts;
  await furnish(parts);
  if (holidaysOf === undefined) await planCredit(parts.past, begunBefore(midnight) + 9 * hourMs, operator);
  const users = await enrol(parts);
  const school = new DemoSchool(parts, users);
  const acts = daysBefore(now, midnight, weekday, holidaysOf);
  for (let morning = midnight - daysBack * dayMs; morning <= midnight; morning += dayMs) {
    const today = acts.filter(({ at }) => at >= morning && at < morning + dayMs);
    if (today.length > 0) await school.day(morning, today);
  }
  if (holidaysOf !== undefined) await planCredit(parts.past, now, operator);
}

async function furnish({ past, midnight, random, uriOf }: LifeParts): Promise<void> {
  const at = begunBefore(midnight) + 9 * hourMs;
  const box: Actor = { kind: "box", name: past.box };
  await past.must(at, {
    name: "init-box",
    by: box,
    box: past.box,
    boxName: "lycee",
    incarnation: uuidv7(at, random),
    currency: "EUR",
  });
  for (const { name, mono, color, sizes } of prices) {
    const profile = { name: name as PriceName, mono: money(mono), color: money(color), sizes };
    await past.must(at, { name: "set-price", by: operator, profile });
  }
  for (const printer of printers) {
    const name = printer.name as PrinterName;
    const set = {
      printer: name,
      uri: uriOf(printer),
      price: printer.price as PriceName,
      groups: printerGroupsOf[name] ?? [],
    };
    await past.must(at, { name: "set-printer", by: operator, ...set });
    const evidence = { perCopy: false, countsBlankBacks: false, calibratedAt: at };
    await past.must(at, {
      name: "report-printer",
      by: box,
      printer: name,
      capabilities: ableTo(printer, at),
      evidence,
    });
  }
  await past.must(at, { name: "set-print-room", by: operator, room: printRoom });
  await past.must(at, { name: "set-till", by: operator, till: { ...till, box: past.box } });
  const names = printers.map(({ name }) => name as PrinterName);
  await past.must(at, {
    name: "set-queue",
    by: operator,
    queue: { name: queue as QueueName, mode: "pull", printers: names },
    makeDefault: true,
  });
  await past.must(at, {
    name: "set-terminal",
    by: box,
    terminal: { name: copier.terminal, printers: names },
  });
  const trial = { at, made: 3, counted: 3, locked: true, runsOn: 1 } as const;
  await past.must(at, { name: "set-copier", by: operator, copier: { ...copier, box: past.box, trial } });
  await limitSchool(past, at, operator);
}

/** Most documents come from computers. */
const ways: readonly JobSource[] = ["ipp", "ipp", "ipp", "portal", "ipp", "portal", "mail"];

async function enrol({ past, midnight, random, password }: LifeParts): Promise<ReadonlyMap<string, UserId>> {
  const hash = await past.secrets.hashSecret(password);
  const users = new Map<string, UserId>();
  for (const [place, { login, name, department, role, card }] of members.entries()) {
    const at = begunBefore(midnight) + 10 * hourMs + place * minuteMs;
    const user = uuidv7(at, random) as UserId;
    users.set(login, user);
    if (role === "office") {
      await past.must(at, {
        name: "claim-box",
        by: operator,
        user,
        login,
        displayName: name,
        password: hash,
        language: "fr",
      });
      await past.must(at, { name: "change-user", by: operator, user, change: { department } });
    } else {
      await past.must(at, {
        name: "add-user",
        by: operator,
        user,
        login,
        displayName: name,
        limited: role === "pupil",
        department,
      });
      await past.must(at, { name: "change-user", by: operator, user, change: { password: hash } });
    }
    await past.must(at, { name: "add-card", by: operator, user, index: past.secrets.cardIndex(card) });
    await placePerson(past, at, operator, { user, login, group: groupOf[role] });
  }
  return users;
}

class DemoSchool {
  readonly #parts: LifeParts;
  readonly #users: ReadonlyMap<string, UserId>;
  /** Remaining credit of each pupil. */
  readonly #credit = new Map(
    members.filter(({ role }) => role === "pupil").map(({ login }) => [login, Number.POSITIVE_INFINITY]),
  );
  #number = 0;
  #payments = 0;
  #alerts = 0;
  /** Cash in the till of the school's office; undefined: it is closed. */
  #drawer: number | undefined;

  constructor(parts: LifeParts, users: ReadonlyMap<string, UserId>) {
    this.#parts = parts;
    this.#users = users;
  }

  async day(morning: number, acts: readonly DemoEvent[]): Promise<void> {
    for (const [login, left] of this.#credit)
      if (left < lowCredit)
        await this.#pay({
          what: "paid",
          at: morning + 7.5 * hourMs,
          login,
          amount: paidIn,
          reason: "Caisse du secrétariat",
        });
    // Sent off together: a day is made durable at once, and is decided in the order it happened.
    await Promise.all(
      acts.map((act) => {
        if (act.what === "stood") return this.#stand(act);
        return act.what === "paid"
          ? this.#pay(act)
          : act.what === "printed"
            ? this.#print(act)
            : this.#forget(act);
      }),
    );
    if (morning < this.#parts.midnight) await this.#countTill(morning);
  }

  /** Once a week a coin is missing. */
  async #countTill(morning: number): Promise<void> {
    if (this.#drawer === undefined) return;
    const isShort = Math.floor(morning / dayMs) % 7 === 3;
    const counted = { ...noAmounts, cash: money(this.#drawer - (isShort ? 5_000 : 0)) };
    const id = `demo.count.${++this.#payments}` as CommandId;
    await this.#parts.past.must(morning + 17.5 * hourMs, {
      name: "close-till",
      by: operator,
      id,
      till: till.name,
      counted,
      left: float,
    });
    this.#drawer = undefined;
  }

  async #pay({ at, login, amount, reason, correction }: Payment): Promise<void> {
    const { past } = this.#parts;
    const id = `demo.${++this.#payments}` as CommandId;
    const paid = { by: operator, id, user: this.#userOf(login), amount: money(amount), reason };
    if (!correction && this.#drawer === undefined) {
      this.#drawer = float;
      void past.must(at - minuteMs, {
        name: "open-till",
        by: operator,
        id: `${id}.till` as CommandId,
        till: till.name,
        float,
      });
    }
    if (!correction) this.#drawer = (this.#drawer ?? 0) + amount;
    const atTill = { name: till.name, form: "cash" } as const;
    const { balance } = await past.must(
      at,
      correction ? { name: "adjust", ...paid } : { name: "top-up", ...paid, till: atTill },
    );
    if (this.#credit.has(login)) this.#credit.set(login, balance);
  }

  async #print(act: PrintedDocument): Promise<void> {
    const { past } = this.#parts;
    const ticket: Ticket = {
      ...plainTicket,
      copies: act.copies,
      sides: act.twoSided ? "two-sided-long-edge" : "one-sided",
    };
    const { job, accepted } = this.#accept(act, act.at - act.waitedMs, ticket);
    const by: Actor = { kind: "user", name: act.login };
    const expected = impressionsInCopy(factsOf(act.pages), ticket) * act.copies;
    const began = act.at - Math.min(longestMs, expected * sideMs);
    const reserved = past.tell(began, {
      name: "reserve",
      by,
      job,
      printer: act.printer as PrinterName,
      settler: past.box,
    });
    const impressions = Math.min(expected, act.jammedAfter ?? expected);
    const settled = past.tell(act.at, {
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
    // Jobs without enough credit stay behind.
    await accepted;
    if (isRefusal(await reserved)) await this.#cancel(job, act.at);
    const outcome = await settled;
    const copied = this.#number % copiedEvery === 0 ? await this.#copy(act) : 0;
    const left = this.#credit.get(act.login);
    if (left !== undefined && !isRefusal(outcome))
      this.#credit.set(act.login, left - outcome.charged - copied);
  }

  async #stand({ what: _what, at, ms, printer, ...facts }: PastAlert): Promise<void> {
    const { past } = this.#parts;
    const device =
      printer === undefined
        ? ({ kind: "box", name: past.box } as const)
        : ({ kind: "printer", name: printer } as const);
    const id = `demo.alert.${++this.#alerts}` as CommandId;
    const since = Math.floor(at - ms);
    const until = Math.floor(at);
    await past.must(at, {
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

  /** A few copies, or a scan, made on the way. Answers their price. */
  async #copy({ at, login }: PrintedDocument): Promise<number> {
    const { past, random } = this.#parts;
    const number = ++this.#number;
    const service = number % 3 === 0 ? "scan" : "copy";
    const { charged } = await past.must(at, {
      name: "book-copies",
      by: { kind: "box", name: past.box },
      copier: copier.name,
      service,
      number,
      job: uuidv7(Math.floor(at), random) as JobId,
      title: service === "scan" ? "Scans" : "Copies",
      sides: [{ color: false, size: "a4", count: 1 + (number % 6) }],
      user: this.#userOf(login),
    });
    return charged;
  }

  async #forget(act: ForgottenDocument): Promise<void> {
    const { job, accepted } = this.#accept(act, act.at - dayMs, plainTicket);
    await Promise.all([accepted, this.#cancel(job, act.at)]);
  }

  async #cancel(job: JobId, at: number): Promise<void> {
    const { past } = this.#parts;
    const by: Actor = { kind: "box", name: past.box };
    await past.must(at, { name: "cancel-job", by, job, reason: "nobody came for it within a day" });
  }

  #accept(
    { login, title, pages, station }: PrintedDocument | ForgottenDocument,
    at: number,
    ticket: Ticket,
  ): { job: JobId; accepted: Promise<unknown> } {
    const { past, random } = this.#parts;
    const projects = activitiesOf[login] ?? [];
    const activity = projects[this.#number % Math.max(1, projects.length)];
    const job: Job = {
      id: uuidv7(Math.floor(at), random) as JobId,
      number: ++this.#number,
      queue: queue as QueueName,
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
      source: ways[this.#number % ways.length] ?? "ipp",
      ...defined({ activity }),
    };
    return {
      job: job.id,
      accepted: past.must(at, { name: "accept-job", by: { kind: "box", name: past.box }, job }),
    };
  }

  #userOf(login: string): UserId {
    const user = this.#users.get(login);
    if (user === undefined) throw new Error(`nobody is called ${login}`);
    return user;
  }
}

const factsOf = (pages: string): PackedFacts => ({ pages, copiesInside: 1, engine: "pdfium" });
