// Counts the people who cannot print until an administrator acts, by cause. It ignores a used-up quota, which
// renews by itself, and a single empty account, which its owner can top up.
import { type Obstacle, obstacles } from "../domain/limits/group-overview.ts";
import type { LongWork } from "../domain/long-work.ts";
import type { Reach } from "../domain/access/role-permissions.ts";
import { sumAll } from "../domain/sum.ts";
import { keys } from "./keys.ts";
import { PrintObstacles } from "./print-obstacles.ts";
import type { StateReader } from "./reader.ts";

export interface BlockedPeople {
  readonly obstacle: Obstacle;
  readonly people: number;
  /** The titles of the departments or groups with the most of these people. */
  readonly units: readonly string[];
  /** The number of further departments or groups. */
  readonly moreUnits: number;
}

const maxNamedUnits = 2;
const noUnit = "";

export function* countBlockedPeople(state: StateReader, within: Reach): LongWork<BlockedPeople[]> {
  // Without a printer nobody can print, which the box reports as a finding of its own.
  if ([...state.scan("/q/printer/", { limit: 1 })].length === 0) return [];
  const judge = new PrintObstacles(state, "until-refill");
  const blocked: { obstacle: Obstacle; unit: string; people: number }[] = [];
  const printingUnits = new Set<string>();
  for (const { richest, people, department, groups } of yield* state.people.cohorts(
    within,
    judge.exceptions,
  )) {
    yield;
    if (!state.get(keys.user(richest.id))) continue;
    const unit = findUnitTitle(state, department, groups[0]);
    const obstacle = judge.find(richest);
    if (obstacle) blocked.push({ obstacle, unit, people });
    // People without a unit, such as administrators, count as out of credit only if nobody can print.
    else printingUnits.add(unit).add(noUnit);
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
    const moreUnits = Math.max(0, units.length - maxNamedUnits);
    return people === 0 ? [] : [{ obstacle, people, units: units.slice(0, maxNamedUnits), moreUnits }];
  });
}

function findUnitTitle(
  state: StateReader,
  department: string | undefined,
  group: string | undefined,
): string {
  const name = department ?? group;
  if (name === undefined) return noUnit;
  return state.get(keys.unit(department === undefined ? "group" : "department", name))?.title ?? name;
}
