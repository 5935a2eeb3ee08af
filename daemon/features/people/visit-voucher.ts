// Turns the credit that a visitor (someone who prints without an account) has left at the end into a voucher.

import { totalAmount } from "../../domain/sum.ts";
import { isChangeBatch, prepaidBatchSuffix, visitBatchPrefix } from "../../domain/money/voucher.ts";
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/access/actor.ts";
import { dateAt } from "../../domain/calendar.ts";
import { type CommandId, userAccount, type UserId } from "../../domain/ids.ts";
import type { Money } from "../../domain/money/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { formatVoucherCode } from "../../domain/money/voucher-code.ts";
import { say } from "../../words/index.ts";
import { deriveLeftoverVoucherCode, findVoucher, voucherIndex } from "../vouchers/index.ts";

/** More than a visit can have, at one row for each coin and each run of copies. */
export const maxVisitRows = 10_000;

/** Says whether a visitor's credit still holds money of a prepaid card, which counts as spent first. */
function holdsPrepaid({ accounting, books }: Core, user: UserId): boolean {
  const rows = books.statement(userAccount(user), { limit: maxVisitRows });
  const cards = rows.filter(
    ({ voucher, grants }) => voucher !== undefined && !isChangeBatch(voucher) && !grants,
  );
  const paid = rows.filter((row) => row.kind === "top-up" && !cards.includes(row));
  const own = accounting.query({ name: "user-credit", user })?.own ?? 0;
  return cards.length > 0 && own > totalAmount(paid.flatMap(({ legs }) => legs[0] ?? []));
}

/** Converts a visitor's remaining credit into a voucher. A month has one batch for change, and one for prepaid rests. */
export async function giveRestAsVoucher(
  core: Core,
  user: UserId,
  by: Actor,
  id: CommandId,
): Promise<{ readonly code: string; readonly amount: Money } | Refusal> {
  const { accounting, secrets, clock, zone, config } = core;
  const { language } = config;
  const [month] = dateAt(clock.now(), zone).split(/-\d\d$/);
  // A retried request with the same idempotency key gets the same voucher code, in the same batch.
  const code = deriveLeftoverVoucherCode(core, id);
  const given = findVoucher(core, code);
  const isPrepaid = given ? !isChangeBatch(given.batch.id) : holdsPrepaid(core, user);
  const batch = {
    id: `${visitBatchPrefix}${month}${isPrepaid ? prepaidBatchSuffix : ""}`,
    title: say(language, isPrepaid ? "visit.left.batch.prepaid" : "visit.left.batch", { month: month ?? "" }),
  };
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
