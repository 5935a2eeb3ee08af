// Generates the timestamped events at the demo school: prints, payments and outages. Pure and
// deterministic.

import { dateAt } from "#domain/calendar.ts";
import type { AlertFacts } from "#domain/reports/alert.ts";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { type School, type SchoolMember, type SchoolRole, schoolMembers, schoolZone } from "./school.ts";
import { createSeededRandom, pick } from "./seeded-random.ts";

export interface PrintedDocument {
  readonly what: "printed";
  /** When the last sheet was printed. */
  readonly at: number;
  readonly login: string;
  readonly title: string;
  /** One letter per page: a is A4, b is A3, and capitals mean colour. */
  readonly pages: string;
  readonly copies: number;
  readonly twoSided: boolean;
  readonly printer: string;
  readonly station: string;
  /** The time between submitting the job and its last sheet. */
  readonly waitedMs: number;
  /** If set, the printer jammed after this many sides and the rest is refunded. */
  readonly jammedAfter?: number;
}

/** A job that was submitted a day earlier and never released. */
export interface ForgottenDocument
  extends Pick<PrintedDocument, "at" | "login" | "title" | "pages" | "station"> {
  readonly what: "forgotten";
}

export interface DemoPayment {
  readonly what: "paid";
  readonly at: number;
  readonly login: string;
  /** In ten-thousandths of a euro. A correction may be negative, but not 0. */
  readonly amount: number;
  readonly reason: string;
  readonly correction?: true;
}

/** An alert for a printer or the box that lasted `ms` and ended at `at`. */
export interface PastAlert extends AlertFacts {
  readonly what: "stood";
  readonly at: number;
  readonly ms: number;
  /** The affected printer. Absent if the box itself was down. */
  readonly printer?: string;
}

export type DemoEvent = PrintedDocument | ForgottenDocument | DemoPayment | PastAlert;

const recentDays = 30;
const holidays = [
  ["02-15", "03-01"],
  ["04-12", "04-26"],
  ["07-05", "08-31"],
  ["10-18", "11-02"],
  ["12-20", "12-31"],
  ["01-01", "01-04"],
] as const;
/**
 * The start of the school year, the mock exams and the final exams, then the quiet weeks that follow them.
 */
const seasons = [
  { first: "09-01", last: "09-15", share: 1.3 },
  { first: "01-18", last: "02-01", share: 1.35 },
  { first: "05-18", last: "06-12", share: 1.3 },
  { first: "06-20", last: "07-04", share: 0.3 },
] as const;
/** For each year further back in the history, the staff print this much more. */
const yearlyDecline = 0.09;

/**
 * Share of a full day's jobs for each weekday, from Sunday. Wednesday afternoon and Saturday afternoon are
 * free.
 */
const jobShareByWeekday = [0, 0.95, 1.1, 0.6, 1.15, 1, 0.2] as const;
/** Typical printing hours: before class, during breaks, and the rush before the afternoon. */
const hours = [
  7.6, 7.8, 8, 8.2, 9.9, 10, 10.1, 11.5, 12.2, 12.6, 13, 13.2, 13.4, 15.4, 16.1, 16.6, 17.2,
] as const;
const morningEnds = 12.7;

const subjects: Readonly<Record<Exclude<SchoolRole, "supervisor">, readonly string[]>> = {
  pupil: [
    "Exposé",
    "Rapport de stage",
    "Devoir maison",
    "Fiche de lecture",
    "TP physique",
    "CV",
    "Lettre",
    "Plan de dissertation",
    "Oral du bac",
  ],
  teacher: [
    "Contrôle",
    "Cours chapitre",
    "Corrigé",
    "Fiche d'exercices",
    "Carte",
    "Sortie scolaire",
    "Texte à commenter",
    "Évaluation",
  ],
  office: [
    "Circulaire aux familles",
    "Convocation",
    "Liste des élèves",
    "Attestation",
    "Conseil de classe",
    "Menu de la cantine",
  ],
};

interface Day {
  readonly daysAgo: number;
  readonly morning: number;
  /** Sunday is 0. */
  readonly weekday: number;
  readonly isHoliday: boolean;
  /** How busy the day is, compared with a full school day. */
  readonly share: number;
}

export interface Calendar {
  readonly now: number;
  /** The start of today in local time, in ms since 1970. */
  readonly midnight: number;
  /** Today's day of the week. Sunday is 0. */
  readonly weekday: number;
  /**
   * Makes the history the same on whichever day it is generated. If set, holidays are counted back from this
   * date instead of today, and the last weeks have none.
   */
  readonly holidaysOf?: number;
}

