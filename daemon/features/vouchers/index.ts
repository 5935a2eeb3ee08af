// Vouchers: made in batches, printed on sheets, redeemed once.
import type { VouchersService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { VouchersService } from "./service.ts";
export { restCode, voucherIndex } from "./codes.ts";

export const start = (service: VouchersService): VouchersService => service;
