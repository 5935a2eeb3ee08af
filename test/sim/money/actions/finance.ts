// The simulated finance office, which moves charges to other payers and closes months.
import { defined } from "#domain/defined.ts";
import { refundCommandId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { monthOf, periodAt, startOfMonth } from "../audit/calendar.ts";
import { admin, budgets, purses, zone } from "../school.ts";
import { type Action, executeWithRetries, type Scene } from "./action.ts";
import { findCharge, pickCharge, refund } from "./refunds.ts";

/**
 * The new payer may be the same, the establishment, or a budget of which the person is no member. Some of the
 * moved charges are refunded at once.
 */
export async function moveCharge(scene: Scene): Promise<void> {
  const { site } = scene;
  const picked = pickCharge(site);
  if (!picked) return;
  const { ending, user, reservation, order, charge } = picked;
  const likely = (charge ?? ending).purse ? "credit" : "department:arts";
  const outcome = await executeWithRetries(scene, {
    name: "move-charge",
    by: admin,
    id: refundCommandId(reservation),
    user,
    reservation,
    purse: site.chance.is(0.5) ? likely : site.chance.pick(purses),
    reason: "for the class",
    ...defined({ order }),
  });
  if (outcome && !isRefusal(outcome) && site.chance.is(0.5)) await refund(scene, findCharge(site, ending));
}

function closeMonth(scene: Scene, month: string): Promise<unknown> {
  const { start: from, end: to } = periodAt("month", startOfMonth(month));
  const closing = { month, from, to, zone, currency: "EUR", site: "", budgets, silentBoxes: [] };
  return executeWithRetries(scene, { name: "close-month", by: admin, closing });
}

/** Closes each month that is due. It also asks for the last closed one again, and for the one that is running. */
async function closeMonths(scene: Scene): Promise<void> {
  const { office, now } = scene.site;
  const [last = monthOf(periodAt("month", now).start - 1)] = office.query({ name: "closed-months" });
  for (let at = startOfMonth(last); at <= now; at = periodAt("month", at).end)
    await closeMonth(scene, monthOf(at));
}

export const financeActions: readonly Action[] = [
  { weight: 14, run: moveCharge },
  { weight: 2, run: closeMonths },
];
