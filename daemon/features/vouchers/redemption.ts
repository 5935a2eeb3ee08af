// Redeems a voucher, with a limit on the unknown codes that users type themselves.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Outcome } from "#state/commands.ts";
import { voucherIndex } from "./code-derivation.ts";
import type { VouchersContext } from "./service.ts";

interface Redemption {
  readonly code: string;
  readonly by: Actor;
  readonly id: CommandId;
}

/** Redeems a voucher at the desk. There is no limit, since whoever may do this may also add credit without one. */
export const redeemVoucher = (
  { accounting, secrets }: Core,
  { user, code, by, id }: Redemption & { readonly user: UserId },
): Promise<Outcome<"redeem-voucher">> =>
  accounting.execute({ name: "redeem-voucher", by, id, user, voucher: voucherIndex(secrets, code) });

/** Redeems a voucher on the user's own page. Imported codes can be short enough to be guessed. */
export async function redeemOwnVoucher(
  context: VouchersContext,
  me: User,
  redemption: Redemption,
  address: string,
): Promise<Outcome<"redeem-voucher">> {
  const counts = [countOf("vouchers", me.id), countOf("web-codes", context.box)];
  const description = { way: "web", proof: "voucher", user: me, address } as const;
  const outcome = await context.voucherAttempts.attempt(counts, description, async () => {
    const redeemed = await redeemVoucher(context, { ...redemption, user: me.id });
    return isRefusal(redeemed) && redeemed.refused === "voucher-unknown" ? undefined : redeemed;
  });
  return isRefusal(outcome) && outcome.refused === "sign-in-failed" ? refuse("voucher-unknown") : outcome;
}
