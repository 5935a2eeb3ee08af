// Counts the people who cannot print until an administrator acts, by cause. It ignores a used-up quota, which
// renews by itself, a single empty account, which its owner can top up, and all empty accounts where people prepay.

import type { Reach } from "#domain/access/role-permissions.ts";
import { type Obstacle, obstacles } from "#domain/limits/print-terms.ts";
import type { LongWork } from "#domain/long-work.ts";
import { sumAll } from "#domain/sum.ts";
import { createCaveatFinder } from "../release/print-caveats.ts";
import { SampleSite } from "../release/sample-site.ts";
import type { StateReader } from "../storage/reader.ts";
import { createPrepayTest, PersonKinds } from "./person-kinds.ts";
import { findStoredUnit } from "./units.ts";

export interface BlockedPeople {
  readonly obstacle: Obstacle;
  readonly people: number;
  /** The titles of the departments or groups with the most of these people. */
  readonly units: readonly string[];
  /** The number of further departments or groups. The people in none count as one. */
  readonly moreUnits: number;
  /** Set if a rule gives some of their documents another price or payer, so that those might print. */
  readonly hasExceptions?: true;
}

const maxNamedUnits = 2;
const noUnit = "";

export function* countBlockedPeople(state: StateReader, within: Reach): LongWork<BlockedPeople[]> {
  const site = new SampleSite(state);
  // Without a printer nobody can print, which the box reports as a finding of its own.
  if (!site.hasPrinters) return [];
  const prepays = createPrepayTest(site.state);
  const kinds = new PersonKinds(site, (samples) => {
    const blocker = samples.findBlocker();
    return { blocker: blocker?.obstacle === "credit" && prepays(samples.choice) ? undefined : blocker };
  });
  const blocked: { obstacle: Obstacle; unit: string; people: number }[] = [];
  const findCaveats = createCaveatFinder(state);
  const excepted = new Set<Obstacle>();
  const printingUnits = new Set<string>();
  for (const { kind, members, department, groups } of yield* kinds.listCohorts(within)) {
    yield;
    const { blocker } = kind;
    const unit = findUnitTitle(state, department, groups[0]);
    const people = blocker ? members.filter(({ funds }) => funds < blocker.missing).length : 0;
    if (blocker && people > 0) {
      const { obstacle } = blocker;
      blocked.push({ obstacle, unit, people });
      const isAboutPaying = obstacle !== "right" && obstacle !== "rule";
      if (isAboutPaying && findCaveats({ groups, department, members }).includes("price"))
        excepted.add(obstacle);
    }
    // People without a unit, such as administrators, count as out of credit only if nobody can print.
    if (people < members.length) printingUnits.add(unit).add(noUnit);
  }
  return obstacles.flatMap((obstacle) => {
    const sizes = new Map<string, number>();
    for (const each of blocked)
      if (each.obstacle === obstacle && !(obstacle === "credit" && printingUnits.has(each.unit)))
        sizes.set(each.unit, (sizes.get(each.unit) ?? 0) + each.people);
    const people = sumAll(sizes.values());
    const units = [...sizes]
      .sort(([, a], [, b]) => b - a)
      .flatMap(([unit]) => (unit === noUnit ? [] : [unit]));
    const hasOthers = units.length > 0 && sizes.has(noUnit);
    const moreUnits = Math.max(0, units.length - maxNamedUnits) + Number(hasOthers);
    const marks = excepted.has(obstacle) ? ({ hasExceptions: true } as const) : {};
    return people === 0
      ? []
      : [{ obstacle, people, units: units.slice(0, maxNamedUnits), moreUnits, ...marks }];
  });
}

function findUnitTitle(
  state: StateReader,
  department: string | undefined,
  group: string | undefined,
): string {
  const name = department ?? group;
  if (name === undefined) return noUnit;
  return findStoredUnit(state, department === undefined ? "group" : "department", name)?.title ?? name;
}
