// Invents a year at the school, as acts with their times: prints and payments. PURE: the same days from the same start.
import type { AlertFacts } from "../domain/alert.ts";
import { dateAt } from "../domain/calendar.ts";
import type { Role } from "./school.ts";
import { members, printers } from "./school.ts";
import { dayMs, hourMs, minuteMs } from "../domain/time-units.ts";

export interface PrintedDocument {
  readonly what: "printed";
  /** Time of the last sheet. */
  readonly at: number;
  readonly login: string;
  readonly title: string;
  /** A letter a page, as documents are packed: a is A4, b is A3, capitals are in colour. */
  readonly pages: string;
  readonly copies: number;
  readonly twoSided: boolean;
  readonly printer: string;
  readonly station: string;
  /** Time between sending and that. */
  readonly waitedMs: number;
  /** Number of sides after which it jammed: the others are refunded. */
  readonly jammedAfter?: number;
}

/** Sent a day before, and never asked for. */
export interface ForgottenDocument
  extends Pick<PrintedDocument, "at" | "login" | "title" | "pages" | "station"> {
  readonly what: "forgotten";
}

export interface Payment {
  readonly what: "paid";
  readonly at: number;
  readonly login: string;
  /** Ten-thousandths of a euro; a correction may be anything but 0. */
  readonly amount: number;
  readonly reason: string;
  readonly correction?: true;
}

/** A printer was stopped, or the box was off, until then. */
export interface PastAlert extends AlertFacts {
  readonly what: "stood";
  readonly at: number;
  readonly ms: number;
  /** Absent: the box. */
  readonly printer?: string;
}

export type DemoEvent = PrintedDocument | ForgottenDocument | Payment | PastAlert;

export const daysBack = 365;
/** Days for which people look at single jobs: before them the school prints less, and has holidays. */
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

/** Share of a full day's jobs for each weekday, from Sunday. Wednesday afternoon and Saturday afternoon are free. */
const shareOf = [0, 0.95, 1.1, 0.6, 1.15, 1, 0.2] as const;
const jobsOnAFullDay = 26;
/** Before class, the breaks, and the rush before the afternoon. */
const hours = [
  7.6, 7.8, 8, 8.2, 9.9, 10, 10.1, 11.5, 12.2, 12.6, 13, 13.2, 13.4, 15.4, 16.1, 16.6, 17.2,
] as const;
const morningEnds = 12.7;

