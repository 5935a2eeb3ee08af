// Steps for tests of quotas and refunds: Amélie prints, and her quotas are read as the API reads them.
import assert from "node:assert/strict";
import { defined } from "../../../daemon/domain/defined.ts";
import { type JobId, refundOf, type ReservationId } from "../../../daemon/domain/ids.ts";
import type { Job } from "../../../daemon/domain/job.ts";
import { money } from "../../../daemon/domain/money.ts";
import type { Quota, QuotaOwner } from "../../../daemon/domain/quota.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import type { Command } from "../../../daemon/state/commands.ts";
import { answer } from "../../../daemon/state/queries.ts";
import type { StateReader } from "../../../daemon/state/reader.ts";
import { amelie, arrive, asAmelie, byBox, facts, hall, jobOf, operator, printed, school } from "./school.ts";
import { box, type World } from "./world.ts";

export const person: QuotaOwner = { kind: "user", name: amelie };
export const physics: QuotaOwner = { kind: "department", name: "physics" };
export const project: QuotaOwner = { kind: "activity", name: "P-1" };
export const group = (name: string): QuotaOwner => ({ kind: "group", name });

export const changeAmelie = (world: World, change: Command<"change-user">["change"]): void =>
  void world.must({ name: "change-user", by: operator, user: amelie, change });

/** Monday 5 January. Amélie has 100.00, is in physics and prints for P-1. */
export function countingSchool(): World {
  const world = school(money(1_000_000));
  changeAmelie(world, { department: physics.name, activities: [project.name] });
  return world;
}

export function setQuota(
  world: World,
  owner: QuotaOwner,
  limits: Quota["limits"],
  more: Partial<Quota> = {},
): void {
  world.must({
    name: "set-quota",
    by: operator,
    quota: { owner, limits, span: "month", zone: "UTC", ...more },
  });
}

/** The owner's own lines, such as `3/10 pages a month`. */
export function usedOf(world: World, owner: QuotaOwner): string {
  const state = {
    at: world.now,
    get: world.get.bind(world),
    scan: world.scan.bind(world),
  } as unknown as StateReader;
  return answer({ name: "quota-lines", owner }, state)
    .filter((line) => line.owner.kind === owner.kind)
    .map(({ used, limit, unit, span }) => `${used}/${limit} ${unit} a ${span}`)
    .join(", ");
}

export function sendJob(world: World, mono: number, color = 0, more: Partial<Job> = {}): JobId {
  const job = { ...jobOf(`j${world.revision}`, facts(mono, color)), ...more };
  arrive(world, job);
  return job.id;
}

export const tryRelease = (world: World, job: JobId, more: Partial<Command<"reserve">> = {}) =>
  world.execute({ name: "reserve", by: asAmelie, job, printer: hall, settler: box, ...more });

export function release(world: World, job: JobId): ReservationId {
  const held = tryRelease(world, job);
  assert.ok(!isRefusal(held), JSON.stringify(held));
  return held.id;
}

export const settle = (world: World, reservation: ReservationId, sides: number): void =>
  void world.must({ name: "settle", by: byBox, reservation, evidence: printed(sides) });

export function print(world: World, mono: number, color = 0, more: Partial<Job> = {}): ReservationId {
  const reservation = release(world, sendJob(world, mono, color, more));
  settle(world, reservation, mono + color);
  return reservation;
}

export const isRefused = (world: World, pages: number): boolean =>
  isRefusal(tryRelease(world, sendJob(world, pages)));

type RefundSize = Pick<Command<"refund">, "pages" | "colorPages" | "order">;

export const refund = (world: World, reservation: ReservationId, amount: number, size: RefundSize = {}) =>
  world.execute({
    name: "refund",
    by: operator,
    id: refundOf(reservation),
    user: amelie,
    reservation,
    amount: money(amount),
    reason: "streaks",
    ...defined(size),
  });

/** Runs `act` as a cluster does in which one box is still of the release before. */
export function beforeUpgrade<T>(world: World, act: () => T): T {
  const meta = world.get("/q/meta") as object;
  world.apply(new Map([["/q/meta", { ...meta, level: 2 }]]));
  const result = act();
  world.apply(new Map([["/q/meta", meta]]));
  return result;
}
