// Simulated refunds of prints, copies and orders: in full, by amount or by pages, and sometimes too large or
// repeated.
import { defined } from "#domain/defined.ts";
import { type OrderId, type ReservationId, refundCommandId, type UserId } from "#domain/ids.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { commandIdOf, moneyRows } from "../audit/observations.ts";
import { applyMove } from "../audit/records.ts";
import type { EventName } from "../events.ts";
import { admin } from "../school.ts";
import type { Site } from "../site.ts";
import { type Action, executeWithRetries, type Scene } from "./action.ts";

interface RefundSize {
  readonly amount: number;
  readonly pages?: number;
  readonly event?: EventName;
}

function pickSize({ chance }: Site, { charged, impressions, counted }: JobRow): RefundSize {
  const sides = Math.max(1, impressions, counted?.use.pages ?? 0);
  const pages = 1 + chance.below(sides);
  const whole: RefundSize = {
    amount: charged,
    ...(charged === 0 ? { pages: sides } : {}),
    event: "whole refund",
  };
  return chance.pick<RefundSize>([
    whole,
    whole,
    { amount: Math.floor(charged / 2), event: "refund of some money" },
    { amount: Math.floor((charged * pages) / sides), pages, event: "refund of some pages" },
    { amount: 0, pages, event: "refund of some pages" },
    { amount: charged + 100 },
  ]);
}

/** The present charge of an ended job. */
interface PickedCharge {
  readonly ending: JobRow;
  readonly user: UserId;
  readonly reservation: ReservationId;
  readonly order: OrderId | undefined;
  /** Undefined if nothing was charged. */
  readonly charge: MoneyRow | undefined;
}

/** Picks a job that was printed, usually a recent one. */
export function pickCharge(site: Site): PickedCharge | undefined {
  const { ledger, chance } = site;
  const printed = ledger.rows.filter((row): row is JobRow => row.kind === "job" && row.ended !== "canceled");
  if (printed.length === 0) return undefined;
  return findCharge(site, chance.pick(chance.is(0.7) ? printed.slice(-4) : printed));
}

export function findCharge({ ledger }: Site, ending: JobRow): PickedCharge | undefined {
  const { job, user, reservation = `job.${job}` as ReservationId } = ending;
  if (user === undefined) return undefined;
  const charges = moneyRows(ledger.rows).filter((row) => row.kind === "charge" && row.job === job);
  const moved = charges.findLast(({ movedFrom }) => movedFrom !== undefined);
  const charge = moved ?? charges[0];
  const order = charge && (/^order\.(.+)/.exec(commandIdOf(charge))?.[1] as OrderId | undefined);
  return { ending, user, reservation: moved?.reservation ?? reservation, order, charge };
}

export async function refund(scene: Scene, picked = pickCharge(scene.site)): Promise<void> {
  const { site } = scene;
  if (!picked) return;
  const { ending, user, reservation, order, charge } = picked;
  const moved = charge?.movedFrom === undefined ? undefined : charge;
  const { amount, pages, event } = pickSize(site, applyMove(ending, moved));
  const size = { amount: money(amount), ...defined({ pages, order }) };
  const outcome = await executeWithRetries(scene, {
    name: "refund",
    by: admin,
    id: refundCommandId(reservation),
    user,
    reservation,
    reason: "stains",
    ...size,
  });
  if (outcome === undefined || isRefusal(outcome)) return;
  site.events.count(event);
  if (moved) site.events.count("refund of a moved charge");
  if (order) site.events.count("refund of an order");
  else if (ending.service === "copy") site.events.count("refund of a copy");
  else if (!charge) site.events.count("refund of a free print");
}

export const refundActions: readonly Action[] = [{ weight: 9, run: refund }];
