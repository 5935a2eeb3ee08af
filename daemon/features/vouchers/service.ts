// The dependencies that the voucher API handlers need in addition to `Core`.

import type { Core } from "../../core.ts";
import type { NetworkService } from "../network/index.ts";

export type VouchersService = Pick<NetworkService, "addresses">;

export type VouchersContext = Core & VouchersService;
