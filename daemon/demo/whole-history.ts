// Generates the whole school's history: its budgets and their managers, its years of printing, and the recent
// events that an operator still has to handle.
import { dateAt } from "#domain/calendar.ts";
import type { CommandId, PriceName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { noAmounts } from "#domain/money/till.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { type DemoEvent, generateDemoEvents } from "./events.ts";
import { float, playEvents } from "./history.ts";
import { schoolRules, setPupilGrantPlan } from "./limits.ts";
import { planMeterReadings } from "./meters/meter-readings.ts";
import { schoolPrices, schoolZone as zone } from "./school.ts";
import {
  enrolMembers,
  type HistoryParts,
  historyStartOf,
  installer,
  operator,
  setUpSchool,
  till,
  type UserOf,
} from "./school-setup.ts";
import { examPaperRule } from "./watermarks.ts";
import { departments } from "./whole-school.ts";

const euro = 10_000;
const cashier: Actor = { kind: "operator", name: "m.aubree" };
/** The prints for which a pupil requests a refund once the box is running. */
export const spoiledPrints = [
  {
    login: "hugo",
    title: "Dossier Grand oral.pdf",
    pages: "AAAAAA",
    reason: "Traits noirs sur mes 6 pages couleur",
  },
  { login: "lea", title: "Fiche de révision.pdf", pages: "aaaa", reason: "Pages trop pâles, illisibles" },
] as const;

/** Sets the whole school up, and plays its history up to now. */
export async function playWholeHistory(parts: HistoryParts): Promise<void> {
  const { past, school, midnight } = parts;
  const start = historyStartOf(school, midnight);
  setUpSchool(parts);
  setPupilGrantPlan(past, start + 9 * hourMs, installer);
  const [prices] = schoolPrices;
  const setColorPrice = (at: number, by: Actor, color: number): unknown =>
    past.must(at, {
      name: "set-price",
      by,
      profile: { ...prices, name: prices.name as PriceName, mono: money(prices.mono), color: money(color) },
    });
  setColorPrice(start + 9.5 * hourMs, installer, prices.color + 200);
  const userOf = await enrolMembers(parts);
  openBudgets(parts, userOf, start + 14 * hourMs);
  const events = [...generateDemoEvents(school, parts), ...listRecentEvents(parts)].sort(
    (a, b) => a.at - b.at,
  );
  const extraHistories: readonly ((until: number) => void)[] = [planMeterReadings(parts, events)];
  let isCheaper = false;
  playEvents(parts, userOf, events, (morning) => {
    const until = events.find(({ at }) => at >= morning + dayMs)?.at ?? parts.now;
    for (const playUntil of extraHistories) playUntil(until);
    if (isCheaper || morning < midnight - 100 * dayMs) return;
    isCheaper = true;
    setColorPrice(morning + 18 * hourMs, operator, prices.color);
  });
  addRecentActs(parts, userOf);
}

function openBudgets({ past, school }: HistoryParts, userOf: UserOf, at: number): void {
  for (const [place, { name, budget }] of departments.entries()) {
    const owner = { kind: "department", name } as const;
    const head =
      name === "Sciences" ? "n.ferrand" : school.members.find(({ department }) => department === name)?.login;
    past.must(at, { name: "set-unit", by: operator, unit: { ...owner, manager: userOf(head ?? "") } });
    const amount = money(budget * euro);
    past.must(at, {
      name: "open-budget",
      id: `demo.budget.${place}` as CommandId,
      by: operator,
      owner,
      amount,
      reason: "Dotation de l’année",
      refill: { way: "fill-up", amount, span: "year", zone },
    });
  }
  for (const name of ["Fête de la science", "Club robotique"])
    past.must(at, {
      name: "set-unit",
      by: operator,
      unit: { kind: "activity", name, manager: userOf("o.faure") },
    });
  past.must(at, { name: "set-unit", by: operator, unit: { kind: "site", name: "Trois-Rives", zone } });
}

/** Lists the spoiled prints, and the prints with which one pupil uses up this month's colour pages. */
function listRecentEvents({ now, midnight, school }: HistoryParts): DemoEvent[] {
  const job = {
    what: "printed",
    copies: 1,
    twoSided: false,
    printer: "hall",
    station: "PC-CDI-02",
    waitedMs: minuteMs,
  } as const;
  const yesterday = midnight - dayMs + 10 * hourMs;
  const isFirstOfMonth = dateAt(now, zone).slice(0, 7) !== dateAt(yesterday, zone).slice(0, 7);
  const at = isFirstOfMonth ? now - hourMs : yesterday;
  const { login } = school.members.at(-1) ?? { login: "" };
  return [
    ...spoiledPrints.map(({ login, title, pages }) => ({ ...job, at: yesterday, login, title, pages })),
    { what: "paid", at: at - hourMs, login, amount: 15 * euro, reason: "Caisse du secrétariat" },
    { ...job, at, login, title: "Affiches du club théâtre.pdf", pages: "AAAAAA", copies: 10 },
  ];
}

function addRecentActs({ past, now }: HistoryParts, userOf: UserOf): void {
  const at = now - 20 * minuteMs;
  const by = operator;
  past.must(at, {
    name: "set-rules",
    by,
    zone,
    rules: [
      ...schoolRules,
      examPaperRule,
      {
        id: "couleur-eleves",
        title: "Plus de 10 pages en couleur : accord d’un professeur",
        when: { groups: ["élèves"], colorPagesOver: 10 },
        action: { do: "approve", approver: { kind: "person", name: "c.martin" } },
      },
    ],
  });
  past.must(at, {
    name: "set-quota",
    by,
    quota: { owner: { kind: "user", name: userOf("yanis") }, limits: { color: 120 }, span: "month", zone },
  });
  past.must(at, { name: "set-transfers", by, open: true });
  past.must(at, {
    name: "set-delegation",
    by,
    user: userOf("c.martin"),
    to: userOf("s.nguyen"),
    endsAt: now + 60 * dayMs,
  });
  // The cashier takes a payment and finds the till one coin short. If the administrator has opened the till
  // today, no cashier may use it, so he does that himself.
  const id = (name: string): CommandId => `demo.short.${name}` as CommandId;
  const opened = past.executeAt(at, {
    name: "open-till",
    by: cashier,
    id: id("open"),
    till: till.name,
    float,
  });
  const atTill = isRefusal(opened) ? operator : cashier;
  past.must(at, {
    name: "top-up",
    by: atTill,
    id: id("pay"),
    user: userOf("camille"),
    amount: money(5 * euro),
    reason: "Caisse du secrétariat",
    till: { name: till.name, form: "cash" },
  });
  const { held } = past.must(at, {
    name: "empty-till",
    by: atTill,
    id: id("bank"),
    till: till.name,
    amounts: { ...noAmounts, cash: money(5 * euro) },
  });
  past.must(at + minuteMs, {
    name: "close-till",
    by: atTill,
    id: id("count"),
    till: till.name,
    counted: { ...held, cash: money(held.cash - euro / 2) },
    left: money(40 * euro),
  });
}
