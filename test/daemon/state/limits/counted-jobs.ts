// Helpers for tests of quotas and refunds: they print as Amélie and read her quotas as the API does.
import assert from "node:assert/strict";
import { defined } from "#domain/defined.ts";
import { type JobId, type ReservationId, refundCommandId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Quota, QuotaOwner } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import type { StateReader } from "#state/storage/reader.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

export const person: QuotaOwner = { kind: "user", name: amelie };
export const physics: QuotaOwner = { kind: "department", name: "physics" };
export const project: QuotaOwner = { kind: "activity", name: "P-1" };
export const group = (name: string): QuotaOwner => ({ kind: "group", name });

export const changeAmelie = (world: World, change: Command<"change-user">["change"]): void =>
  void world.must({ name: "change-user", by: operator, user: amelie, change });

/**
 * Creates a school on Monday 5 January. Amélie has 100.00, is in the physics department and prints for the
 * activity P-1.
 */
export function createQuotaSchool(): World {
  const world = createSchool(money(1_000_000));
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

/** Formats the usage of the owner's own quota, such as `3/10 pages a month`. */
export function formatQuotaUsage(world: World, owner: QuotaOwner): string {
  const state = {
    at: world.now,
    today: world.now,
    get: world.get.bind(world),
    scan: world.scan.bind(world),
  } as unknown as StateReader;
  return answerQuery({ name: "quota-lines", owner }, state)
    .filter((line) => line.owner.kind === owner.kind)
    .map(({ used, limit, unit, span }) => `${used}/${limit} ${unit} a ${span}`)
    .join(", ");
}

export function sendJob(world: World, mono: number, color = 0, more: Partial<Job> = {}): JobId {
  const job = { ...jobOf(`j${world.revision}`, buildDocumentFacts(mono, color)), ...more };
  acceptTestJob(world, job);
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
  void world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(sides) });

export function print(world: World, mono: number, color = 0, more: Partial<Job> = {}): ReservationId {
  const reservation = release(world, sendJob(world, mono, color, more));
  settle(world, reservation, mono + color);
  return reservation;
}

export const isRefused = (world: World, pages: number): boolean =>
  isRefusal(tryRelease(world, sendJob(world, pages)));

type RefundSize = Pick<Command<"refund">, "pages" | "colorPages" | "price" | "order">;

export const refund = (world: World, reservation: ReservationId, amount: number, size: RefundSize = {}) =>
  world.execute({
    name: "refund",
    by: operator,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(amount),
    reason: "streaks",
    ...defined(size),
  });

/** Deletes the usage records, which earlier releases did not keep beside the quotas' accounts. */
export function dropUsageRecords(world: World): void {
  const stored = [...world.records.keys()].filter((key) => key.startsWith("/q/usage/"));
  assert.notDeepEqual(stored, []);
  world.apply(new Map(stored.map((key) => [key, undefined])));
}
