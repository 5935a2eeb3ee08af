// Handlers for vouchers, which are created in batches, printed on sheets and redeemed once.
import { type AttemptParts, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { VouchersService } from "./service.ts";

export { deriveLeftoverVoucherCode, findVoucher, voucherIndex } from "./code-derivation.ts";
export { handlers } from "./handlers.ts";
export type { VouchersService } from "./service.ts";
export { readVoucherList } from "./voucher-list.ts";

export const start = (
  core: AttemptParts,
  { addresses }: Pick<VouchersService, "addresses">,
): VouchersService => ({ addresses, voucherAttempts: new SignInAttempts(core) });
