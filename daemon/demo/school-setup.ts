// Sets the demo school up through the real commands: its box, prices, printers, till, limits and users.

import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { defined } from "#domain/defined.ts";
import type { PriceName, PrinterName, QueueName, TillName, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import type { Calendar } from "./events.ts";
import { activitiesByLogin, groupsByPrinter, setSchoolLimits } from "./limits.ts";
import type { PastBox } from "./past-box.ts";
import {
  groupByRole,
  printRoom,
  type School,
  type SchoolPrinter,
  schoolCopier,
  schoolMembers,
  schoolPrices,
  schoolQueue,
  schoolZone,
  simulatedCapabilitiesOf,
} from "./school.ts";

export interface HistoryParts extends Calendar {
  readonly past: PastBox;
  readonly school: School;
  readonly random: Random;
  /** Password of the named users, and of those with a role. */
  readonly password: string;
  readonly uriOf: (printer: SchoolPrinter) => string;
}

export type UserOf = (login: string) => UserId;

export const operator: Actor = { kind: "operator", name: "bernard" };
/** The actor who sets the school up before its administrator has an account. */
export const installer: Actor = { kind: "operator", name: "cli" };
export const till = {
  name: "accueil" as TillName,
  title: "Accueil",
  mostHeld: money(3_000_000),
  mostADay: dailyTakingsLimit,
  zone: schoolZone,
} as const;

/** Returns the time at which the invented history begins: a day before its first school day. */
export const historyStartOf = ({ historyDays }: School, midnight: number): number =>
  midnight - (historyDays + 1) * dayMs;

export function setUpSchool({ past, school, midnight, random, uriOf }: HistoryParts): void {
  const at = historyStartOf(school, midnight) + 9 * hourMs;
  const box: Actor = { kind: "box", name: past.box };
  past.must(at, {
    name: "init-box",
    by: box,
    box: past.box,
    boxName: "lycee",
    incarnation: uuidv7(at, random),
    currency: "EUR",
  });
  for (const { name, mono, color, sizes } of schoolPrices) {
    const profile = { name: name as PriceName, mono: money(mono), color: money(color), sizes };
    past.must(at, { name: "set-price", by: installer, profile });
  }
  for (const printer of school.printers) addPrinter(past, at, printer, uriOf(printer));
  past.must(at, { name: "set-print-room", by: installer, room: printRoom });
  past.must(at, { name: "set-till", by: installer, till: { ...till, box: past.box } });
  const names = school.printers.map(({ name }) => name as PrinterName);
  past.must(at, {
    name: "set-queue",
    by: installer,
    queue: { name: schoolQueue as QueueName, mode: "pull", printers: names },
    makeDefault: true,
  });
  past.must(at, {
    name: "set-terminal",
    by: box,
    terminal: { name: schoolCopier.terminal, printers: names },
  });
  const trial = { at, made: 3, counted: 3, locked: true, runsOn: 1 } as const;
  past.must(at, {
    name: "set-copier",
    by: installer,
    copier: { ...schoolCopier, box: past.box, trial },
  });
  setSchoolLimits(past, at, installer, school);
}

/** Adds the school's users with their cards, and returns the function that finds a user's id. */
export async function enrolMembers({
  past,
  school,
  midnight,
  random,
  password,
}: HistoryParts): Promise<UserOf> {
  const hash = await past.secrets.hashSecret(password);
  const users = new Map<string, UserId>();
  for (const [place, member] of school.members.entries()) {
    const { login, name: displayName, department, role, card, consoleRole } = member;
    const at = historyStartOf(school, midnight) + 10 * hourMs + place * 1_000;
    const user = uuidv7(at, random) as UserId;
    users.set(login, user);
    const activities = activitiesByLogin[login];
    const profile = {
      department,
      groups: [groupByRole[role]],
      ...(activities ? { activities, asksActivity: activities.length > 1 } : {}),
    };
    const named = { by: operator, user, login, displayName };
    if (login === operator.name) {
      // No language is stored in the profile, so that the pages follow the viewer's browser.
      past.must(at, { name: "claim-box", ...named, password: hash });
      // The secretary also runs the print room, and so sees the pages of orders.
      const roles = ["administrator", "print-room"] as const;
      past.must(at, { name: "change-user", by: operator, user, change: { ...profile, roles } });
    } else {
      past.must(at, {
        name: "add-user",
        ...named,
        limited: role === "pupil" || role === "supervisor",
        ...profile,
      });
      const change = { password: hash, ...defined({ roles: consoleRole && [consoleRole] }) };
      if (consoleRole || schoolMembers.includes(member))
        past.must(at, { name: "change-user", by: operator, user, change });
    }
    past.must(at, { name: "add-card", by: operator, user, index: past.secrets.cardIndex(card) });
  }
  return (login) => {
    const user = users.get(login);
    if (user === undefined) throw new Error(`nobody is called ${login}`);
    return user;
  };
}

/** Adds a simulated printer that is calibrated already. */
export function addPrinter(past: PastBox, at: number, printer: SchoolPrinter, uri: string): void {
  const name = printer.name as PrinterName;
  const set = {
    printer: name,
    title: printer.title,
    uri,
    price: printer.price as PriceName,
    groups: groupsByPrinter[name] ?? [],
  };
  past.must(at, { name: "set-printer", by: installer, ...set });
  const evidence = { perCopy: false, countsBlankBacks: false, calibratedAt: at };
  past.must(at, {
    name: "report-printer",
    by: { kind: "box", name: past.box },
    printer: name,
    capabilities: simulatedCapabilitiesOf(printer, at),
    evidence,
  });
}
