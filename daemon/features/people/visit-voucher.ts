// Turns the credit that a visitor (someone who prints without an account) has left at the end into a voucher.

import { visitBatchPrefix } from "../../domain/money/voucher.ts";
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/access/actor.ts";
import { dateAt } from "../../domain/calendar.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Money } from "../../domain/money/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { formatVoucherCode } from "../../domain/money/voucher-code.ts";
import { say } from "../../words/index.ts";
import { deriveLeftoverVoucherCode, voucherIndex } from "../vouchers/index.ts";

/** Converts a visitor's remaining credit into a voucher. All such vouchers of one month form one batch. */
export async function giveRestAsVoucher(
  { accounting, secrets, clock, zone, config }: Core,
  user: UserId,
  by: Actor,
  id: CommandId,
): Promise<{ readonly code: string; readonly amount: Money } | Refusal> {
  const { language } = config;
  const [month] = dateAt(clock.now(), zone).split(/-\d\d$/);
  const batch = {
    id: `${visitBatchPrefix}${month}`,
    title: say(language, "visit.left.batch", { month: month ?? "" }),
  };
  // A retried request with the same idempotency key gets the same voucher code.
  const code = deriveLeftoverVoucherCode(secrets, id);
  const outcome = await accounting.execute({
    name: "give-voucher",
    by,
    id,
    user,
    batch,
    voucher: voucherIndex(secrets, code),
  });
  return isRefusal(outcome) ? outcome : { code: formatVoucherCode(code), amount: outcome.amount };
}