const subjects: Readonly<Record<Role, readonly string[]>> = {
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

/** A sequence that looks like chance and is the same each time (Numerical Recipes' constants). */
function chanceFrom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/**
 * `midnight`: of today, where the school is; `weekday`: today's, Sunday is 0; `holidaysOf`: time of the day whose holidays lie behind it, where
 * that is not today. In the order they happened, none after `now`.
 */
export function daysBefore(
  now: number,
  midnight: number,
  weekday: number,
  holidaysOf = midnight,
): DemoEvent[] {
  const chance = chanceFrom(2026);
  const isFree = (back: number): boolean => isHoliday(holidaysOf - back * dayMs + 12 * hourMs);
  const acts: DemoEvent[] = welcome(midnight - daysBack * dayMs + 7 * hourMs);
  for (let back = daysBack; back >= 0; back--) {
    const day = (((weekday - back) % 7) + 7) % 7;
    const season = back <= recentDays ? 1 : isFree(back) ? 0 : earlierShare;
    const jobs = Math.round(season * jobsOnAFullDay * (shareOf[day] as number) * (0.85 + 0.3 * chance()));
    for (let job = 0; job < jobs; job++)
      acts.push(oneJob(chance, midnight - back * dayMs, day === 3 || day === 6));
  }
  return [
    ...acts,
    ...atTheDesk(midnight, weekday, isFree),
    ...events(midnight),
    ...alerts(midnight, weekday, isFree),
  ]
    .filter(({ at }) => at < now)
    .sort((a, b) => a.at - b.at);
}

const pick = <T>(chance: () => number, all: readonly T[]): T => all[Math.floor(chance() * all.length)] as T;

function oneJob(
  chance: () => number,
  midnight: number,
  isShort: boolean,
): PrintedDocument | ForgottenDocument {
  const { login, role, short } = pick(
    chance,
    chance() < 0.35 ? members.filter((one) => one.role !== "pupil") : members,
  );
  const hour = pick(chance, isShort ? hours.filter((each) => each < morningEnds) : hours);
  const at = midnight + (hour + chance() * 0.35) * hourMs;
  const copies = role === "teacher" && chance() < 0.3 ? 24 + Math.floor(chance() * 8) : 1;
  const sides = 1 + Math.floor(chance() ** 2 * (copies > 1 ? 3 : role === "pupil" ? 8 : 12));
  const colored = chance() < (role === "office" ? 0.15 : 0.22);
  const pages = Array.from({ length: sides }, (_, page) =>
    colored && (page === 0 || chance() < 0.25) ? "A" : "a",
  ).join("");
  const title = `${pick(chance, subjects[role])} ${1 + Math.floor(chance() * 9)}.pdf`;
  const station =
    role === "pupil"
      ? `PC-CDI-0${1 + Math.floor(chance() * 8)}`
      : `PORTABLE-${short.split(" ").at(-1)?.toUpperCase() ?? ""}`;
  if (chance() < 0.03) return { what: "forgotten", at, login, title, pages, station };
  const printer = colored
    ? pick(chance, role === "pupil" ? ["hall"] : ["hall", "profs"])
    : pick(chance, role === "pupil" ? ["hall", "cdi", "cdi"] : printers.map(({ name }) => name));
  const waitedMs = (1 + chance() * 25) * minuteMs;
  return {
    what: "printed",
    at,
    login,
    title,
    pages,
    copies,
    twoSided: chance() < 0.5,
    printer,
    station,
    waitedMs,
  };
}

/** Ten euros for every user who pays, on the first morning. */
const welcome = (at: number): Payment[] =>
  members
    .filter(({ role }) => role === "pupil")
    .map(({ login }, place) => ({
      what: "paid",
      at: at + place * minuteMs,
      login,
      amount: 100_000,
      reason: "Caisse : rentrée",
    }));

/** Invents payments at the cash desk: on about every other school day a pupil brings a euro before class. */
function atTheDesk(midnight: number, weekday: number, isFree: (back: number) => boolean): Payment[] {
  const chance = chanceFrom(7);
  const pupils = members.filter(({ role }) => role === "pupil");
  return Array.from({ length: daysBack }, (_, i) => daysBack - i).flatMap((back) => {
    const day = (((weekday - back) % 7) + 7) % 7;
    const at = midnight - back * dayMs + 7.7 * hourMs;
    const { login } = pick(chance, pupils);
    if (day === 0 || day === 6 || isFree(back) || chance() < 0.5) return [];
    return [{ what: "paid", at, login, amount: 10_000, reason: "Caisse du secrétariat" }];
  });
}

/** One paper jam in two weeks of school or so, paper that runs out, toner that lasts for two months, and a night without power. */
function alerts(midnight: number, weekday: number, isFree: (back: number) => boolean): PastAlert[] {
  const chance = chanceFrom(11);
  const found: PastAlert[] = [];
  for (let back = daysBack; back > 0; back--) {
    const day = (((weekday - back) % 7) + 7) % 7;
    const morning = midnight - back * dayMs;
    for (const [place, { name: printer }] of printers.entries()) {
      const kind = chance();
      const hour = 8 + 8 * chance();
      const part = chance();
      const at = morning + hour * hourMs;
      if ((back + 17 * place) % 61 === 0)
        found.push({ what: "stood", at, ms: 40 * hourMs, printer, cause: "supply", supply: "Black Toner" });
      if (day === 0 || day === 6 || isFree(back)) continue;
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

/** A jam that gave money back, and a refund by hand, on any day with users at school. */
function events(midnight: number): DemoEvent[] {
  const at = (back: number, hour: number): number => midnight - back * dayMs + hour * hourMs;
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
