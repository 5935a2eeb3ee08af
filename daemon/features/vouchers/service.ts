// The dependencies that the voucher API handlers need in addition to `Core`.

import type { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";

export interface VouchersService extends Pick<NetworkService, "addresses"> {
  readonly voucherAttempts: Pick<SignInAttempts, "attempt">;
}

export type VouchersContext = Core & VouchersService;