function listDays({ historyDays }: School, { midnight, weekday: today, holidaysOf }: Calendar): Day[] {
  return Array.from({ length: historyDays + 1 }, (_, place) => {
    const daysAgo = historyDays - place;
    const weekday = (((today - daysAgo) % 7) + 7) % 7;
    const date = dateAt((holidaysOf ?? midnight) - daysAgo * dayMs + 12 * hourMs, schoolZone).slice(5);
    const isHoliday =
      (holidaysOf === undefined || daysAgo > recentDays) &&
      holidays.some(([first, last]) => date >= first && date <= last);
    const season = seasons.find(({ first, last }) => date >= first && date <= last)?.share ?? 1;
    const share = isHoliday ? 0 : season * (jobShareByWeekday[weekday] as number);
    return { daysAgo, morning: midnight - daysAgo * dayMs, weekday, isHoliday, share };
  });
}

/** Generates a school's events in order, up to `now`. */
export function generateDemoEvents(school: School, calendar: Calendar): DemoEvent[] {
  const days = listDays(school, calendar);
  return [
    ...generateJobs(school, days),
    ...generateDeskPayments(school, days),
    ...fixedEvents(calendar.midnight),
    ...generateAlerts(school, days, calendar.midnight),
  ]
    .filter(({ at }) => at < calendar.now)
    .sort((a, b) => a.at - b.at);
}

const withRole = (members: readonly SchoolMember[], role: SchoolRole): SchoolMember[] =>
  members.filter((member) => member.role === role);

function generateJobs(school: School, days: readonly Day[]): DemoEvent[] {
  const random = createSeededRandom(2026);
  const office = withRole(school.members, "office");
  const staff = [...withRole(school.members, "teacher"), ...office];
  const pupils = withRole(school.members, "pupil");
  const namedPupils = withRole(schoolMembers, "pupil");
  const jobs: DemoEvent[] = [];
  for (const day of days) {
    const add = (count: number, choose: () => SchoolMember): void => {
      for (let left = Math.floor(count + random()); left > 0; left--)
        jobs.push(generateJob(random, school, day, choose()));
    };
    add(day.share * school.staffJobs * (1 + (yearlyDecline * day.daysAgo) / 365), () => pick(random, staff));
    const pupilJobs = day.daysAgo <= recentDays ? school.recentPupilJobs : school.pupilJobs;
    add(day.share * pupilJobs, () => pick(random, random() < 0.2 ? namedPupils : pupils));
    // The office stays open on the weekdays of the holidays.
    if (day.isHoliday && day.weekday % 6 !== 0) add(school.staffJobs / 10, () => pick(random, office));
  }
  return jobs;
}

function generateJob(
  random: () => number,
  { printers, classesPerHandout }: School,
  { morning, weekday }: Day,
  { login, role, short }: SchoolMember,
): PrintedDocument | ForgottenDocument {
  const isPupil = role === "pupil";
  const hour = pick(
    random,
    weekday === 3 || weekday === 6 ? hours.filter((each) => each < morningEnds) : hours,
  );
  const at = morning + (hour + random() * 0.35) * hourMs;
  const isHandout = !isPupil && random() < (role === "teacher" ? 0.85 : 0.4);
  const copies = isHandout
    ? (26 + Math.floor(random() * 8)) * Math.ceil(0.001 + random() * (classesPerHandout - 0.001))
    : 1;
  const sides = 1 + Math.floor(random() ** (isHandout ? 1 : 2) * (isHandout ? 4 : isPupil ? 8 : 24));
  const colored = random() < (isHandout ? 0.16 : 0.25);
  const pages = Array.from({ length: sides }, (_, page) =>
    colored && (page === 0 || random() < 0.25) ? "A" : "a",
  ).join("");
  const title = `${pick(random, subjects[role === "supervisor" ? "office" : role])} ${1 + Math.floor(random() * 9)}.pdf`;
  const station = isPupil
    ? `PC-CDI-0${1 + Math.floor(random() * 8)}`
    : `PORTABLE-${short.split(" ").at(-1)?.toUpperCase() ?? ""}`;
  if (random() < 0.03) return { what: "forgotten", at, login, title, pages, station };
  const fitting = printers.filter(
    ({ forStaff, query }) => !(isPupil && forStaff) && !(colored && query.includes("color=no")),
  );
  const ownRooms = fitting.filter(({ forStaff }) => forStaff);
  const { name: printer } = pick(random, ownRooms.length > 0 && random() < 0.5 ? ownRooms : fitting);
  const waitedMs = (1 + random() * 25) * minuteMs;
  const twoSided = random() < 0.5;
  return { what: "printed", at, login, title, pages, copies, twoSided, printer, station, waitedMs };
}

