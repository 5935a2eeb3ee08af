// Defines the school that `npm run demo` shows: the named users, and enough others to make 600.
import { dateAt, daysBetween, firstDayOfSpan } from "#domain/calendar.ts";
import type { Role } from "#domain/people/user.ts";
import { dayMs } from "#domain/time-units.ts";
import {
  type School,
  type SchoolMember,
  type SchoolPrinter,
  type SchoolRole,
  schoolMembers,
  schoolPrinters,
  schoolZone,
} from "./school.ts";
import { createSeededRandom, pick } from "./seeded-random.ts";

const headcount = 600;

/** How many teachers each department has besides the named ones, and its yearly budget in euros. */
export const departments = [
  { name: "Sciences", teachers: 8, budget: 3_200 },
  { name: "Lettres", teachers: 7, budget: 3_000 },
  { name: "Histoire-géographie", teachers: 6, budget: 2_300 },
  { name: "Langues", teachers: 8, budget: 2_700 },
  { name: "Mathématiques", teachers: 7, budget: 2_500 },
  { name: "Arts plastiques", teachers: 2, budget: 1_400 },
] as const;

const classes = ["Seconde", "Première", "Terminale"].flatMap((year) =>
  [..."ABCDEF"].map((letter) => `${year} ${letter}`),
);

const firstNames = `Adam Alice Anaïs Antoine Arthur Aya Baptiste Chloé Clara Clément Éléonore Élise Emma Enzo Éva
  Fatou Gabriel Gaëlle Ibrahim Jade Jeanne Jules Julie Karim Léo Lina Lou Louis Louise Lucas Maël Manon Margaux
  Mathis Mehdi Nathan Nina Nour Paul Quentin Raphaël Romane Salomé Sarah Simon Théo Tom Valentin Yasmine Zoé`;
const lastNames = `André Arnaud Barbier Bertrand Blanc Bonnet Boyer Caron Chevalier Colin Da-Silva Diallo Dubois
  Dumas Dupuy Fabre Fournier Gaillard Gauthier Girard Guérin Haddad Henry Joly Lacroix Leclerc Lefèvre Legrand
  Lemoine Leroy Marchand Masson Mercier Meyer Moulin Muller Perrin Picard Renard Rey Robin Rousseau Schmitt
  Tessier Traoré Vidal`;

const staffWithRoles: readonly (readonly [login: string, name: string, department: string, Role])[] = [
  ["n.ferrand", "Nadia Ferrand", "Direction", "department-head"],
  ["m.aubree", "Marc Aubrée", "Intendance", "cashier"],
  ["k.lebon", "Kévin Lebon", "Intendance", "technician"],
  ["h.carrel", "Hélène Carrel", "Intendance", "auditor"],
  ["a.rouvier", "Agnès Rouvier", "Direction", "director"],
];

const cardOf = (place: number): string => `04D3${place.toString(16).toUpperCase().padStart(6, "0")}`;
const toLogin = (name: string): string =>
  name.normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase().replace(" ", ".");

function inventMembers(): SchoolMember[] {
  const random = createSeededRandom(600);
  const members = [...schoolMembers];
  for (const [login, name, department, consoleRole] of staffWithRoles)
    members.push({
      login,
      name,
      short: name,
      department,
      role: "office",
      card: cardOf(members.length),
      consoleRole,
    });
  const names = new Set(members.map(({ name }) => name));
  const first = firstNames.split(/\s+/);
  const last = lastNames.split(/\s+/);
  const add = (role: SchoolRole, department: string): void => {
    let name: string;
    do name = `${pick(random, first)} ${pick(random, last)}`;
    while (names.has(name));
    names.add(name);
    members.push({ login: toLogin(name), name, short: name, department, role, card: cardOf(members.length) });
  };
  for (const { name, teachers } of departments) for (let i = 0; i < teachers; i++) add("teacher", name);
  for (let i = 0; i < 4; i++) add("supervisor", "Vie scolaire");
  while (members.length < headcount) add("pupil", classes[members.length % classes.length] as string);
  return members;
}

export const wholeSchoolMembers: readonly SchoolMember[] = inventMembers();

/** The simulated printers. The school's ninth printer is known only from the log of a print server. */
export const wholeSchoolPrinters: readonly SchoolPrinter[] = [
  ...schoolPrinters.map((printer) =>
    printer.name === "profs" ? { ...printer, query: `${printer.query}&trays=75,0,50` } : printer,
  ),
  { name: "repro", title: "Reprographie", query: "?color=no&black=88", price: "noir", forStaff: true },
  { name: "arts", title: "Atelier d’arts", query: "?black=55&cyan=43&magenta=4&yellow=36", price: "default" },
  {
    name: "sciences",
    title: "Laboratoire",
    query: "?a3=no&black=66&cyan=84&magenta=79&yellow=75",
    price: "default",
  },
  {
    name: "secretariat",
    title: "Secrétariat",
    query: "?black=91&cyan=57&magenta=62&yellow=48",
    price: "default",
    forStaff: true,
  },
  { name: "internat", title: "Internat", query: "?color=no&a3=no&black=69", price: "noir", trouble: "off" },
];

/** Describes the whole school, with a history of two full school years and the running one. */
export function describeWholeSchool(midnight: number): School {
  const today = dateAt(midnight + dayMs / 2, schoolZone);
  const firstYear = Number(firstDayOfSpan("year", today).slice(0, 4)) - 2;
  return {
    members: wholeSchoolMembers,
    printers: wholeSchoolPrinters,
    historyDays: daysBetween(`${firstYear}-09-01`, today),
    staffJobs: 8,
    pupilJobs: 2,
    recentPupilJobs: 24,
    classesPerHandout: 3,
    quotaFactor: 4,
  };
}
