// Finds and redeems the vouchers for change that are typed at a terminal.
import type { Core } from "#core.ts";
import type { CommandId, TerminalName, UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import { tillOf } from "#domain/money/till.ts";
import { isChangeBatch, refuseIfSpent } from "#domain/money/voucher.ts";
import { isDigitCode } from "#domain/money/voucher-code.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { SignIn } from "#features/sign-in/index.ts";
import type { PaymentDevices } from "#features/tills/index.ts";
import { findVoucher, voucherIndex } from "#features/vouchers/index.ts";
import { uuidv7 } from "#runtime/random.ts";

export interface VoucherParts
  extends Pick<Core, "accounting" | "secrets" | "clock" | "random" | "box" | "cutOff"> {
  readonly signIn: Pick<SignIn, "refuseIfCodesLocked">;
  readonly paymentDevices: Pick<PaymentDevices, "mayGiveChange">;
}

/** A code that is no voucher's goes on to the sign-in, which counts it as wrong. So both share one limit. */
export function valueVoucher(
  parts: VoucherParts,
  terminal: TerminalName,
  code: string,
): Money | Refusal | undefined {
  const { signIn, paymentDevices, cutOff, clock } = parts;
  const { voucher, batch } = (isDigitCode(code) && findVoucher(parts, code)) || {};
  if (!voucher || !batch) return undefined;
  const refusal = signIn.refuseIfCodesLocked(terminal) ?? refuseIfSpent(voucher, batch, clock.now());
  if (refusal) return refusal;
  if (!isChangeBatch(batch.id) || !paymentDevices.mayGiveChange(terminal)) return refuse("voucher-not-here");
  return cutOff.since() === undefined ? voucher.amount : refuse("box-cut-off");
}

/** Resolves to the sum that was credited. It is refused only if none of the vouchers was taken. */
export async function redeemVouchers(
  { accounting, secrets, clock, random, box }: VoucherParts,
  terminal: TerminalName,
  user: UserId,
  codes: readonly string[],
): Promise<Money | Refusal> {
  let sum = 0;
  let refusal: Refusal | undefined;
  for (const code of codes) {
    const outcome = await accounting.execute({
      name: "redeem-voucher",
      by: { kind: "box", name: box },
      id: `voucher.${uuidv7(clock.now(), random)}` as CommandId,
      user,
      voucher: voucherIndex(secrets, code),
      changeAt: tillOf(terminal),
    });
    if (isRefusal(outcome)) refusal = outcome;
    else sum += outcome.amount;
  }
  return refusal && sum === 0 ? refusal : money(sum);
}
