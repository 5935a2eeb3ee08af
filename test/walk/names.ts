// The names that steps use. Each kind has only a few, so that things are removed and made again under old names.
import type { Chance } from "#test/sim/random.ts";
import { staff } from "./callers.ts";
import type { Site } from "./site.ts";

const usualNames = {
  user: ["amelie", "karim", "zoe", "ines", "bruno"],
  printer: ["hall", "laser", "plotter"],
  queue: ["school", "staff-room"],
  price: ["default", "cheap"],
  terminal: ["lobby", "annex", "door"],
  copier: ["corner", "basement"],
  till: ["desk", "shop"],
  site: ["north", "south"],
  group: ["pupils", "teachers", "choir"],
  department: ["maths", "letters"],
  activity: ["trip", "theatre"],
  source: ["registry", "pushed"],
  contract: ["cards"],
  provider: ["campus"],
  scanner: ["flatbed"],
  profile: ["door-reader"],
} as const;

export type Kind = keyof typeof usualNames;

export const isKind = (word: string): word is Kind => word in usualNames;

/** The staff are left out, because a walk that dismisses them can do little afterwards. */
export function listExisting({ box }: Site, kind: Kind): string[] {
  if (kind === "user")
    return box
      .scan("/q/user/")
      .flatMap(({ login, closed, visit }) => (closed || visit || login in staff ? [] : login));
  const isUnit = ["site", "group", "department", "activity"].includes(kind);
  return box.scan(isUnit ? `/q/unit/${kind}/` : `/q/${kind}/`).map(({ name }) => name);
}

/** `existing` is the probability of a name that is in use. Otherwise it is a usual one, or now and then a fresh one. */
export function drawName(site: Site, chance: Chance, kind: Kind, existing = 0.85): string {
  const names = listExisting(site, kind).sort();
  if (chance.is(existing) && names.length > 0) return chance.pick(names);
  const unused = usualNames[kind].filter((name) => !names.includes(name));
  if (chance.is(0.1)) return `${kind}-${chance.below(1_000)}`;
  return chance.pick(unused.length > 0 ? unused : usualNames[kind]);
}
