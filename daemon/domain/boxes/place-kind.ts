// The kinds of place, and what each presets. A kind forbids nothing.
import { schoolCalendar } from "../calendar.ts";

export const placeKinds = ["school", "university", "library", "office", "shop"] as const;
export type PlaceKind = (typeof placeKinds)[number];

/** The subjects of the console whose tabs some kinds of place do without. */
export const optionalTabs = [
  "print-room",
  "queues",
  "leases",
  "groups",
  "activities",
  "directories",
  "new-year",
  "visitors",
  "who-may-what",
  "rules",
  "cash-desk",
  "budgets",
  "payments",
  "vouchers",
] as const;
export type OptionalTab = (typeof optionalTabs)[number];

/** Stored choices and requests may also name three kinds of reports, which are always shown. */
export const tabTopics = [...optionalTabs, "costs", "takings", "paper"] as const;
export type TabTopic = (typeof tabTopics)[number];

interface PlacePreset {
  /** The first days of the year and of its terms, as MM-DD. */
  readonly calendar: { readonly yearStarts: string; readonly terms: readonly string[] };
  /**
   * Who prints besides the staff: `enrolled` people come from lists, `walk-in` people need no account and pay
   * before they print.
   */
  readonly audience: "enrolled" | "walk-in" | "none";
  /** What the first run proposes. `mixed` is offered pages, then credit. */
  readonly payers: { readonly audience: "mixed" | "prepaid"; readonly staff: "department" | "establishment" };
  /** The tabs that show even while they are empty. */
  readonly tabs: readonly TabTopic[];
}

const calendarYear = { yearStarts: "01-01", terms: ["01-01", "04-01", "07-01", "10-01"] };

export const placePresets: Readonly<Record<PlaceKind, PlacePreset>> = {
  school: {
    calendar: schoolCalendar,
    audience: "enrolled",
    payers: { audience: "mixed", staff: "department" },
    tabs: ["groups", "directories", "new-year", "who-may-what", "cash-desk", "budgets", "payments"],
  },
  university: {
    calendar: { yearStarts: "09-01", terms: ["09-01", "02-01"] },
    audience: "enrolled",
    payers: { audience: "prepaid", staff: "department" },
    tabs: [
      "print-room",
      "queues",
      "groups",
      "directories",
      "new-year",
      "who-may-what",
      "budgets",
      "payments",
    ],
  },
  library: {
    calendar: calendarYear,
    audience: "walk-in",
    payers: { audience: "prepaid", staff: "establishment" },
    tabs: ["directories", "visitors", "cash-desk", "payments", "vouchers"],
  },
  office: {
    calendar: calendarYear,
    audience: "none",
    payers: { audience: "prepaid", staff: "department" },
    tabs: ["queues", "groups", "directories", "who-may-what", "budgets"],
  },
  shop: {
    calendar: calendarYear,
    audience: "walk-in",
    payers: { audience: "prepaid", staff: "establishment" },
    tabs: ["print-room", "visitors", "cash-desk", "payments", "vouchers"],
  },
};

export const isWalkIn = (kind: PlaceKind): boolean => placePresets[kind].audience === "walk-in";
