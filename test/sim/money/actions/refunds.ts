// Simulated refunds of prints, copies and orders: in full, by amount or by pages, and sometimes too large or
// repeated.
import { defined } from "../../../../daemon/domain/defined.ts";
import { type OrderId, type ReservationId, refundCommandId } from "../../../../daemon/domain/ids.ts";
import type { JobRow } from "../../../../daemon/domain/ledger.ts";
import { money } from "../../../../daemon/domain/money.ts";
import { isRefusal } from "../../../../daemon/domain/refusal.ts";
import { commandIdOf } from "../audit/observations.ts";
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

async function refund(scene: Scene): Promise<void> {
  const { site } = scene;
  const printed = site.ledger.rows.filter(
    (row): row is JobRow => row.kind === "job" && row.ended !== "canceled",
  );
  if (printed.length === 0) return;
  const ending = site.chance.pick(site.chance.is(0.7) ? printed.slice(-4) : printed);
  const { job, user, reservation = `job.${job}` as ReservationId } = ending;
  if (user === undefined) return;
  const charge = site.ledger.rows.find((row) => row.kind === "charge" && row.job === job);
  const order = charge && /^order\.(.+)/.exec(commandIdOf(charge))?.[1];
  const { amount, pages, event } = pickSize(site, ending);
  const size = { amount: money(amount), ...defined({ pages, order: order as OrderId | undefined }) };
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
  if (order) site.events.count("refund of an order");
  else if (ending.service === "copy") site.events.count("refund of a copy");
  else if (!charge) site.events.count("refund of a free print");
}

export const refundActions: readonly Action[] = [{ weight: 9, run: refund }];