/**
 * Invents payments at the cash desk. The named pupils bring ten euros on the first morning. On most school
 * days, some pupils bring a few euros before class.
 */
function generateDeskPayments(
  { members, pupilJobs, recentPupilJobs }: School,
  days: readonly Day[],
): DemoPayment[] {
  const random = createSeededRandom(7);
  const pupils = withRole(members, "pupil");
  const payments = withRole(schoolMembers, "pupil").map(({ login }, place): DemoPayment => {
    const at = (days[0]?.morning ?? 0) + 7 * hourMs + place * minuteMs;
    return { what: "paid", at, login, amount: 100_000, reason: "Caisse : rentrée" };
  });
  for (const { daysAgo, morning, share } of days) {
    const count = Math.floor((share * (daysAgo <= recentDays ? recentPupilJobs : pupilJobs)) / 5 + random());
    for (let place = 0; place < count; place++)
      payments.push({
        what: "paid",
        at: morning + 7.6 * hourMs + place * minuteMs,
        login: pick(random, pupils).login,
        amount: pick(random, pupils.length > 100 ? [20_000, 50_000, 50_000, 100_000] : [10_000]),
        reason: "Caisse du secrétariat",
      });
  }
  return payments;
}

/**
 * Generates past alerts: a jam about every two school weeks, empty trays, low toner every two months, and one
 * overnight power cut.
 */
function generateAlerts({ printers }: School, days: readonly Day[], midnight: number): PastAlert[] {
  const random = createSeededRandom(11);
  const found: PastAlert[] = [];
  for (const { daysAgo, morning, weekday: day, isHoliday } of days.slice(0, -1)) {
    for (const [place, { name: printer }] of printers.entries()) {
      // The more printers a school has, the less each is used.
      const kind = (random() * printers.length) / 3;
      const hour = 8 + 8 * random();
      const part = random();
      const at = morning + hour * hourMs;
      if ((daysAgo + 17 * place) % 61 === 0)
        found.push({ what: "stood", at, ms: 40 * hourMs, printer, cause: "supply", supply: "Black Toner" });
      if (day === 0 || day === 6 || isHoliday) continue;
      if (kind < 0.08)
        found.push({
          what: "stood",
          at,
          ms: (2 + 10 * part) * minuteMs,
          printer,
          cause: "jam",
          keywords: "media-jam-error",
        });
      else if (kind < 0.2)
        found.push({
          what: "stood",
          at,
          ms: (3 + 25 * part) * minuteMs,
          printer,
          cause: "paper",
          keywords: "media-empty-error",
        });
      else if (kind < 0.23)
        found.push({
          what: "stood",
          at,
          ms: (1 + 5 * part) * minuteMs,
          printer,
          cause: "stopped",
          keywords: "door-open-error",
        });
      else if (kind < 0.24)
        found.push({ what: "stood", at, ms: (1 + 4 * part) * hourMs, printer, cause: "offline" });
    }
  }
  return [
    ...found,
    { what: "stood", at: midnight - 12 * dayMs + 7.2 * hourMs, ms: 9 * hourMs, cause: "offline" },
  ];
}

/** Two fixed recent events: a jam with an automatic refund, and a manual refund. */
function fixedEvents(midnight: number): DemoEvent[] {
  const at = (daysAgo: number, hour: number): number => midnight - daysAgo * dayMs + hour * hourMs;
  return [
    {
      what: "printed",
      at: at(6, 10.2),
      login: "ines",
      title: "Dossier TPE.pdf",
      pages: "AaaaaAaaaa",
      copies: 1,
      twoSided: false,
      printer: "hall",
      station: "PC-CDI-03",
      waitedMs: 4 * minuteMs,
      jammedAfter: 4,
    },
    {
      what: "paid",
      at: at(5, 9.1),
      login: "noe",
      amount: 4_000,
      reason: "Remboursement : huit pages illisibles, toner vide",
      correction: true,
    },
  ];
}
