// Generates a year of timestamped events at the demo school: prints, payments and outages. Pure and
// deterministic.
import type { AlertFacts } from "../domain/alert.ts";
import { dateAt } from "../domain/calendar.ts";
import { dayMs, hourMs, minuteMs } from "../domain/time-units.ts";
import { type SchoolRole, schoolMembers, schoolPrinters } from "./school.ts";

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

export const historyDays = 365;
/**
 * Number of recent days that get the full number of jobs, because people who try the demo look at individual
 * jobs there. Earlier days have fewer jobs, and include holidays.
 */
const recentDays = 30;
const holidays = [
  ["02-15", "03-01"],
  ["04-12", "04-26"],
  ["07-05", "08-31"],
  ["10-18", "11-02"],
  ["12-20", "12-31"],
  ["01-01", "01-04"],
] as const;
const zone = "Europe/Paris";
const earlierShare = 0.35;
const isHoliday = (at: number): boolean =>
  holidays.some(([first, last]) => isBetween(dateAt(at, zone).slice(5), first, last));
const isBetween = (day: string, first: string, last: string): boolean => day >= first && day <= last;

/**
 * Share of a full day's jobs for each weekday, from Sunday. Wednesday afternoon and Saturday afternoon are
 * free.
 */
const jobShareByWeekday = [0, 0.95, 1.1, 0.6, 1.15, 1, 0.2] as const;
const jobsOnAFullDay = 26;
/** Typical printing hours: before class, during breaks, and the rush before the afternoon. */
const hours = [
  7.6, 7.8, 8, 8.2, 9.9, 10, 10.1, 11.5, 12.2, 12.6, 13, 13.2, 13.4, 15.4, 16.1, 16.6, 17.2,
] as const;
const morningEnds = 12.7;

const subjects: Readonly<Record<SchoolRole, readonly string[]>> = {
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

/** A seeded pseudo-random generator (linear congruential, with the constants from Numerical Recipes). */
function createSeededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/**
 * Generates the year's events in order, up to `now`. `midnight` is the start of today in local time, and
 * `weekday` is today's day of the week (Sunday is 0). `holidaysOf` is the date from which holidays are
 * counted back; it defaults to today.
 */
export function generateDemoEvents(
  now: number,
  midnight: number,
  weekday: number,
  holidaysOf = midnight,
): DemoEvent[] {
  const random = createSeededRandom(2026);
  const isDayOff = (daysAgo: number): boolean => isHoliday(holidaysOf - daysAgo * dayMs + 12 * hourMs);
  const demoEvents: DemoEvent[] = initialPayments(midnight - historyDays * dayMs + 7 * hourMs);
  for (let daysAgo = historyDays; daysAgo >= 0; daysAgo--) {
    const day = (((weekday - daysAgo) % 7) + 7) % 7;
    const season = daysAgo <= recentDays ? 1 : isDayOff(daysAgo) ? 0 : earlierShare;
    const jobs = Math.round(
      season * jobsOnAFullDay * (jobShareByWeekday[day] as number) * (0.85 + 0.3 * random()),
    );
    for (let job = 0; job < jobs; job++)
      demoEvents.push(generateJob(random, midnight - daysAgo * dayMs, day === 3 || day === 6));
  }
  return [
    ...demoEvents,
    ...generateDeskPayments(midnight, weekday, isDayOff),
    ...fixedEvents(midnight),
    ...generateAlerts(midnight, weekday, isDayOff),
  ]
    .filter(({ at }) => at < now)
    .sort((a, b) => a.at - b.at);
}

const pick = <T>(random: () => number, all: readonly T[]): T => all[Math.floor(random() * all.length)] as T;

function generateJob(
  random: () => number,
  midnight: number,
  isShort: boolean,
): PrintedDocument | ForgottenDocument {
  const { login, role, short } = pick(
    random,
    random() < 0.35 ? schoolMembers.filter((member) => member.role !== "pupil") : schoolMembers,
  );
  const hour = pick(random, isShort ? hours.filter((each) => each < morningEnds) : hours);
  const at = midnight + (hour + random() * 0.35) * hourMs;
  const copies = role === "teacher" && random() < 0.3 ? 24 + Math.floor(random() * 8) : 1;
  const sides = 1 + Math.floor(random() ** 2 * (copies > 1 ? 3 : role === "pupil" ? 8 : 12));
  const colored = random() < (role === "office" ? 0.15 : 0.22);
  const pages = Array.from({ length: sides }, (_, page) =>
    colored && (page === 0 || random() < 0.25) ? "A" : "a",
  ).join("");
  const title = `${pick(random, subjects[role])} ${1 + Math.floor(random() * 9)}.pdf`;
  const station =
    role === "pupil"
      ? `PC-CDI-0${1 + Math.floor(random() * 8)}`
      : `PORTABLE-${short.split(" ").at(-1)?.toUpperCase() ?? ""}`;
  if (random() < 0.03) return { what: "forgotten", at, login, title, pages, station };
  const printer = colored
    ? pick(random, role === "pupil" ? ["hall"] : ["hall", "profs"])
    : pick(random, role === "pupil" ? ["hall", "cdi", "cdi"] : schoolPrinters.map(({ name }) => name));
  const waitedMs = (1 + random() * 25) * minuteMs;
  return {
    what: "printed",
    at,
    login,
    title,
    pages,
    copies,
    twoSided: random() < 0.5,
    printer,
    station,
    waitedMs,
  };
}

/** Ten euros of credit for each pupil on the first morning. */
const initialPayments = (at: number): DemoPayment[] =>
  schoolMembers
    .filter(({ role }) => role === "pupil")
    .map(({ login }, place) => ({
      what: "paid",
      at: at + place * minuteMs,
      login,
      amount: 100_000,
      reason: "Caisse : rentrée",
    }));

/** Invents payments at the cash desk: on about every other school day a pupil brings a euro before class. */
function generateDeskPayments(
  midnight: number,
  weekday: number,
  isDayOff: (daysAgo: number) => boolean,
): DemoPayment[] {
  const random = createSeededRandom(7);
  const pupils = schoolMembers.filter(({ role }) => role === "pupil");
  return Array.from({ length: historyDays }, (_, i) => historyDays - i).flatMap((daysAgo) => {
    const day = (((weekday - daysAgo) % 7) + 7) % 7;
    const at = midnight - daysAgo * dayMs + 7.7 * hourMs;
    const { login } = pick(random, pupils);
    if (day === 0 || day === 6 || isDayOff(daysAgo) || random() < 0.5) return [];
    return [{ what: "paid", at, login, amount: 10_000, reason: "Caisse du secrétariat" }];
  });
}

/**
 * Generates past alerts: a jam about every two school weeks, empty trays, low toner every two months, and one
 * overnight power cut.
 */
function generateAlerts(
  midnight: number,
  weekday: number,
  isDayOff: (daysAgo: number) => boolean,
): PastAlert[] {
  const random = createSeededRandom(11);
  const found: PastAlert[] = [];
  for (let daysAgo = historyDays; daysAgo > 0; daysAgo--) {
    const day = (((weekday - daysAgo) % 7) + 7) % 7;
    const morning = midnight - daysAgo * dayMs;
    for (const [place, { name: printer }] of schoolPrinters.entries()) {
      const kind = random();
      const hour = 8 + 8 * random();
      const part = random();
      const at = morning + hour * hourMs;
      if ((daysAgo + 17 * place) % 61 === 0)
        found.push({ what: "stood", at, ms: 40 * hourMs, printer, cause: "supply", supply: "Black Toner" });
      if (day === 0 || day === 6 || isDayOff(daysAgo)) continue;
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
