// Turns the credit that a visitor (someone who prints without an account) has left at the end into a voucher.

import { hash } from "node:crypto";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { dateAt } from "#domain/calendar.ts";
import { type CommandId, type UserId, userAccount } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { isChangeBatch, prepaidBatchSuffix, visitBatchPrefix } from "#domain/money/voucher.ts";
import { formatVoucherCode } from "#domain/money/voucher-code.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { deriveLeftoverVoucherCode, findVoucher, voucherIndex } from "#features/vouchers/index.ts";
import { say } from "#words/index.ts";

/** More than a visit can have, at one row for each coin and each run of copies. */
export const maxVisitRows = 10_000;

/** Lists the vouchers that a visitor was given in these rows. */
export const listVouchers = (parts: Pick<Core, "secrets" | "accounting">, rows: readonly MoneyRow[]) =>
  rows.flatMap(({ id, voucher, legs: [own] }) => {
    if (voucher === undefined || !own || own.amount >= 0) return [];
    const code = deriveLeftoverVoucherCode(parts, id.slice(0, id.lastIndexOf("/")));
    return findVoucher(parts, code) ? [{ code: formatVoucherCode(code), amount: money(-own.amount) }] : [];
  });

/** Sums what a visitor has paid in and not yet got back, apart from prepaid cards and granted credit. */
export function sumPaid({ books }: Core, user: UserId): Money {
  const rows = books
    .statement(userAccount(user), { limit: maxVisitRows })
    .filter(({ kind, grants }) => (kind === "top-up" || kind === "adjustment") && !grants)
    .filter(({ voucher }) => voucher === undefined || isChangeBatch(voucher));
  return totalAmount(rows.flatMap(({ legs }) => legs[0] ?? [])) as Money;
}

/** Converts a visitor's remaining credit into a voucher. A month has one batch for change, and one for prepaid rests. */
export async function giveRestAsVoucher(
  core: Core,
  user: UserId,
  by: Actor,
  request: string,
): Promise<{ readonly code: string; readonly amount: Money } | Refusal> {
  const { accounting, secrets, clock, zone, config } = core;
  const { language } = config;
  const [month] = dateAt(clock.now(), zone).split(/-\d\d$/);
  // A retried request gets the same voucher. The ledger would hide a request's own id, from which the code follows.
  const id = `rest.${hash("sha256", request)}` as CommandId;
  const code = deriveLeftoverVoucherCode(core, id);
  const given = findVoucher(core, code);
  if (given) return { code: formatVoucherCode(code), amount: given.voucher.amount };
  // Prepaid cards count as spent first.
  const paid = sumPaid(core, user);
  const isPrepaid = (accounting.query({ name: "user-credit", user })?.own ?? 0) > paid;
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
    ...(isPrepaid ? {} : { atMost: paid }),
  });
  return isRefusal(outcome) ? outcome : { code: formatVoucherCode(code), amount: outcome.amount };
}
